/** A complete reference model with its properties: the text to check, and the expected results. */

import { type Dice, rolled } from "../soundness/dice.ts";
import { type Abstraction, refined, satisfied, theoryOfFaults } from "./abstractions.ts";
import type { Label, StepKind } from "./actions.ts";
import { type Claim, type Found, progressClaims, sharedWithParameter, someClaims } from "./claims.ts";
import { differOnlyInGhosts, isRedelivery } from "./cut-trials.ts";
import { type Edge, explore, type Graph, type Node } from "./explore.ts";
import { truth } from "./expressions.ts";
import { allFair, declareFairness, type Fair } from "./fairness.ts";
import { makeTwin, type Twin } from "./model.ts";
import { type Expr, envIn, ifDecided, type Notes, type State } from "./state.ts";
import { abbreviationsOf, hasFault, type ModelStyle, piece, type Switch, scopeOf } from "./world.ts";

interface Formula extends Expr, Switch {}

export interface TwinModel {
  readonly twin: Twin;
  readonly claims: readonly Claim[];
  readonly fair: readonly Fair[];
  readonly terminal: readonly Formula[];
  readonly constraints: readonly Formula[];
  readonly abstractions: readonly Abstraction[];
}

function makeModel(dice: Dice, style: ModelStyle): TwinModel {
  if (style !== "networks" && dice.chance(60)) dice.swarm();
  const twin = makeTwin(dice, style);
  const { gen } = twin;
  if (gen.isAboutNetworks) return { twin, claims: [], fair: [], terminal: [], abstractions: [], constraints: [] };
  const isAboutBehaviours = !gen.isLarge && dice.chance(50);
  const formula = () => {
    const parts = [truth(gen, scopeOf(gen, "formula"), 1), truth(gen, scopeOf(gen, "formula"), 1)];
    return piece<Formula>(gen, {
      text: parts.map(({ text }) => text).join(" or "),
      of: (env) => parts.some(({ of }) => Boolean(of(env))),
    });
  };
  const formulas = (percent: number) => Array.from({ length: dice.chance(percent) ? dice.between(1, 2) : 0 }, formula);
  const model: TwinModel = {
    twin,
    claims: [
      ...someClaims(gen, isAboutBehaviours),
      ...(isAboutBehaviours ? progressClaims(gen, twin) : []),
      ...(gen.isLarge ? someClaims(gen, false) : []),
    ],
    fair:
      isAboutBehaviours || gen.isLarge || dice.chance(15)
        ? declareFairness(
            gen,
            twin.acts.filter(({ takes }) => !takes),
          )
        : [],
    // A forged message does not prevent a deadlock. Use fewer `terminal` clauses with Byzantine faults, so that this is
    // tested.
    terminal: formulas(hasFault(gen.world, "byzantine") ? 10 : 40),
    abstractions: dice.some([satisfied, refined], gen.isLarge ? 30 : 12).map((make) => make(gen)),
    constraints: formulas(isAboutBehaviours ? 20 : 10),
  };
  return {
    ...model,
    abstractions: [...model.abstractions, ...(dice.chance(40) ? theoryOfFaults(gen) : [])],
    claims: [...model.claims, ...(dice.chance(40) ? sharedWithParameter(gen) : [])],
  };
}

/** The reference model for the given seed and run number. */
export const twinOf = (seed: number, run: number, style: ModelStyle = "small"): TwinModel =>
  rolled((dice) => makeModel(dice, style), seed, run);

export function textOf({ twin, claims, fair, terminal, constraints, abstractions }: TwinModel): string {
  return `${[
    "model Twin",
    ...twin.lines(),
    ...abbreviationsOf(twin.gen.world),
    ...fair.flatMap(({ on, text }) => (on ? [text] : [])),
    ...terminal.flatMap(({ on, text }) => (on ? [`terminal when ${text}`] : [])),
    ...constraints.flatMap(({ on, text }) => (on ? [`constraint ${text}`] : [])),
    ...claims.flatMap(({ on, text }) => (on ? [text] : [])),
    ...abstractions.flatMap(({ on, clause }) => (on ? clause() : [])),
    ...abstractions.flatMap(({ on, units }) => (on ? units() : [])),
  ].join("\n")}\n`;
}

/** The results according to the reference semantics. */
export interface Expected {
  readonly graph: Graph;
  readonly isEmpty: boolean;
  readonly fails: boolean;
  readonly deadlocks: boolean;
  readonly hasTimelock: boolean;
  /** Whether there is a timelock if cut steps are a way out only for urgent actions. */
  readonly hasTimelockWithinBounds: boolean;
  /** The acceptable verdicts by property name. Any verdict is accepted if computing it would take too long. */
  readonly properties: ReadonlyMap<string, readonly Found[]>;
  /** For each violated invariant, the depth of the first state that violates it. */
  readonly shortest: ReadonlyMap<string, number>;
}

