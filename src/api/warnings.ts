/** How a library call reports the warnings that it has collected. */

import { type Diagnostic as SourceDiagnostic, warningsForConformance } from "../base/source/index.ts";
import { secretMask } from "../host/secrets.ts";
import {
  acceptedField,
  type Checked,
  checkItems,
  diagnosticText,
  type JudgedWarnings,
  jsonWarning,
  judgeWarnings,
  openWarnings,
  printableLines,
  type Warning,
  type WarningCollector,
  warningFailureLine,
} from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";
import type { Diagnostic } from "./diagnostic.ts";
import { emitModelWarning, paint, width } from "./model-file.ts";
import { emitUsageWarning } from "./options.ts";

/** The `acceptedWarnings` property of a result. */
export interface WithAcceptedWarnings {
  /** The warnings that `// lockstep-ignore` comments accept, each with its reason. Absent if there are none. */
  readonly acceptedWarnings?: readonly (Diagnostic & { readonly reason: string })[];
}

export const acceptedProperty = (warnings: WarningCollector): WithAcceptedWarnings =>
  acceptedField(warnings.all) as WithAcceptedWarnings;

export const warningData = (warnings: readonly Warning[]): readonly Diagnostic[] =>
  openWarnings(warnings).map((warning) => jsonWarning(warning) as unknown as Diagnostic);

/**
 * Emits the warnings about the model of a check of code or logs. Returns those that the result lists too, because they
 * bear on it. A test may require that list to be empty, and must not fail because of any other warning.
 */
export function reportModelWarnings(warnings: readonly SourceDiagnostic[]): readonly Diagnostic[] {
  for (const one of openWarnings(warnings))
    if (one.rule === "usage") emitUsageWarning(one.message);
    else emitModelWarning(one);
  return warningData(warningsForConformance(warnings));
}

/** The report of a call that fails only because of warnings. */
export const warningFailureText = ({ failing }: JudgedWarnings): string =>
  [
    warningFailureLine({ failing }, paint),
    ...failing.map((one) => one.details?.() ?? diagnosticText(one, paint, width, "warning")),
  ].join("\n");

/** Throws if a warning fails the call. `passed` are its checks, which all hold. */
export function rejectWarnings(
  caller: Caller,
  passed: readonly Checked[],
  warnings: readonly Warning[],
  strict: boolean | undefined,
): void {
  const judged = judgeWarnings(passed, warnings, { strict });
  if (judged.failing.length === 0) return;
  const error = errorAt(caller, printableLines(warningFailureText(judged)));
  throw Object.defineProperty(error, "checks", { value: secretMask().certain.data(checkItems(judged.checks)) });
}
