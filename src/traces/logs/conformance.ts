/**
 * Trace validation: checks that the log of a running system is a behaviour of its model. Takes a model, a log and a
 * mapping, and returns a verdict with its reasons. The verdict is `rejected` only if every possible explanation of the
 * log was tried, and `unknown` if a limit was reached first.
 */

import type { Diagnostic } from "../../base/source/index.ts";
import { type Cancellable, isStopping } from "../../base/support/index.ts";
import { declaredSizeOf } from "../../language/ir/index.ts";
import { InputError, showJson, withCheckpoints } from "../input/index.ts";
import { Advisor } from "./advisor.ts";
import { isAboutFaultsOnly } from "./fault-assumptions.ts";
import { fixedLimitOf } from "./fixed-limit.ts";
import { LogTooWide } from "./log/items.ts";
import { LineOrigins } from "./log/line-origins.ts";
import { LogErrors } from "./log/log-errors.ts";
import { isAlwaysLogged } from "./log/logged.ts";
import { survey as readSurvey, type Survey } from "./log/survey.ts";
import { countLoggedIds } from "./logged-ids.ts";
import { LoggedRequests } from "./logged-requests.ts";
import { type FittedModel, fitterOf, growthFactor } from "./model/fitted-model.ts";
import type { Guessing } from "./model/guesses.ts";
import { withRetainedMessages } from "./model/lean-model.ts";
import { actionNamesOf } from "./model/mapping.ts";
import { breaksDeclaredRule, exceedsSize, NoInitialState, OutOfBounds, overflowText } from "./model/out-of-bounds.ts";
import { progressOf, type RejectedSearch, tryExactSizes, tryLargerSizes, tryLeastSizes } from "./other-sizes.ts";
import type { ConformanceOutcome } from "./outcome.ts";
import { type Claim, PathCheck } from "./path-check.ts";
import { type ConformanceRequest, type LogSearch, prepareSearch } from "./prepare-search.ts";
import { type FinishedPass, type Pass, Progress } from "./progress.ts";
import { describeOrRaise, invalidSizesText, Refitter } from "./refitter.ts";
import { explainRejection, type Rejection } from "./rejection.ts";
import { findRemedies } from "./remedies.ts";
import { exceededSizeText } from "./sizes/exceeded-size.ts";
import { withLargeKeyAdvice } from "./sizes/large-keys.ts";
import { TooFewMembers } from "./values.ts";
import { ViolationFilter } from "./violation-filter.ts";

export function conform(request: ConformanceRequest): ConformanceOutcome {
  const progress = new Progress(new LogErrors(request.origins ?? new LineOrigins([request.path])));
  const cancellable: Cancellable = request.cancellable ?? ((work) => work());
  // The report uses the machines in the outcome, so their checkpoints must stop throwing once the check is over.
  let isRunning = true;
  const checkpoint =
    request.checkpoint &&
    (() => {
      if (isRunning) request.checkpoint?.();
    });
  try {
    return cancellable(() =>
      check(
        { ...request, requests: new LoggedRequests(), checkpoint, open: withCheckpoints(request.open, checkpoint) },
        progress,
      ),
    );
  } catch (problem) {
    if (problem instanceof InputError) return { kind: "refused", diagnostics: [problem.diagnostic(request.path)] };
    if (!isStopping(problem)) throw problem;
    return progress.stoppedBy(problem.limit);
  } finally {
    isRunning = false;
  }
}

