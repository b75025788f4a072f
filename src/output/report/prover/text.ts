/** Words the verdict of a proof, which says exactly what is proved, and selects the failures to show. */

import type { JobResult } from "../../../checker/driver/index.ts";
import { allCodeIn, isAboutAllBehaviours, type Model } from "../../../language/ir/index.ts";
import { actionName, isProgress, type ProofResult, type Search } from "../../../prover/index.ts";
import { type Checked, exitCodeOf } from "../checks/checked.ts";
import { allHold, isProblem } from "../checks/conclusion.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import { untestedText } from "../checks/warnings.ts";
import { omissionFacts } from "../summary/facts.ts";
import { type NextStep, type VerdictSummary, verdictSummary } from "../summary/summary.ts";
import type { Evidence, TextStyle } from "../summary/text.ts";
import { duration, plural } from "../text/numbers.ts";
import { limitFacts, parameterText, usedParameters } from "../verdict/pass-scope.ts";
import { limitTexts } from "../verdict/verdict-line.ts";
import { checkEvidence, checkPassText, onlyChecked } from "./default-check.ts";
import { failureText, maxTimeOption, titleOf } from "./failures.ts";
import { type LemmaWording, lemmaEndTexts, lemmaHints, lemmaSections } from "./lemmas.ts";
import { obstacleHints, obstacleText } from "./obstacles.ts";
import type { ProofScope } from "./scope.ts";
import { nothingToProve, type ProofClaim, type ProofSummary, sizeText, undecidedOf } from "./summary.ts";

export interface ProofTextOptions extends LemmaWording {
  /** The check that the proof has included. */
  readonly check?: JobResult | undefined;
  /** The command line that repeats it. */
  readonly checkAgain?: string | undefined;
  /** From `savingSteps`. */
  readonly saving?: readonly (string | NextStep)[];
}

/** Further failures are only listed. */
const maxExplained = 3;
const maxNamed = 8;

const withdrawal =
  "the induction had proved a claim that this run violates, so the whole proof is withdrawn. That is a bug in Lockstep; please report it with the model";

/** The claims whose failures are shown. */
function explainedClaims(result: ProofResult, { claims, obstacles = [] }: ProofSummary): readonly string[] {
  if (result.violation) return [result.violation.claim.name];
  const hasObstacle = (name: string, kind?: string) =>
    obstacles.some((one) => one.claim === name && (kind === undefined || one.kind === kind));
  // If a loop breaks the lemmas that a claim needs, the claim's own counterexample is beside the point.
  const failed = claims.filter(
    ({ name, status }) => status === "unknown" || (status === "not inductive" && !hasObstacle(name, "loop")),
  );
  const cutShort = undecidedOf(result).filter((one) => one.hasFailedAttempt && !hasObstacle(one.name));
  return [...failed, ...cutShort].slice(0, maxExplained).map(({ name }) => name);
}

export function proofEvidence(
  result: ProofResult,
  summary: ProofSummary,
  options: ProofTextOptions & TextStyle,
): Evidence {
  const { traces = [], details } = options.check ? checkEvidence(options.check, options) : {};
  const failures = explainedClaims(result, summary).map((name) => failureText(name, result, options));
  return { traces: [...traces, ...failures, ...lemmaSections(summary, options)], details };
}

export function summarizeProof(
  result: ProofResult,
  summary: ProofSummary,
  checks: readonly Checked[],
  options: ProofTextOptions = {},
): VerdictSummary {
  const { job, violation } = result;
  const { scope, obstacles = [] } = summary;
  const proved = summary.claims.filter(({ status }) => status === "proved");
  const hasProgress = proved.some(isProgress);
  const passed = summary.check?.isComplete ? options.check : undefined;
  const checked = passed ? onlyChecked(passed, job).filter((name) => summary.notRequested.includes(name)) : [];
  const unchecked = checks.filter(({ name }) => !checked.includes(name));
  const ifProved = (facts: readonly (string | false | undefined)[]) => (proved.length > 0 ? facts : []);
  const failing = violation?.machine.model ?? (result.failsCheck ? options.check?.job.model : undefined);
  return verdictSummary(checks, {
    headline: `${job.name} ${outcomeText(result, summary, checks)}`,
    strength: "proof",
    figures: [
      options.isVerbose && summary.obligations > 0 && plural(summary.obligations, "obligation"),
      duration(summary.seconds),
    ],
    checked: [...ifProved(provedTexts(proved, scope, job.model)), result.isWithdrawn && withdrawal],
    within: [
      ...(failing && proved.length === 0
        ? limitFacts(
            failing,
            usedParameters(failing).map((one) => parameterText(one, {})),
          )
        : []),
      ...ifProved([
        parameterTexts(scope).join(" "),
        ...fixedTexts(scope),
        ...environmentTexts(scope),
        hasProgress &&
          (scope.fairness!.length > 0 ? `fairness: ${scope.fairness!.join(", ")}` : "no fairness is assumed"),
        ...scope.bounds,
        hasProgress && !allHold(checks) && scope.caveat,
      ]),
    ],
    sampled: [
      ...ifProved([passed && checkPassText(passed), ...(violation || !options.isVerbose ? [] : testedTexts(result))]),
      searchedText(result),
    ],
    leftOut: [
      ...(violation ? [] : openTexts(result, summary)),
      ...obstacles.map((one) => obstacleText(one, summary.lemmaSearch?.end === "stopped")),
      ...lemmaEndTexts(summary),
      ...noteTexts(result, summary),
      checked.length > 0 && `${listText(checked)}: checked, but not proved`,
      ...(violation || result.failsCheck ? [] : omissionFacts(unchecked, { verbose: options.isVerbose })),
    ],
    cause: violation && violation.claim.kind !== "no model error" ? `${titleOf(violation.claim)} violated` : undefined,
    next: [...hintsOf(result, summary, options), ...repeatSteps(result, summary, options), ...(options.saving ?? [])],
    again: violation ? options.checkCommand?.(violation) : result.failsCheck ? options.checkAgain : undefined,
  });
}

