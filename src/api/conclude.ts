/** The final step of every checking function of the library, which rejects exactly when its command fails. */

import { secretMask } from "../host/secrets.ts";
import { allHold, type Checked, checkItems, printableLines, uncheckedItems } from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";

/** Adds properties that are not enumerable, because tests compare whole results with `toEqual`, and print whole errors. */
export const withHidden = <T extends object, Hidden extends object>(target: T, hidden: Hidden): T & Hidden =>
  Object.defineProperties(
    target,
    Object.fromEntries(Object.entries(hidden).map(([name, value]) => [name, { value }])),
  ) as T & Hidden;

/**
 * The error of a run that does not pass. Its message is `report`, and it has `result`, `checks` and `notChecked`.
 * `checks` must include those that `judgeWarnings` adds.
 */
export function failureOf(caller: Caller, checks: readonly Checked[], result: unknown, report: string): Error {
  const { data } = secretMask().certain;
  const hidden = { result: data(result), checks: data(checkItems(checks)), notChecked: data(uncheckedItems(checks)) };
  return withHidden(errorAt(caller, printableLines(report)), hidden);
}

/** Returns `result` if the run passes, and otherwise throws its error. */
export function concludeCall<Result extends { readonly report: string }>(
  caller: Caller,
  checks: readonly Checked[],
  result: Result,
): Result {
  if (allHold(checks)) return result;
  throw failureOf(caller, checks, result, result.report);
}