function check(request: ConformanceRequest, progress: Progress): ConformanceOutcome {
  const { damage: logErrors } = progress;
  const survey = readSurvey(request.open, logErrors);
  if (!survey) return { kind: "refused", diagnostics: logErrors.diagnostics };
  progress.survey = survey;
  progress.phase = "fitting";
  const unexpected = checkModelName(request, survey);
  const { value: fitter, diagnostics } = fitterOf(request, survey);
  if (!fitter || unexpected.length > 0)
    return { kind: "refused", diagnostics: [...logErrors.diagnostics, ...unexpected, ...diagnostics] };
  fitter.anticipate(survey, request.mapping, (model, mayGrow) =>
    countLoggedIds(request.open, survey, request.mapping, model, mayGrow),
  );
  fitter.keepLogged(survey, request.mapping);

  const refitter = new Refitter(fitter);
  for (;;) {
    progress.phase = "fitting";
    request.checkpoint?.();
    const { value: fitted, diagnostics: buildErrors } = fitter.build();
    // Once a search has begun, the model is known to be valid with the sizes that the user gave.
    const outgrown = !fitted && progress.limitedBy(invalidSizesText("the log", fitter.bounds, buildErrors));
    if (!fitted) return outgrown || { kind: "refused", diagnostics: [...logErrors.diagnostics, ...buildErrors] };
    const nodes = checkNodeNames(request, survey, fitted);
    if (nodes.length > 0) return { kind: "refused", diagnostics: [...logErrors.diagnostics, ...nodes] };
    const { genuineErrors } = refitter;
    try {
      const outcome = decide({ request, survey, fitted, genuineErrors, progress });
      const failed = outcome.kind === "held" && outcome.conformance.path.failed;
      // A type that is a rule restricts the steps, so the search needs its variable after all.
      if (!failed || !breaksDeclaredRule(failed.failure, fitted.lean) || !fitter.keepAll(fitted)) return outcome;
      progress.retract();
    } catch (problem) {
      // A remedy may read further than the search did, which does not affect the rejection.
      if (problem instanceof TooFewMembers && (progress as Progress).phase === "remedies" && refitter.isFixed(problem))
        return { kind: "held", conformance: progress.conformance(progress.decided!) };
      progress.retract();
      if (problem instanceof TooFewMembers && refitter.isFixed(problem)) {
        const limited =
          declaredSizeOf(problem.type) && progress.limitedBy(exceededSizeText(fitted.bounds.source, problem.type));
        if (limited) return limited;
        return { kind: "refused", diagnostics: [{ rule: "trace-header", message: problem.message }] };
      }
      const tooLarge =
        problem instanceof NoInitialState &&
        problem.limit &&
        progress.limitedBy(withLargeKeyAdvice(problem.limit, fitted.largeKeys));
      if (tooLarge) return tooLarge;
      if (problem instanceof NoInitialState)
        return { kind: "refused", diagnostics: [noInitialStateError(survey, fitted, problem, refitter.firstErrors)] };
      if (problem instanceof LogTooWide)
        return { kind: "refused", diagnostics: [{ rule: "trace-order", message: problem.message }] };
      if (!(problem instanceof OutOfBounds || problem instanceof TooFewMembers)) throw problem;
      fitter.keepPace(survey, () => refitter.refit(problem, growthFactor(progress.explained, survey.events)));
    }
  }
}

/** The inputs of one round of fitting the model to the log. */
interface Round {
  readonly request: ConformanceRequest;
  readonly survey: Survey;
  readonly fitted: FittedModel;
  /** The messages of model errors that are not caused by a bound. */
  readonly genuineErrors: ReadonlySet<string>;
  readonly progress: Progress;
  readonly guessing?: Guessing;
  /** The search takes only paths on which these claims hold. */
  readonly required?: readonly Claim[];
  /** The claims whose violation no other guess for the gaps avoids. */
  readonly confirmed?: readonly Claim[];
}

function decide(round: Round): ConformanceOutcome {
  const { request, survey, fitted, progress } = round;
  const finished = rejectedWithAnyFaults(round, searchWithGaps(round));
  const { attempt } = finished;
  const doubt = avoidViolation(round, finished);
  if (doubt !== undefined) {
    finished.pass.path.doubt(doubt);
    return undecided(progress, finished, doubt);
  }
  progress.decided = finished;
  if (conforms(finished)) fitted.bounds.triedInVain.clear();
  if (attempt.result.verdict === "accepted") progress.decided = withoutFaultsIfPossible(round, finished);
  else {
    progress.phase = "explanation";
    request.checkpoint?.();
    progress.rejection = explainRejection(attempt);
    const limit = attempt.result.verdict === "rejected" && limitBehind(round, finished, progress.rejection);
    if (limit) return undecided(progress, finished, limit);
    progress.phase = "remedies";
    if (attempt.result.verdict === "rejected" && request.seekRemedies)
      findRemedies(request, { attempt, survey, fitted, rejection: progress.rejection }, progress.remedies);
  }
  return { kind: "held", conformance: progress.conformance(progress.decided) };
}

