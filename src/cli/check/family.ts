/**
 * `check NAME for p in S`: one member after the other, each held against what the check expects. The first that misses it is
 * shown in full, all of them in a summary. `--max-time` is for the whole family, the other limits are for each member.
 */
import {
  Counterexamples,
  checkJob,
  type Family,
  type Job,
  type JobRequest,
  type JobResult,
  limitOf,
  limitsOfJobs,
  refuteJob,
  Watch,
} from "../../checker/index.ts";
import { count, diagnosticText, FamilySummary } from "../../report/index.ts";
import type { Phase } from "../../source/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { codeOfLimit, type ExitCode, exitCodes, worst } from "../invocation/exit.ts";
import { mistakesCode } from "../invocation/mistakes.ts";
import { worldOf } from "../invocation/world.ts";
import { codeOfResult } from "./present.ts";
import { type CheckRequest, hidesProgress, jobRequest } from "./requests.ts";
import type { Results } from "./results.ts";

export async function checkFamily(
  family: Family,
  request: CheckRequest,
  context: CommandContext,
  results: Results,
): Promise<ExitCode> {
  const { host, paint, print, width } = context;
  const world = worldOf(host, family.name, hidesProgress(request, host));
  // What is expected says nothing about another choice of properties.
  const asked: JobRequest = { ...jobRequest(request), compares: request.only.length === 0 };
  const showsEach = asked.profile || asked.coverage || request.asRun;
  const summary = new FamilySummary(family);
  const watch = new Watch(world, request);

  const known = new Counterexamples();
  const expectsViolation = family.configuration.outcomes.every(({ kind }) => kind === "violates");
  // A member that has a line of its own says there what it says alone.
  const reuses = expectsViolation && asked.compares && !asked.continue && !showsEach && !summary.listsEach;

  let ahead: Prepared[] = [];
  async function checkMember(at: number): Promise<Phase<JobResult>> {
    const place = `${count(at + 1)} of ${count(family.members.length)}`;
    watch.show(place);
    if (ahead.length === 0) ahead = watch.endable(() => prepare(family, at, reuses ? known : undefined, watch));
    const { value: job, diagnostics, refuted } = ahead.shift()!;
    if (refuted) return { value: refuted, diagnostics };
    const mistakes = job && request.engine === "compiled" ? limitsOfJobs([job]) : diagnostics;
    if (!job || mistakes.length > 0) return { diagnostics: mistakes };
    const maxTime = request.maxTime && Math.max(0, request.maxTime - watch.seconds);
    const result = await checkJob(job, { ...asked, maxTime }, watch.part(place));
    if (reuses) known.keep(result.verdict, result.machine);
    return { value: result, diagnostics };
  }

  let code: ExitCode = exitCodes.holds;
  try {
    watch.enter("members");
    for (const at of family.members.keys()) {
      if (at > 0 && (await watch.pause())) break;
      const { value: result, diagnostics } = await checkMember(at);
      if (!result) {
        watch.clear();
        context.tell(diagnostics);
        results.mistakes.push(...diagnostics);
        code = mistakesCode(diagnostics);
        break;
      }
      summary.add(result);
      const isShown = showsEach || worst([code, codeOfResult(result)]) !== code;
      if (isShown || request.traceOut !== undefined) watch.clear();
      code = worst([code, results.add({ ...result, warnings: [] }, isShown)]);
    }
    summary.end(watch.seconds, watch.limit);
  } catch (error) {
    if (limitOf(error) === undefined) throw error;
    summary.end(watch.seconds, limitOf(error));
  } finally {
    watch.end();
  }
  const { limit, warnings } = summary;
  if (limit) code = worst([code, codeOfLimit(limit)]);
  if (request.strict && warnings.length > 0) code = worst([code, exitCodes.warning]);
  results.addFamily(summary);
  if (request.json || request.asRun || (request.quiet && code === exitCodes.holds)) return code;
  print(summary.text(paint, width));
  for (const warning of warnings) print(diagnosticText(warning, paint, width, "warning"));
  return code;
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
