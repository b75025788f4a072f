/**
 * Generates properties ("claims") and computes their expected verdicts from the definitions in
 * docs/language.
 */

import {
  decideByReference,
  temporalParts,
  type Walkable,
} from "../../integration/checker/search/liveness/reference.ts";
import { hasRefutingPrefix } from "../../integration/checker/search/liveness/reference-prefixes.ts";
import { isOfCode, type Label } from "./actions.ts";
import { environment, faultCount } from "./environment-predicates.ts";
import type { Graph, Node } from "./explore.ts";
import { truth } from "./expressions.ts";
import type { Condition } from "./fairness.ts";
import { behaviour, type Formula, formulaScope, type Subjects, type Written } from "./formulas.ts";
import type { Twin } from "./model.ts";
import { type Env, type Expr, envIn, keyOf, named, type State, stutters } from "./state.ts";
import { type GenContext, local, memberOf, piece, type Switch, scopeOf, withKnown } from "./world.ts";

export type Found = "holds" | "violated" | "unreached" | "unknown";

/** The state graph and fairness conditions on which properties are evaluated. */
export interface Judged {
  readonly graph: Graph;
  readonly fairness: readonly Condition[];
  readonly steps: (node: Node) => ReturnType<Twin["steps"]>;
}

export interface Claim extends Switch {
  readonly name: string;
  readonly text: string;
  /** Whether the property needs the transition graph. */
  readonly isTemporal: boolean;
  /** The acceptable verdicts, or undefined if computing them would take too long. */
  readonly judge: (judged: Judged) => readonly Found[] | undefined;
  /** For an invariant: whether a state violates it. */
  readonly isFalseOf?: (state: State) => boolean;
}

const notes = () => ({ orderShows: false });
const at = (state: State, before = state): Env => envIn(state, notes(), undefined, before);
const isTrue = (formula: Expr, state: State): boolean => Boolean(formula.of(at(state)));

const ofAll = (isFine: boolean): readonly Found[] => [isFine ? "holds" : "violated"];

/** A condition that is usually true. */
function likely(gen: GenContext, mode: "formula" | "step"): Expr {
  const parts = Array.from({ length: gen.isLarge ? 1 : gen.dice.one([1, 1, 2, 3]) }, () =>
    truth(gen, scopeOf(gen, mode), 2),
  );
  return {
    text: parts.map(({ text }) => text).join(" or "),
    of: (env) => parts.some((part) => Boolean(part.of(env))),
  };
}

/**
 * An invariant that the number of members satisfying a fault, timer or message predicate is never a given value. The
 * depth of its first violation is a sensitive test.
 */
function ofSurroundings(gen: GenContext): readonly Expr[] {
  const [kind, name] = [gen.dice.one(gen.world.kinds), gen.fresh("x")];
  const { members } = kind.sort;
  const asked = environment(gen, withKnown(formulaScope(gen), local(name, memberOf(kind))));
  const count = gen.dice.between(0, members.length);
  if (!asked) return [];
  const text = `count(${name} in ${kind.sort.name} where ${asked.text}) != ${count}`;
  return [{ text, of: (env) => members.filter((member) => asked.of(named(env, name, member))).length !== count }];
}

export function someClaims(gen: GenContext, isAboutBehaviours: boolean): readonly Claim[] {
  const { dice, fresh } = gen;
  const claims: Claim[] = [];
  const claim = (
    kind: string,
    name: string,
    text: string,
    isTemporal: boolean,
    judge: Claim["judge"],
    isFalseOf?: Claim["isFalseOf"],
  ) => claims.push(piece<Claim>(gen, { name, text: `${kind} ${name}: ${text}`, isTemporal, judge, isFalseOf }));
  const likelies = Array.from({ length: dice.between(1, 2) }, () => likely(gen, "formula"));
  for (const formula of [...likelies, ...(gen.condition ? [] : [1, 2, 3].flatMap(() => ofSurroundings(gen)))]) {
    const isFalseOf = (state: State) => !isTrue(formula, state);
    const judge = ({ graph }: Judged) => ofAll(!graph.nodes.some(({ state }) => isFalseOf(state)));
    claim("invariant", fresh("Inv"), formula.text, false, judge, isFalseOf);
  }
  if (dice.chance(gen.isLarge ? 100 : 40)) {
    const formula = likely(gen, "step");
    claim("step invariant", fresh("Step"), formula.text, false, ({ graph: { nodes } }) =>
      ofAll(
        nodes.every(({ state, edges }) =>
          // Stuttering steps are always allowed.
          edges.every(
            ({ to }) => stutters(state, nodes[to]!.state) || Boolean(formula.of(at(nodes[to]!.state, state))),
          ),
        ),
      ),
    );
  }
  if (dice.chance(30)) {
    const formula = truth(gen, formulaScope(gen), 2);
    claim("reachable", fresh("Goal"), formula.text, false, ({ graph }) => [
      graph.nodes.some(({ state }) => isTrue(formula, state)) ? "holds" : "unreached",
    ]);
  }
  if (!isAboutBehaviours) return claims;
  for (let left = dice.between(1, 2); left > 0; left--) {
    const formula = behaviour(gen, formulaScope(gen), 2);
    const isPossible = dice.chance(35);
    claim(isPossible ? "possible" : "property", fresh("Live"), formula.text, true, (judged) =>
      decide(judged, formula, isPossible),
    );
  }
  if (dice.chance(15)) {
    const [goal, other] = [truth(gen, formulaScope(gen), 1), truth(gen, formulaScope(gen), 1)];
    claim("invariant", fresh("Way"), `${other.text} or canReach(${goal.text})`, true, (judged) =>
      canAlwaysReach(judged, goal, other),
    );
  }
  return claims;
}

