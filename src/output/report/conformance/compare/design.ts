/** Reports the check of the model's own invariants and assertions, which follows a comparison that finds no difference. */

import { optionNamer } from "../../../../base/options/index.ts";
import type { Stop } from "../../../../base/row-search/index.ts";
import type { Explanation } from "../../../../checker/counterexample/index.ts";
import type { DivergenceExplanation, ProtocolWarning } from "../../../../conformance/compare/index.ts";
import type { Model } from "../../../../language/ir/index.ts";
import { type Checked, type CheckOutcome, fileOf, lineOf, type Suite } from "../../checks/checked.ts";
import { propertiesFact, type Verbosity } from "../../summary/facts.ts";
import { plural } from "../../text/numbers.ts";
import { briefExclusions, exclusionReasons, modelOmissions } from "../../verdict/model-omissions.ts";
import { remarksOf } from "../../verdict/remarks.ts";
import { compactBoundsText, undecidedByStop } from "../../verdict/verdict-line.ts";
import { assertionsName, declaredProperties } from "../code/model-properties.ts";
import { stopText } from "../code/stopped-checks.ts";
import { type ComparisonReportInput, suiteOf } from "./comparison-checks.ts";

interface DesignViolation {
  readonly title: string;
  readonly place?: { readonly file: string; readonly line: number };
  /** Steps of the model. */
  readonly trace?: Omit<DivergenceExplanation, "course">;
}

/** It is plain data, so that a worker can send it. */
export interface DesignResult {
  /** The names of the properties that were evaluated. */
  readonly properties: readonly string[];
  readonly hasAssertions: boolean;
  /** Those of them that hold only because they never apply, or cannot be false. */
  readonly untested?: readonly string[];
  /** Those that need whole behaviours. One that is also in `properties` has a part that does not. */
  readonly temporal: readonly string[];
  /** Those that the configuration expects to be violated. */
  readonly expected: readonly string[];
  /** What the definition excludes. */
  readonly unchecked: readonly string[];
  /** Whether the definition accepts an unfinished search, which then needs no warning. */
  readonly mayBeUnfinished: boolean;
  /** Set if the properties were evaluated only in the runs of a real system. */
  readonly isSampled?: true;
  /** Without a violation and a limit that ended the search, the design holds. */
  readonly violation?: DesignViolation | undefined;
  readonly limit?: "size" | Stop["limit"] | undefined;
}

type Facts = ComparisonReportInput & { readonly model: Model; readonly design?: DesignResult };

function evaluatedNames(
  model: Model,
  { properties, untested = [], temporal, hasAssertions }: DesignResult,
  hasKinds = false,
): readonly string[] {
  const names = declaredProperties(model)
    .filter(({ name }) => properties.includes(name) && !untested.includes(name))
    .map(({ kind, name }) =>
      temporal.includes(name) ? `the invariant part of ${name}` : hasKinds ? `${kind} ${name}` : name,
    );
  return hasAssertions ? [...names, assertionsName] : names;
}

export function designChecks({ code, search, file, model, design }: Facts): readonly Checked[] {
  if (!design) return [];
  const item = (names: readonly string[], outcome: CheckOutcome): readonly Checked[] =>
    names.length === 0 ? [] : [{ suite: suiteOf(code, search), name: names.join(", "), file, ...outcome }];
  const { temporal, expected, unchecked, violation, limit } = design;
  const broken = (reason: string): CheckOutcome => ({ verdict: "violated", rule: "broken-design", reason });
  return [
    ...(violation
      ? item(["the design"], broken(violation.title)).map((check) => ({ ...check, place: violation.place }))
      : limit
        ? item(evaluatedNames(model, design), unfinishedOutcome(limit, design))
        : evaluatedNames(model, design, true).flatMap((name) => item([name], { verdict: "holds" }))),
    ...item(expected, { verdict: "not requested", reason: exclusionReasons.expect, brief: briefExclusions.expect }),
    ...item(model.excluded?.names ?? [], {
      verdict: "not requested",
      reason: exclusionReasons.checks,
      brief: briefExclusions.checks,
    }),
    ...item(unchecked, { verdict: "not requested", reason: "listed as `unchecked`", brief: "`unchecked`" }),
    ...item(temporal, { verdict: "not checked", reason: "temporal, so check the model itself", brief: "temporal" }),
  ];
}

