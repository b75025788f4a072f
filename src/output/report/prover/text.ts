/** Formats the result of a proof as text: the failures, and then a verdict that says exactly what is proved. */

import type { JobResult } from "../../../checker/driver/index.ts";
import { allCodeIn, isAboutAllBehaviours, type Model } from "../../../language/ir/index.ts";
import { isProgress, type ProofResult, type Search } from "../../../prover/index.ts";
import { type Checked, exitCodeOf } from "../checks/checked.ts";
import { allHold, isProblem, omissionNotes, verdictMark } from "../checks/conclusion.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import { untestedText } from "../checks/warnings.ts";
import { footnoteLines } from "../notes.ts";
import { duration, plural } from "../text/numbers.ts";
import { statesText } from "../text/statistics.ts";
import { labelled } from "../text/table.ts";
import { displayWidth, wrap } from "../text/width.ts";
import { limitTexts } from "../verdict/verdict-line.ts";
import { checkFailureTexts, checkPassText, onlyChecked } from "./default-check.ts";
import { againAtStep, failureText, maxTimeOption } from "./failures.ts";
import { type LemmaTextOptions, lemmaEndTexts, lemmaHints, lemmaSections } from "./lemmas.ts";
import { obstacleHints, obstacleText } from "./obstacles.ts";
import type { ProofScope } from "./scope.ts";
import { nothingToProve, type ProofClaim, type ProofSummary, sizeText, undecidedOf } from "./summary.ts";

export interface ProofTextOptions extends LemmaTextOptions {
  /** The check that the proof has included. */
  readonly check?: JobResult;
  /** The command line that repeats it. */
  readonly checkAgain?: string;
}

/** Further failures are only listed. */
const maxExplained = 3;
const maxNamed = 8;

const withdrawal =
  "the induction had proved a claim that this run violates, so the whole proof is withdrawn. That is a bug in Lockstep; please report it with the model";

export function proofText(
  result: ProofResult,
  summary: ProofSummary,
  checks: readonly Checked[],
  options: ProofTextOptions,
): string {
  const { width, paint } = options;
  const { job, violation } = result;
  const { obstacles = [] } = summary;
  const hasStatus = (name: string, status: ProofClaim["status"]) =>
    summary.claims.some((one) => one.name === name && one.status === status);
  // If a loop breaks the lemmas that a claim needs, the claim's own counterexample is beside the point.
  const isMisleading = (name: string) =>
    obstacles.some(({ kind, claim }) => kind === "loop" && claim === name) && hasStatus(name, "not inductive");
  const remedies = [...new Set(obstacles.flatMap(({ kind }) => obstacleHints[kind] ?? []))];
  const isExplained = obstacles.length > 0 && obstacles.every(({ kind }) => obstacleHints[kind]) && !summary.limit;
  const failed = summary.claims.filter(({ status }) => status === "not inductive" || status === "unknown");
  const cutShort = undecidedOf(result).filter(
    (one) => one.hasFailedAttempt && !obstacles.some(({ claim }) => claim === one.name),
  );
  const failures = (violation ? [violation.claim] : [...failed, ...cutShort])
    .filter(({ name }) => !isMisleading(name))
    .slice(0, maxExplained)
    .map(({ name }) => `${failureText(name, result, options)}\n`);
  const section = (label: string, texts: readonly string[]) =>
    texts.flatMap((text, at) => labelled(at === 0 ? label : "", text, width, paint.faint));
  const needsTime = summary.limit === "time" && !violation && !summary.lemmaSearch && failed.length === 0;
  const proved = summary.claims.filter(({ status }) => status === "proved");
  const hasProgress = proved.some(isProgress);
  const { caveat } = summary.scope;
  const passed = summary.check?.isComplete ? options.check : undefined;
  const checked = passed ? onlyChecked(passed, job).filter((name) => summary.notRequested.includes(name)) : [];
  const unchecked = checks.filter(({ name }) => !checked.includes(name));
  const notes = [
    ...(hasProgress && caveat && !allHold(checks) ? [{ text: caveat, style: "warning" as const }] : []),
    ...noteTexts(result, summary).map((text) => ({ text, style: "faint" as const })),
    ...(checked.length > 0 ? [{ text: `checked, but not proved: ${listText(checked)}`, style: "faint" as const }] : []),
    ...(violation || result.failsCheck ? [] : omissionNotes(unchecked)).map((text) => ({
      text,
      style: "warning" as const,
    })),
  ];
  return [
    ...(options.check ? checkFailureTexts(options.check, options, options.checkAgain) : []),
    ...failures,
    ...lemmaSections(summary, options),
    ...headline(result, summary, checks, options),
    ...section("open", violation ? [] : openTexts(result, summary)),
    ...section(
      "cause",
      obstacles.map((one) => obstacleText(one, summary.lemmaSearch?.end === "stopped")),
    ),
    ...section("lemmas", lemmaEndTexts(summary)),
    ...(proved.length === 0
      ? []
      : [
          ...section("proved", provedTexts(proved, summary.scope, job.model)),
          ...section("for", parameterTexts(summary.scope)),
          ...section("fixed", fixedTexts(summary.scope)),
          ...section("with", environmentTexts(summary.scope)),
          ...section("fair", hasProgress ? [summary.scope.fairness!.join("; ") || "no fairness is assumed"] : []),
          ...section("within", summary.scope.bounds),
          ...section("check", passed ? [checkPassText(passed)] : []),
          ...section("tested", violation || !options.isVerbose ? [] : testedTexts(result)),
        ]),
    ...section("note", result.isWithdrawn ? [withdrawal] : []),
    ...footnoteLines(notes, paint, width),
    ...section("hint", [...remedies, ...(isExplained ? [] : lemmaHints(summary, options))]),
    ...section(
      "hint",
      needsTime ? [`raise ${maxTimeOption(options)}, or run it again: the solver's answers are cached`] : [],
    ),
    ...(job.isEmpty ? section("hint", selectionHints(job.model)) : []),
    ...obstacles.flatMap(({ claim, step }) =>
      step && hasStatus(claim, "undecided") ? againAtStep(claim, step, job, options) : [],
    ),
  ].join("\n");
}

