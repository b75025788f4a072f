/**
 * Generates `for` loops. A loop over unordered members must not depend on their order. This is checked directly: after
 * any subset of the iterations has run, any two of the others must commute.
 */
import { domain, truth } from "./expressions.ts";
import { reads } from "./reads.ts";
import { type Env, inOrder, named, type Run, setOf, storing, subsetsOf, type Value } from "./state.ts";
import { block, braced, doing, type Made, textOf } from "./statements.ts";
import type { Sort } from "./types.ts";
import { type Field, type GenContext, local, type Scope, withKnown } from "./world.ts";

/**
 * Records in the notes whether the order of the iterations affects an intermediate state, and whether it affects
 * the final state.
 */
export function recordOrderDependence(rows: readonly Run[], env: Env, isPlain: boolean): void {
  const { notes } = env;
  if (rows.length < 2 || notes.orderIsWrong || !orderShows(rows, env)) return;
  notes.orderShows = true;
  if (!isPlain || rows.length > 4) return;
  const endings = ordersOf(rows).map((order) => inOrder(order)(env));
  if (endings.flat().some(({ flow }) => flow !== "next")) return;
  const texts = endings.map((ways) => [...new Set(ways.map(({ state }) => JSON.stringify(state)))].sort().join());
  if (new Set(texts).size > 1) notes.orderIsWrong = true;
}

const ordersOf = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, at) => ordersOf(items.toSpliced(at, 1)).map((order) => [item, ...order]));

/** Whether two iterations fail to commute after some subset of the others has run. */
export function orderShows(rows: readonly Run[], env: Env): boolean {
  const endings = (runs: readonly Run[], from: Env) =>
    [...new Set(inOrder(runs)(from).map(({ state, flow }) => JSON.stringify([state, flow])))].sort().join("\n");
  return subsetsOf([...rows.keys()]).some((done) => {
    const left = [...rows.keys()].filter((at) => !done.includes(at));
    if (left.length < 2) return false;
    return inOrder(done.map((at) => rows[at]!))(env).some((after) =>
      left.some((one) =>
        left.some(
          (other) =>
            one < other && endings([rows[one]!, rows[other]!], after) !== endings([rows[other]!, rows[one]!], after),
        ),
      ),
    );
  });
}

export function loop(gen: GenContext, scope: Scope, depth: number): Made {
  const { dice } = gen;
  const from = domain(gen, scope, 1);
  const name = gen.fresh("x");
  const inside = withKnown(scope, local(name, from.item));
  const where = dice.chance(25) ? truth(gen, inside, 1) : undefined;
  const body = from.unordered && dice.chance(75) ? tame(gen, inside, name) : undefined;
  const wild = body ?? { block: block(gen, inside, dice.between(1, 2), depth - 1) };
  const lines = () => ("block" in wild ? textOf(wild.block) : wild.lines());
  const run = "block" in wild ? doing(wild.block) : wild.run;
  return {
    lines: () => braced(`for ${name} in ${from.text}${where ? ` where ${where.text}` : ""}`, lines()),
    run: (env) => {
      // `where` is evaluated for all items before the first iteration.
      const rows = (from.of(env) as readonly Value[])
        .filter((item) => !where || Boolean(where.of(named(env, name, item))))
        .map(
          (item): Run =>
            (at) =>
              run(named(at, name, item)),
        );
      const isPlain = !lines().some((line) => /\b(for|do\d+)\b/.test(line));
      if (from.unordered) recordOrderDependence(rows, env, isPlain);
      return inOrder(rows)(env);
    },
  };
}

interface Counter {
  readonly text: string;
  readonly high: number;
  readonly of: (env: Env) => number;
  readonly put: (env: Env, to: number) => Env;
}

/** The integer variables with minimum 0 that code can use as counters: global state and its own fields. */
function counters({ world }: GenContext, { self }: Scope): readonly Counter[] {
  const counter =
    (nameIn: (env: Env, name: string) => string) =>
    ({ name: text, type, storage }: Field): readonly Counter[] => {
      if (type.kind !== "int" || type.low !== 0 || storage === "ghost") return [];
      return [
        {
          text,
          high: type.high,
          of: (env) => env.state.at[nameIn(env, text)] as number,
          put: (env, to) => storing(env, nameIn(env, text), to),
        },
      ];
    };
  return [
    ...world.state.flatMap(counter((_place, name) => name)),
    ...(self?.fields ?? []).flatMap(counter((env, name) => `${env.self}.${name}`)),
  ];
}

/**
 * A loop that records the n-th member. Trying only the forward and reverse orders misses this dependence for the second
 * of three members.
 */
