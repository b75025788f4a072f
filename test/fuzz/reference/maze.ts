/**
 * Generates "mazes": reference models that are just a small graph. One variable holds the current node, and each action
 * is a table of edges. Unlike random code, these often have nested cycles and intermittently enabled actions, which
 * exercise fairness and temporal formulas.
 */

import { type Dice, rolled } from "../soundness/dice.ts";
import { type Abstraction, blank } from "./abstractions.ts";
import type { Act, Label, Step } from "./actions.ts";
import { type Claim, decide, progressClaims, someClaims } from "./claims.ts";
import { couldHappen } from "./environment-predicates.ts";
import { declareFairness, type Fair } from "./fairness.ts";
import { behaviour, type Formula, formulaScope, type Written } from "./formulas.ts";
import type { Twin } from "./model.ts";
import { type Expr, named, type State } from "./state.ts";
import { braced } from "./statements.ts";
import type { TwinModel } from "./twin-model.ts";
import { range } from "./types.ts";
import { abbreviationsOf, type GenContext, type Kind, newGenContext, piece, type Scope, type Switch } from "./world.ts";

/** The maze for the given seed and run number. */
export const mazeOf = (seed: number, run: number): TwinModel => rolled(makeMaze, seed, run);

const stateAt = (spot: number): State => ({ at: { spot }, networks: [] });
const spotOf = ({ at }: State) => at.spot as number;
const listed = (rows: readonly (readonly (number | string)[])[]) =>
  `{${rows.map((row) => `(${row.join(", ")})`).join(", ")}}`;

/** Includes names of environment steps, which actions may use if the model has no such steps. */
const names = ["tick", "heal", "restart", "resume", "round", "walk", "jump", "slide"];

function makeMaze(dice: Dice): TwinModel {
  const spots = range(0, dice.between(2, 5));
  const someSpots = (percent: number) => [...new Set([dice.one(spots), ...dice.some(spots, percent)])];
  const among = (some: readonly number[]): Expr => ({
    text: `(spot in {${some.join(", ")}})`,
    of: ({ state }) => some.includes(spotOf(state)),
  });
  const gen = newGenContext(dice);
  const { world } = gen;
  for (const [name, alias] of [
    ["Node", "n"],
    ["Server", "s"],
  ] as const) {
    const sort = { name, members: [`${alias}1`, `${alias}2`], ordered: true, single: false, process: true, first: 1 };
    world.kinds.push({ sort, alias, fields: [], timers: [], tasks: [] });
    world.constants.push({
      text: `${name}[1 + spot mod 2]`,
      type: { kind: "member", sort },
      of: ({ state }) => sort.members[spotOf(state) % 2]!,
    });
  }
  const condition = (scope: Scope): Expr => {
    if (dice.chance(12)) return couldHappen(gen, scope)!;
    const [some, isIn] = [someSpots(dice.one([10, 40])), dice.chance(50)];
    // Each bound variable shifts the value by a different multiple.
    const known = dice.some(scope.known.slice(world.constants.length), 75);
    const sum = ["spot", ...known.map(({ text }, at) => `${at + 1} * index(${text})`)].join(" + ");
    const word = some.length > 1 ? `${isIn ? "in" : "notin"} {${some.join(", ")}}` : `${isIn ? "=" : "!="} ${some[0]}`;
    return {
      text: `((${sum}) mod ${spots.length} ${word})`,
      of: (env) =>
        some.includes(
          known.reduce((all, { of }, at) => all + (at + 1) * Number(String(of(env))[1]), spotOf(env.state)) %
            spots.length,
        ) === isIn,
    };
  };
  const claiming: GenContext = { ...gen, condition };
  // With one successor per node and all actions fair, there are few behaviours, so the verdict is a precise test of the
  // formula.
  const isNarrow = dice.chance(40);
  const edges = spots.flatMap((from) =>
    (isNarrow ? [from < spots.at(-1)! ? from + 1 : dice.one(spots)] : spots).map((goal) => ({ from, goal })),
  );
  const acts = [...new Set(range(0, 2).map(() => dice.one(names)))].flatMap((name) =>
    dice
      .one<readonly (Kind | undefined)[]>([[undefined], [undefined], [dice.one(world.kinds)], world.kinds])
      .map((owner) => table(gen, name, owner, edges, dice.chance(8) ? someSpots(60) : undefined)),
  );
  world.enabled = (name, self, { state, notes }) =>
    acts.some((act) => act.name === name && act.steps(state, notes).some(({ label }) => !self || label.self === self));
  const onward = piece<Fair>(gen, {
    text: `fair weak (${["idle", ...acts.map(({ name }) => name)].join(" | ")}) as Onward`,
    conditions: [{ strength: "weak", fits: () => true }],
    ends: undefined,
  });
  // Vacuous fairness conditions, which push the real ones beyond the first word of the bit set.
  const idle = `action idle(count in 1..${dice.one([1, 1, 30, 62])}) when False { } fair ${dice.one(["weak", "strong"])} idle for each count`;
  const starts = isNarrow ? [0] : someSpots(dice.one([10, 50]));
  const linesOf = (owner: Kind | undefined) =>
    acts.flatMap((act) => (act.on && act.owner === owner ? act.lines() : []));
  const twin: Twin = {
    gen,
    acts,
    lines: () => [
      `state spot: 0..${spots.at(-1)} in {${starts.join(", ")}}`,
      idle,
      ...world.kinds.flatMap((kind) =>
        braced(`process ${kind.sort.name} as ${kind.alias}[1..2] ordered`, [
          ...linesOf(kind),
          ...abbreviationsOf(world, kind),
        ]),
      ),
      ...linesOf(undefined),
    ],
    starts: () => starts.map(stateAt),
    steps: (state, notes) => acts.flatMap((act) => (act.on ? act.steps(state, notes) : [])),
    isHurried: () => false,
  };
  const formulas = (percent: number, size: number) =>
    dice.some([1, 2], percent).map(() => piece<Expr & Switch>(gen, among(someSpots(size))));
  return {
    twin,
    claims: [...range(1, 7).flatMap(() => someClaims(claiming, true)), ...progressClaims(gen, twin)],
    fair: [...(isNarrow || dice.chance(30) ? [onward] : []), ...declareFairness(gen, acts)],
    terminal: formulas(30, 30),
    constraints: formulas(8, 70),
    abstractions: [...dice.some([1, 2], 45).map(() => coarser(gen, spots)), ...(dice.chance(30) ? [lively(gen)] : [])],
  };
}

