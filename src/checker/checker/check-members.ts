/** The members of a family, one after the other. The limit on time is for all of them, the other limits are for each. */
import type { Phase } from "../../base/source/index.ts";
import { checkJob, type JobResult, limitsOfJobs, refuteJob } from "./check-job.ts";
import { Counterexamples } from "./families/counterexamples.ts";
import type { JobRequest } from "./request.ts";
import type { Family, Job } from "./selection.ts";
import type { Watch } from "./watch.ts";

/** `mayRetrace`: the counterexample of one member may stand for the search of another. */
export async function* checkMembers(
  family: Family,
  request: JobRequest,
  watch: Watch,
  mayRetrace: boolean,
): AsyncGenerator<Phase<JobResult>> {
  const expectsViolation = family.configuration.outcomes.every(({ kind }) => kind === "violates");
  const retraces = mayRetrace && expectsViolation && request.compares && !request.continue;
  const known = retraces ? new Counterexamples() : undefined;

  let ahead: Prepared[] = [];
  async function checkMember(at: number): Promise<Phase<JobResult>> {
    const place = [at + 1, family.members.length].map((number) => number.toLocaleString("en")).join(" of ");
    watch.show(place);
    if (ahead.length === 0) ahead = watch.endable(() => prepare(family, at, known, watch));
    const { value: job, diagnostics, refuted } = ahead.shift()!;
    if (refuted) return { value: refuted, diagnostics };
    const mistakes = job && request.engine === "compiled" ? limitsOfJobs([job]) : diagnostics;
    if (!job || mistakes.length > 0) return { diagnostics: mistakes };
    const maxTime = request.maxTime && Math.max(0, request.maxTime - watch.seconds);
    const result = await checkJob(job, { ...request, maxTime }, watch.part(place));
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

/** An interrupt can get lost where one piece of endable work ends and the next begins: so a piece has many members. */
const piece = { seconds: 0.5, members: 64 };

/** Members from this position on, up to the first that needs a search. */
function prepare(family: Family, from: number, known: Counterexamples | undefined, watch: Watch): Prepared[] {
  const until = watch.seconds + piece.seconds;
  const prepared: Prepared[] = [];
  for (const member of family.members.slice(from, from + piece.members)) {
    const phase = family.jobOf(member);
    const refuted = known && phase.value && refuteJob(phase.value, known);
    prepared.push({ ...phase, refuted });
    if (!refuted || watch.seconds > until) break;
  }
  return prepared;
}