function undecided(progress: Progress, { pass, attempt }: FinishedPass, limit: string): ConformanceOutcome {
  const result = { ...attempt.result, verdict: "unknown" as const, limits: [limit] };
  return { kind: "held", conformance: progress.conformance({ pass, attempt: { ...attempt, result } }) };
}

/** A repeated search only has to get further than the first. It may take twice as many search nodes, plus these. */
const extraSearchNodes = 1000;

const withRepeatLimit = (request: ConformanceRequest, { result }: LogSearch, events = 0): ConformanceRequest => ({
  ...request,
  limits: { ...request.limits, places: 2 * result.places + events + extraSearchNodes },
});

/**
 * If the totals of the faults left a search undecided, returns one that rejects the log without them, if there is one.
 */
function rejectedWithAnyFaults(round: Round, limited: FinishedPass): FinishedPass {
  const { request, fitted, progress } = round;
  const { result, moves } = limited.attempt;
  if (result.verdict !== "unknown" || !moves.hasSpentBudget || result.places > request.limits.places) return limited;
  progress.decided = limited;
  const budgets = new Map([...fitted.budgets].map(([kind, total]) => [kind, total === 0 ? 0 : undefined]));
  const unlimited = searchWithDuplicates({
    ...round,
    request: withRepeatLimit(request, limited.attempt),
    fitted: { ...fitted, budgets },
  });
  return unlimited.attempt.result.verdict === "rejected" ? unlimited : limited;
}

/**
 * The search assumes a fault at a dead end before it revises an earlier choice, so its path may have needless faults.
 */
function withoutFaultsIfPossible(round: Round, accepted: FinishedPass): FinishedPass {
  const { request, fitted } = round;
  const { path } = accepted.pass;
  if (path.report().faults.length === 0 || !conforms(accepted) || accepted.attempt.result.choices === 0)
    return accepted;
  const other = searchAndCheck(
    { ...round, request: withRepeatLimit(request, accepted.attempt) },
    { ...fitted, budgets: new Map() },
  );
  return conforms(other) ? other : accepted;
}

/**
 * Throws `BetterSizes` if a violation, such as that of `sold <= MaxOrders`, is due to a parameter that may grow. Returns
 * the reason if that cannot be decided.
 */
function avoidViolation(round: Round, finished: FinishedPass): string | undefined {
  const { request, survey, fitted, progress } = round;
  const { blockage } = finished.pass.path;
  if (!blockage) return undefined;
  const searchWith = (other: FittedModel, genuineErrors: ReadonlySet<string>): FinishedPass => {
    // The passes of a trial must not reach the report.
    const trial = {
      request: withRepeatLimit(request, finished.attempt, survey.events),
      progress: new Progress(progress.damage),
    };
    return searchWithGaps({ ...round, ...trial, fitted: other, genuineErrors });
  };
  const reached = (one: FinishedPass | undefined): number =>
    one && progressOf(one.attempt.result) >= progressOf(finished.attempt.result)
      ? (one.pass.path.violatedIn ?? Infinity)
      : 0;
  const search = { fitted, result: finished, searchWith };
  tryLargerSizes(search, blockage, reached);
  tryLeastSizes(search, blockage, reached);
  return tryExactSizes(search, blockage, reached, ({ attempt }) => attempt.result.verdict === "unknown");
}

