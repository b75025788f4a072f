/** Turns the outcome of `explore` into the result or the error of the library call, and writes the files it asks for. */

import { isAbsolute, relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { FileKind } from "../base/options/index.ts";
import { isUrl } from "../base/support/index.ts";
import type { ExploreOutcome, SavedFailure } from "../explore/index.ts";
import type { OperationCase } from "../explore/operations/index.ts";
import { readSource } from "../host/files.ts";
import { disk } from "../host/host.ts";
import { isSameFile, saveOutput } from "../host/outputs.ts";
import { isOwnSource } from "../host/own-modules.ts";
import { pageAlone } from "../host/page-files.ts";
import {
  type Exploration,
  explorationChecks,
  explorationText,
  explorationWarnings,
  failingCases,
} from "../output/report/explore/index.ts";
import { allHold, jsonText, judgeWarnings, printableLines, WarningCollector } from "../output/report/index.ts";
import { explorationData } from "../output/view/conform/index.ts";
import { type LiveResult, withWarnings } from "../output/view/run/index.ts";
import { type Caller, errorAt } from "./caller.ts";
import { type WithChecks, withChecks } from "./code-checks.ts";
import { files, paint, width } from "./model-file.ts";
import { acceptedProperty, reportModelWarnings, warningFailureText } from "./warnings.ts";

export interface ReportOptions {
  readonly name?: string | undefined;
  readonly html?: string | URL | undefined;
  readonly traceOut?: string | URL | undefined;
  /** If it names the file of `traceOut`, that file has the failure already. */
  readonly replay?: unknown;
  /** What the user's code threw. */
  readonly thrown?: unknown;
  readonly followedModel?: Exploration["model"];
  /** It has the warnings about the model. */
  readonly warnings?: WarningCollector;
}

/** Makes a path relative to the working directory, if the file is inside it. */
export function showPath(file: string): string {
  const near = relative(".", file);
  return near.startsWith("..") || isAbsolute(near) ? file : near;
}

/** The text of the file that `replay` reads. */
export const savedFailureText = (saved: SavedFailure): string => `${jsonText(saved, 2)}\n`;

/** The data for an HTML report, with the source files that the trace refers to. */
export function explorationPage(exploration: Exploration): LiveResult {
  const pageOf = (part: Exploration) =>
    explorationData(part, (file) => {
      const read = readSource(files, file);
      return "source" in read ? read.source.text : undefined;
    });
  const page = pageOf(exploration);
  if (!exploration.outcome.operations) return page;
  const parts = failingCases(exploration, exploration.outcome.operations.cases).map(pageOf);
  return {
    ...page,
    data: { ...page.data, runs: parts.flatMap(({ data }) => data.runs) },
    files: Object.assign({}, ...parts.map((part) => part.files)),
  };
}

/** Returns the outcome if every check holds, and otherwise throws an error whose message is the report. */
export function concludeExploration<Outcome extends ExploreOutcome>(
  outcome: Outcome,
  {
    name = "the code",
    html,
    traceOut,
    replay: replayed,
    thrown,
    followedModel: model,
    warnings = new WarningCollector(),
  }: ReportOptions,
  caller: Caller,
): Outcome & { readonly verdict: "holds" } & WithChecks {
  const replay = outcome.verdict === "violated" ? outcome.counterexample.replay : undefined;
  const file = caller.file === undefined ? "" : showPath(caller.file);
  const againOf = ({ operations }: OperationCase) =>
    `explore({ …, case: [${operations.map((one) => jsonText(one)).join(", ")}] })`;
  const exploration = { name, file, outcome, model, showPath, again: replayAdvice(outcome, traceOut), againOf };
  const ofModel = reportModelWarnings(warnings.all).map(
    ({ file, line, rule, message }) => `${file}:${line}: ${message} [${rule}]`,
  );
  const own = explorationChecks(exploration);
  warnings.add(explorationWarnings(exploration));
  // Each warning about the model says whether the call is strict.
  const judged = judgeWarnings(own, warnings.all, {});
  const { checks, failing } = judged;
  const page = () => {
    const { data, files: sources } = withWarnings(explorationPage(exploration), warnings.all, failing);
    return pageAlone(files, { results: [data], files: sources });
  };
  const isReplayed = (path: string) =>
    (typeof replayed === "string" || isUrl(replayed)) && isSameFile(pathOf(replayed as string | URL), path, disk);
  const saved = [
    ...(traceOut !== undefined && replay && !isReplayed(pathOf(traceOut))
      ? [save("failure", "trace", pathOf(traceOut), savedFailureText(replay))]
      : []),
    ...(html === undefined ? [] : [save("html", "HTML report", pathOf(html), page())]),
  ];
  if (allHold(checks) && saved.every(({ isWritten }) => isWritten)) {
    for (const warning of outcome.warnings) process.emitWarning(printableLines(warning), "LockstepWarning");
    const result = { ...outcome, warnings: [...outcome.warnings, ...ofModel], ...acceptedProperty(warnings) };
    return withChecks(result as unknown as Outcome & { readonly verdict: "holds" }, checks);
  }
  const text = [
    explorationText(exploration, paint, width),
    ...(failing.length > 0 && allHold(own) ? [warningFailureText(judged)] : []),
    ...saved.map(({ note }) => `  ${note}`),
  ].join("\n");
  const error = withChecks(errorAt(caller, printableLines(text)), checks);
  const verdict = outcome.verdict !== "holds" ? outcome.verdict : failing.length > 0 ? "inconclusive" : "error";
  const details = { verdict, outcome, replay, cause: withoutOwnFrames(thrown) };
  for (const [key, value] of Object.entries(details))
    if (value !== undefined) Object.defineProperty(error, key, { value, configurable: true, writable: true });
  throw error;
}

const pathOf = (file: string | URL): string => (typeof file === "string" ? file : fileURLToPath(file.href));

function replayAdvice(outcome: ExploreOutcome, traceOut: ReportOptions["traceOut"]): string | undefined {
  if (outcome.verdict !== "violated" || outcome.mode === "replay") return undefined;
  if (traceOut !== undefined) return `explore({ …, replay: ${jsonText(showPath(pathOf(traceOut)))} })`;
  const { seed } = outcome.counterexample;
  if (seed !== undefined) return `explore({ …, seeds: [${seed}] })`;
  return 'save this trace with `traceOut: "failure.json"`, then run it with `replay: "failure.json"`';
}

function save(kind: FileKind, what: string, path: string, text: string): { isWritten: boolean; note: string } {
  const failure = saveOutput(kind, text, path, disk);
  return { isWritten: !failure, note: failure?.message ?? `${what} saved to ${showPath(path)}` };
}

/** Removes the frames of Lockstep and Node from the stack of a thrown error, because test runners print a `cause` in full. */
function withoutOwnFrames(thrown: unknown): unknown {
  const stack: unknown = Object(thrown).stack;
  if (typeof stack !== "string") return thrown;
  const isOwnFrame = (line: string) => {
    const file = /^\s+at (?:.*? \(|async )?(.+?):\d+:\d+\)?$/.exec(line)?.[1] ?? "";
    // Built-in functions have no file, and the script that enforces the time limit has no name.
    if (/^\s+at .*<anonymous>(?:\)|:\d+:\d+)$/.test(line)) return true;
    return file.startsWith("node:") || isOwnSource(file.startsWith("file:") ? fileURLToPath(file) : file);
  };
  const lines = stack.split("\n").filter((line) => !isOwnFrame(line));
  Reflect.set(thrown as object, "stack", lines.join("\n"));
  return thrown;
}
