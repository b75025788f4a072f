/**
 * Checks a family, `check NAME for p in S`: each member in turn, against the expected verdict. The first member that
 * does not match is printed in full, and all members appear in a summary. `--max-time` applies to the whole family; the
 * other limits apply to each member.
 */

import {
  type CheckerSupervisor,
  type checkJob,
  checkMembers,
  DisagreementError,
  type Family,
  limitOf,
} from "../../../checker/driver/index.ts";
import {
  allHold,
  checksOfResult,
  conclusionOf,
  diagnosticText,
  type ExitCode,
  exitCodes,
  FamilySummary,
  judgeWarnings,
  worstExitCode,
} from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { printOtherConfigurations } from "./print-result.ts";
import { type CheckRequest, memberRequest } from "./requests.ts";
import type { Results } from "./results.ts";

export async function checkFamily(
  family: Family,
  request: CheckRequest,
  context: CommandContext,
  results: Results,
  check: typeof checkJob,
  watch: CheckerSupervisor,
): Promise<void> {
  const { paint, print, width } = context;
  const asked = memberRequest(request);
  const showsEach = asked.profile || asked.coverage || request.asRun;
  const summary = new FamilySummary(family);

  // A member that is listed on its own line must report the same result as when it is checked alone.
  const mayRetrace = !showsEach && !summary.listsEach;

  const first = results.checks.length;
  let checked = 0;
  let code: ExitCode = exitCodes.holds;
  try {
    for await (const { value: result, diagnostics } of checkMembers(family, asked, watch, mayRetrace, check)) {
      if (!result) {
        watch.clear();
        context.printDiagnostics(diagnostics);
        results.errors.push(...diagnostics);
        break;
      }
      summary.add(result);
      results.runOf(family).observe(result);
      if (checked + 1 === family.members.length)
        summary.warnings = (
          await results.runOf(family).settle({ ...result, warnings: summary.warnings }, request, watch)
        ).warnings;
      checked += 1;
      const checks = checksOfResult(result, request);
      const worse = worstExitCode([code, conclusionOf(checks).exit]);
      const isShown = showsEach || worse !== code;
      if (isShown || request.traceOut !== undefined) watch.clear();
      results.add(result, checks, isShown);
      code = worse;
    }
    summary.end(watch.seconds, watch.limit);
  } catch (error) {
    watch.clear();
    if (error instanceof DisagreementError) results.addDisagreement(error, family, family.members[checked]);
    else if (limitOf(error) === undefined) throw error;
    summary.end(watch.seconds, limitOf(error));
  } finally {
    watch.end();
  }
  results.addFamily(family, summary);
  const hasPassed = allHold(judgeWarnings(results.checks.slice(first), results.warningsOf(family), request).checks);
  const warnings = results.toPrint(results.warningsOf(family));
  if (request.json || (request.quiet && hasPassed && warnings.length === 0)) return;
  if (request.asRun) return context.printWarnings(warnings);
  print(summary.text(paint, width, request.verbose));
  if (hasPassed) printOtherConfigurations(family, request, context);
  for (const warning of warnings) print(diagnosticText(warning, paint, width, "warning"));
}
