/**
 * Formats the result of checking code against a model in lock-step, as text and JSON: the counterexample, how much was
 * compared, the bounds, and what was not compared.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { PartingAccount } from "../../../conformance/lockstep/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { Checked } from "../checks/checked.ts";
import { type Conclusion, conclusionOf, openCheckLines, verdictMark } from "../checks/conclusion.ts";
import { duration, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { wrap } from "../text/width.ts";
import { jsonDocument } from "../verdict/json.ts";
import { within } from "../verdict/verdict-line.ts";
import { codeWarningLines } from "./code-warnings.ts";
import { type ComparisonFacts, comparisonChecks } from "./comparison-checks.ts";
import { legacyFields, legacyNotes, legacyViolationFields } from "./legacy-comparison.ts";
import { partingCard } from "./parting.ts";
import { firstOpenReason } from "./stopped-checks.ts";

export interface ComparisonResult extends ComparisonFacts {
  readonly model: Model;
  readonly configuration: string;
  readonly checks: readonly Checked[];
  /** `kind` and `limit` summarize `checks`. `limit` says what stopped the search before everything was compared. */
  readonly kind: "holds" | "violated" | "inconclusive";
  readonly limit?: string;
  readonly seconds?: number;
  /** The command that reproduces this result. */
  readonly again?: string;
}

export function comparisonResult(
  facts: ComparisonFacts & Pick<ComparisonResult, "model" | "configuration">,
): ComparisonResult {
  const checks = comparisonChecks(facts);
  const { verdict } = conclusionOf(checks);
  const kind = verdict === "holds" || verdict === "violated" ? verdict : "inconclusive";
  const unexplored = facts.figures.isComplete ? undefined : facts.asked.morePairs;
  const limit = kind === "violated" ? undefined : (firstOpenReason(checks) ?? unexplored);
  return { ...facts, checks, kind, ...(limit === undefined ? {} : { limit }) };
}

/**
 * The wording of the result without layout, shared by the terminal and the web UI. The first note holds the statistics.
 */
export function comparisonWords(result: ComparisonResult) {
  const { model, figures } = result;
  const bounds = within(model, { cut: figures.cut });
  const verdict = verdictOf(result, bounds === "" ? "" : ` for ${bounds}`);
  return { verdict, notes: notesOf(result) };
}

export function comparisonText(result: ComparisonResult, paint: Paint, width: number): string {
  const { account, checks, again, figures } = result;
  const { givenUpAccount } = figures;
  const mark = verdictMark(checks, paint);
  const { verdict, notes } = comparisonWords(result);
  return [
    ...(account ? partingCard(account, result, paint, width) : []),
    ...(givenUpAccount ? partingCard(givenUpAccount, { again, isUndecided: true }, paint, width) : []),
    ...wrap(verdict, width - 2).map((line, at) => `${at === 0 ? mark : " "} ${line}`),
    ...notes.flatMap((note) => wrap(note, width - 4, "  ").map((line) => `  ${paint.faint(line)}`)),
    ...openCheckLines(checks, paint, width),
    ...codeWarningLines(figures.warnings ?? [], paint, width),
  ].join("\n");
}

const lapses: Readonly<Record<PartingAccount["kind"], string>> = {
  model: "does not conform to",
  contract: "violates its contract when checked against",
  goal: "does not reach its goal when checked against",
  call: "cannot be checked against",
};

function verdictOf({ code, name, kind, account, limit }: ComparisonResult, scope: string): string {
  if (account) return `${code} ${lapses[account.kind]} ${name}${scope}`;
  if (kind === "inconclusive")
    return `the check of ${code} against ${name} is inconclusive${scope}: ${limit}; no violation found so far`;
  return `${code} conforms to ${name}${scope}${limit === undefined ? "" : ` (partial check: ${limit})`}`;
}

function notesOf({ kind, figures, seconds, model }: ComparisonResult): readonly string[] {
  const { pairs, steps, unsent, never } = figures;
  const time = seconds === undefined ? [] : [duration(seconds)];
  const compared = [plural(pairs, "product state"), `${plural(steps, "step")} of the code`, ...time].join(" · ");
  if (kind === "violated") return [compared];
  const isLossy = model.faults.some((fault) => fault.kind === "loss" && fault.total !== 0);
  const why = isLossy ? "the model's budget for lost messages is used up" : "the model has no `fault loss`";
  const crashes = `${plural(unsent, "crash", "crashes")} between a write and a send, because ${why}`;
  return [
    compared,
    ...(figures.isNarrowed ? ["not compared: states excluded by the definition's `within`"] : []),
    ...(unsent === 0 ? [] : [`not compared: ${crashes}`]),
    ...(never.length === 0 || !figures.isSearched ? [] : [`never taken by the code: ${never.join(", ")}`]),
    ...legacyNotes(figures),
  ];
}

/**
 * Builds the JSON document, `{schema, exit, results, diagnostics}`, which has the same shape for every checking
 * command.
 */
export function comparisonJson(
  result: ComparisonResult | undefined,
  diagnostics: readonly Diagnostic[],
  conclusion: Conclusion,
): string {
  return jsonDocument([], diagnostics, conclusion, result ? { lockstep: described(result) } : {});
}

function described(result: ComparisonResult): Readonly<Record<string, unknown>> {
  const { code, file, model, configuration, kind, limit, figures, seconds = 0, account } = result;
  const { pairs, steps, cut, unsent, never } = figures;
  return {
    code,
    file,
    model: model.name,
    config: configuration,
    verdict: kind,
    ...(limit === undefined ? {} : { limit }),
    ...{ pairs, steps, cut, unsent, never },
    ...(figures.isNarrowed ? { narrowed: true } : {}),
    seconds: Math.round(seconds * 1000) / 1000,
    within: within(model, { cut }),
    warnings: figures.warnings ?? [],
    ...legacyFields(figures, model, result.asked.contractRules),
    ...(account ? { violation: { ...account, ...legacyViolationFields(account) } } : {}),
  };
}
