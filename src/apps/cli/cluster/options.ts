/**
 * Shared code of the commands that run real nodes: options, failure reporting and shutdown handling. A node runs until
 * it is asked to stop or a disk write fails.
 */

import { parseWait } from "../../../base/options/index.ts";
import type { Diagnostic, RuleId } from "../../../base/source/index.ts";
import type { Failure, Range } from "../../../conformance/cluster/index.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";
import type { RunnableSystem } from "./runnable-system.ts";

const ruleOf: Readonly<Record<Failure["about"], RuleId>> = {
  usage: "usage",
  address: "unusable-address",
  data: "unusable-data",
  key: "unusable-key",
  protocol: "protocol",
  trace: "unusable-trace",
};

export const diagnosticOf = ({ about, failure, hint }: Failure): Diagnostic => ({
  rule: ruleOf[about],
  message: failure,
  ...(hint === undefined ? {} : { hint }),
});

/** Reports a failure and returns its exit code. A full disk is not a usage error, so it is inconclusive. */
export function exitWith(failure: Failure, { printDiagnostics }: CommandContext): ExitCode {
  printDiagnostics([diagnosticOf(failure)]);
  return failure.isFull ? exitCodes.inconclusive : exitCodes.usage;
}

export function waitsOf(
  given: readonly string[],
  { name, waits }: Pick<RunnableSystem, "name" | "waits">,
): Record<string, Range> | Failure {
  const changed = Object.fromEntries(given.map((text) => parseWait(text)!));
  const unknown = Object.keys(changed).find((timer) => !Object.hasOwn(waits, timer));
  if (unknown === undefined) return changed;
  const names = Object.keys(waits);
  const hint = names.length > 0 ? `the timers of ${name} are ${names.join(", ")}` : `${name} defines no \`waits\``;
  return { about: "usage", failure: `unknown timer \`${unknown}\``, hint };
}

/** Reports why the system cannot be run, and returns the exit code. */
export function failWith(
  { diagnostics }: { readonly diagnostics: readonly Diagnostic[] },
  { printDiagnostics }: CommandContext,
): ExitCode {
  printDiagnostics(diagnostics);
  return exitCodeOfErrors(diagnostics);
}

/**
 * Calls `stop` on Ctrl-C, on SIGTERM and, with `untilInputEnds`, at the end of stdin. Returns a function that removes
 * the handlers.
 */
export function onShutdown({ host }: CommandContext, stop: () => void, untilInputEnds: boolean): () => void {
  const release = host.onInterrupt(stop);
  process.on("SIGTERM", stop);
  // If stdin is a file such as /dev/null, it emits `end` but never `close`.
  if (untilInputEnds) process.stdin.resume().once("end", stop).once("close", stop);
  return () => {
    release();
    process.off("SIGTERM", stop);
    if (untilInputEnds) process.stdin.off("end", stop).off("close", stop).destroy();
  };
}
