/** Reports what was not evaluated as written on a log of either format: as checks, notes and warnings. */

import type { Conformance, Mapping, UnevaluatedProperty } from "../../../../traces/logs/index.ts";
import { type Checked, notRequested, type Suite } from "../../checks/checked.ts";
import { isOmitted } from "../../checks/conclusion.ts";
import { omissionFacts, type Verbosity } from "../../summary/facts.ts";
import type { LogRemark } from "./remarks.ts";

type FittedModel = Conformance["fitted"];

const reasons: Readonly<Record<Exclude<UnevaluatedProperty["cause"], "ignored">, string>> = {
  history: "use the command `history` to check the operations of a log",
  "ghost field": "it depends on a ghost field of a message, which a log does not have",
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
export function logOmissionFacts(checks: readonly Checked[], isPass: boolean, verbosity: Verbosity): readonly string[] {
  const unprinted = isPass ? [reasons.unsupported] : Object.values(reasons);
  return omissionFacts(
    checks.filter((check) => isOmitted(check) && !unprinted.includes(check.reason)),
    verbosity,
  );
}

/** A mapping has one `properties`, so the line that accepts any of these remarks accepts all, and keeps its entries. */
export function unevaluatedRemarks(
  { unevaluated, weakened }: FittedModel,
  { properties }: Mapping,
): readonly LogRemark[] {
  const unsupported = unevaluated.flatMap(({ property, cause }) => (cause === "unsupported" ? property.name : []));
  const entries = [
    ...new Set([...Object.keys(properties ?? {}), ...unsupported, ...weakened.map(({ name }) => name)]),
  ].map(
    (name) =>
      `${/^\w+$/.test(name) ? name : JSON.stringify(name)}: { ignore: ${JSON.stringify(properties?.[name]?.ignore ?? "why")} }`,
  );
  const common = { rule: "unevaluated-property", accept: `properties: { ${entries.join(", ")} }` } as const;
  const remarks: LogRemark[] = weakened.map(({ name, reason, advice }) => ({
    ...common,
    name: `${name} is evaluated as written`,
    text: `${reason}; ${advice}`,
  }));
  if (unsupported.length > 0)
    remarks.unshift({
      ...common,
      name: "no unevaluated property",
      text: "the log could violate properties that were not fully checked; restate them, or ignore them in the mapping",
      lines: [`${unsupported.join(", ")}: ${reasons.unsupported}`],
    });
  return remarks;
}
