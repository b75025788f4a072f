/** The warnings of `compare` and `simulate`. A strict check fails if it has any. */

import type { RuleId } from "../../base/source/index.ts";
import { distinct } from "../../base/support/index.ts";
import type { CodeWarning } from "../../instrumentation/interception/index.ts";
import type { DivergenceExplanation } from "./divergence-explanation.ts";
import { type StrictRule, strictRuleTexts } from "./model/strict-rules.ts";

/** A warning is plain data, so that a worker can send it. Its message identifies it. */
export interface ProtocolWarning extends CodeWarning {
  readonly rule: RuleId;
  readonly trace?: Omit<DivergenceExplanation, "course">;
}

export const traceOf = ({ course: _course, ...trace }: DivergenceExplanation): ProtocolWarning["trace"] => trace;

/** Keeps the first warning with each message. */
export const distinctWarnings = (warnings: readonly ProtocolWarning[]): readonly ProtocolWarning[] =>
  distinct(warnings, ({ message }) => message);

/** The warning for a check that passes only without `rules`. `finding` is its violation, or why it is undecided. */
export function strictRuleWarning(
  rules: readonly StrictRule[],
  finding: DivergenceExplanation | string,
): ProtocolWarning {
  const rule = rules[0]!;
  const breach = rules.map((one) => strictRuleTexts[one].breach).join(", or ");
  const hint = rules.map((one) => strictRuleTexts[one].hint).join("; ");
  return typeof finding === "string"
    ? {
        rule,
        call: rule,
        message: `it is undecided whether the code ${breach}: ${finding}`,
        hint: "raise the limit, or keep counters and other growing data out of states and messages",
      }
    : { rule, call: rule, message: `the code ${breach}`, hint, trace: traceOf(finding) };
}
