/** Formats the warnings of `compare` and `simulate`, as text and for the collector. */

import type { ProtocolWarning } from "../../../../conformance/compare/index.ts";
import type { Checked } from "../../checks/checked.ts";
import type { Warning } from "../../checks/warnings.ts";
import { createPaint, type Paint } from "../../text/paint.ts";
import { wrap } from "../../text/width.ts";
import { formatDivergence } from "./divergence.ts";

export const codeWarningLines = (
  warnings: readonly ProtocolWarning[],
  paint: Paint,
  width: number,
): readonly string[] =>
  warnings.flatMap((warning) =>
    [
      ...wrap(`warning: ${warning.message}`, width - 4, "  ").map((line) => paint.warning(line)),
      ...warningDetailLines(warning, paint, width - 4).map((line) => `  ${line}`),
    ].map((line) => `  ${line}`),
  );

/** The trace and the hint of a warning. */
export const warningDetailLines = (
  { rule, trace, hint }: ProtocolWarning,
  paint: Paint,
  width: number,
): readonly string[] => [
  ...(trace
    ? formatDivergence(
        trace,
        { origin: `rule ${rule}`, ...(rule === "broken-design" && { actionsHeading: "" }) },
        paint,
        width,
      )
    : []),
  ...(hint ? wrap(`hint: ${hint}`, width, "  ") : []),
];

export const collectedCodeWarnings = (
  warnings: readonly ProtocolWarning[],
  { suite, file }: Pick<Checked, "suite" | "file">,
): readonly Warning[] =>
  warnings.map((warning) => ({
    ...{ suite, file, listedIn: "report" },
    ...{ rule: warning.rule, message: warning.message, hint: warning.hint, call: warning.call },
    place: warning.file && warning.line ? { file: warning.file, line: warning.line } : undefined,
    details: () => codeWarningLines([warning], createPaint(false), 100).join("\n"),
  }));
