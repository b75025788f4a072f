/**
 * Invariants that only restate the model's limits on faults, such as "a majority is up". A log may have more faults than the
 * model is explored with. Such an invariant then stops applying, which is no fault of the system that wrote the log.
 */
import type { State, Step } from "../../checker/interpreter/index.ts";
import type { Model, Property, Variable } from "../../language/ir/index.ts";
import { looksFurther, variablesOf } from "./model/reads.ts";

const environment = new Set<Variable["role"]>(["up", "paused", "byzantine", "side", "budget"]);

/** Whether a property reads nothing but the state of faults: no variable of the system, no message, no enabled action. */
export function isAboutFaultsOnly({ formula }: Property): boolean {
  const reads = [...variablesOf(formula)];
  return reads.length > 0 && reads.every(({ role }) => environment.has(role)) && !looksFurther(formula);
}

/** The faults that change what such a property reads, with the variable that marks an affected process, and its value. */
const marks: Readonly<Record<string, readonly [Variable["role"], boolean]>> = {
  crash: ["up", false],
  pause: ["paused", true],
};

/** Follows a path, and notices when it has more faults than the model declares. */
export class FaultBudgets {
  isExceeded = false;
  private readonly variables: readonly Variable[];
  private readonly declared: Model["faults"];
  private readonly counts = new Map<string, number>();

  constructor({ variables }: Model, declared: Model["faults"]) {
    this.variables = variables;
    this.declared = declared;
  }

  follow({ label: { action }, target }: Step): void {
    const mark = marks[action.kind];
    if (!mark) return;
    const count = (this.counts.get(action.kind) ?? 0) + 1;
    this.counts.set(action.kind, count);
    const fault = this.declared.find(({ kind }) => kind === action.kind);
    if (!fault || count > (fault.total ?? Infinity) || this.affected(target, mark) > (fault.atOnce ?? Infinity))
      this.isExceeded = true;
  }

  private affected(state: State, [role, value]: readonly [Variable["role"], boolean]): number {
    return this.variables
      .filter((variable) => variable.role === role)
      .flatMap((variable) => variable.process?.members.filter((member) => state.get(variable, member) === value) ?? [])
      .length;
  }
}