/**
 * An invariant whose define queries a fault and is also used by a parameter, which is evaluated without faults. Returns
 * nothing if the model has no fault that can be queried.
 */
export function sharedWithParameter(gen: GenContext): readonly Claim[] {
  const { dice, world, fresh } = gen;
  const kind = dice.one(world.kinds);
  const formula = faultCount(gen, kind, kind.sort.name);
  if (!formula) return [];
  const [name, inner, outer] = [fresh("Inv"), fresh("d"), fresh("d")];
  const text = [
    `define ${inner} = ${formula.text}`,
    `define ${outer} = ${inner}`,
    `param ${fresh("Fixed")} = ${dice.one([inner, outer])}`,
    `invariant ${name}: ${dice.one([inner, outer])}`,
  ].join("\n");
  const isFalseOf = (state: State) => !isTrue(formula, state);
  const judge = ({ graph }: Judged) => ofAll(!graph.nodes.some(({ state }) => isFalseOf(state)));
  return [piece<Claim>(gen, { name, text, isTemporal: false, judge, isFalseOf })];
}

/**
 * Properties that each action is taken eventually, or infinitely often. Unlike most random formulas, these depend on
 * the exact fairness conditions.
 */
export function progressClaims(gen: GenContext, { acts }: Twin): readonly Claim[] {
  const actions = new Map(acts.filter(({ name, takes }) => name !== "round" && !takes).map((act) => [act.name, act]));
  return [...actions.values()].map(({ name: action, short, owner }) => {
    const [name, isOnce] = [gen.fresh("Live"), gen.dice.chance(70)];
    const each = owner && owner.sort.members.length < 4 && gen.dice.chance(40) ? owner.sort : undefined;
    const when = `${isOnce ? "" : "always "}eventually`;
    const text = each ? `forall p in ${each.name}: ${when} taken(p.${short})` : `${when} taken(${action})`;
    const formula: Written["formula"] = (_place, { events }) => ({
      kind: "and",
      operands: (each?.members ?? [undefined]).map((self) => {
        const event =
          events.push((label) => isOfCode(label) && label.name === action && (!self || label.self === self)) - 1;
        const once: Formula = { kind: "eventually", operand: { kind: "taken", event } };
        return isOnce ? once : { kind: "always", operand: once };
      }),
    });
    const judge = (judged: Judged) => decide(judged, { text, formula, size: 2 }, false);
    return piece<Claim>(gen, { name, text: `property ${name}: ${text}`, isTemporal: true, judge });
  });
}

/**
 * The acceptable verdicts of a temporal property. It is violated by a fair behaviour that falsifies it, or by a finite
 * prefix that no continuation can satisfy.
 */
export function decide(
  judged: Judged,
  { text, formula: make }: Written,
  isPossible: boolean,
): readonly Found[] | undefined {
  const { graph } = judged;
  // Drop conditions that are never enabled, unless steps were cut: outside the constraints, any of them may be enabled.
  const fairness = judged.fairness.filter(
    ({ fits }) => graph.cut > 0 || graph.nodes.some(({ edges }) => edges.some(({ label }) => fits(label))),
  );
  const subjects: Subjects = { atoms: [], events: [], reaching: (goal) => reachers(graph, goal) };
  const [start] = graph.nodes;
  if (!start) return undefined;
  const formula = make(at(start.state), subjects);
  const isUnknown = graph.cut > 0 && text.includes("canReach");
  if (
    isUnknown ||
    graph.nodes.length * 3 ** temporalParts(formula) > 50_000 ||
    fairness.length > 30 ||
    subjects.events.length > 30
  )
    return undefined;
  const walkable = walk({ ...judged, fairness }, subjects);
  const isCut = graph.cut > 0;
  const wanted: Formula = isPossible ? { kind: "not", operand: formula } : formula;
  const found = decideByReference(walkable, wanted as Parameters<typeof decideByReference>[1], fairness, false);
  if (found === "too large") return undefined;
  if (isPossible)
    return found === "violated"
      ? isCut
        ? ["holds", "unknown"]
        : ["holds"]
      : isCut
        ? ["unknown", "holds"]
        : ["violated"];
  if (found === "violated" || !isCut) return [found];
  const isLost = hasRefutingPrefix(walkable, formula as Parameters<typeof hasRefutingPrefix>[1]);
  if (isLost === "too large") return undefined;
  // The checker may also know that a predicate or event is constant, or equal to another one or to its negation.
  const { places } = walkable;
  const columns = subjects.atoms.map((_atom, atom) =>
    places.map(({ truth: row }) => row[atom] === places[0]!.truth[atom]).join(),
  );
  const mayKnow =
    subjects.events.length > 1 ||
    new Set(columns).size < columns.length ||
    columns.some((column) => !column.includes("false"));
  return isLost ? ["violated"] : mayKnow ? ["holds", "violated"] : ["holds"];
}

