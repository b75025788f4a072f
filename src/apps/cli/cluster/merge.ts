/** `merge`: merges the logs of several nodes and the history of their clients into one file. */

import type { Diagnostic } from "../../../base/source/index.ts";
import { type Failure, isFailure, type Merged, mergeTraces } from "../../../conformance/cluster/index.ts";
import { type InputHost, openInput } from "../../../host/open-input.ts";
import type { Snapshot } from "../../../host/spool.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { exitWith } from "./options.ts";
import { TraceFile, UnreadableTrace } from "./trace-file.ts";

export const merge: Subcommand = {
  declare(command, call) {
    command
      .description("Merge the logs of several nodes into one, preserving all ordering constraints")
      .argument("<files...>", "the log of each node and of the clients")
      .action((files: string[], { out }: { out: string }) => call((context) => mergeFiles(files, out, context)));
  },
};

export async function mergeFiles(files: readonly string[], out: string, context: CommandContext): Promise<ExitCode> {
  const result = await mergeTraceFiles(context.host, files, out);
  if (isFailure(result)) return exitWith(result, context);
  if ("diagnostic" in result) {
    context.printDiagnostics([{ ...result.diagnostic, rule: "unusable-trace" }]);
    return exitCodes.usage;
  }
  const { events, operations, unfinished, dropped } = result.merged;
  context.printLine(`${out}: merged ${events} events and ${operations} operation lines from ${files.length} files`);
  if (unfinished.length > 0)
    context.printLine(
      `${unfinished.join(", ")}: incomplete (crashed or still running); using the events logged so far`,
    );
  for (const sentence of [...dropped, ...result.notes]) context.printLine(sentence);
  return exitCodes.holds;
}

type MergeResult =
  /** `notes` lists the lines of each file that were skipped. */
  { readonly merged: Merged; readonly notes: readonly string[] } | { readonly diagnostic: Diagnostic } | Failure;

export async function mergeTraceFiles(host: InputHost, paths: readonly string[], out: string): Promise<MergeResult> {
  const snapshots: Snapshot[] = [];
  const files: TraceFile[] = [];
  try {
    for (const path of paths) {
      const opened = await openInput(host, path);
      if ("diagnostic" in opened) return opened;
      if ("stopped" in opened) return { about: "trace", failure: opened.stopped };
      snapshots.push(opened);
      files.push(new TraceFile(path, opened.open));
    }
    const merged = mergeTraces(files, out);
    return isFailure(merged) ? merged : { merged, notes: files.flatMap((file) => file.notes()) };
  } catch (error) {
    if (error instanceof UnreadableTrace) return { diagnostic: error.diagnostic };
    throw error;
  } finally {
    for (const snapshot of snapshots) snapshot.close();
  }
}
