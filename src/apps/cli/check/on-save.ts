/** `--watch`: the same check again whenever something is saved that the last one has read, or has looked for in vain. */
import { once } from "node:events";
import { resolve } from "node:path";
import { runApart } from "../../../node/apart.ts";
import { expandPaths } from "../../../node/files.ts";
import { watchSaves } from "../../../node/saves.ts";
import { type ExitCode, eraseLine, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";

/** `args`: the command line without `--watch`. Its own lines go to the errors, so that the output is that of the checks. */
export async function checkOnSave(
  args: readonly string[],
  paths: readonly string[],
  context: CommandContext,
): Promise<ExitCode> {
  const mistyped = expandPaths(context.host, paths).diagnostics.filter(({ rule }) => rule === "missing-file");
  context.tell(mistyped);
  let code: ExitCode | undefined = mistyped.length > 0 ? exitCodes.usage : undefined;
  while (code === undefined) code = await checkUntilSaved(args, paths, context);
  return code;
}

/** An exit code when there is to be no other check. */
async function checkUntilSaved(
  args: readonly string[],
  paths: readonly string[],
  { host }: CommandContext,
): Promise<ExitCode | undefined> {
  const note = (text: string) => host.errors.write(`${host.errors.isTerminal ? eraseLine : ""}${text}\n`);
  const stop = new AbortController();
  const stopped = once(stop.signal, "abort");
  let saved: readonly string[] = [];
  let isInterrupted = false;
  let hasInputs = false;
  const watcher = watchSaves((changed) => {
    saved = changed;
    stop.abort();
  });
  const forget = host.onInterrupt(() => {
    isInterrupted = true;
    stop.abort();
  });
  const onInput = (path: string, stamp: string) => {
    hasInputs ||= paths.some((given) => resolve(given) === resolve(path));
    watcher.add(path, stamp);
  };
  const { code, errors } = await runApart(args, host, { sharesOutput: true, signal: stop.signal, onInput });
  if (stop.signal.aborted) note("Stopped.");
  else if (code === undefined) note(errors.trim() || "No verdict: the system ended the check. `--memory` may help.");
  if (hasInputs && !stop.signal.aborted) {
    note("\nWaiting for a save; Ctrl-C ends.");
    await stopped;
  }
  watcher.close();
  forget();
  if (isInterrupted) return exitCodes.interrupted;
  // It was refused before it came to its files, so no save can mend it.
  if (!hasInputs) return code === exitCodes.usage ? code : exitCodes.internal;
  const others = saved.length > 1 ? ` and ${saved.length - 1} more` : "";
  const title = `── ${new Date().toTimeString().slice(0, 8)}  ${saved.at(-1)}${others} changed `;
  note(`\n${title.padEnd(host.errors.columns - 1, "─")}\n`);
  return undefined;
}