function hintsOf({ job, violation }: ProofResult, summary: ProofSummary, options: ProofTextOptions): readonly string[] {
  const { obstacles = [], claims, limit, lemmaSearch } = summary;
  const isExplained = obstacles.length > 0 && obstacles.every(({ kind }) => obstacleHints[kind]) && !limit;
  const hasFailed = claims.some(({ status }) => status === "not inductive" || status === "unknown");
  const needsTime = limit === "time" && !violation && !lemmaSearch && !hasFailed;
  return [
    ...obstacles.flatMap(({ kind }) => obstacleHints[kind] ?? []),
    ...(isExplained ? [] : lemmaHints(summary, options)),
    ...(needsTime ? [`raise ${maxTimeOption(options)}, or run it again: the solver's answers are cached`] : []),
    ...(job.isEmpty ? selectionHints(job.model) : []),
  ];
}

/** The commands that repeat the proof of one open claim for one step. */
function repeatSteps(
  result: ProofResult,
  summary: ProofSummary,
  { proveCommand }: ProofTextOptions,
): readonly NextStep[] {
  if (!proveCommand || result.violation) return [];
  const claimNamed = (name: string) => summary.claims.find((one) => one.name === name);
  const shown = explainedClaims(result, summary).filter(
    (name) => !result.lemmaSearch?.outdatedFailures?.includes(name),
  );
  const stuck = (summary.obstacles ?? []).filter(({ claim }) => claimNamed(claim)?.status === "undecided");
  return [...shown.map((claim) => ({ claim, step: claimNamed(claim)?.step })), ...stuck].flatMap(({ claim, step }) => {
    if (step === undefined) return [];
    const action = result.job.model.actions.some((one) => actionName(one) === step) ? [step] : [];
    return { text: `repeat ${claim} for ${step}`, paste: proveCommand({ only: [claim], action }) };
  });
}

function outcomeText(
  { violation }: ProofResult,
  { verdict, claims, scope }: ProofSummary,
  checks: readonly Checked[],
): string {
  const hasFixedSize = scope.fixedTypes.length > 0 || scope.fixed.some(({ value }) => /^-?\d+$/.test(value));
  const sizes = scope.arbitrary.length === 0 ? "one size" : hasFixedSize ? "the sizes below" : "all sizes";
  // A range such as `0..3` ends a run as a bound does, unless no run exceeds it.
  const end = claims.some(({ kind }) => kind === "no model error") ? "" : ", up to the first model error";
  const extent = `${scope.fixedBounds ? "only within a fixed bound" : `for ${sizes}`}${end}`;
  const problems = checks.filter(isProblem).filter((one) => exitCodeOf(one) !== exitCodes.warning);
  if (violation) return "fails";
  if (problems.some((one) => one.verdict === "violated")) return "fails its check";
  if (verdict !== "proved") return "is not proved";
  if (allHold(checks)) return `is proved ${extent}${scope.caveat ? `, but ${scope.caveat}` : ""}`;
  const undecided = problems[0] && `its check is undecided: ${problems[0].reason}`;
  return `is not established: ${undecided ?? untestedText(checks) ?? "it has advice, which fails a strict proof"}`;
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
  return [...(claimed ? [`proved ${claimed}`] : []), hasNoError ? noError : `in every run up to its first ${failure}`];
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
  faults.length > 0 ? faults.join(", ") : "no faults",
  ...(anyCapacity ? ["networks of any capacity"] : []),
];

const testedTexts = ({ otherSizes }: ProofResult): readonly string[] =>
  otherSizes.length > 0 ? [`short searches for ${otherSizes.map(({ values }) => sizeText(values)).join("; ")}`] : [];

const searchText = ({ values, states, limit }: Search): string =>
  `${sizeText(values)} (${limit ? plural(states, "state") : "all states"})`;

/** What speaks for the claims that are still open. */
function searchedText({ searches, violation, induction }: ProofResult): string | undefined {
  if (violation || !induction?.claims.some(({ status }) => status !== "proved" && status !== "partial"))
    return undefined;
  // A later search of the same size replaces the quick one.
  const searched = [...new Map(searches.map((one) => [sizeText(one.values), one])).values()];
  return `searches found no violation for ${searched.map(searchText).join("; ")}`;
}

function noteTexts({ searches, violation, limit, induction }: ProofResult, summary: ProofSummary): readonly string[] {
  if (violation) return [];
  const isLimitNamed = summary.claims.some(({ status }) => status === "undecided");
  return [
    ...(limit && induction && !isLimitNamed
      ? [`the ${induction.isUnfinished ? "induction" : "searches"} ended early: ${limitTexts[limit]}`]
      : []),
    ...(searches[0]?.fillsNetwork
      ? ["a network overflows at the default size, which `check` may report as an error"]
      : []),
  ];
}