/** Describes the limit that caused a rejection, if any. Throws `OutOfBounds` if a parameter may still raise it. */
function limitBehind(
  { request, survey, fitted, genuineErrors, progress }: Round,
  finished: FinishedPass,
  rejection: Rejection,
): string | undefined {
  const { attempt } = finished;
  // If the check is stopped here, the rejection is not yet certain.
  progress.decided = { ...finished, attempt: { ...attempt, result: { ...attempt.result, verdict: "unknown" } } };
  const repeated = withRepeatLimit(request, attempt, survey.events);
  const searchWith: RejectedSearch["searchWith"] = (other, errors) =>
    prepareSearch(repeated, survey, other, errors, {}).run().result;
  const limit = fixedLimitOf({ ...attempt, fitted, searchWith, genuineErrors }, rejection, false);
  progress.decided = finished;
  return limit && describeOrRaise(limit, genuineErrors, fitted.bounds.source);
}

/** Searches the model `searched` for a path that matches the log, and checks the invariants along that path. */
function searchAndCheck(
  { request, survey, fitted, genuineErrors, progress, guessing, required, confirmed }: Round,
  searched = fitted,
): FinishedPass {
  const path = new PathCheck(fitted, request, survey.events, genuineErrors, confirmed);
  const filter = required && new ViolationFilter(required, fitted, request, genuineErrors);
  const advisor = request.advise ? new Advisor(survey.header, fitted.lean) : undefined;
  let first = true;
  const search = prepareSearch(request, survey, searched, genuineErrors, { guessing, filter }, (places, moves) => {
    const start = places[0]?.before;
    if (!start) return;
    progress.phase = "invariants";
    const keepRecent = (shown: typeof places) => {
      const { recent } = pass;
      if (request.movesToKeep)
        pass.recent = [...(recent.length > 0 ? recent : [start]), ...shown].slice(-request.movesToKeep - 1);
    };
    if (first) path.start(start.state);
    first = false;
    keepRecent([]);
    for (const searchNode of places) {
      if (!path.hasViolation) keepRecent([searchNode]);
      path.follow(searchNode, moves);
    }
    advisor?.follow(places, moves);
    progress.phase = "search";
  });
  const pass: Pass = { survey, fitted, search, path, advisor, recent: [] };
  progress.begin(pass);
  const attempt = search.run();
  progress.phase = "invariants";
  // No move was committed. If there are several initial states, the initial state is unknown too, unless the log is
  // empty.
  const onlyStart = search.starts.length === 1 ? search.starts[0] : undefined;
  const start = first ? (attempt.result.last ?? onlyStart) : undefined;
  if (start) path.start(start.state);
  path.finish();
  if (!path.limit || attempt.result.verdict !== "accepted") return { pass, attempt };
  return { pass, attempt: { ...attempt, result: { ...attempt.result, verdict: "unknown", limits: [path.limit] } } };
}

const conforms = ({ attempt, pass }: FinishedPass): boolean =>
  attempt.result.verdict === "accepted" && !pass.path.hasViolation && pass.path.suspected.length === 0;

/** A violation that may be due to the guess for a gap counts only if no other guess avoids it. */
function searchWithGaps(round: Round): FinishedPass {
  const first = searchWithGuesses(round);
  const { suspected, hasViolation, guessLimits } = first.pass.path;
  if (suspected.length === 0 || first.attempt.result.verdict !== "accepted") return first;
  round.progress.decided = first;
  const requiring = (required: readonly Claim[]): FinishedPass => {
    const other = searchWithGuesses({ ...round, required });
    for (const limit of other.attempt.result.limits) guessLimits.add(limit);
    return other;
  };
  const isImpossible = ({ attempt: { result } }: FinishedPass): boolean =>
    result.verdict === "rejected" && result.sampled.length === 0;
  // An assumption about faults may become false without a violation.
  const properties = round.fitted.whole.properties.filter((one) => suspected.includes(one) || !isAboutFaultsOnly(one));
  const withAll = hasViolation ? undefined : requiring([...properties, "assertions"]);
  if (withAll?.attempt.result.verdict === "accepted") return withAll;
  let confirmed = suspected.filter((claim) => isImpossible(requiring([claim])));
  // Different guesses may violate different claims.
  if (confirmed.length === 0 && withAll && isImpossible(withAll)) confirmed = [...suspected];
  return confirmed.length === 0 ? first : searchWithGuesses({ ...round, confirmed });
}