/**
 * Converts the graph for the brute-force temporal checker. States outside the constraints are included, but their
 * successors are unknown, so a behaviour can only stay there.
 */
function walk({ graph, fairness, steps }: Judged, { atoms, events }: Subjects): Walkable {
  const fair = (label: Parameters<Condition["fits"]>[0]) =>
    fairness.reduce((bits, { fits }, number) => (fits(label) ? bits | (1 << number) : bits), 0);
  const places = graph.nodes.map((node, number) => {
    const truths = atoms.map((atom) => atom(node.state));
    const own = keyOf(node.state);
    let enabled = node.cuts.reduce((bits, label) => bits | fair(label), 0);
    const pause = { to: number, events: new Set<number>(), fair: 0 };
    const eventsOf = (label: Label) => new Set(events.flatMap((isOne, event) => (isOne(label) ? [event] : [])));
    if (!node.isInside) {
      const staying = [pause];
      for (const step of steps(node))
        if (step.kind === "to" && keyOf(step.to) === own) staying.push({ ...pause, events: eventsOf(step.label) });
        // The effect of a step that fails outside the constraints is unknown, so any condition may be enabled.
        else if (step.kind === "failed") enabled = -1;
        else if (step.kind !== "to" || !stutters(node.state, step.to)) enabled |= fair(step.label);
      return { truth: truths, steps: staying, enabled, enabledInside: 0, isInside: false };
    }
    const onward = node.edges.map(({ label, to }) => ({
      to,
      events: eventsOf(label),
      fair: stutters(node.state, graph.nodes[to]!.state) ? 0 : fair(label),
    }));
    const inside = onward.reduce((bits, step) => bits | step.fair, 0);
    return {
      truth: truths,
      steps: [pause, ...onward],
      enabled: enabled | inside,
      enabledInside: inside,
      isInside: true,
    };
  });
  return { places, initial: graph.starts };
}

function reachers({ nodes }: Graph, isGoal: (state: State) => boolean): ReadonlySet<State> {
  const found = new Set(nodes.map(({ state }) => state).filter(isGoal));
  for (let size = -1; size !== found.size; ) {
    size = found.size;
    for (const { state, edges } of nodes) if (edges.some(({ to }) => found.has(nodes[to]!.state))) found.add(state);
  }
  return found;
}

function canAlwaysReach({ graph: { nodes, cut }, steps }: Judged, goal: Expr, other: Expr): readonly Found[] {
  const reaching = new Set([...nodes.keys()].filter((number) => isTrue(goal, nodes[number]!.state)));
  const goesOn = (node: Node) => steps(node).some((step) => step.kind !== "to" || keyOf(step.to) !== keyOf(node.state));
  const open = new Set(
    nodes.flatMap((node, number) => ((node.isInside ? node.cuts.length > 0 : goesOn(node)) ? [number] : [])),
  );
  for (const set of [reaching, open])
    for (let size = -1; size !== set.size; ) {
      size = set.size;
      for (const [number, { edges }] of nodes.entries()) if (edges.some(({ to }) => set.has(to))) set.add(number);
    }
  const left = [...nodes.keys()].filter((number) => !reaching.has(number) && !isTrue(other, nodes[number]!.state));
  if (left.some((number) => !open.has(number))) return ["violated"];
  // The checker may detect that the goal is constantly false, and so cannot be beyond a bound either.
  const orFalse: Found[] = reaching.size === 0 ? ["violated"] : [];
  if (left.some((number) => nodes[number]!.isInside)) return ["unknown", ...orFalse];
  if (left.length > 0) return ["unknown", "holds", ...orFalse];
  return cut > 0 ? ["holds", "unknown"] : ["holds"];
}
