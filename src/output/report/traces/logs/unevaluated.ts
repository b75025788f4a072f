/** Reports what was not evaluated as written on a log of either format: as checks, notes and warnings. */

import type {
  Conformance,
  GuessWarning,
  Mapping,
  ReplayFindings,
  UnevaluatedProperty,
} from "../../../../traces/logs/index.ts";
import { type Checked, notRequested, type Suite } from "../../checks/checked.ts";
import { isOmitted, omissionNotes } from "../../checks/conclusion.ts";
import type { LogWarning } from "./warnings.ts";

type FittedModel = Conformance["fitted"];

const reasons: Readonly<Record<Exclude<UnevaluatedProperty["cause"], "ignored">, string>> = {
  history: "use the command `history` to check the operations of a log",
  refinement: "refinements are checked only on the model",
  irrefutable: "no finite log can show a violation",
  unsupported: "of temporal formulas, only `always P` is evaluated on a log, and only if P has no `taken`",
};

export const unevaluatedChecks = (
  { unevaluated, whole }: FittedModel,
  { properties }: Mapping,
  suite: Suite,
): readonly Checked[] =>
  unevaluated.map(({ property: { kind, name, span }, cause }) => ({
    ...suite,
    name: `${kind} ${name}`,
    label: whole.properties.some((one) => one.name === name) ? `the rest of ${name}` : name,
    place: span,
    ...notRequested(cause === "ignored" ? properties![name]!.ignore : reasons[cause]),
  }));

/**
 * The notes on the omissions of a log. The properties that it cannot decide matter only under a pass, and even there an
 * unsupported one has a warning instead.
 */
export function logOmissionNotes(checks: readonly Checked[], isPass: boolean): readonly string[] {
  const unprinted = isPass ? [reasons.unsupported] : Object.values(reasons);
  return omissionNotes(checks.filter((check) => isOmitted(check) && !unprinted.includes(check.reason)));
}

export const unevaluatedWarnings = (fitted: FittedModel, { guessWarnings }: ReplayFindings): readonly LogWarning[] => [
  ...unsupportedWarnings(fitted),
  ...fitted.weakened.map(weakenedWarning),
  ...guessWarnings.map(guessWarning),
];

function guessWarning({ reason: refusal, advice, span, line, property }: GuessWarning): LogWarning {
  const reason = line ? `${refusal} at line ${line} of the log` : refusal;
  if (property !== undefined) return weakenedWarning({ name: property, reason, advice });
  return {
    rule: "widened-type",
    name: "the model does not depend on a widened type",
    text: `${reason}; ${advice}`,
    place: span,
  };
}

const weakenedWarning = ({ name, reason, advice }: FittedModel["weakened"][number]): LogWarning => ({
  rule: "unevaluated-property",
  name: `${name} is evaluated as written`,
  text: `${reason}; ${advice}`,
});

function unsupportedWarnings({ unevaluated }: FittedModel): readonly LogWarning[] {
  const unsupported = unevaluated.flatMap(({ property, cause }) => (cause === "unsupported" ? property.name : []));
  const [first] = unsupported;
  if (first === undefined) return [];
  const lines = [`${unsupported.join(", ")}: ${reasons.unsupported}`];
  const text = `the log could violate properties that were not fully checked; to accept that, add \`properties: { ${first.includes(".") ? JSON.stringify(first) : first}: { ignore: "why" } }\` to the mapping`;
  return [{ rule: "unevaluated-property", name: "no unevaluated property", text, lines }];
}
