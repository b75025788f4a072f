/**
 * Represents the parts of a state that formulas have read as a tree of inputs to the dependency graph: a variable, one
 * of its items or fields, its length, or the result of comparing it with a value. When an entry is appended to a log,
 * the cells of the older entries keep their values, so nothing that read only those is re-evaluated.
 */
import type { Set as ImmutableSet, List } from "immutable";
import { unsharedKeys } from "../values/sharing.ts";
import { commonPrefix, equal, MapOrBag, type Value } from "../values/values.ts";
import { type Graph, Source } from "./graph.ts";
import type { ExactKey } from "./sent-index.ts";

/** Derives a part from a value and an argument, such as an index. Undefined if there is no such part. */
export type Projection = (whole: Value, argument: Value) => Value | undefined;

/** Indexes a collection. Undefined where the interpreter would fail. */
export const itemAt: Projection = (collection, index) => {
  if (collection instanceof MapOrBag)
    return collection.entries.get(index) ?? (collection.kind === "bag" ? 0 : undefined);
  return (index as number) < 1 ? undefined : (collection as List<Value>).get((index as number) - 1);
};

export const has: Projection = (set, item) => (set as ImmutableSet<Value>).has(item);
export const isBelow: Projection = (number, bound) => (number as number) < (bound as number);
export const isAbove: Projection = (number, bound) => (number as number) > (bound as number);

/**
 * Returns the only arguments for which a projection can differ between two values. Undefined if they are unknown, or are
 * a range of more than `maxCount`.
 */
function changedArguments(
  project: Projection,
  before: Value,
  after: Value,
  maxCount: number,
): readonly Value[] | undefined {
  const range = (low: number, high: number) => {
    if (high - low >= maxCount) return undefined;
    const integers: number[] = [];
    for (let at = low; at <= high; at++) integers.push(at);
    return integers;
  };
  if (project === isBelow || project === isAbove)
    return range(Math.min(before as number, after as number), Math.max(before as number, after as number));
  if (project === has) return unsharedKeys(before as ImmutableSet<Value>, after as ImmutableSet<Value>);
  if (project !== itemAt) return undefined;
  if (before instanceof MapOrBag) return unsharedKeys(before.entries, (after as MapOrBag).entries);
  const [one, other] = [before as List<Value>, after as List<Value>];
  return range(commonPrefix(one, other) + 1, Math.max(one.size, other.size));
}

/** The cells of one projection. There is often only one, such as the length, so the first needs no table. */
interface Parts {
  readonly project: Projection;
  readonly firstKey: unknown;
  readonly first: Cell;
  /** All cells by key, if there are several. */
  all: Map<unknown, Cell> | undefined;
  readonly next: Parts | undefined;
}

const cellIn = ({ firstKey, first, all }: Parts, key: unknown): Cell | undefined =>
  key === firstKey ? first : all?.get(key);

export class Cell extends Source {
  value: Value | undefined;
  readonly #argument: Value;
  #parts: Parts | undefined;

  constructor(value: Value | undefined, argument: Value = 0) {
    super();
    this.value = value;
    this.#argument = argument;
  }

  /** Returns the cell for a part, creating it if needed. `key` must be equal only for equal arguments. */
  part(graph: Graph, project: Projection, argument: Value, key: unknown = argument): Cell {
    let parts = this.#parts;
    while (parts && parts.project !== project) parts = parts.next;
    const known = parts && cellIn(parts, key);
    if (known) return known;
    const cell = new Cell(this.value === undefined ? undefined : project(this.value, argument), argument);
    if (parts) parts.all = (parts.all ?? new Map().set(parts.firstKey, parts.first)).set(key, cell);
    else this.#parts = { project, firstKey: key, first: cell, all: undefined, next: this.#parts };
    graph.grow();
    return cell;
  }

  /** Updates the cell and its parts to the next state's value, and returns the number of cells visited. */
  assign(graph: Graph, value: Value | undefined, keyOf: ExactKey): number {
    const before = this.value;
    if (value === before) return 1;
    this.value = value;
    if (value !== undefined && before !== undefined && equal(value, before)) return 1;
    graph.change(this);
    let visited = 1;
    for (let parts = this.#parts; parts; parts = parts.next) {
      const { project, first, all } = parts;
      const count = all?.size ?? 1;
      const isNarrowed = count >= graph.settings.blockSize && before !== undefined && value !== undefined;
      const changed = isNarrowed ? changedArguments(project, before, value, count) : undefined;
      for (const cell of changed?.map((argument) => cellIn(parts, keyOf(argument))) ?? all?.values() ?? [first])
        if (cell)
          visited += cell.assign(graph, value === undefined ? undefined : project(value, cell.#argument), keyOf);
    }
    return visited;
  }
}