function headline(
  { job, violation }: ProofResult,
  { verdict, claims, scope, obligations, seconds }: ProofSummary,
  checks: readonly Checked[],
  { width, paint }: ProofTextOptions,
): readonly string[] {
  const mark = verdictMark(checks, paint);
  const hasFixedSize = scope.fixedTypes.length > 0 || scope.fixed.some(({ value }) => /^-?\d+$/.test(value));
  const sizes = scope.arbitrary.length === 0 ? "one size" : hasFixedSize ? "the sizes below" : "all sizes";
  // A range such as `0..3` ends a run as a bound does, unless no run exceeds it.
  const end = claims.some(({ kind }) => kind === "no model error") ? "" : ", up to the first model error";
  const extent = `${scope.fixedBounds ? "only within a fixed bound" : `for ${sizes}`}${end}`;
  const parameters = violation?.machine.model.parameters.map(({ name, shown }) => `${name}=${shown}`) ?? [];
  const caveat = allHold(checks) && scope.caveat ? `, but ${scope.caveat}` : "";
  const problems = checks.filter(isProblem).filter((one) => exitCodeOf(one) !== exitCodes.warning);
  const failure = problems.find((one) => one.verdict === "violated");
  const outcome = (): string => {
    if (violation) return `fails${parameters.length > 0 ? ` for ${parameters.join(", ")}` : ""}`;
    if (failure) return `fails its check: ${failure.reason}`;
    if (verdict !== "proved") return "is not proved";
    if (allHold(checks)) return `is proved ${extent}${caveat}`;
    const undecided = problems[0] && `its check is undecided: ${problems[0].reason}`;
    return `is not established: ${undecided ?? untestedText(checks) ?? "it has advice, which fails a strict proof"}`;
  };
  const text = `${job.name} ${outcome()}`;
  const size = [...(obligations > 0 ? [plural(obligations, "obligation")] : []), duration(seconds)].join(" · ");
  if (displayWidth(`${text}  ${size}`) + 2 <= width) return [`${mark} ${text}  ${paint.faint(size)}`];
  // The caveat stays in the first line, which is often all that a log shows.
  return [
    ...(caveat ? [text] : wrap(text, width - 2)).map((part, at) => `${at === 0 ? mark : " "} ${part}`),
    `  ${paint.faint(size)}`,
  ];
}

/** What can be claimed of a model without a safety property. */
function selectionHints({ behaviours }: Model): readonly string[] {
  const temporal = behaviours.properties.find(isAboutAllBehaviours);
  return [
    ...(temporal ? [`to claim a temporal property, name it: \`proof default { } proves ${temporal.name}\``] : []),
    "to claim only that it has no model error, select `noModelError`",
  ];
}

function listText(names: readonly string[]): string {
  if (names.length <= maxNamed) return names.join(", ");
  return `${names.slice(0, maxNamed - 1).join(", ")} and ${names.length - maxNamed + 1} more`;
}

