/**
 * Represents the parts of a state that formulas have read as a tree of inputs to the dependency graph: a variable, one
 * of its items or fields, its length, or the result of comparing it with a value. When an entry is appended to a log,
 * the cells of the older entries keep their values, so nothing that read only those is re-evaluated.
 */
import type { List } from "immutable";
import { equal, MapOrBag, type Value } from "../values/values.ts";
import { type Graph, Source } from "./graph.ts";

/** Derives a part from a value and an argument, such as an index. Undefined if there is no such part. */
export type Projection = (whole: Value, argument: Value) => Value | undefined;

/** Indexes a collection. Undefined where the interpreter would fail. */
export const itemAt: Projection = (collection, index) => {
  if (collection instanceof MapOrBag)
    return collection.entries.get(index) ?? (collection.kind === "bag" ? 0 : undefined);
  return (index as number) < 1 ? undefined : (collection as List<Value>).get((index as number) - 1);
};

export class Cell extends Source {
  value: Value | undefined;
  readonly #argument: Value;
  #parts: Map<Projection, Map<unknown, Cell>> | undefined;

  constructor(value: Value | undefined, argument: Value = 0) {
    super();
    this.value = value;
    this.#argument = argument;
  }

  /** Returns the cell for a part, creating it if needed. `key` must be equal only for equal arguments. */
  part(graph: Graph, project: Projection, argument: Value, key: unknown = argument): Cell {
    const known = this.#parts?.get(project)?.get(key);
    if (known) return known;
    const cell = new Cell(this.value === undefined ? undefined : project(this.value, argument), argument);
    this.#parts ??= new Map();
    this.#parts.set(project, (this.#parts.get(project) ?? new Map()).set(key, cell));
    graph.grow();
    return cell;
  }

  /** Updates the cell and its parts to the next state's value, and returns the number of cells visited. */
  assign(graph: Graph, value: Value | undefined): number {
    const before = this.value;
    if (value === before) return 1;
    this.value = value;
    if (value !== undefined && before !== undefined && equal(value, before)) return 1;
    graph.change(this);
    let visited = 1;
    const key = value instanceof MapOrBag && before instanceof MapOrBag ? value.keyUpdatedFrom(before) : undefined;
    for (const [project, cells] of this.#parts ?? [])
      for (const cell of cells.values())
        if (key === undefined || project !== itemAt || equal(key, cell.#argument))
          visited += cell.assign(graph, value === undefined ? undefined : project(value, cell.#argument));
    return visited;
  }
}
