/** The list of checks of `check code`: trace points, and that each durable variable is written before a message leaves. */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { CodeReport } from "../../../conformance/static/check-code.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { Checked, CheckOutcome } from "../../../output/report/index.ts";

/** `unchecked`: the durable variables that the user says the code does not have. */
export function checksOfCode(
  report: CodeReport,
  model: Model,
  file: string,
  unchecked: readonly string[],
): readonly Checked[] {
  const { diagnostics, unseen, changed, sends } = report.durability;
  const item = (name: string, outcome: CheckOutcome): Checked => ({
    suite: `code of ${model.name}`,
    file,
    name,
    ...outcome,
  });
  const question = (name: string, findings: readonly Diagnostic[], otherwise: CheckOutcome): readonly Checked[] =>
    findings.length === 0
      ? [item(name, otherwise)]
      : findings.map(({ rule, message, hint, span }) => ({
          ...item(`${name}: ${message}`, { verdict: "violated", rule, reason: message }),
          ...(hint ? { details: () => hint } : {}),
          ...(span ? { file: span.source.path, place: span } : {}),
        }));
  const lacksSends = sends === 0 && changed.length > 0 && model.messages.length > 0;
  const ofTracePoints = report.findings.filter((finding) => !diagnostics.includes(finding));
  return [
    ...question("trace points are the model's actions", ofTracePoints, { verdict: "holds" }),
    ...question(
      "durable before sent",
      diagnostics,
      lacksSends
        ? { verdict: "undecided", reason: "no code sends anything by the names that were looked for (--send)" }
        : { verdict: "holds" },
    ),
    ...unseen.map((name) =>
      item(
        `${name} is durable before sent`,
        unchecked.includes(name)
          ? { verdict: "not requested", reason: "`--unchecked` leaves it out" }
          : {
              verdict: "undecided",
              reason: `no code changes it by this name; give \`--variable ${name}=NAME\`, or \`--unchecked ${name}\``,
            },
      ),
    ),
  ];
}
