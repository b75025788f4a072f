/** What a match must reach. */
import type { Value } from "../../checker/interpreter/index.ts";
import type { Variable } from "../../language/ir/index.ts";

/** The value that a variable has after the code's step. */
export interface TargetValue {
  readonly variable: Variable;
  readonly owner: string | undefined;
  readonly value: Value;
  /** Whether the value was derived from the one before the step. */
  readonly isRelative?: boolean;
}