/** An action defined by a random table of edges. It is cut in the nodes that are not in `bound`. */
function table(
  gen: GenContext,
  short: string,
  owner: Kind | undefined,
  edges: readonly { readonly from: number; readonly goal: number }[],
  bound: readonly number[] | undefined,
): Act {
  const { dice, world } = gen;
  const all = (owner?.sort.members ?? [undefined]).flatMap((self) => edges.map((edge) => ({ self, ...edge })));
  const spots = range(0, edges.at(-1)!.from);
  const rows = [...new Set(range(1, dice.between(1, spots.length + 1)).map(() => dice.one(all)))];
  const goals = range(0, Math.max(...rows.map(({ goal }) => goal)));
  const name = owner ? `${owner.sort.name}.${short}` : short;
  world.actions.push({ name, short, owner });
  const guard = `half = spot mod 2 and (spot, goal${owner ? ", self" : ""}) in ${listed(rows.map(({ self, from, goal }) => [from, goal, ...(self ? [self] : [])]))}`;
  return piece<Act>(gen, {
    name,
    short,
    owner,
    isUrgent: false,
    parameters: [
      { name: "goal", values: goals },
      { name: "half", values: [0, 1] },
    ],
    lines: () => [
      `action ${short}(goal in 0..${goals.at(-1)}, half in 0..1) when ${guard}${bound ? ` bound spot in {${bound.join(", ")}}` : ""} { spot := goal }`,
    ],
    steps: (state) =>
      rows
        .filter(({ from }) => from === spotOf(state))
        .map(({ self, from, goal }): Step => {
          const label: Label = { name, kind: "action", self, values: { from, goal, half: from % 2 } };
          return bound && !bound.includes(from) ? { label, kind: "cut" } : { label, kind: "to", to: stateAt(goal) };
        }),
  });
}

/** A theory with a temporal axiom, which the model satisfies under two mappings. */
function lively(gen: GenContext): Abstraction {
  const { dice } = gen;
  const condition = (): Expr => {
    const level = dice.between(0, 2);
    return {
      text: `(level != ${level})`,
      of: ({ state, names: { by } }) => (spotOf(state) + Number(by)) % 3 !== level,
    };
  };
  const own: GenContext = { ...gen, world: blank(gen), condition };
  const axiom = behaviour(own, formulaScope(own), 0);
  const formula: Written["formula"] = (env, subjects) => ({
    kind: "and",
    operands: [0, 1].map((by) => axiom.formula(named(env, "by", by), subjects)),
  });
  return piece<Abstraction>(gen, {
    units: () => ["theory Levels", "state level: 0..2", `axiom Lively: ${axiom.text}`],
    clause: () => ["satisfies Levels for (shift in 0..1) with { level = (spot + shift) mod 3 }"],
    claims: [{ name: "Lively", judge: (judged) => decide(judged, { ...axiom, formula }, false) }],
  });
}

