/**
 * `history FILE`: whether the operations of clients, in a log, look like those on one object that does one thing at a time.
 * This file has the options and the output; `history-phases.ts` does the work.
 */
import { Option } from "commander";
import { objectFiles } from "../../../api/internal/objects.ts";
import { saveText } from "../../../node/files.ts";
import { historyChecks, historyJson, historyText, historyTimeline } from "../../../output/report/conform/index.ts";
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
import { offerPictures, type PictureRequest, withPictures } from "../invocation/pictures.ts";
import { offerReports, type ReportRequest } from "../invocation/reports.ts";
import { atLeast, type Subcommand } from "../invocation/subcommand.ts";
import { decideHistory, type HistorySettings } from "./history-phases.ts";

interface HistoryRequest extends HistorySettings, ReportRequest, PictureRequest {
  readonly svg?: string;
}

/** Gathers the values of an option that is repeated, or lists names with commas. */
const names = (value: string, before: readonly string[] = []) => [...before, ...value.split(",").map(withoutColon)];
const withoutColon = (name: string): string => name.trim().replace(/^:/, "");

export const history: Subcommand = {
  declare(command, call) {
    const offered = command
      .description("decides whether a history of operations is linearizable")
      .argument("<file>", "JSON (docs/traces.md), or EDN, JSON or the log of Jepsen; - for the standard input")
      .option("-o, --object <name>", `what the operations are about: a .spec file, or ${objectFiles.join(", ")}`)
      .option("--initial <value>", "what the object holds at first, as JSON or as a word")
      .option("--keyed", "in Jepsen's formats: values are pairs of a key and a value (default: detected)")
      .option("--no-keyed", "values do not contain keys")
      .option("--key-field <name>", "the argument that names the key (default: key)", withoutColon)
      .option("--result-field <name>", "the field that holds the result, where a result is a record", withoutColon)
      .option("--ignore-field <name>", "an argument or a field of results that has no meaning (repeatable)", names)
      .option("--ignore-result <operation>", "take every result of this operation for success (repeatable)", names)
      .option("--ignore-nil-reads", "a read of nil says nothing about the value, as in Knossos")
      .addOption(
        new Option("--order <order>", "what orders the events (default: both must give the same verdict)").choices([
          "lines",
          "time",
        ]),
      )
      .option("--max-states <n>", "stop after this many configurations (default: 20 million)", atLeast(1, true))
      .option("--max-time <seconds>", "stop after this time", atLeast(0, false))
      .option("--svg <file>", "draw the history with the order that was found, or where it fails")
      .option("--json", "print one JSON document instead of text")
      .option("-q, --quiet", "print violations and mistakes only");
    offerReports(offerPictures(offered)).action((file: string, request: HistoryRequest) =>
      call(withPictures(request, (context) => checkFile(file, request, context))),
    );
  },
};

async function checkFile(path: string, request: HistoryRequest, context: CommandContext): Promise<ExitCode> {
  const { host, paint, width, print, say, tell } = context;
  const { account, diagnostics, stopped } = await decideHistory(path, request, host);
  tell(diagnostics);
  const errors = [...diagnostics];
  const checks: Checked[] = account ? [...historyChecks(account)] : [];
  if (stopped) {
    const { reason, isInterrupt } = stopped;
    const cause = isInterrupt ? "interrupt" : undefined;
    checks.push({ suite: path, name: "linearizable", file: path, verdict: "undecided", reason, cause });
    if (!request.json) say(`${verdictMark(checks, createPaint(false))} ${path} is undecided: ${reason}`);
  }
  if (account) {
    context.listener?.({ kind: "history", account });
    if (!request.json && !(request.quiet && allHold(checks))) print(historyText(account, paint, width));
    if (request.svg !== undefined) {
      const failure = saveText(historyTimeline(account), request.svg, host);
      if (failure) {
        tell([failure]);
        errors.push(failure);
      } else if (!request.json && !request.quiet) print(`  ${paint.faint(`timeline drawn in ${request.svg}`)}`);
    }
  }
  return conclude(request, context, {
    checks,
    errors,
    errorCode: exitCodes.usage,
    json: (conclusion) => historyJson(account, diagnostics, conclusion),
  });
}
