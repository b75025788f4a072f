/**
 * A model written twice at once: as text, and as a few functions that say what the text means. The functions know nothing of
 * `src/`: values are plain, a step is a function from a state to the ways in which it can end, and a state is compared as text.
 */

/** A member is its name, `None` is null, a set and a bag are sorted lists, a map or a record is an object. */
export type Value = null | boolean | number | string | readonly Value[] | { readonly [name: string]: Value };

export interface Envelope {
  readonly message: string;
  readonly from: string;
  readonly to: string;
  readonly fields: { readonly [name: string]: Value };
}

/** Variables by name: `x` of the model, `n1.x` of a process; what is hidden has a `!` in it. */
export interface State {
  readonly at: { readonly [name: string]: Value };
  readonly networks: readonly (readonly Envelope[])[];
}

export const keyOf = (state: State): string => JSON.stringify(state);

/** What is noticed on the way. */
export interface Notes {
  /** Of a loop over members that have none. */
  orderShows: boolean;
  /** Of one that ends otherwise in some order, and has few enough items for the checker to see that: a model error. */
  orderIsWrong?: boolean;
  /** How many more statements may run: nested loops with choices in them can take minutes for one state. */
  readonly budget?: { left: number };
}

/** The budget is used up; or something asks whether a loop whose order shows could run, which no page answers. */
export class Undecided extends Error {}

export function ifDecided<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (problem) {
    if (problem instanceof Undecided) return undefined;
    throw problem;
  }
}

function spending(run: Run, place: Place): readonly Place[] {
  const { budget } = place.notes;
  if (budget && budget.left-- <= 0) throw new Undecided();
  return run(place);
}

/** next: goes on; return: ends a procedure; cut: by a bound; failed: a model error or an assertion. */
export type Flow = "next" | "return" | "moved" | "cut" | "failed";

/** Where a piece of code is: the state as it has made it, and the names that it knows. */
export interface Place {
  readonly state: State;
  /** Before the step. */
  readonly before: State;
  readonly self?: string;
  readonly names: { readonly [name: string]: Value };
  readonly flow: Flow;
  readonly notes: Notes;
}

/** Code: every way in which it can end; none where it is blocked. */
export type Run = (place: Place) => readonly Place[];

/** An expression as it is written, and its value. */
export interface Expr {
  readonly text: string;
  readonly of: (place: Place) => Value;
}

export const placeIn = (state: State, notes: Notes, self?: string, before = state): Place => ({
  state,
  before,
  self,
  names: {},
  flow: "next",
  notes,
});

/** One piece of code after the other. */
export const inOrder =
  (runs: readonly Run[]): Run =>
  (place) =>
    runs.reduce<readonly Place[]>(
      (ways, run) => ways.flatMap((way) => (way.flow === "next" ? spending(run, way) : [way])),
      [place],
    );

export const named = (place: Place, name: string, value: Value): Place => ({
  ...place,
  names: { ...place.names, [name]: value },
});

export const having = (state: State, name: string, value: Value): State => ({
  ...state,
  at: { ...state.at, [name]: value },
});

export const storing = (place: Place, name: string, value: Value): Place => ({
  ...place,
  state: having(place.state, name, value),
});

const textOf = (value: Value): string => JSON.stringify(value);

export const same = (left: Value, right: Value): boolean => left === right || textOf(left) === textOf(right);

/** Numbers as numbers, names by what they begin with and then by their number. */
const inValueOrder = (left: Value, right: Value): number => {
  if (typeof left === "number" && typeof right === "number") return left - right;
  const [one, other] = [textOf(left), textOf(right)];
  return one.length - other.length || (one < other ? -1 : one > other ? 1 : 0);
};

/** Without repeats, in an order that depends on what is in it alone. */
export function setOf(items: readonly Value[]): readonly Value[] {
  const known = new Map(items.map((item) => [textOf(item), item]));
  return [...known.values()].sort(inValueOrder);
}

export const bagOf = (items: readonly Value[]): readonly Value[] => [...items].sort(inValueOrder);

export const includes = (set: Value, item: Value): boolean =>
  (set as readonly Value[]).some((other) => same(other, item));

/** Every list with one item of each. */
export const combined = <T>(lists: readonly (readonly T[])[]): readonly (readonly T[])[] =>
  lists.reduce<readonly (readonly T[])[]>(
    (rows, list) => rows.flatMap((row) => list.map((item) => [...row, item])),
    [[]],
  );

export const subsetsOf = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  items.reduce<readonly (readonly T[])[]>((sets, item) => sets.flatMap((set) => [set, [...set, item]]), [[]]);
