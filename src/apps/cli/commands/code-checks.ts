/**
 * Builds the list of checks for `check code`: the trace points match the model, and each durable variable is persisted
 * before a message is sent.
 */

import { type Diagnostic, positionAt, type Span } from "../../../base/source/index.ts";
import type { CodeReport } from "../../../conformance/static/check-code.ts";
import type { Model } from "../../../language/ir/index.ts";
import { type Checked, type CheckOutcome, modelOmissions } from "../../../output/report/index.ts";

/** `unchecked` lists the durable variables that, according to the user, the code does not have. */
export function checksOfCode(
  report: CodeReport,
  model: Model,
  file: string,
  unchecked: readonly string[],
): readonly Checked[] {
  const { diagnostics, unseen, changed, sends, unknownWrites, unfollowed } = report.durability;
  const suite = { suite: `code of ${model.name}`, file };
  const item = (name: string, outcome: CheckOutcome): Checked => ({ ...suite, name, ...outcome });
  const checksFor = (name: string, findings: readonly Diagnostic[], otherwise: CheckOutcome): readonly Checked[] =>
    findings.length === 0
      ? [item(name, otherwise)]
      : findings.map(({ rule, message, hint, span }) => ({
          ...item(`${name}: ${message}`, { verdict: "violated", rule, reason: message }),
          ...(hint ? { details: () => hint } : {}),
          ...(span ? { file: span.source.path, place: span } : {}),
        }));
  const lacksSends = sends === 0 && changed.length > 0 && model.messages.length > 0;
  const tracePointFindings = report.findings.filter((finding) => !diagnostics.includes(finding));
  return [
    ...checksFor("trace points match the model's actions", tracePointFindings, { verdict: "holds" }),
    ...(unknownWrites.length > 0 && diagnostics.length === 0 && !lacksSends
      ? []
      : checksFor(
          "state is persisted before sending",
          diagnostics,
          lacksSends
            ? { verdict: "undecided", reason: "no send calls were found; name them with `--send`" }
            : { verdict: "holds" },
        )),
    ...unknownWrites.map(({ name, span, isAsynchronous }) => ({
      ...item(`the write at ${lineOf(span)} ends before sending`, {
        verdict: "undecided",
        reason: isAsynchronous
          ? `it is unknown whether anything waits for the end of \`${name}\`; await a promise for that, since \`await\` does not wait for a callback, or if it is safe, put \`// not durable: REASON\` above it`
          : `it is unknown whether \`${name}\` returns a promise; await it, or if it is synchronous, declare its return type or write \`${voidCast(name, span)}\``,
      }),
      file: span.source.path,
      place: span,
    })),
    ...unseen.map((name) =>
      item(
        `${name} is persisted before sending`,
        unchecked.includes(name)
          ? { verdict: "not requested", reason: "excluded by `--unchecked`" }
          : {
              verdict: "undecided",
              reason: `no code modifies a variable with this name; pass \`--variable ${name}=NAME\` or \`--unchecked ${name}\``,
            },
      ),
    ),
    ...unfollowed.map(({ variable, span, reason }) =>
      item(`${variable} at ${lineOf(span)}`, { verdict: "not checked", reason }),
    ),
    ...(report.findings.length > 0 ? [] : modelOmissions(model, suite)),
  ];
}

const voidCast = (name: string, { source }: Span): string =>
  /\.[cm]?tsx?$/.test(source.path) ? `${name}(…) as void` : `/** @type {void} */ (${name}(…))`;

export const lineOf = (span: Span): string => `${span.source.path}:${positionAt(span.source, span.start).line}`;
