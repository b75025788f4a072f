/** Reports what was not evaluated as written on a log of either format: as checks, notes and warnings. */

import { spanText } from "../../../../base/source/index.ts";
import type { Conformance, UnevaluatedProperty } from "../../../../traces/logs/index.ts";
import { type Checked, type CheckSubject, fileOf, lineOf, notChecked } from "../../checks/checked.ts";
import { crop } from "../../text/width.ts";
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
/** The maximum width of a quoted expression. */
const maxQuoted = 40;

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
  const note = (wanted: UnevaluatedProperty["cause"], label: string) => {
    const names = unevaluated
      .filter(({ cause }) => cause === wanted)
      .map(({ property: { name } }) =>
        whole.properties.some((one) => one.name === name) ? `the rest of ${name}` : name,
      );
    const more = names.length > maxNamed ? ` and ${names.splice(maxNamed - 1).length} more` : "";
    return names.length === 0 ? [] : [`${label}: ${names.join(", ")}${more}`];
  };
  return [
    ...note("refinement", "not checked, because refinements are checked only on the model"),
    ...note("irrefutable", "not checked, because no finite log can violate them"),
    ...note("history", "not checked, but the command `history` decides them"),
  ];
}

export const unevaluatedWarnings = (fitted: FittedModel): readonly LogWarning[] => [
  ...unsupportedWarnings(fitted),
  ...fitted.weakened.map(weakenedWarning),
  ...(fitted.widenedUse ? [widenedUseWarning(fitted.widenedUse)] : []),
];

type WidenedUse = NonNullable<FittedModel["widenedUse"]>;

const widenedUses: Readonly<Record<WidenedUse["kind"], string>> = {
  enumeration: "misses the larger values",
  "whole map": "builds or uses a whole map, which may have wrong values for the larger keys",
  "initial value": "does not say what a larger key of the map starts with",
};

const widenedUseWarning = ({ kind, type, span }: WidenedUse): LogWarning => ({
  rule: "widened-type",
  name: "the model does not depend on a widened type",
  text: `the log exceeds ${type}, and \`${crop(spanText(span).replace(/\s+/g, " "), maxQuoted)}\` at ${fileOf(span)}:${lineOf(span)} ${widenedUses[kind]}; enlarge that type, or size it with a bounding parameter`,
  place: span,
});

const weakenedWarning = (property: FittedModel["weakened"][number]): LogWarning => ({
  rule: "unevaluated-property",
  name: `${property.name} is evaluated as written`,
  text:
    "bound" in property
      ? `${property.name} was evaluated with ${property.bound.name} raised to ${property.bound.to}; if that limit is a rule, give its real value, as in \`--set ${property.bound.name}=${property.bound.from}\``
      : "ghost" in property
        ? `${property.name} was evaluated with only one initial value of the ghost \`${property.ghost}\`; keep a ghost entry for each value, and quantify over them`
        : `${property.name} ranges over only the declared values of ${property.type}, which the log exceeds; quantify over the stored values, or size the type with a bounding parameter`,
});

function unsupportedWarnings({ unevaluated }: FittedModel): readonly LogWarning[] {
  const unsupported = unevaluated.flatMap(({ property, cause }) => (cause === "unsupported" ? property.name : []));
  const [first] = unsupported;
  if (first === undefined) return [];
  const lines = [`${unsupported.join(", ")}: ${reasons.unsupported}`];
  const text = `the log could violate properties that were not fully checked; to accept that, add \`properties: { ${first.includes(".") ? JSON.stringify(first) : first}: { ignore: "why" } }\` to the mapping`;
  return [{ rule: "unevaluated-property", name: "no unevaluated property", text, lines }];
}
