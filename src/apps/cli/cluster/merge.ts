/** `merge`: merges the logs of several nodes and the history of their clients into one file. */

import type { Diagnostic } from "../../../base/source/index.ts";
import { attempt, type Failure, isFailure } from "../../../conformance/cluster/index.ts";
import { privateFileMode, replaceFile } from "../../../files/index.ts";
import { type InputHost, openInput } from "../../../host/open-input.ts";
import type { Snapshot } from "../../../host/spool.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import { mergeNotes } from "../../../output/report/traces/logs/skipped-lines.ts";
import { type Merged, type MergedLine, mergeTraces, Unmergeable } from "../../../traces/logs/merge/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { exitWith } from "./options.ts";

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
  const { events, operations } = result;
  context.printLine(`${out}: merged ${events} events and ${operations} operation lines from ${files.length} files`);
  for (const sentence of mergeNotes(result)) context.printLine(sentence);
  return exitCodes.holds;
}

type MergeResult = Merged | { readonly diagnostic: Diagnostic } | Failure;

export async function mergeTraceFiles(host: InputHost, paths: readonly string[], out: string): Promise<MergeResult> {
  const files: (Snapshot & { readonly path: string })[] = [];
  try {
    for (const path of paths) {
      const opened = await openInput(host, path);
      if ("diagnostic" in opened) return opened;
      if ("stopped" in opened) return { about: "trace", failure: opened.stopped };
      files.push({ path, open: opened.open, close: () => opened.close() });
    }
    const write = (lines: Iterable<MergedLine>) => replaceFile(out, textsOf(lines), "output", privateFileMode);
    return attempt("trace", `\`${out}\``, () => mergeTraces(files, write));
  } catch (error) {
    if (error instanceof Unmergeable) return { diagnostic: error.diagnostic };
    throw error;
  } finally {
    for (const file of files) file.close();
  }
}

function* textsOf(lines: Iterable<MergedLine>): Generator<string> {
  for (const { text } of lines) yield text;
}
