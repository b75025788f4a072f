/**
 * Shared code of the commands that run real nodes: options, failure reporting and shutdown handling. A node runs until
 * it is asked to stop or a disk write fails.
 */
import { type Command, InvalidArgumentError } from "commander";
import type { Diagnostic, RuleId } from "../../../base/source/index.ts";
import type { Failure, Range } from "../../../conformance/cluster/index.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";
import { collect } from "../invocation/subcommand.ts";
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

/** Adds the options that select one of the systems that a model describes. */
export const addSystemOptions = (command: Command): Command =>
  command
    .option("-c, --config <name>", "use this configuration of the model")
    .option("-s, --set <parameter=value>", "override a model parameter (repeatable)", collect, [])
    .option("--byzantine <node>", "run the protocol's Byzantine implementation on this node (repeatable)", collect, [])
    .option(
      "--wait <name=ms>",
      "duration of a named timer in milliseconds, e.g. election=150..300 (repeatable)",
      (value: string, before: readonly string[]) => {
        parseWait(value);
        return collect(value, before);
      },
      [],
    );

function parseWait(text: string): readonly [string, Range] {
  const found = /^([\p{L}_][\p{L}\p{N}_-]*)=(\d{1,9})(?:(?:-|\.\.)(\d{1,9}))?$/u.exec(text);
  const [from, to] = [Number(found?.[2]), Number(found?.[3] ?? found?.[2])];
  if (!found || to < from)
    throw new InvalidArgumentError("expected a timer name and milliseconds, such as `election=150..300`");
  return [found[1] ?? "", [from, to]];
}

export function waitsOf(
  given: readonly string[],
  { name, waits }: Pick<RunnableSystem, "name" | "waits">,
): Record<string, Range> | Failure {
  const changed = Object.fromEntries(given.map(parseWait));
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