/**
 * An abstract maze with three areas and most of the possible steps. Some steps are fair: jointly, per member or per
 * goal.
 */
function coarser(gen: GenContext, spots: readonly number[]): Abstraction {
  const { dice, fresh } = gen;
  const [name, last] = [fresh("Areas"), fresh("Last")];
  const areas = spots.map(() => dice.between(0, 2));
  const pairs = range(0, 2).flatMap((from) => [1, 2].map((by) => [from, (from + by) % 3] as const));
  const fairEdges = [1, 2].map(() => [dice.one(pairs), ...dice.some(pairs, 10)]);
  const moves = [dice.one(pairs), ...dice.some(pairs, 90)];
  const barred = dice.one([0, 3, 3, 3, 3, 3]);
  // Fair steps from this area are cut by a bound, so they are enabled but never taken.
  const cut = dice.one([0, 1, 3, 3]);
  const uncut = (some: typeof pairs) => some.filter(([from]) => from !== cut);
  const stays = range(0, 2).map((area) => [area, area] as const);
  const allowed = [...uncut(fairEdges.flat()), ...stays, ...moves.filter(([from]) => from !== barred)];
  const lastStart = dice.one([0, 1, 2, 2, 2]);
  // The parameter's value comes from the mapping, else from the concrete parameter of the same name, else from its
  // declaration.
  const said = dice.one(["mapping", "here", "there"]);
  const saying = (where: string) => (said === where ? lastStart : (lastStart + 1) % 3);
  const strength = dice.one(["weak", "strong"]);
  const [target, conditions] = dice.one<readonly [string, readonly (typeof pairs)[]]>([
    ["Node.owed", fairEdges],
    ["(Node.owed | rest) as Any", [fairEdges.flat()]],
    [
      "Node.owed for each goal",
      fairEdges.flatMap((some) => range(0, 2).map((goal) => some.filter(([, to]) => to === goal))),
    ],
  ]);
  const isAmong = (some: typeof pairs, { values }: Label) =>
    some.some(([from, to]) => from === areas[values.from as number] && to === areas[values.goal as number]);
  const nested = (outer: "always" | "eventually", operand: Formula): Formula => ({
    kind: outer,
    operand: { kind: outer === "always" ? "eventually" : "always", operand },
  });
  const isMet =
    (some: typeof pairs): Written["formula"] =>
    (_place, { atoms, events }) => {
      const atom = atoms.push((state) => !some.some(([from]) => from === areas[spotOf(state)])) - 1;
      const event = events.push((label) => isAmong(uncut(some), label)) - 1;
      const disabled = nested(strength === "weak" ? "always" : "eventually", { kind: "state", atom });
      return { kind: "or", operands: [disabled, nested("always", { kind: "taken", event })] };
    };
  const rows = fairEdges.flatMap((some, at) => [...some, ...stays].map((pair) => [...pair, at + 1]));
  const start = dice.one([`in 0..${last}`, `in 0..2 initially area <= ${last}`]);
  const judge: Claim["judge"] = (judged) => {
    const { starts, nodes } = judged.graph;
    if (starts.some((one) => areas[spotOf(nodes[one]!.state)]! > lastStart)) return ["violated"];
    if (nodes.some(({ edges }) => edges.some(({ label }) => !isAmong(allowed, label)))) return ["violated"];
    const found = conditions.map((some) => decide(judged, { text: "", formula: isMet(some), size: 4 }, false));
    return found.includes(undefined)
      ? undefined
      : [found.every((one) => one?.includes("holds")) ? "holds" : "violated"];
  };
  return piece<Abstraction>(gen, {
    units: () => [
      `model ${name}`,
      `param ${last} = ${saying("there")}`,
      `state area: 0..2 ${start}`,
      `action move bound area != ${barred} { pick goal in 0..2 where (area, goal) in ${listed(moves)}; area := goal }`,
      "action rest { }",
      `process Node as n[1..2] ordered { action owed(goal in 0..2) when (area, goal, index(self)) in ${listed(rows)} bound goal = area or area != ${cut} { area := goal } }`,
      `fair ${strength} ${target}`,
      // Refinement must ignore the abstract model's constraints, invariants and configurations.
      `constraint area = 0 invariant Low: area = 0 check default { ${last} = ${saying("nowhere")} } expect holds`,
    ],
    clause: () => [
      ...(said === "there" ? [] : [`param ${last} = ${saying("here")}`]),
      `refines ${name} with { ${said === "mapping" ? `${last} = ${lastStart}, ` : ""}area = [${areas.join(", ")}][spot + 1] }`,
    ],
    claims: [{ name, judge }],
  });
}
