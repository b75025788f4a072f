/** The warnings about a log of either format, as text, as JSON, and for the collector. */

import type { RuleId } from "../../../../base/source/index.ts";
import { type Checked, type CheckSubject, fileOf, lineOf } from "../../checks/checked.ts";
import type { Warning } from "../../checks/warnings.ts";

export interface LogWarning {
  /** The default is `assumed`. */
  readonly rule?: RuleId;
  /** The claim that fails with `--strict`: `no reordering`. */
  readonly name: string;
  /** What happened, followed by what to do about it. */
  readonly text: string;
  /** Where it happened. */
  readonly lines?: readonly string[];
  readonly place?: CheckSubject["place"];
}

/** A warning about a log. It fails a strict check. */
export type LogWarningItem = {
  readonly rule: string;
  readonly message: string;
  readonly file?: string;
  readonly line?: number;
};

const ruleOf = ({ rule = "assumed" }: LogWarning): RuleId => rule;
const messageOf = ({ text, lines = [] }: LogWarning): string => [text, ...lines].join("; ");

export const warningLines = ({ text, lines = [] }: LogWarning): readonly string[] => [
  text,
  ...lines.map((line) => `  ${line}`),
];

/** The `warnings` field of a JSON result, which is absent if there are none. */
export function warningsJson(warnings: readonly LogWarning[]): { readonly warnings?: readonly LogWarningItem[] } {
  const items = warnings.map((warning) => ({
    rule: ruleOf(warning),
    message: messageOf(warning),
    ...(warning.place && { file: fileOf(warning.place), line: lineOf(warning.place) }),
  }));
  return items.length > 0 ? { warnings: items } : {};
}

export const collectedLogWarnings = (
  warnings: readonly LogWarning[],
  { suite, file }: Pick<CheckSubject, "suite" | "file">,
): readonly Warning[] =>
  warnings.map((warning) => ({
    suite,
    file,
    listedIn: "report",
    name: warning.name,
    place: warning.place,
    rule: ruleOf(warning),
    message: messageOf(warning),
  }));

/** What a verdict line says about a log that conforms, if not every check holds. */
export function reservationText(checks: readonly Checked[]): string {
  const rules = checks.flatMap((check) => (check.verdict === "violated" ? check.rule : []));
  if (rules.length === 0) return "but not every check was decided";
  return `but ${rules.every((rule) => rule === "assumed") ? "only with assumptions" : "with warnings"} that --strict forbids`;
}
