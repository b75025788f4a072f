/**
 * Generates `satisfies` and `refines` clauses for a reference model, with the theory or abstract model and the expected
 * verdicts.
 */
import { action } from "./actions.ts";
import type { Claim, Found } from "./claims.ts";
import { faultCount } from "./environment-predicates.ts";
import type { Graph } from "./explore.ts";
import { stored, truth } from "./expressions.ts";
import { type Env, type Expr, envIn, having, keyOf, type Notes, named, type State } from "./state.ts";
import { int, type Sort } from "./types.ts";
import {
  type GenContext,
  type Known,
  local,
  piece,
  type Scope,
  type Switch,
  scopeOf,
  type World,
  withKnown,
} from "./world.ts";

export interface Abstraction extends Switch {
  /** The lines of the theory or abstract model, written after the main model. */
  readonly units: () => readonly string[];
  /** The lines of the `satisfies` or `refines` clause. */
  readonly clause: () => readonly string[];
  readonly claims: readonly Pick<Claim, "name" | "judge">[];
}

const notes = (): Notes => ({ orderShows: false, budget: { left: 300 } });
/** An empty set of declarations, for generating a separate unit. */
export const blank = ({ world }: GenContext): World => ({
  ...world,
  kinds: [],
  sorts: [],
  types: [],
  state: [],
  messages: [],
  networks: [],
  faults: [],
  defines: [],
  procedures: [],
  actions: [],
  constants: [],
  rounds: undefined,
  notice: undefined,
  attacker: undefined,
  pool: undefined,
});
const verdict = (isFine: boolean): readonly Found[] => [isFine ? "holds" : "violated"];

/** A theory with a state axiom and a step axiom about a set and a number, and a mapping from the model to them. */
export function satisfied(gen: GenContext): Abstraction {
  const { dice, world, fresh } = gen;
  const { sort } = dice.one(world.kinds);
  const index = dice.chance(50) ? fresh("x") : undefined;
  const numbers = index ? [local(index, int(1, 2))] : [];
  const scope = withKnown(scopeOf(gen, "formula"), ...numbers);
  const [member, theory, few, kept] = [fresh("x"), fresh("Theory"), fresh("Few"), fresh("Kept")];
  const inside = truth(gen, withKnown(scope, local(member, { kind: "member", sort })), 1);
  const most = stored(gen, scope, 0, 3, 1);
  const process: Sort = { ...sort, name: "Process", ordered: false, single: false, process: false };
  const marked: Known = {
    text: "marked",
    type: { kind: "set", item: { kind: "member", sort: process } },
    of: (env) => sort.members.filter((one) => inside.of(named(env, member, one))),
  };
  const symbols: readonly Known[] = [marked, { text: "most", type: int(0, 3), of: most.of }];
  const own: GenContext = { ...gen, world: { ...blank(gen), sorts: [process] } };
  const axiom = (mode: Scope["mode"]): Expr => {
    const scopeOfAxiom: Scope = { mode, self: undefined, known: symbols };
    const parts = [truth(own, scopeOfAxiom, 2), truth(own, scopeOfAxiom, 1)];
    return {
      text: parts.map(({ text }) => text).join(" or "),
      of: (env) => parts.some(({ of }) => Boolean(of(env))),
    };
  };
  const [state, step] = [axiom("formula"), axiom("step")];
  const [leftOut, isDefined] = [dice.one(["", "only", "except"]), dice.chance(50)];
  const places = (from: Env): readonly Env[] => (index ? [1, 2].map((value) => named(from, index, value)) : [from]);
  const isSo = (formula: Expr, from: State, to: State) =>
    places(envIn(to, notes(), undefined, from)).every((env) => Boolean(formula.of(env)));
  return piece<Abstraction>(gen, {
    units: () => [
      `theory ${theory}`,
      "type Process",
      "state marked: Set<Process>",
      "state most: 0..3",
      `define isFine = ${state.text}`,
      `axiom ${few}: ${isDefined ? "isFine" : state.text}`,
      ...(leftOut ? [`axiom Never${theory}: False`] : []),
      `step axiom ${kept}: ${step.text}`,
    ],
    clause: () => [
      `satisfies ${theory}${leftOut === "only" ? ` only { ${kept}, ${few} }` : ""}${index ? ` for (first in 1..2, ${index} in first..first)` : ""} with {`,
      `  Process = ${sort.name},`,
      `  marked = { ${member} for ${member} in ${sort.name} where ${inside.text} },`,
      `  most = ${most.text}`,
      `}${leftOut === "except" ? ` except Never${theory} because "it is so"` : ""}`,
    ],
    claims: [
      { name: few, judge: ({ graph }) => verdict(graph.nodes.every(({ state: at }) => isSo(state, at, at))) },
      { name: kept, judge: ({ graph }) => verdict(ofSteps(graph, (from, to) => isSo(step, from, to))) },
    ],
  });
}

