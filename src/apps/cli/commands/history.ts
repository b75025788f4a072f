/** `history FILE`: checks whether a history of client operations is linearizable. */

import { againLine } from "../../../base/options/index.ts";
import { saveOutput } from "../../../host/outputs.ts";
import { agreeingWith, type ExitCode, exitCodes, jsonDocument, verdictSummary } from "../../../output/report/index.ts";
import { historyEvidence, historyTimeline } from "../../../output/report/traces/index.ts";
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
  const { host, paint, print, printDiagnostics, verdicts } = context;
  const environment = withProgressLine(host, path, Boolean(request.quiet || request.json));
  const run = await runHistory(
    path,
    { ...request, again: againLine(host.command, "history", [path], { ...request, noKeyed: request.keyed === false }) },
    { host, environment, mask: () => context.mask() },
  );
  const { explanation, record, stopped, diagnostics, checks, warnings } = run;
  printDiagnostics(diagnostics);
  const errors = [...diagnostics];
  if (stopped && !request.json)
    verdicts.print(
      context,
      verdictSummary(checks, { headline: `the check of ${path} is inconclusive: ${stopped.reason}` }),
    );
  if (explanation) {
    context.warn(warnings, !request.json && !request.quiet);
    context.listener?.({ kind: "history", explanation });
    if (!request.json && !(request.quiet && record!.summary.tone === "good"))
      verdicts.print(context, record!.summary, historyEvidence(explanation, context));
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
    json: (conclusion) =>
      jsonDocument(agreeingWith(conclusion.checks, record ? [record] : [], "unknown"), diagnostics, conclusion, {
        schema: "lockstep/history/2",
      }),
  });
}
