/**
 * Checks the members of a family in sequence. The time limit applies to the whole family, and the other limits to each
 * member.
 */
import type { Phase } from "../../base/source/index.ts";
import { checkJob, refuteJob, unsupportedFeaturesOfJobs } from "./check-job.ts";
import { CounterexampleCache } from "./families/counterexamples.ts";
import type { JobResult } from "./job/job-result.ts";
import type { CheckerSupervisor } from "./request/environment.ts";
import type { JobRequest } from "./request/request.ts";
import type { Family, Job } from "./selection/selection.ts";

/**
 * Yields one result per member. If `mayRetrace` is set, replaying one member's counterexample may replace the search of
 * another. `check` runs the search of a member.
 */
export async function* checkMembers(
  family: Family,
  request: JobRequest,
  watch: CheckerSupervisor,
  mayRetrace: boolean,
  check = checkJob,
): AsyncGenerator<Phase<JobResult>> {
  const expectsViolation = family.configuration.outcomes.every(({ kind }) => kind === "violates");
  const retraces = mayRetrace && expectsViolation && request.compares && !request.continue;
  const known = retraces ? new CounterexampleCache() : undefined;

  let ahead: Prepared[] = [];
  async function checkMember(at: number): Promise<Phase<JobResult>> {
    const position = [at + 1, family.members.length].map((number) => number.toLocaleString("en")).join(" of ");
    watch.show(position);
    if (ahead.length === 0) ahead = watch.cancellable(() => prepare(family, at, known, watch));
    const { value: job, diagnostics, refuted } = ahead.shift()!;
    if (refuted) return { value: refuted, diagnostics };
    const errors = job && request.engine === "compiled" ? unsupportedFeaturesOfJobs([job]) : diagnostics;
    if (!job || errors.length > 0) return { diagnostics: errors };
    const result = await check(job, { ...request, familySize: family.members.length }, watch.part(position));
    known?.keep(result.verdict, result.machine);
    return { value: result, diagnostics };
  }

  watch.enter("members");
  for (const at of family.members.keys()) {
    if (at > 0 && (await watch.pause())) return;
    yield await checkMember(at);
  }
}

interface Prepared extends Phase<Job> {
  readonly refuted?: JobResult;
}

/**
 * The size of a batch of members. An interrupt can be lost between two cancellable calls, so each call prepares many
 * members.
 */
const batchLimits = { seconds: 0.5, members: 64 };

/** Prepares a batch of members starting at `from`, up to and including the first that needs a search. */
function prepare(
  family: Family,
  from: number,
  known: CounterexampleCache | undefined,
  watch: CheckerSupervisor,
): Prepared[] {
  const until = watch.seconds + batchLimits.seconds;
  const prepared: Prepared[] = [];
  for (const member of family.members.slice(from, from + batchLimits.members)) {
    const phase = family.jobOf(member);
    const refuted = known && phase.value && refuteJob(phase.value, known);
    prepared.push({ ...phase, refuted });
    if (!refuted || watch.seconds > until) break;
  }
  return prepared;
}