/** A theory whose axiom queries the model's faults, or nothing if the model has none that can be queried. */
export function theoryOfFaults(gen: GenContext): readonly Abstraction[] {
  const { dice, world, fresh } = gen;
  const kind = dice.one(world.kinds);
  const formula = faultCount(gen, kind, "Process");
  if (!formula) return [];
  const [theory, name, define] = [fresh("Theory"), fresh("Calm"), dice.chance(50) && fresh("d")];
  const judge: Claim["judge"] = ({ graph }) =>
    verdict(graph.nodes.every(({ state }) => formula.of(envIn(state, notes()))));
  return [
    piece<Abstraction>(gen, {
      units: () => [
        `theory ${theory}`,
        "type Process",
        ...(define ? [`define ${define} = ${formula.text}`] : []),
        `axiom ${name}: ${define || formula.text}`,
      ],
      clause: () => [`satisfies ${theory} with { Process = ${kind.sort.name} }`],
      claims: [{ name, judge }],
    }),
  ];
}

/** Whether `isFine` holds for every step that changes the state. */
const ofSteps = ({ nodes }: Graph, isFine: (from: State, to: State) => boolean): boolean =>
  nodes.every(({ state, edges }) =>
    edges.every(({ to }) => nodes[to]!.state === state || isFine(state, nodes[to]!.state)),
  );

/** A small abstract model with one or two variables, and a refinement mapping to it. */
export function refined(gen: GenContext): Abstraction {
  const { dice, fresh } = gen;
  const name = fresh("Abstract");
  const world = blank(gen);
  const own: GenContext = { ...gen, world };
  const variables = Array.from({ length: dice.between(1, 2) }, () => {
    const high = dice.between(1, 3);
    // Usually allow any initial value. Otherwise, the refinement would often fail before the first step.
    return { name: fresh("y"), high, start: dice.chance(25) ? dice.between(0, high) : undefined };
  });
  world.state.push(
    ...variables.map(({ name: variable, high }) => ({ name: variable, type: int(0, high), storage: "state" as const })),
  );
  const moves = variables.map(({ name: variable, high }) => {
    const [to, act] = [fresh("x"), fresh("act")];
    const guard = truth(own, withKnown(scopeOf(own, "code"), local(to, int(0, high))), 1);
    return {
      lines: `action ${act}(${to} in 0..${high}) when ${guard.text} { ${variable} := ${to} }`,
      after: (state: State): readonly State[] =>
        Array.from({ length: high + 1 }, (_none, value) => value)
          .filter((value) => guard.of(named(envIn(state, notes()), to, value)))
          .map((value) => having(state, variable, value)),
    };
  });
  const more = action(own, undefined, false);
  const mapping = variables.map(({ high }) => stored(gen, scopeOf(gen, "formula"), 0, high, 2));
  // Optionally give each member of one process type a flag `lit`, which it may set at any time.
  const kind = dice.one(gen.world.kinds);
  const lit = dice.chance(50) ? truth(gen, scopeOf(gen, "formula", kind), 0) : undefined;
  const { members, single, first, ordered } = kind.sort;
  const holder = dice.one([kind.sort.name, "Holder"]);
  const lamps = lit ? members : [];
  const imageOf = (state: State): State => ({
    at: Object.fromEntries([
      ...variables.map(({ name: variable }, at) => [variable, mapping[at]!.of(envIn(state, notes()))]),
      ...lamps.map((member) => [member, lit!.of(envIn(state, notes(), member))]),
    ]),
    networks: [],
  });
  const canStart = ({ at }: State) =>
    variables.every(({ name: variable, start }) => start === undefined || at[variable] === start);
  const canStep = (from: State, to: State): boolean => {
    const [wanted, seen] = [keyOf(to), notes()];
    return (
      wanted === keyOf(from) ||
      lamps.some((member) => keyOf(having(from, member, true)) === wanted) ||
      moves.some(({ after }) => after(from).some((state) => keyOf(state) === wanted)) ||
      (more.on && more.steps(from, seen).some((step) => step.kind === "to" && keyOf(step.to) === wanted))
    );
  };
  return piece<Abstraction>(gen, {
    units: () => [
      `model ${name}`,
      ...variables.map(
        ({ name: variable, high, start }) =>
          `state ${variable}: 0..${high} ${start === undefined ? `in 0..${high}` : `= ${start}`}`,
      ),
      ...(lit
        ? [
            `process ${holder} as h${single ? "" : `[${first}..${first + members.length - 1}]`}${ordered ? " ordered" : ""} { shared lit: Bool in Bool action light { lit := True } }`,
          ]
        : []),
      ...moves.map(({ lines }) => lines),
      ...(more.on ? more.lines() : []),
    ],
    clause: () => [
      `refines ${name} with { ${lit ? `${holder === "Holder" ? `Holder = ${kind.sort.name}, ` : ""}${holder}.lit = ${lit.text}, ` : ""}${variables.map(({ name: variable }, at) => `${variable} = ${mapping[at]!.text}`).join(", ")} }`,
    ],
    claims: [
      {
        name,
        judge: ({ graph }) =>
          verdict(
            graph.starts.every((number) => canStart(imageOf(graph.nodes[number]!.state))) &&
              ofSteps(graph, (from, to) => canStep(imageOf(from), imageOf(to))),
          ),
      },
    ],
  });
}
