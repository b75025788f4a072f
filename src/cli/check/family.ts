/**
 * `check NAME for p in S`: one member after the other, each held against what the check expects. The first that misses it is
 * shown in full, all of them in a summary. `--max-time` is for the whole family, the other limits are for each member.
 */
import { checkMembers, type Family, type JobRequest, limitOf, Watch } from "../../checker/index.ts";
import { diagnosticText, FamilySummary } from "../../report/index.ts";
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

  // A member that has a line of its own says there what it says alone.
  const mayRetrace = !showsEach && !summary.listsEach;

  let code: ExitCode = exitCodes.holds;
  try {
    for await (const { value: result, diagnostics } of checkMembers(family, asked, watch, mayRetrace)) {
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
