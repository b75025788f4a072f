/** The `strict` option of the library: a call that passes with warnings rejects instead. */
import type { Diagnostic } from "../base/source/index.ts";
import {
  type Checked,
  checkedWarning,
  checkItems,
  diagnosticText,
  printableLines,
  strictFailureLine,
} from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";
import { paint, width } from "./model-file.ts";

/**
 * Throws if there are `warnings`, or `others` that are already in the form of checks. `passed` are the checks of the
 * call, which all hold.
 */
export function rejectWarnings(
  caller: Caller,
  passed: readonly Checked[],
  warnings: readonly Diagnostic[],
  others: readonly Checked[] = [],
): void {
  const failed = [
    ...others,
    ...warnings.map((warning) => ({
      ...checkedWarning(warning, { suite: "input", file: "" }),
      details: () => diagnosticText(warning, paint, width, "warning"),
    })),
  ];
  if (failed.length === 0) return;
  const text = [strictFailureLine(failed, paint), ...failed.map(({ details }) => details?.())].join("\n");
  const checks = checkItems([...passed, ...failed]);
  throw Object.defineProperty(errorAt(caller, printableLines(text)), "checks", { value: checks });
}
