/**
 * Generates models of two counters, and runs of them. Each part of a model is a text and a function, so a run is judged
 * without Lockstep. `A` and `B` may grow, and `R` is a rule. A larger `B` never forbids a step, but a larger `A` may.
 */
import type { Dice } from "../soundness/dice.ts";

export type Counters = { readonly x: number; readonly y: number };
type Scope = Counters & { readonly A: number; readonly B: number; readonly c: number };
type Part<Result> = readonly [text: string, evaluate: (scope: Scope) => Result];
type Range = readonly [number, number];

const [setA, setB, R] = [3, 4, 6];
/** No run has numbers whose sum comes near this. */
const ample = 20_000;

const types: readonly Part<Range>[] = [
  ["0..A", ({ A }) => [0, A]],
  ["Amount", ({ A }) => [0, A]],
  ["0..B", ({ B }) => [0, B]],
  ["-B..B", ({ B }) => [-B, B]],
  ["0..A + B", ({ A, B }) => [0, A + B]],
  ["0..3 * A", ({ A }) => [0, 3 * A]],
  ["0..R", () => [0, R]],
  ["0..900", () => [0, 900]],
];
const domains: readonly Part<Range>[] = [
  ["1..A", ({ A }) => [1, A]],
  ["Amount", ({ A }) => [0, A]],
  ["1..B", ({ B }) => [1, B]],
  ["1..B - y", ({ B, y }) => [1, B - y]],
  ["1..R", () => [1, R]],
  ["0..x", ({ x }) => [0, x]],
];
const always: Part<boolean> = ["True", () => true];
const guards: readonly Part<boolean>[] = [
  always,
  always,
  ["x + c <= A", ({ x, c, A }) => x + c <= A],
  ["y < A and y < B", ({ y, A, B }) => y < A && y < B],
  ["c + 40 < B", ({ c, B }) => c + 40 < B],
  ["c <= x", ({ c, x }) => c <= x],
  ["c > y", ({ c, y }) => c > y],
  ["c = x", ({ c, x }) => c === x],
  ["x < R", ({ x }) => x < R],
  ["x = A", ({ x, A }) => x === A],
];
const effects: readonly Part<Partial<Counters>>[] = [
  ["x += c", ({ x, c }) => ({ x: x + c })],
  ["x -= c", ({ x, c }) => ({ x: x - c })],
  ["y += c", ({ y, c }) => ({ y: y + c })],
  ["x := c", ({ c }) => ({ x: c })],
  ["y += 1", ({ y }) => ({ y: y + 1 })],
  ["x += 25", ({ x }) => ({ x: x + 25 })],
  ["y := x; x := c", ({ x, c }) => ({ x: c, y: x })],
  ["x := min(x + c, A)", ({ x, c, A }) => ({ x: Math.min(x + c, A) })],
  ["if c <= A { y := c } else { y := 0 }", ({ c, A }) => ({ y: c <= A ? c : 0 })],
];
const invariants: readonly Part<boolean>[] = [
  always,
  always,
  ["x <= A", ({ x, A }) => x <= A],
  ["x + y <= B", ({ x, y, B }) => x + y <= B],
  ["y <= x", ({ x, y }) => y <= x],
  ["y <= 300", ({ y }) => y <= 300],
];
/** The declaration of `A`, and its largest value. */
const declarations: readonly (readonly [string, number])[] = [
  [`param A = ${setA}`, ample],
  [`param A = ${setA}`, ample],
  [`param A = ${setA}\nassume A <= B`, ample],
  [`param A: 1..700 = ${setA}`, 700],
];

/**
 * A model in which the exact value of `B` matters, and an assumption relates it to `A`. Its runs keep `B` as it is
 * set, but the sum of their arguments is far larger.
 */
const budget = {
  B: 40,
  events: 16,
  types: [types[0]!, types[2]!],
  domains: [domains[0]!, domains[1]!, domains[4]!],
  add: ["x += c", ({ x, c }) => ({ x: x + c })] satisfies Part<Partial<Counters>>,
  reset: ["y := B - x; x := 0", ({ x, B }) => ({ x: 0, y: B - x })] satisfies Part<Partial<Counters>>,
};

export interface Event {
  readonly action: number;
  readonly c: number;
  readonly after: Counters;
}

/** What a check is told of each event. With `values`, it is not told the argument, and with `changes` not the action either. */
export type Shown = "arguments" | "everything" | "values" | "changes";

/**
 * A `correct` run is a behaviour with the largest values, or with the set `B` of a `budget`. A `wrong`
 * one is a behaviour with no values, and an `exact` one only with some.
 */
export type Truth = "correct" | "exact" | "wrong";

const isWithin = (value: number, [low, high]: Range): boolean => low <= value && value <= high;
export const isSame = (one: Counters, other: Counters): boolean => one.x === other.x && one.y === other.y;
export const start: Counters = { x: 0, y: 0 };

