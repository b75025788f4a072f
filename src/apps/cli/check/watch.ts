/** `--watch`: reruns the check whenever a file changes that the last run read or tried to find. */
import { once } from "node:events";
import { resolve } from "node:path";
import { watchSaves } from "../../../host/file-watcher.ts";
import { expandPaths } from "../../../host/files.ts";
import { Subprocesses } from "../../../host/subprocess.ts";
import { type ExitCode, eraseLine, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";

const probeMilliseconds = 500;

/**
 * `args` is the command line without `--watch`. Status lines go to stderr, so stdout has only the output of the checks,
 * and an empty line after each. That line fails if the reader of a pipe has gone, which ends the watch.
 */
export async function checkOnSave(
  args: readonly string[],
  paths: readonly string[],
  context: CommandContext,
): Promise<ExitCode> {
  const mistyped = expandPaths(context.host, paths).diagnostics.filter(({ rule }) => rule === "missing-file");
  context.printDiagnostics(mistyped);
  let code: ExitCode | undefined = mistyped.length > 0 ? exitCodes.usage : undefined;
  const children = new Subprocesses(context.host, { sharesOutput: true });
  // For a socket or a terminal, even an empty write tells.
  const probe = setInterval(() => context.host.output.write(""), probeMilliseconds);
  while (code === undefined) code = await checkUntilSaved(args, paths, children, context);
  clearInterval(probe);
  children.close();
  return code;
}

/** Runs one check and waits for a change. Returns an exit code to stop watching, or undefined to check again. */
async function checkUntilSaved(
  args: readonly string[],
  paths: readonly string[],
  children: Subprocesses,
  { host }: CommandContext,
): Promise<ExitCode | undefined> {
  const note = (text: string) => host.errors.write(`${host.errors.isTerminal ? eraseLine : ""}${text}\n`);
  const stop = new AbortController();
  const stopped = once(stop.signal, "abort");
  let saved: readonly string[] = [];
  let isInterrupted = false;
  let isClosed = false;
  let hasInputs = false;
  const watcher = watchSaves((changed) => {
    saved = changed;
    stop.abort();
  });
  const forget = host.onInterrupt(() => {
    isInterrupted = true;
    stop.abort();
  });
  void host.output.closed?.then(() => {
    isClosed = true;
    stop.abort();
  });
  const onInput = (path: string, stamp: string) => {
    hasInputs ||= paths.some((given) => resolve(given) === resolve(path));
    watcher.add(path, stamp);
  };
  const { code, errors } = await children.run(args, { signal: stop.signal, onInput });
  if (stop.signal.aborted) note("Stopped.");
  else if (code === undefined)
    note(errors.trim() || "No verdict: the operating system killed the check. Try setting `--max-memory`.");
  if (hasInputs && !stop.signal.aborted) {
    host.output.write("\n");
    note("Watching for changes. Press Ctrl-C to exit.");
    await stopped;
  }
  watcher.close();
  forget();
  if (isInterrupted) return exitCodes.interrupted;
  if (isClosed) return (code as ExitCode | undefined) ?? exitCodes.interrupted;
  // The check failed before it read its input files, so editing them cannot fix it.
  if (!hasInputs) return code === exitCodes.usage ? code : exitCodes.internal;
  const others = saved.length > 1 ? ` and ${saved.length - 1} more` : "";
  const title = `── ${new Date().toTimeString().slice(0, 8)}  ${saved.at(-1)}${others} changed `;
  note(`\n${title.padEnd(host.errors.columns - 1, "─")}\n`);
  return undefined;
}
