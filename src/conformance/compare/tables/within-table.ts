/** Memoizes the definition's `within`, which depends on the states of all nodes and on which of them are Byzantine. */

import { IntList } from "../../../base/row-search/index.ts";
import { TupleSet } from "../../../base/tuples/index.ts";
import { ImplementationError } from "../../protocol/runtime/index.ts";
import type { NodeState } from "../code/node-state.ts";
import { readSetOf } from "../memo/read-set.ts";
import type { Sides, Within, WithinResult } from "../product/outcome.ts";
import { RowClasses } from "./dependencies.ts";
import type { Cursor } from "./transition.ts";

/** Results are identified by their index in this list. A call that throws has the next index. */
export const withinResults: readonly WithinResult[] = [true, false, "edge"];

export const withinResultCount = withinResults.length + 1;

export class WithinTable {
  readonly #cursor: Cursor;
  readonly #within: Within;
  readonly #nodeCount: number;
  /** Numbers the sets of Byzantine nodes. */
  readonly #byzantineSets: RowClasses;
  readonly #key: Int32Array;
  readonly #keys: TupleSet;
  readonly #results = new IntList();

  constructor(cursor: Cursor, { model, nodes }: Sides, within: Within) {
    this.#cursor = cursor;
    this.#within = within;
    this.#nodeCount = nodes.length;
    this.#byzantineSets = new RowClasses(cursor, readSetOf(model.machine.model, {}));
    this.#key = new Int32Array(nodes.length + 1);
    this.#keys = new TupleSet(this.#key.length);
  }

  /** Returns the index of the result for the cursor's row, after the node `mover` has reached `after`. */
  resultOf(mover: number, after: NodeState): number {
    const { row, layout } = this.#cursor;
    const key = this.#key;
    for (let at = 0; at < this.#nodeCount; at++) key[at] = layout.variables[at]!.values[row[at]!]!.node!.id;
    key[mover] = after.id;
    key[this.#nodeCount] = this.#byzantineSets.current();
    const { size } = this.#keys;
    const id = this.#keys.intern(key);
    if (id === size) this.#results.set(id, this.#evaluate(mover, after));
    return this.#results.get(id);
  }

  #evaluate(mover: number, after: NodeState): number {
    try {
      return withinResults.indexOf(this.#within(this.#cursor.state, mover, after));
    } catch (problem) {
      // The caller has no transitions for this result, so it computes the step again and reports the error with it.
      if (problem instanceof ImplementationError) return withinResults.length;
      throw problem;
    }
  }
}
