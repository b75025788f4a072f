/**
 * Values, states and execution primitives of the reference models. Each model is generated twice: as text, and as
 * functions that give its meaning. The functions use nothing from `src/`. Values are plain JSON, code maps a state to
 * its possible outcomes, and states are compared as strings.
 */

/** A member is its name, `None` is null, sets and bags are sorted arrays, and maps and records are objects. */
export type Value = null | boolean | number | string | readonly Value[] | { readonly [name: string]: Value };

export interface Envelope {
  readonly message: string;
  readonly from: string;
  readonly to: string;
  readonly fields: { readonly [name: string]: Value };
  /** Set in a network for a duplicate that takes no room. */
  readonly isCopy?: true;
}

/**
 * `at` maps variable names to values: `x` for a global and `n1.x` for a field. Names of hidden variables contain `!`.
 */
export interface State {
  readonly at: { readonly [name: string]: Value };
  readonly networks: readonly (readonly Envelope[])[];
}

export const keyOf = (state: State): string => JSON.stringify(state);

const visibleKeyOf = ({ at: { "!used duplication": _count, ...at }, networks }: State): string =>
  keyOf({ at, networks: networks.map((inFlight) => inFlight.map(({ isCopy: _, ...envelope }) => envelope)) });

/** Whether a step changes at most which messages are duplicates, and how many duplicates have been made. */
export const stutters = (before: State, after: State): boolean => visibleKeyOf(before) === visibleKeyOf(after);

/** Observations collected during execution. */
export interface Notes {
  /** A loop over unordered members has iterations that do not commute. */
  orderShows: boolean;
  /** Set for the steps that `enabled` asks about. */
  readonly asksEnabled?: boolean;
  /** Set while a body is tried without the bounds. */
  readonly ignoresBounds?: boolean;
  /** Whether that has exceeded the capacity of a `set` network. Code can see those messages, but the checker has no room for them. */
  hasOverfilledSet?: boolean;
  /**
   * Such a loop's final state depends on the order, and it is small enough that the checker must report a model error.
   */
  orderIsWrong?: boolean;
  /**
   * The number of statements that may still run. Nested loops with choices can otherwise take minutes for one state.
   */
  readonly budget?: { left: number };
  /** A network had no room for a message. */
  wasFull?: boolean;
}

/**
 * Thrown if the budget is used up, or if `enabled` is applied to an order-dependent loop, which the language leaves
 * unspecified.
 */
export class Undecided extends Error {}

export function ifDecided<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (problem) {
    if (problem instanceof Undecided) return undefined;
    throw problem;
  }
}

function spending(run: Run, env: Env): readonly Env[] {
  const { budget } = env.notes;
  if (budget && budget.left-- <= 0) throw new Undecided();
  return run(env);
}

/**
 * next: continue; return: leave the procedure; moved: after `goto`; cut: by a bound; failed: a model error or failed
 * assertion.
 */
export type Flow = "next" | "return" | "moved" | "cut" | "failed";

/** The execution context of code: the current state, the local variables and the control flow status. */
export interface Env {
  readonly state: State;
  /** The state before the step. */
  readonly before: State;
  readonly self?: string;
  readonly names: { readonly [name: string]: Value };
  readonly flow: Flow;
  readonly notes: Notes;
}

/** Executes code and returns all possible outcomes, or none if it is blocked. */
export type Run = (env: Env) => readonly Env[];

/** An expression's text and its evaluation function. */
export interface Expr {
  readonly text: string;
  readonly of: (env: Env) => Value;
}

export const envIn = (state: State, notes: Notes, self?: string, before = state): Env => ({
  state,
  before,
  self,
  names: {},
  flow: "next",
  notes,
});

/** Sequential composition. */
export const inOrder =
  (runs: readonly Run[]): Run =>
  (env) =>
    runs.reduce<readonly Env[]>(
      (outcomes, run) => outcomes.flatMap((outcome) => (outcome.flow === "next" ? spending(run, outcome) : [outcome])),
      [env],
    );

export const named = (env: Env, name: string, value: Value): Env => ({
  ...env,
  names: { ...env.names, [name]: value },
});

export const having = (state: State, name: string, value: Value): State => ({
  ...state,
  at: { ...state.at, [name]: value },
});

export const storing = (env: Env, name: string, value: Value): Env => ({
  ...env,
  state: having(env.state, name, value),
});

const textOf = (value: Value): string => JSON.stringify(value);

export const same = (left: Value, right: Value): boolean => left === right || textOf(left) === textOf(right);

/** Orders numbers numerically, and other values by the length of their JSON text and then lexicographically. */
const inValueOrder = (left: Value, right: Value): number => {
  if (typeof left === "number" && typeof right === "number") return left - right;
  const [one, other] = [textOf(left), textOf(right)];
  return one.length - other.length || (one < other ? -1 : one > other ? 1 : 0);
};

/** Removes duplicates and sorts into canonical order. */
export function setOf(items: readonly Value[]): readonly Value[] {
  const known = new Map(items.map((item) => [textOf(item), item]));
  return [...known.values()].sort(inValueOrder);
}

export const bagOf = (items: readonly Value[]): readonly Value[] => [...items].sort(inValueOrder);

export const includes = (set: Value, item: Value): boolean =>
  (set as readonly Value[]).some((other) => same(other, item));

/** The Cartesian product. */
export const combined = <T>(lists: readonly (readonly T[])[]): readonly (readonly T[])[] =>
  lists.reduce<readonly (readonly T[])[]>(
    (rows, list) => rows.flatMap((row) => list.map((item) => [...row, item])),
    [[]],
  );

export const subsetsOf = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  items.reduce<readonly (readonly T[])[]>((sets, item) => sets.flatMap((set) => [set, [...set, item]]), [[]]);
