/**
 * `history FILE`: checks whether a history of client operations is linearizable. This file has the options and the
 * output; `history-phases.ts` does the work.
 */
import { Option } from "commander";
import { objectFiles } from "../../../api/internal/objects.ts";
import { saveText } from "../../../host/files.ts";
import { historyChecks, historyJson, historyText, historyTimeline } from "../../../output/report/conformance/index.ts";
import {
  allHold,
  type Checked,
  createPaint,
  type ExitCode,
  exitCodes,
  verdictMark,
} from "../../../output/report/index.ts";
import { conclude } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { addPictureOptions, type PictureRequest, withPictures } from "../invocation/pictures.ts";
import { addReportOptions, type ReportRequest } from "../invocation/reports.ts";
import { atLeast, type Subcommand } from "../invocation/subcommand.ts";
import { decideHistory, type HistorySettings } from "./history-phases.ts";

interface HistoryRequest extends HistorySettings, ReportRequest, PictureRequest {
  readonly svg?: string;
}

/** Collects the values of an option that can be repeated or given as a comma-separated list. */
const collectNames = (value: string, before: readonly string[] = []) => [
  ...before,
  ...value.split(",").map(withoutColon),
];
const withoutColon = (name: string): string => name.trim().replace(/^:/, "");

export const history: Subcommand = {
  declare(command, call) {
    const offered = command
      .description("Check whether a history of operations is linearizable")
      .argument(
        "<file>",
        "the history: JSON (docs/reference/formats.md), or Jepsen's EDN, JSON or log format; - for stdin",
      )
      .option(
        "-o, --object <name>",
        `sequential specification of the object: a .spec file, or one of ${objectFiles.join(", ")}`,
      )
      .option("--initial <value>", "initial value of the object, as JSON or a plain string")
      .option("--keyed", "in Jepsen formats, values are key-value pairs (default: detected)")
      .option("--no-keyed", "values do not contain keys")
      .option("--key-field <name>", "argument that holds the key (default: key)", withoutColon)
      .option("--result-field <name>", "field that holds the result, if results are records", withoutColon)
      .option("--ignore-field <name>", "ignore this argument or result field (repeatable)", collectNames)
      .option(
        "--ignore-result <operation>",
        "treat every result of this operation as success (repeatable)",
        collectNames,
      )
      .option("--ignore-nil-reads", "treat a read of nil as an unknown value, as Knossos does")
      .addOption(
        new Option(
          "--order <order>",
          "order events by `lines` or by `time` (default: both, which must give the same verdict)",
        ).choices(["lines", "time"]),
      )
      .option("--max-states <n>", "maximum number of configurations to search (default: 20 million)", atLeast(1, true))
      .option("--max-time <seconds>", "time limit in seconds", atLeast(0, false))
      .option("--svg <file>", "write an SVG timeline that shows the linearization or the violation")
      .option("--json", "print one JSON document instead of text")
      .option("-q, --quiet", "print only violations and errors");
    addReportOptions(addPictureOptions(offered)).action((file: string, request: HistoryRequest) =>
      call(withPictures(request, (context) => checkFile(file, request, context))),
    );
  },
};

async function checkFile(path: string, request: HistoryRequest, context: CommandContext): Promise<ExitCode> {
  const { host, paint, width, print, printLine, printDiagnostics } = context;
  const { explanation, diagnostics, stopped } = await decideHistory(path, request, host);
  printDiagnostics(diagnostics);
  const errors = [...diagnostics];
  const checks: Checked[] = explanation ? [...historyChecks(explanation)] : [];
  if (stopped) {
    const { reason, isInterrupt } = stopped;
    const cause = isInterrupt ? "interrupt" : undefined;
    checks.push({ suite: path, name: "linearizable", file: path, verdict: "undecided", reason, cause });
    if (!request.json) printLine(`${verdictMark(checks, createPaint(false))} ${path} is undecided: ${reason}`);
  }
  if (explanation) {
    context.listener?.({ kind: "history", explanation });
    if (!request.json && !(request.quiet && allHold(checks))) print(historyText(explanation, paint, width));
    if (request.svg !== undefined) {
      const failure = saveText(historyTimeline(explanation), request.svg, host);
      if (failure) {
        printDiagnostics([failure]);
        errors.push(failure);
      } else if (!request.json && !request.quiet) print(`  ${paint.faint(`timeline saved to ${request.svg}`)}`);
    }
  }
  return conclude(request, context, {
    checks,
    errors,
    errorCode: exitCodes.usage,
    json: (conclusion) => historyJson(explanation, diagnostics, conclusion),
  });
}
