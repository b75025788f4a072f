/** Formats the warnings of `compare` and `simulate`, as text and for the collector. */

import { diagnosticKey, severityOf } from "../../../../base/source/index.ts";
import { distinct } from "../../../../base/support/index.ts";
import type { OptOut, ProtocolWarning } from "../../../../conformance/compare/index.ts";
import type { Checked } from "../../checks/checked.ts";
import { allHold } from "../../checks/conclusion.ts";
import { checkOfWarning, type Warning } from "../../checks/warnings.ts";
import type { NextStep } from "../../summary/summary.ts";
import { printable } from "../../text/escape.ts";
import { plural } from "../../text/numbers.ts";
import { createPaint, type Paint } from "../../text/paint.ts";
import { wrap } from "../../text/width.ts";

export const codeWarningLines = (
  warnings: readonly ProtocolWarning[],
  paint: Paint,
  width: number,
): readonly string[] =>
  warnings.flatMap((warning) => {
    const { message, hint, accept } = warning;
    const severity = severityOf(warning);
    return [
      ...wrap(`${severity}: ${message}`, width - 4, "  ").map(severity === "warning" ? paint.warning : paint.faint),
      ...(hint ? wrap(`hint: ${hint}`, width - 4, "  ").map((line) => `  ${line}`) : []),
      // It is pasted, so it stays on one line.
      ...(accept && severity === "warning" ? [`  to accept it, add: ${printable(accept)}`] : []),
    ].map((line) => `  ${line}`);
  });

/** The warnings that fail a result whose checks may all hold. The plan of the command sets them. */
export interface WithFailing {
  readonly failing?: readonly Warning[];
}

/** The checks from which a headline takes its mark. */
export const withFailing = (checks: readonly Checked[], { failing = [] }: WithFailing): readonly Checked[] =>
  allHold(checks) ? [...checks, ...failing.map(checkOfWarning)] : checks;

/** Why a result whose checks all hold does not pass, such as `2 warnings`. Undefined if it passes. */
export function failingText({ failing = [] }: WithFailing): string | undefined {
  if (failing.length === 0) return undefined;
  const { length } = distinct(failing, diagnosticKey);
  return failing.some((one) => severityOf(one) === "warning")
    ? plural(length, "warning")
    : `${plural(length, "piece")} of advice`;
}

export const collectedCodeWarnings = (
  warnings: readonly ProtocolWarning[],
  { suite, file }: Pick<Checked, "suite" | "file">,
): readonly Warning[] =>
  warnings.map((warning) => ({
    ...{ suite, file, listedIn: "report" },
    ...{ rule: warning.rule, message: warning.message, hint: warning.hint, call: warning.call },
    ...{ severity: warning.severity, accept: warning.accept },
    place: warning.file && warning.line ? { file: warning.file, line: warning.line } : undefined,
    details: () => codeWarningLines([warning], createPaint(false), 100).join("\n"),
  }));

export const optOutStep = (optOut: OptOut | undefined): NextStep | undefined =>
  optOut && { text: optOut.advice, paste: optOut.line };
