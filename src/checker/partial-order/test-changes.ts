/** Decides whether a write can make a formula true, or false. Most guards are threatened from one side only. */
import { cached } from "../../base/support/index.ts";
import { canFail, type Expr, type Variable } from "../../language/ir/index.ts";
import type { State } from "../interpreter/index.ts";
import type { Analysis, Write } from "./footprints.ts";
import type { Test } from "./groups.ts";
import { type Trend, trendOf } from "./trends.ts";

export class TestChanges {
  readonly #analysis: Analysis;
  readonly #start: State;
  readonly #canFail = new Map<Expr, boolean>();
  readonly #trends = new Map<Expr, Map<Variable, Trend>>();

  /** `start` is any initial state. */
  constructor(analysis: Analysis, start: State) {
    this.#analysis = analysis;
    this.#start = start;
  }

  /**
   * Whether `write`, to a cell that `test` reads, may change its result to `value`. Every write counts if the test can
   * fail: `slot := Some(1)` only makes `slot.value = 1` true, but it also removes an error.
   */
  mayTurn(test: Test, write: Write, value: boolean): boolean {
    const { formula } = test;
    if (cached(this.#canFail, formula, () => canFail(formula))) return true;
    // `phase := Done` cannot make `phase = Idle` true.
    if (write.value !== undefined && test.reads.length === 1) return this.#resultAfter(write, test) === value;
    const trends = cached(this.#trends, formula, () => new Map());
    const trend = cached(trends, write.variable, () => trendOf(formula, write.variable));
    const grows = write.kind === "+" || write.kind === "insert" || write.value === true;
    const shrinks = write.kind === "-" || write.value === false;
    if (trend === "unknown" || !(grows || shrinks)) return true;
    return ((trend === "rises") === grows) === value;
  }

  #resultAfter(write: Write, { formula, context }: Test) {
    const { machine, budget } = this.#analysis;
    const values = machine.model.variables.map((variable) =>
      (variable.process?.members ?? [undefined]).map((owner) =>
        variable === write.variable && owner === write.owner ? write.value! : this.#start.get(variable, owner),
      ),
    );
    budget.spend(values.flat().length / 4);
    return machine.value(formula, machine.stateWith(values, []), undefined, context.locals, context.self);
  }
}