/** Searches with guessed parameters first. Guesses can only show that the log conforms: see `Guessing`. */
function searchWithGuesses(round: Round): FinishedPass {
  const guessing = { isUsed: false };
  const finished = searchWithDuplicates({ ...round, guessing });
  return conforms(finished) || !guessing.isUsed ? finished : searchWithDuplicates(round);
}

/**
 * Handles message duplication that is not logged. There may be any number of duplicates, so a search that tries them
 * one by one never terminates. Search without duplicates first. If that fails, and so does a search in which every
 * message can be redelivered indefinitely, then duplicates cannot explain the log.
 */
function searchWithDuplicates(round: Round): FinishedPass {
  const { request, survey, fitted, genuineErrors, progress } = round;
  const lean = withRetainedMessages(fitted.lean);
  if (!fitted.budgets.has("duplication") || isAlwaysLogged("duplication", survey) || !lean)
    return searchAndCheck(round);
  const budgets = new Map([...fitted.budgets].filter(([kind]) => kind !== "duplication"));
  const without = searchAndCheck(round, { ...fitted, budgets });
  const { verdict, places } = without.attempt.result;
  if (verdict === "accepted" || places > request.limits.places) return without;
  progress.phase = "search";
  const isHopeless =
    verdict === "rejected" &&
    prepareSearch(request, survey, { ...fitted, budgets, lean }, genuineErrors, {}).run().result.verdict === verdict;
  return isHopeless ? without : searchAndCheck(round);
}

function noInitialStateError(
  { header }: Survey,
  { whole, lean, bounds }: FittedModel,
  { message, failure }: NoInitialState,
  first: ReadonlyMap<number, string>,
): Diagnostic {
  const constants = Object.entries(header.constants).map(([name, value]) => `${name} = ${showJson(value)}`);
  const given = constants.length === 0 ? "" : ` with the log's constants (${constants.join(", ")})`;
  return {
    rule: "trace-header",
    message: `${whole.name} has no initial state${given}: ${(failure && first.get(failure.span.start)) ?? message}`,
    ...(failure ? { span: failure.span } : {}),
    ...(failure && exceedsSize(failure, lean) && { hint: overflowText(bounds.source, failure) }),
  };
}

function checkModelName({ unit }: ConformanceRequest, { header }: Survey): readonly Diagnostic[] {
  if (header.model === unit.name.text) return [];
  return [
    {
      rule: "trace-header",
      message: `the log was recorded for model \`${header.model}\`, but this model is \`${unit.name.text}\``,
    },
  ];
}

function checkNodeNames(
  { mapping }: ConformanceRequest,
  { header, nodes }: Survey,
  { whole }: FittedModel,
): readonly Diagnostic[] {
  const known = whole.processes.flatMap(({ members }) => members);
  const named = header.nodes.map((node) => mapping.nodes?.[node] ?? node);
  // A node that is no process can log top-level actions. One that logs the action of a process is probably misspelt.
  const topLevel = whole.actions
    .filter(({ process, kind, isForgery }) => !process && kind === "action" && !isForgery)
    .map(({ name }) => name);
  const isOutside = (node: string) =>
    topLevel.length > 0 &&
    [...(nodes.get(node)?.lastOf.keys() ?? [])]
      .flatMap((logged) => (logged === null ? [] : actionNamesOf(mapping, logged)))
      .every((name) => topLevel.includes(name) || !whole.actions.some((action) => action.name === name));
  const unexpected = named.filter((node, at) => !known.includes(node) && !isOutside(header.nodes[at]!));
  const silent = known.filter((node) => !named.includes(node));
  const errorFor = (nodes: readonly string[], prefix: string): readonly Diagnostic[] =>
    nodes.length === 0
      ? []
      : [
          {
            rule: "trace-header",
            message: `${prefix} ${nodes.join(", ")}`,
            expected: known.join(", "),
            found: named.join(", "),
          },
        ];
  return [
    ...errorFor(unexpected, "the model has no node named"),
    ...errorFor(silent, "the log's list of nodes is missing"),
  ];
}
