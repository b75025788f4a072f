/**
 * `history FILE`: whether the operations of clients, in a log, look like those on one object that does one thing at a time.
 * The exit code is the verdict's; mistakes in the file are told, and what stands before them is checked.
 */

import { firstValue, HistoryCheck, prepareHistory } from "../../conform/index.ts";
import type { Json } from "../../log/index.ts";
import {
  type HistoryAccount,
  historyJson,
  historyText,
  historyTimeline,
  objectTitle,
} from "../../report/conform/index.ts";
import { type Checked, createPaint, createProgressLine } from "../../report/index.ts";
import type { Diagnostic } from "../../source/index.ts";
import { saveText } from "../host/files.ts";
import { conclude } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { type ExitCode, exitCodes } from "../invocation/exit.ts";
import { guessObject, loadObject, objectFiles } from "../invocation/objects.ts";
import { offerPictures, type PictureRequest, withPictures } from "../invocation/pictures.ts";
import { offerReports, type ReportRequest } from "../invocation/reports.ts";
import { atLeast, type Subcommand } from "../invocation/subcommand.ts";

interface HistoryRequest extends ReportRequest, PictureRequest {
  readonly object?: string;
  readonly initial?: string;
  readonly keyed?: boolean;
  readonly maxStates?: number;
  /** Seconds. */
  readonly maxTime?: number;
  readonly svg?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export const history: Subcommand = {
  declare(command, call) {
    const offered = command
      .description("decides whether a history of operations is linearizable")
      .argument("<file>", "JSON Lines (docs/traces.md), or EDN, JSON or the log of Jepsen")
      .option("-o, --object <name>", `what the operations are about: a .spec file, or ${objectFiles.join(", ")}`)
      .option("--initial <value>", "what the object holds at first, as JSON or as a word")
      .option("--keyed", "in Jepsen's formats: values are pairs of a key and a value")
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

/** Steps between two looks at the clock. */
const portion = 16_384;

async function checkFile(path: string, request: HistoryRequest, context: CommandContext): Promise<ExitCode> {
  const { host, tell } = context;
  const bytes = host.read(path);
  if ("failure" in bytes) {
    const rule = host.kind(path) === undefined ? "missing-file" : "unreadable-file";
    return close(request, context, undefined, [{ rule, message: `cannot read \`${path}\`: ${bytes.failure}` }]);
  }
  const start = host.now();
  const { object, initial, keyed = false } = request;
  const { history, diagnostics, cutAt, about } = prepareHistory(path, bytes, {
    specify: (operations) => (object === undefined ? guessObject(operations, host) : loadObject(object, host)),
    initial: initial === undefined ? undefined : parseValue(initial),
    keyed,
  });
  tell(diagnostics);
  if (!about) return close(request, context, undefined, diagnostics, true);
  const limit = request.maxStates === undefined ? {} : { maxConfigurations: request.maxStates };
  const check = new HistoryCheck(history.operations, { object: about.object, ...limit });
  const ended = await carryOut(check, path, start, request, context);
  const result = check.result();
  const seen =
    result.verdict === "violated" && initial === undefined
      ? firstValue(history.operations, about.specification)
      : undefined;
  const account: HistoryAccount = {
    path,
    object: about.specification.name,
    events: history.events,
    result,
    ...(seen ? { firstValue: seen } : {}),
    seconds: (host.now() - start) / 1000,
    ...(ended ? { limit: ended } : {}),
    ...(cutAt === undefined ? {} : { cutAt }),
  };
  return close(request, context, account, diagnostics, true);
}

const limits = {
  interrupted: "interrupted",
  time: "the limit on time was reached",
  states: "the limit on configurations was reached",
} as const;

/** Goes on until there is an answer or a limit is reached: then which. */
async function carryOut(
  check: HistoryCheck,
  path: string,
  start: number,
  request: HistoryRequest,
  { host }: CommandContext,
): Promise<string | undefined> {
  const line = createProgressLine(host.errors, path, () => host.now());
  let interrupted = false;
  const forget = host.onInterrupt(() => {
    interrupted = true;
  });
  try {
    while (!check.finished) {
      if (interrupted) return limits.interrupted;
      if (request.maxTime !== undefined && host.now() - start >= request.maxTime * 1000) return limits.time;
      check.advance(portion);
      const { reached, ends } = check.progress;
      if (!request.quiet && !request.json)
        line.show(`${reached} of ${ends} answers explained, ${check.configurations} configurations`);
      await host.breathe();
    }
    return check.verdict === "unknown" ? limits.states : undefined;
  } finally {
    forget();
    line.clear();
  }
}

/** Prints the result, writes the files that were asked for, and says how to exit. */
function close(
  request: HistoryRequest,
  context: CommandContext,
  account: HistoryAccount | undefined,
  diagnostics: readonly Diagnostic[],
  told = false,
): ExitCode {
  const { host, paint, width, print, tell } = context;
  if (!told) tell(diagnostics);
  const errors = [...diagnostics];
  if (account) {
    context.listener?.({ kind: "history", account });
    if (!request.json && (!request.quiet || account.result.verdict !== "linearizable"))
      print(historyText(account, paint, width));
    if (request.svg !== undefined) {
      const failure = saveText(historyTimeline(account.path, account.object, account.result), request.svg, host);
      if (failure) {
        tell([failure]);
        errors.push(failure);
      } else if (!request.json && !request.quiet) print(`  ${paint.faint(`timeline drawn in ${request.svg}`)}`);
    }
  }
  return conclude(request, context, {
    checks: account ? [checked(account)] : [],
    errors,
    errorCode: exitCodes.usage,
    json: (conclusion) => historyJson(account, diagnostics, conclusion),
  });
}

function checked(account: HistoryAccount): Checked {
  const { path, object, result, seconds } = account;
  const violation = result.partitions.find((item) => item.violation)?.violation;
  const about = { suite: path, name: `linearizable as a ${objectTitle(object)}`, file: path, seconds };
  const details = () => historyText(account, createPaint(false), 100);
  if (result.verdict === "linearizable") return { ...about, verdict: "holds" };
  const cause = account.limit === limits.interrupted ? "interrupt" : undefined;
  if (!violation) return { ...about, verdict: "undecided", reason: account.limit ?? limits.states, cause, details };
  const { operation, text } = violation;
  const reason = `${text} by ${operation.client} fits nowhere: the history is not linearizable`;
  const place = { file: path, line: operation.lastLine ?? operation.firstLine };
  return { ...about, verdict: "violated", rule: "rejected-history", reason, details, place };
}

/** A value on the command line: JSON, or else a word as it is. */
function parseValue(text: string): Json {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return text;
  }
}