/** The claims that are not proved, grouped by the reason. */
function openTexts({ job }: ProofResult, { claims }: ProofSummary): readonly string[] {
  const byReason = new Map<string, readonly string[]>();
  // One failed lemma can leave dozens of claims open. They share a line, after the failures.
  const dependent = claims.filter(({ status }) => status === "depends");
  const folded = dependent.length > maxExplained ? dependent : [];
  for (const { name, reason } of claims.filter((claim) => !folded.includes(claim)))
    if (reason) byReason.set(reason, [...(byReason.get(reason) ?? []), name]);
  if (folded.length > 0)
    byReason.set(
      "their proofs assume the above",
      folded.map(({ name }) => name),
    );
  return [
    ...[...byReason].map(([reason, names]) => `${listText(names)}: ${reason}`),
    ...job.refused.map(({ name, unprovable }) => `${name}: induction cannot prove ${unprovable}`),
    ...(job.isEmpty ? [nothingToProve] : []),
  ];
}

function provedTexts(proved: readonly ProofClaim[], { anyCapacity }: ProofScope, model: Model): readonly string[] {
  const lemmas = proved.filter(({ kind }) => kind.endsWith("lemma"));
  const loops = proved.filter(({ kind }) => kind === "loop invariant");
  const hasNoError = proved.some(({ kind }) => kind === "no model error");
  const properties = proved.filter((one) => ![...lemmas, ...loops].includes(one) && one.kind !== "no model error");
  const names = (claims: readonly ProofClaim[]) =>
    claims.map(({ name, kind }) => (kind === "no deadlock" ? kind : name));
  const counts = [
    ...(lemmas.length > 0 ? [plural(lemmas.length, "lemma")] : []),
    ...(loops.length > 0 ? [plural(loops.length, "loop invariant")] : []),
  ].join(" and ");
  const claimed =
    properties.length > 0
      ? `${names(properties).join(", ")}${counts && `, with ${counts}`}`
      : counts && `${counts}: ${listText(names([...lemmas, ...loops]))}`;
  const hasAssertion = allCodeIn(model.actions).some((code) => code.kind === "assert" && !code.checksLoopInvariant);
  const failure = `model error${hasAssertion ? " or failed assertion" : ""}`;
  const noError = `no ${failure} in a step or claim${anyCapacity ? ", apart from a full network" : ""}`;
  return [...(claimed ? [claimed] : []), hasNoError ? noError : `in every run up to its first ${failure}`];
}

function parameterTexts({ arbitrary, assumptions, computed }: ProofScope): readonly string[] {
  if (arbitrary.length === 0) return [];
  const conditions = [...assumptions, ...computed];
  return [`any ${arbitrary.join(", ")}`, ...(conditions.length > 0 ? [`where ${conditions.join(", ")}`] : [])];
}

function fixedTexts({ fixed, fixedTypes }: ProofScope): readonly string[] {
  const reasons = [...new Set(fixed.map(({ reason }) => reason))];
  return [
    ...reasons.map((reason) => {
      const values = fixed.filter((one) => one.reason === reason).map(({ name, value }) => `${name}=${value}`);
      return `${values.join(", ")}${reason ? ` (${reason})` : ""}`;
    }),
    ...(fixedTypes.length > 0
      ? [fixedTypes.map(({ name, members }) => `${name} has ${plural(members, "member")}`).join(", ")]
      : []),
  ];
}

const environmentTexts = ({ faults, anyCapacity }: ProofScope): readonly string[] => [
  faults.length > 0 ? faults.join("; ") : "no faults",
  ...(anyCapacity ? ["networks of any capacity"] : []),
];

const testedTexts = ({ otherSizes }: ProofResult): readonly string[] =>
  otherSizes.length > 0 ? [`by short searches for ${otherSizes.map(({ values }) => sizeText(values)).join("; ")}`] : [];

const searchText = ({ values, states, areRepresentatives, limit }: Search): string =>
  `${sizeText(values)} (${limit ? statesText(states, areRepresentatives) : "all states"})`;

function noteTexts(result: ProofResult, summary: ProofSummary): readonly string[] {
  const { searches, violation, limit, induction } = result;
  if (violation) return [];
  // A later search of the same size replaces the quick one.
  const searched = [...new Map(searches.map((one) => [sizeText(one.values), one])).values()];
  const isOpen = induction?.claims.some(({ status }) => status !== "proved" && status !== "partial");
  const isLimitNamed = summary.claims.some(({ status }) => status === "undecided");
  return [
    ...(isOpen ? [`searches found no violation for ${searched.map(searchText).join("; ")}`] : []),
    ...(limit && induction && !isLimitNamed
      ? [`the ${induction.isUnfinished ? "induction" : "searches"} ended early: ${limitTexts[limit]}`]
      : []),
    ...(searches[0]?.fillsNetwork
      ? ["a network overflows at the default size, which `check` may report as an error"]
      : []),
  ];
}
