/**
 * `history FILE`: checks whether a history of client operations is linearizable. This file has the command and its
 * output; `history-phases.ts` does the work.
 */

import { warningsForConformance } from "../../../base/source/index.ts";
import { saveOutput } from "../../../host/outputs.ts";
import { maskedDiagnostic } from "../../../host/secrets.ts";
import {
  allHold,
  type Checked,
  createPaint,
  type ExitCode,
  exitCodes,
  judgeWarnings,
  verdictMark,
} from "../../../output/report/index.ts";
import { historyChecks, historyJson, historyText, historyTimeline } from "../../../output/report/traces/index.ts";
import { maskedHistory } from "../../../runs/masking.ts";
import { objectWarnings } from "../../../runs/objects.ts";
import { conclude } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { type PictureRequest, withPictures } from "../invocation/pictures.ts";
import type { ReportRequest } from "../invocation/reports.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { decideHistory, type HistorySettings } from "./history-phases.ts";

interface HistoryRequest extends HistorySettings, ReportRequest, PictureRequest {
  readonly strict?: boolean;
  readonly svg?: string;
}

export const history: Subcommand = {
  declare(command, call) {
    command
      .description("Check whether a history of operations is linearizable, or satisfies an isolation level")
      .argument(
        "<file>",
        "the history: JSON (`lockstep explain reference/formats`), or Jepsen's EDN, JSON or log format; - for stdin",
      )
      .action((file: string, request: HistoryRequest) =>
        call(withPictures(request, (context) => checkFile(file, request, context))),
      );
  },
};

async function checkFile(path: string, request: HistoryRequest, context: CommandContext): Promise<ExitCode> {
  const { host, paint, width, print, printLine, printDiagnostics } = context;
  const { stopped, ...decision } = await decideHistory(path, request, host);
  const mask = context.mask();
  const masked = decision.explanation && maskedHistory(decision.explanation, mask);
  const warnings = masked
    ? [...warningsForConformance(objectWarnings(request.object, host)), ...(masked.warnings ?? [])]
    : [];
  const hasFailingWarning = judgeWarnings([], warnings, request).failing.length > 0;
  const explanation = masked && { ...masked, hasFailingWarning };
  const diagnostics = decision.diagnostics.map((one) => maskedDiagnostic(one, mask));
  printDiagnostics(diagnostics);
  const errors = [...diagnostics];
  const checks: Checked[] = explanation ? [...historyChecks(explanation)] : [];
  if (stopped) {
    const { reason, isInterrupt } = stopped;
    const cause = isInterrupt ? "interrupt" : undefined;
    checks.push({
      suite: path,
      name: request.isolation ?? "linearizable",
      file: path,
      verdict: "undecided",
      reason,
      cause,
    });
    if (!request.json) printLine(`${verdictMark(checks, createPaint(false))} ${path} is undecided: ${reason}`);
  }
  if (explanation) {
    context.warn(warnings, !request.json && !request.quiet);
    context.listener?.({ kind: "history", explanation });
    if (!request.json && !(request.quiet && allHold(checks) && !hasFailingWarning))
      print(historyText(explanation, paint, width, request.verbose));
    if (request.svg !== undefined) {
      const failure = saveOutput("svg", historyTimeline(explanation), request.svg, host);
      if (failure) {
        printDiagnostics([failure]);
        errors.push(failure);
      } else if (!request.json && !request.quiet) print(`  ${paint.faint(`timeline saved to ${request.svg}`)}`);
    }
  }
  return conclude(request, context, {
    strict: request.strict,
    checks,
    errors,
    errorCode: exitCodes.usage,
    json: (conclusion) => historyJson(explanation, diagnostics, conclusion),
  });
}