export function nthMemberLoop(gen: GenContext, scope: Scope): Made | undefined {
  const { dice, world, fresh } = gen;
  const chosen = world.state.filter(({ type }) => type.kind === "option" && type.item.kind === "member");
  if (chosen.length === 0) return undefined;
  const { name: target, type } = dice.one(chosen);
  const { sort } = (type as { readonly item: { readonly sort: Sort } }).item;
  const sets = reads(gen, scope).filter(
    ({ type: of }) => of.kind === "set" && of.item.kind === "member" && of.item.sort === sort,
  );
  const from = sets.length > 0 && dice.chance(50) ? dice.one(sets) : { text: sort.name, of: () => sort.members };
  const name = fresh("x");
  const wanted = dice.one([2, 2, 1, 3]);
  const counts = counters(gen, scope).filter(({ high }) => high >= wanted);
  if (counts.length === 0) return undefined;
  const counter = dice.one(counts);
  const isUnordered = !sort.ordered && !sort.single;
  return {
    lines: () => [
      `${counter.text} := 0`,
      ...braced(
        `for ${name} in ${from.text}`,
        braced(`if ${counter.text} < ${counter.high}`, [
          `${counter.text} += 1`,
          ...braced(`if ${counter.text} = ${wanted}`, [`${target} := Some(${name})`]),
        ]),
      ),
    ],
    run: (before) => {
      const members = from.of(counter.put(before, 0)) as readonly Value[];
      const at = counter.put(before, Math.min(members.length, counter.high));
      if (isUnordered && members.length > 1 && members.length >= wanted) {
        at.notes.orderShows = true;
        at.notes.orderIsWrong = true;
      }
      const found = members[wanted - 1];
      return [found === undefined ? at : storing(at, target, found)];
    },
  };
}

const inserted = (env: Env, set: string, item: Value): Env =>
  storing(env, set, setOf([...(env.state.at[set] as readonly Value[]), item]));

/** A loop body that is order-independent, or whose dependence may show only with three or more members. */
function tame(gen: GenContext, scope: Scope, name: string): Omit<Made, "scope"> | undefined {
  const { dice, world } = gen;
  const item = scope.known.find(({ text }) => text === name)!;
  const counts = counters(gen, scope);
  const chosen = world.state.filter(
    ({ type }) =>
      type.kind === "option" &&
      type.item.kind === "member" &&
      item.type.kind === "member" &&
      type.item.sort === item.type.sort,
  );
  const sets = world.state.filter(
    ({ type }) =>
      type.kind === "set" &&
      type.item.kind === "member" &&
      item.type.kind === "member" &&
      type.item.sort === item.type.sort,
  );
  return dice.made<Omit<Made, "scope"> | undefined>(
    [
      [
        counts.length > 0 && chosen.length > 0 ? 6 : 0,
        () => {
          const [counter, target] = [dice.one(counts), dice.one(chosen)];
          const { high } = counter;
          const wanted = dice.between(1, high);
          return {
            lines: () => [
              ...braced(`if ${counter.text} < ${high}`, [`${counter.text} += 1`]),
              ...braced(`if ${counter.text} = ${wanted}`, [`${target.name} := Some(${name})`]),
            ],
            run: (at) => {
              const after = counter.of(at) < high ? counter.put(at, counter.of(at) + 1) : at;
              return [counter.of(after) === wanted ? storing(after, target.name, item.of(after)) : after];
            },
          };
        },
      ],
      [
        counts.length > 0 && sets.length > 0 ? 4 : 0,
        () => {
          // Insert only the first few members.
          const [counter, { name: set }] = [dice.one(counts), dice.one(sets)];
          const most = dice.between(1, counter.high);
          return {
            lines: () => braced(`if ${counter.text} < ${most}`, [`${counter.text} += 1`, `insert ${name} into ${set}`]),
            run: (at) => {
              const number = counter.of(at);
              return [number < most ? inserted(counter.put(at, number + 1), set, item.of(at)) : at];
            },
          };
        },
      ],
      [
        sets.length > 0 ? 4 : 0,
        () => {
          const { name: set } = dice.one(sets);
          return {
            lines: () => [`insert ${name} into ${set}`],
            run: (at) => [inserted(at, set, item.of(at))],
          };
        },
      ],
      [
        4,
        () => {
          const type = item.type;
          const kind = type.kind === "member" ? world.kinds.find(({ sort }) => sort === type.sort) : undefined;
          const shared = (kind?.fields ?? []).filter(
            ({ storage, type: of }) => storage === "shared" && of.kind === "int",
          );
          if (shared.length === 0) return undefined;
          const { name: field, type: of } = dice.one(shared);
          const { low, high } = of as Extract<typeof of, { kind: "int" }>;
          const to = dice.between(low, high);
          return {
            lines: () => [`${name}.${field} := ${to}`],
            run: (at) => [storing(at, `${item.of(at)}.${field}`, to)],
          };
        },
      ],
    ],
    () => undefined,
  );
}
