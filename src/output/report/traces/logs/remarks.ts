/** What the check of a log of either format has assumed or left out: as text, as JSON, as checks and as warnings. */

import type { RuleId } from "../../../../base/source/index.ts";
import { type Checked, type CheckSubject, fileOf, lineOf, type Suite } from "../../checks/checked.ts";
import type { Warning } from "../../checks/warnings.ts";
import type { TextStyle } from "../../summary/text.ts";
import { wrap } from "../../text/width.ts";

/** It is a note if it `isDeclared`. Otherwise it is a warning if it has `accept`, and else an undecided check. */
export interface LogRemark {
  /** The default is `assumed`. */
  readonly rule?: RuleId;
  /** The claim that it puts in doubt: `no unlogged fault`. */
  readonly name: string;
  /** What happened, followed by what to do about it. */
  readonly text: string;
  /** Where it happened. */
  readonly lines?: readonly string[];
  readonly place?: CheckSubject["place"];
  /** Whether the mapping or the log allows it. */
  readonly isDeclared?: boolean;
  /** The line of the mapping or of the log's header that would allow it. */
  readonly accept?: string;
}

/** A message about a log or its model. */
export type LogWarningItem = {
  readonly rule: string;
  readonly message: string;
  /** A `warning` fails the check, `advice` fails only a strict one, and a `note` never does. */
  readonly severity: "warning" | "advice" | "note";
  /** The line that accepts a warning, such as `repeats: true` in the mapping. */
  readonly accept?: string;
  readonly file?: string;
  readonly line?: number;
};

const isWarning = ({ isDeclared, accept }: LogRemark): boolean => !isDeclared && accept !== undefined;
const isUndecided = ({ isDeclared, accept }: LogRemark): boolean => !isDeclared && accept === undefined;
const ruleOf = ({ rule = "assumed" }: LogRemark): RuleId => rule;
const messageOf = ({ text, lines = [] }: LogRemark): string => [text, ...lines].join("; ");

export const declaredFacts = (remarks: readonly LogRemark[]): readonly string[] =>
  remarks.filter(({ isDeclared }) => isDeclared).map(messageOf);

export const undecidedRemarkFacts = (remarks: readonly LogRemark[]): readonly string[] =>
  remarks.filter(isUndecided).map((one) => `undecided: ${messageOf(one)}`);

export const warningLines = (remarks: readonly LogRemark[], { paint, width }: TextStyle): readonly string[] =>
  remarks
    .filter(isWarning)
    .flatMap(({ text, lines = [], accept }) => [
      `warning: ${text}`,
      ...lines.map((line) => `  ${line}`),
      `  accept  ${accept}`,
    ])
    .flatMap((text) => wrap(text, width - 2).map((line) => paint.warning(`  ${line}`)));

/** The `warnings` field of a JSON result, which is absent if there are none. */
export function warningsJson(remarks: readonly LogRemark[]): { readonly warnings?: readonly LogWarningItem[] } {
  const items = remarks.filter(isWarning).map((one) => ({
    rule: ruleOf(one),
    message: messageOf(one),
    severity: "warning" as const,
    accept: one.accept,
    ...(one.place && { file: fileOf(one.place), line: lineOf(one.place) }),
  }));
  return items.length > 0 ? { warnings: items } : {};
}

const subjectOf = (remark: LogRemark, { suite, file }: Suite) => ({
  suite,
  file,
  name: remark.name,
  place: remark.place,
  rule: ruleOf(remark),
});

export const warningsOf = (remarks: readonly LogRemark[], suite: Suite): readonly Warning[] =>
  remarks
    .filter(isWarning)
    .map((one) => ({ ...subjectOf(one, suite), listedIn: "report", message: messageOf(one), accept: one.accept }));

export const undecidedChecksOf = (remarks: readonly LogRemark[], suite: Suite): readonly Checked[] =>
  remarks
    .filter(isUndecided)
    .map((one) => ({ ...subjectOf(one, suite), verdict: "undecided", reason: messageOf(one) }));
