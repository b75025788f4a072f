/** What following a model contributes to the outcome of an exploration, as plain data. */

/** A `Violation` that the model has found. */
export interface ModelViolation {
  readonly kind: "model" | "invariant";
  readonly message: string;
  readonly key?: string;
  readonly source?: { readonly file: string; readonly line: number };
}

/** Why the model leaves an exploration inconclusive. */
export interface ModelInconclusive {
  readonly cause: "exceededSize" | "modelBudget" | "projectionNeverChanges" | "weakenedModel";
  readonly reason: string;
  readonly advice: string;
}

/** What the explored runs did in the model. An action of a process is named as in `Server.timeout`. Faults are left out. */
export interface ExploredModel {
  readonly name: string;
  /** The actions that explained a change of `as`, and the others. */
  readonly exercised: readonly string[];
  readonly neverExercised: readonly string[];
  /** Those of `exercised` whose every change another action explains too. Absent if there are none. */
  readonly ambiguous?: readonly string[];
  /** The actions that write no variable that `as` shows. They count as exercised only if a change needed them. */
  readonly hidden: readonly string[];
  /** The temporal properties of the model, which are not checked. Absent if it has none. */
  readonly temporalProperties?: readonly string[];
  /** If `as` returns a Map: the number of its distinct keys in all runs. */
  readonly keys?: number;
  /** The number of keys that were past the model's initial state before the code started. */
  readonly seededKeys?: number;
  /** The parameters that were raised to fit the code's values. */
  readonly lifted: readonly { readonly name: string; readonly from: number; readonly to: number }[];
}
