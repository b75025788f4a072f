/** The final step of every checking function of the library, which rejects exactly when its command fails. */

import { secretMask } from "../host/secrets.ts";
import { allHold, type Checked, checkItems, printableLines, uncheckedItems } from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";

/**
 * Returns `result` if the run passes. Otherwise throws an error whose message is `report`, and which has `result`,
 * `checks` and `notChecked`. These are not enumerable, so a test runner prints only the report. `checks` must include
 * those that `judgeWarnings` adds.
 */
export function concludeCall<Result>(
  caller: Caller,
  checks: readonly Checked[],
  result: Result,
  report: string,
): Result {
  if (allHold(checks)) return result;
  const { data } = secretMask().certain;
  throw Object.defineProperties(errorAt(caller, printableLines(report)), {
    result: { value: data(result) },
    checks: { value: data(checkItems(checks)) },
    notChecked: { value: data(uncheckedItems(checks)) },
  });
}
