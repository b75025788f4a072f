/**
 * Detects invariants that only restate the model's fault limits, such as "a majority is up". A log may contain more
 * faults than the model is explored with. Such an invariant then no longer applies, which is not a bug in the logged
 * system.
 */
import type { State, Step } from "../../checker/interpreter/index.ts";
import type { Model, Property, Variable } from "../../language/ir/index.ts";
import { readsBeyondVariables, variablesOf } from "../matching/index.ts";

const environment = new Set<Variable["role"]>(["up", "paused", "byzantine", "side", "budget"]);

/** Whether a property reads only fault state: no system variables, no messages and no enabledness of actions. */
export function isAboutFaultsOnly({ formula }: Property): boolean {
  const reads = [...variablesOf(formula)];
  return reads.length > 0 && reads.every(({ role }) => environment.has(role)) && !readsBeyondVariables(formula);
}

/**
 * The fault kinds that affect such properties, each with the role of the variable that marks an affected process, and
 * that variable's value.
 */
const marks: Readonly<Record<string, readonly [Variable["role"], boolean]>> = {
  crash: ["up", false],
  pause: ["paused", true],
};

/** Tracks the faults along a path, and detects when they exceed the limits that the model declares. */
export class FaultBudgets {
  isExceeded = false;
  readonly #variables: readonly Variable[];
  readonly #declared: Model["faults"];
  readonly #counts = new Map<string, number>();

  constructor({ variables }: Model, declared: Model["faults"]) {
    this.#variables = variables;
    this.#declared = declared;
  }

  follow({ label: { action }, target }: Step): void {
    const mark = marks[action.kind];
    if (!mark) return;
    const count = (this.#counts.get(action.kind) ?? 0) + 1;
    this.#counts.set(action.kind, count);
    const fault = this.#declared.find(({ kind }) => kind === action.kind);
    if (!fault || count > (fault.total ?? Infinity) || this.#affected(target, mark) > (fault.atOnce ?? Infinity))
      this.isExceeded = true;
  }

  #affected(state: State, [role, value]: readonly [Variable["role"], boolean]): number {
    return this.#variables
      .filter((variable) => variable.role === role)
      .flatMap((variable) => variable.process?.members.filter((member) => state.get(variable, member) === value) ?? [])
      .length;
  }
}
