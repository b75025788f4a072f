/** `history FILE`: checks whether a history of client operations is linearizable. */

import { saveOutput } from "../../../host/outputs.ts";
import { allHold, createPaint, type ExitCode, exitCodes, verdictMark } from "../../../output/report/index.ts";
import { historyJson, historyText, historyTimeline } from "../../../output/report/traces/index.ts";
import { type HistoryRunOptions, runHistory } from "../../../runs/history.ts";
import { conclude } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { type PictureRequest, withPictures } from "../invocation/pictures.ts";
import { withProgressLine } from "../invocation/progress-host.ts";
import type { ReportRequest } from "../invocation/reports.ts";
import type { Subcommand } from "../invocation/subcommand.ts";

interface HistoryRequest extends HistoryRunOptions, ReportRequest, PictureRequest {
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
  const environment = withProgressLine(host, path, Boolean(request.quiet || request.json));
  const run = await runHistory(path, request, { host, environment, mask: () => context.mask() });
  const { explanation, stopped, diagnostics, checks, warnings } = run;
  printDiagnostics(diagnostics);
  const errors = [...diagnostics];
  if (stopped && !request.json)
    printLine(`${verdictMark(checks, createPaint(false))} ${path} is undecided: ${stopped.reason}`);
  if (explanation) {
    context.warn(warnings, !request.json && !request.quiet);
    context.listener?.({ kind: "history", explanation });
    if (!request.json && !(request.quiet && allHold(checks) && !explanation.hasFailingWarning))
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
