/** The phases of a check that follow its search. Each returns the result so far, with what it adds. */
import { Cancelled } from "../../../base/support/index.ts";
import { markAccepted } from "../../../language/ir/index.ts";
import { invariantsThatCannotFail, verdictKind } from "../../counterexample/index.ts";
import type { JobResult, PreparedCheck, UnfinishedTask } from "../job/job-result.ts";
import { limitOf } from "../request/stopped.ts";
import {
  checkExpectationBeside,
  countMismatch,
  missingViolation,
  requestedBesideExpected,
  unsoughtOutcomes,
  withoutCounts,
} from "../selection/expectation.ts";
import { warningsAfterSearch } from "../warnings/search-warnings.ts";
import { measureCoverage } from "./coverage.ts";
import { profile } from "./profile.ts";
import { runScenariosOf, withScenarioViolation } from "./scenarios.ts";

const withUnfinished = (result: JobResult, task: UnfinishedTask["task"], limit?: UnfinishedTask["limit"]): JobResult =>
  limit ? { ...result, unfinished: [...result.unfinished, { task, limit }] } : result;

/** If a limit ends the work, the search's verdict stands and the task is listed as unfinished. */
async function runTask(
  task: UnfinishedTask["task"],
  result: JobResult,
  { watch }: PreparedCheck,
  work: () => Promise<JobResult>,
): Promise<JobResult> {
  try {
    if (watch.limit === "interrupted") throw new Cancelled("interrupted");
    return await work();
  } catch (error) {
    if (limitOf(error) === undefined) throw error;
    return withUnfinished(result, task, limitOf(error));
  }
}

export async function addProfile(result: JobResult, check: PreparedCheck): Promise<JobResult> {
  if (!check.request.profile) return result;
  return runTask("profile", result, check, async () => {
    const measured = await profile(check.machine, result.verdict, check.search, check.watch);
    const limit = measured?.limit === "time" || measured?.limit === "interrupted" ? measured.limit : undefined;
    return withUnfinished({ ...result, profile: measured }, "profile", limit);
  });
}

export async function addCoverage(result: JobResult, check: PreparedCheck): Promise<JobResult> {
  if (!check.request.coverage) return result;
  return runTask("coverage", result, check, async () => {
    const coverage = await measureCoverage(check.job.model, check.search, check.watch);
    return withUnfinished({ ...result, coverage }, "coverage", coverage?.limit);
  });
}

export async function addScenarios(result: JobResult, check: PreparedCheck): Promise<JobResult> {
  const { job, machine, watch } = check;
  if (job.scenarios.length === 0) return result;
  return runTask("scenarios", result, check, async () => ({
    ...result,
    runs: watch.cancellable(() => runScenariosOf(job, machine)),
  }));
}

/** How long an inconclusive check looks for a violation in the scenarios, and how far that may exceed its time limit. */
const timeForScenarios = { maxTime: 10, graceSeconds: 1 };

export function addScenarioViolation(result: JobResult, { job, machine, watch }: PreparedCheck): JobResult {
  const { verdict, runs } = result;
  if (verdictKind(verdict) !== "inconclusive" || job.model.runs.length === 0) return result;
  const tried = watch.child(timeForScenarios).runBriefly(() => withScenarioViolation(job, machine, verdict, runs));
  return "value" in tried ? { ...result, verdict: tried.value } : result;
}

export async function addWarnings(result: JobResult, check: PreparedCheck): Promise<JobResult> {
  const { job, machine, request, watch } = check;
  if (result.verdict.limit === "interrupted") return result;
  return runTask("warnings", result, check, async () => ({
    ...result,
    ...(await warningsAfterSearch(job, machine, result.verdict, request, watch)),
  }));
}

/** Compares the result with the file's `expect` clause, and marks the warnings that the file accepts. */
export function conclude(result: JobResult, { job, request, search, watch }: PreparedCheck): JobResult {
  const { verdict, warnings, unfinished } = result;
  const { outcomes } = job.configuration;
  const held = verdict.properties.filter((one) => one.verdict === "holds").map(({ name }) => name);
  const trivial = held.length > 0 ? invariantsThatCannotFail(job.model) : [];
  const cannotFail = trivial.map(({ name }) => name).filter((name) => held.includes(name));
  const unsought = request.compares && job.isNarrowedByUser ? unsoughtOutcomes(outcomes, verdict, search.deadlock) : [];
  const others = requestedBesideExpected(job);
  const comparable =
    job.isAsWritten && unsought.length === 0 && others.length === 0
      ? outcomes
      : withoutCounts(outcomes).filter((one) => !unsought.includes(one));
  const isOwn = job.isAsWritten && !request.compares && !job.isNarrowedByUser;
  // Counts are comparable only if the search stopped where the file's own run would. `continue` or another selection of
  // properties changes the level at which a violation stops it.
  const isCounted =
    job.isAsWritten && !request.compares && (verdict.findings.length === 0 || !(request.continue || job.wanted));
  const missing = isOwn ? missingViolation(outcomes, verdict) : undefined;
  // If time ran out before the scenarios finished, the verdict is inconclusive.
  const lacksScenarios = unfinished.some(({ task }) => task === "scenarios");
  return {
    ...result,
    verdict: lacksScenarios ? { ...verdict, limit: verdict.limit ?? watch.limit ?? "time" } : verdict,
    warnings: markAccepted(warnings, job.program().ignoreComments),
    ...(cannotFail.length > 0 && { cannotFail }),
    expectation:
      request.compares && comparable.length > 0 ? checkExpectationBeside(others, comparable, verdict) : undefined,
    ...(unsought.length > 0 && { unsought }),
    ...(missing && { ruledOut: missing.outcomes }),
    mismatch: missing ?? (isCounted ? countMismatch(outcomes, verdict) : undefined),
  };
}