export class CounterModel {
  readonly text: string;
  readonly #largestA: number;
  readonly #isExact: boolean;
  readonly #types: readonly Part<Range>[];
  readonly #invariant: Part<boolean>;
  readonly #actions: readonly { domain: Part<Range>; guard: Part<boolean>; effect: Part<Partial<Counters>> }[];

  /** If it `isExact`, the model is a `budget`. */
  constructor(dice: Dice, isExact = false) {
    const [declaration, largestA] = isExact ? [declarations[2]![0], budget.B] : dice.one(declarations);
    this.#largestA = largestA;
    this.#isExact = isExact;
    this.#types = isExact ? budget.types : [dice.one(types), dice.one(types)];
    this.#invariant = isExact ? always : dice.one(invariants);
    this.#actions = [budget.add, budget.add, budget.reset].map((effect) =>
      isExact
        ? { domain: dice.one(budget.domains), guard: always, effect }
        : { domain: dice.one(domains), guard: dice.one(guards), effect: dice.one(effects) },
    );
    this.text = [
      `model Counters\nparam B = ${isExact ? budget.B : setB}\nparam R = ${R}\n${declaration}\ntype Amount = 0..A`,
      ...this.#types.map(([type], at) => `state ${"xy"[at]}: ${type} = 0`),
      ...this.#actions.map(
        ({ domain, guard, effect }, at) => `action a${at}(c in ${domain[0]}) when ${guard[0]} { ${effect[0]} }`,
      ),
      `invariant Claim: ${this.#invariant[0]}\n`,
    ].join("\n");
  }

  /** A run of some instance. If it `isDamaged`, one event is changed, which usually makes it wrong. */
  run(dice: Dice, isDamaged: boolean): readonly Event[] {
    const A = dice.one(this.#isExact ? [12, 24] : [12, 90, 500]);
    const B = this.#isExact ? budget.B : A * dice.one([1, 2]);
    const events: Event[] = [];
    for (let tries = 0; tries < 50 && events.length < (this.#isExact ? budget.events : 6); tries++) {
      const [before, action] = [events.at(-1)?.after ?? start, dice.between(0, 2)];
      const [low, high] = this.#actions[action]!.domain[1]({ ...before, A, B, c: 0 });
      const c = dice.one([before.x, low + dice.between(0, 7), dice.between(low, Math.max(low, high))]);
      const after = this.#step(action, { ...before, A, B, c });
      if (after) events.push({ action, c, after });
    }
    if (!isDamaged || events.length === 0) return events;
    const at = dice.between(0, events.length - 1);
    const { action, c, after } = events[at]!;
    const error = dice.one([-1, 1, 9, 400]);
    const damaged = dice.one([
      { action: (action + 1) % 3, c, after },
      { action, c: c + error, after: { ...after, x: after.x + error } },
      { action, c: c - error, after: { ...after, y: after.y + error } },
    ]);
    return events.with(at, damaged);
  }

  truthOf(events: readonly Event[], shown: Shown): Truth {
    if (this.#allows(events, shown, this.#largestA, this.#isExact ? budget.B : ample)) return "correct";
    // Another value of `B` may explain a damaged run.
    if (this.#isExact) return "exact";
    for (let A = setA; A < this.#largestA; A++) if (this.#allows(events, shown, A)) return "exact";
    return "wrong";
  }

  #allows(events: readonly Event[], shown: Shown, A: number, B = ample): boolean {
    let state: Counters | undefined = start;
    for (const event of events) state &&= this.#follow({ ...state, A, B, c: event.c }, event, shown);
    return state !== undefined;
  }

  #follow(scope: Scope, { action, after }: Event, shown: Shown): Counters | undefined {
    if (shown === "arguments") return this.#step(action, scope);
    if (shown === "changes" && isSame(scope, after)) return after;
    const { x, y, A } = scope;
    // The values of `c` that fit form an interval, and each of its possible ends is among these.
    const ends = [0, 1, x, y + 1, A + 1, after.x, after.y, after.x - x, x - after.x, after.y - y];
    const leadsThere = (one: number, c: number): boolean => {
      const next = this.#step(one, { ...scope, c });
      return next !== undefined && isSame(next, after);
    };
    const choices = shown === "everything" ? [scope.c] : ends;
    return (shown === "changes" ? [0, 1, 2] : [action]).some((one) => choices.some((c) => leadsThere(one, c)))
      ? after
      : undefined;
  }

  #step(action: number, scope: Scope): Counters | undefined {
    const { domain, guard, effect } = this.#actions[action]!;
    if (!isWithin(scope.c, domain[1](scope)) || !guard[1](scope)) return undefined;
    const next = { ...scope, ...effect[1](scope) };
    const { x, y } = next;
    const fits = [x, y].every((value, at) => isWithin(value, this.#types[at]![1](scope)));
    return fits && this.#invariant[1](next) ? { x, y } : undefined;
  }
}
