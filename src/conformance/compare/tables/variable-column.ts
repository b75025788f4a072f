/**
 * A column that holds model variables. The column of an implemented node also holds the state of its code. The column
 * of the hidden variables holds a set of valuations, because a product state may have several model states, which
 * differ only there.
 */

import { Interner, PairMemo } from "../../../base/row-search/index.ts";
import { assert } from "../../../base/support/index.ts";
import type { Machine, Value } from "../../../checker/interpreter/index.ts";
import type { Variable } from "../../../language/ir/index.ts";
import type { NodeState } from "../code/node-state.ts";
import type { ReadSet } from "../memo/read-set.ts";
import type { ProductState } from "../product/product-state.ts";
import type { Column } from "./column.ts";

/** One copy of a variable. `position` is its index among all values of a model state. */
export interface Cell {
  readonly variable: Variable;
  readonly owner: string | undefined;
  readonly position: number;
}

/** A value for each cell of the column. */
type Valuation = readonly Value[];

interface ColumnValue {
  readonly valuations: readonly Valuation[];
  readonly node: NodeState | undefined;
  /** Whether the node has not started yet. */
  readonly isWaiting: boolean;
}

/** Either a new value, or one list of assignments to cells for each valuation of the result. */
type Edit = number | readonly (readonly (readonly [cell: number, value: Value])[])[];

export class VariableColumn implements Column {
  readonly cells: readonly Cell[];
  readonly values: readonly ColumnValue[];
  readonly edited = new PairMemo((edit, value) => this.#apply(this.#edits.values[edit]!, value));
  /** Merges two sets of valuations. */
  readonly union = new PairMemo((one, other) =>
    this.#intern([...this.values[one]!.valuations, ...this.values[other]!.valuations]),
  );
  readonly #show: Machine["show"];
  readonly #node: number | undefined;
  readonly #values = new Interner<ColumnValue>();
  readonly #edits = new Interner<Edit>();

  /** `node` is the index of the node whose code state the column holds, if any. */
  constructor(cells: readonly Cell[], { show }: Machine, node?: number) {
    this.cells = cells;
    this.values = this.#values.values;
    this.#show = show;
    this.#node = node;
  }

  /** Returns the column's value in a product state. `likely` is a value that is tried first. */
  encode({ states, nodes, waiting }: ProductState, likely?: number): number {
    const node = this.#node === undefined ? undefined : nodes[this.#node];
    const isWaiting = this.#node !== undefined && waiting.includes(this.#node);
    const valuations = states.map((state) => this.cells.map(({ variable, owner }) => state.get(variable, owner)));
    const old = likely === undefined ? undefined : this.values[likely]!;
    const isSame =
      old?.valuations.length === 1 &&
      old.node === node &&
      old.isWaiting === isWaiting &&
      valuations.every((valuation) => valuation.every((value, at) => value === old.valuations[0]![at]));
    return isSame ? likely! : this.#intern(valuations, node, isWaiting);
  }

  projection(reads: ReadSet): ((value: number) => string) | undefined {
    const read = [...this.cells.keys()].filter((at) => this.#isRead(at, reads));
    if (read.length === 0) return undefined;
    return (value) => {
      const [valuation, other] = this.values[value]!.valuations;
      // A step may keep only some valuations of a set, so it depends on all of their cells.
      return other ? `#${value}` : this.#textOf(read.map((at) => valuation![at]!));
    };
  }

  editOf(before: number, after: number, reads: ReadSet): number {
    const [from, to] = [this.values[before]!, this.values[after]!];
    assert(from.node === to.node && from.isWaiting === to.isWaiting, "a step must not change another node");
    const [old, other] = from.valuations;
    if (other) {
      assert(this.projection(reads), "a step must read the set of model states that it changes");
      return this.#edits.idOf(`#${after}`, () => after);
    }
    const edit = to.valuations.map((valuation) =>
      [...valuation.entries()].filter(([at, value]) => this.#show(value) !== this.#show(old![at]!)),
    );
    assert(
      edit.every((assignments) => assignments.every(([at]) => this.#isRead(at, reads))),
      "a step must read the variables that it changes",
    );
    const texts = edit.map((assignments) => assignments.map(([at, value]) => `${at}=${this.#show(value)};`).join(""));
    return this.#edits.idOf(texts.join("\n"), () => edit);
  }

  #isRead(cell: number, reads: ReadSet): boolean {
    const { variable, owner } = this.cells[cell]!;
    return reads.hasVariable(variable, owner);
  }

  #apply(edit: Edit, value: number): number {
    if (typeof edit === "number") return edit;
    const { valuations, node, isWaiting } = this.values[value]!;
    const edited = edit.map((assignments) => {
      const valuation = [...valuations[0]!];
      for (const [at, assigned] of assignments) valuation[at] = assigned;
      return valuation;
    });
    return this.#intern(edited, node, isWaiting);
  }

  #intern(valuations: readonly Valuation[], node?: NodeState, isWaiting = false): number {
    const distinct = new Map(valuations.map((valuation) => [this.#textOf(valuation), valuation]));
    const key = `${node?.id} ${isWaiting}\n${[...distinct.keys()].sort().join("\n")}`;
    return this.#values.idOf(key, () => ({ valuations: [...distinct.values()], node, isWaiting }));
  }

  #textOf(valuation: Valuation): string {
    let text = "";
    for (const value of valuation) text += `${this.#show(value)};`;
    return text;
  }
}
