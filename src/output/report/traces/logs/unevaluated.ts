/** Reports what was not evaluated as written on a log of either format: as checks, notes and warnings. */

import { notCheckedText } from "../../../../base/support/index.ts";
import type { Conformance, GuessWarning, ReplayFindings, UnevaluatedProperty } from "../../../../traces/logs/index.ts";
import { type Checked, type CheckSubject, notChecked } from "../../checks/checked.ts";
import type { LogWarning } from "./warnings.ts";

type FittedModel = Conformance["fitted"];

const reasons: Readonly<Record<UnevaluatedProperty["cause"], string>> = {
  ignored: "the mapping ignores it",
  history: "use the command `history` to check the operations of a log",
  refinement: "refinements are checked only on the model",
  irrefutable: "no finite log can violate it",
  unsupported: "of temporal formulas, only `always P` is evaluated on a log, and only if P has no `taken`",
};

/** The maximum number of properties that a note lists by name. */
const maxNamed = 8;

export const unevaluatedChecks = (
  { unevaluated }: FittedModel,
  subject: Pick<CheckSubject, "suite" | "file">,
): readonly Checked[] =>
  unevaluated.map(({ property: { kind, name, span }, cause }) => ({
    ...subject,
    name: `${kind} ${name}`,
    place: span,
    ...(cause === "ignored" ? { verdict: "not requested", reason: reasons.ignored } : notChecked(reasons[cause])),
  }));

export function unevaluatedNotes({ unevaluated, whole }: FittedModel): readonly string[] {
  const note = (wanted: UnevaluatedProperty["cause"], reason: string) => {
    const names = unevaluated
      .filter(({ cause }) => cause === wanted)
      .map(({ property: { name } }) =>
        whole.properties.some((one) => one.name === name) ? `the rest of ${name}` : name,
      );
    const more = names.length > maxNamed ? ` and ${names.splice(maxNamed - 1).length} more` : "";
    return names.length === 0 ? [] : [notCheckedText(names.join(", ") + more, reason)];
  };
  return [
    ...note("refinement", reasons.refinement),
    ...note("irrefutable", "no finite log can violate them"),
    ...note("history", "the command `history` decides them"),
  ];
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