/** Returns undefined if the model has too many states or takes too long. */
export const expected = (model: TwinModel, maxStates: number): Expected | undefined =>
  ifDecided(() => byDefinition(model, maxStates));

function byDefinition(model: TwinModel, maxStates: number): Expected | undefined {
  const { twin, claims, fair, terminal, constraints, abstractions } = model;
  const notes: Notes = { orderShows: false, budget: { left: 60 * maxStates } };
  const truths = (formulas: readonly Formula[], state: State) =>
    formulas.filter(({ on }) => on).map(({ of }) => of(envIn(state, notes)));
  const graph = explore(twin, (state) => truths(constraints, state).every(Boolean), maxStates);
  if (!graph) return undefined;
  // Outside the constraints, order dependence is not reported, and it makes enabledness ambiguous. Skip such models.
  for (const { state, isInside } of graph.nodes) if (!isInside) twin.steps(state, notes);
  if (notes.orderShows) return undefined;
  const inside = graph.nodes.filter(({ isInside }) => isInside);
  const isProgress = rulesOutDeadlock(model);
  const progressLabelsOf = (node: Node) =>
    labelsOf({
      ...node,
      edges: node.edges.filter(
        ({ label, to }) =>
          !(
            isRedelivery(twin.gen.world, label) &&
            differOnlyInGhosts(twin.gen.world, graph.nodes[to]!.state, node.state)
          ),
      ),
    });
  const isHurried = (state: State) => twin.isHurried(state, notes);
  const isUrgent = ({ kind, name }: Label) =>
    kind === "action" && twin.acts.some((act) => act.isUrgent && act.name === name);
  const fails = inside.some(({ failures }) => failures.length > 0);
  const judged = {
    graph,
    fairness: allFair(fair, twin.gen),
    steps: ({ state }: Node) => twin.steps(state, notes),
  };
  const abstract = abstractions.flatMap(({ on, claims: own }) => own.map((one) => ({ ...one, on, isTemporal: false })));
  const known = [...claims, ...abstract].flatMap(({ on, name, isTemporal, judge }) => {
    if (!on || (fails && isTemporal)) return [];
    return [[name, judge(judged) ?? (["holds", "violated", "unknown"] as const)] as const];
  });
  return {
    graph,
    isEmpty: graph.nodes.length === 0,
    fails,
    deadlocks: inside.some(
      (node) => !progressLabelsOf(node).some(isProgress) && !truths(terminal, node.state).some(Boolean),
    ),
    hasTimelock: hasTimelock(graph, isProgress, isProgress, isHurried),
    hasTimelockWithinBounds: hasTimelock(graph, isProgress, isUrgent, isHurried),
    properties: new Map(known),
    shortest: new Map(
      claims.flatMap(({ on, name, isFalseOf }) => {
        const depths =
          on && isFalseOf ? graph.nodes.filter(({ state }) => isFalseOf(state)).map(({ depth }) => depth) : [];
        return depths.length > 0 ? [[name, Math.min(...depths)] as const] : [];
      }),
    ),
  };
}

/** The kinds of step that rule out a deadlock. */
const progressKinds: ReadonlySet<StepKind> = new Set(["action", "step", "handler", "round", "resume", "tick"] as const);

export const rulesOutDeadlock =
  ({ fair }: TwinModel) =>
  ({ kind, forged }: Label): boolean =>
    (progressKinds.has(kind) && !forged) || fair.some(({ on, ends }) => on && ends === kind);

const labelsOf = ({ edges, cuts, failures }: Node): readonly Label[] => [
  ...edges.map(({ label }) => label),
  ...cuts,
  ...failures,
];

/**
 * Detects a timelock: a timer is running, and an urgent action stays enabled whatever the system does. A step that a
 * bound or a constraint cuts is a way out only if it satisfies `escapesIfCut`.
 */
function hasTimelock(
  { nodes }: Graph,
  isProgress: (label: Label) => boolean,
  escapesIfCut: (label: Label) => boolean,
  isHurried: (state: State) => boolean,
): boolean {
  const isRunning = ({ at }: State) =>
    Object.entries(at).some(([name, value]) => /\.t\d+$/.test(name) && typeof value === "number" && value > 0);
  const stuck = new Set(
    [...nodes.keys()].filter((number) => {
      const { state, isInside, cuts } = nodes[number]!;
      return isInside && !cuts.some(escapesIfCut) && isRunning(state) && isHurried(state);
    }),
  );
  const escapes = ({ label, to }: Edge) => !stuck.has(to) && (nodes[to]!.isInside ? isProgress : escapesIfCut)(label);
  for (let size = -1; size !== stuck.size; ) {
    size = stuck.size;
    for (const number of stuck) if (nodes[number]!.edges.some(escapes)) stuck.delete(number);
  }
  return stuck.size > 0;
}