/** The model's own omissions, apart from the excluded properties if `designChecks` lists those. */
export const designOmissions = ({ model, design }: Pick<Facts, "model" | "design">, suite: Suite): readonly Checked[] =>
  modelOmissions(design ? { ...model, excluded: undefined } : model, suite);

const unfinishedOutcome = (limit: "size" | Stop["limit"], { mayBeUnfinished }: DesignResult): CheckOutcome =>
  limit === "size" || (mayBeUnfinished && limit !== "interrupted")
    ? {
        verdict: "not checked",
        reason: `${limitText(limit)}; no violation found so far`,
        brief: "partly searched",
      }
    : undecidedByStop({ limit }, "while checking the model");

const limitText = (limit: "size" | Stop["limit"]): string =>
  limit === "size" ? "the model is too large to search in full" : `${stopText({ limit })} while checking the model`;

export const designAdvice =
  "these are steps of the model, so code that conforms may take them too; fix the model, or, if a property is not meant to hold, list it in the definition's `unchecked`";

/** Names the properties of the model that hold in any of the searches. */
export function designFacts(searches: readonly Facts[], verbosity: Verbosity): readonly (string | undefined)[] {
  const names = new Set(
    searches.flatMap(({ model, design }) => (design && !design.limit ? evaluatedNames(model, design) : [])),
  );
  if (searches.length > 1 && !verbosity.verbose)
    return names.size > 0 ? [`${plural(names.size, "property", "properties")} of the model`] : [];
  const isSampled = searches.some(({ design }) => design?.isSampled);
  return [propertiesFact([...names], verbosity, isSampled ? " in these runs" : " of the model")];
}

/** Says that the model was too large to search, unless the definition accepts that. */
export function designWarnings(
  { name, model, asked }: Facts,
  { violation, limit, mayBeUnfinished }: DesignResult,
  severity: "warning" | "note",
): readonly ProtocolWarning[] {
  if (violation || limit !== "size" || mayBeUnfinished) return [];
  const bounds = compactBoundsText(model, { cut: 0 });
  return [
    {
      ...{ rule: "unchecked-design", call: model.name, severity },
      message: `the invariants and assertions of ${bounds === "" ? name : `${name} for ${bounds}`} are undecided: ${limitText(limit)}`,
      hint: `make the model smaller, raise ${optionNamer("compare", asked.syntax)("maxStates")}, or skip this check with \`unchecked: "all"\` in the definition`,
    },
  ];
}

export const designViolation = (violation: Explanation, file: string): DesignViolation => ({
  title: violation.title,
  ...(violation.span && { place: { file: fileOf(violation.span), line: lineOf(violation.span) } }),
  trace: traceOfViolation(violation, file),
});

function traceOfViolation(violation: Explanation, file: string): DesignViolation["trace"] {
  const rows = violation.formattedTrace?.rows ?? [];
  return {
    kind: "model",
    title: violation.title,
    rows: rows
      .filter(({ number }) => number > 0)
      .map(({ number, process, action, changes, history = [], messages }) => ({
        number,
        who: process,
        what: action,
        actions: [],
        changes: [...history, ...changes],
        sent: messages.map(({ text }) => text),
      })),
    notes: [
      ...(rows[0]?.number === 0 ? [{ label: "start", text: rows[0].changes.join(" · ") }] : []),
      ...remarksOf(violation, file).map(({ label, text, aside = "", values = [] }) => ({
        label,
        text: [`${text} ${aside}`.trim(), ...values].join(" · "),
      })),
    ],
    differences: [],
  };
}
