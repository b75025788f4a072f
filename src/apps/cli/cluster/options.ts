/**
 * What the commands that run real nodes share: options, what a failure is called, and being told to
 * stop. A node has no other end than that, or a disk that refuses.
 */
import { type Command, InvalidArgumentError } from "commander";
import type { Diagnostic, RuleId } from "../../../base/source/index.ts";
import type { Failure, Range } from "../../../conformance/cluster/index.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { mistakesCode } from "../invocation/mistakes.ts";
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

/** Who finds no room on the disk has made no mistake, and has no verdict. */
export function exitWith(failure: Failure, { tell }: CommandContext): ExitCode {
  tell([diagnosticOf(failure)]);
  return failure.isFull ? exitCodes.inconclusive : exitCodes.usage;
}

/** What says which system it is, of several that a model describes. */
export const withSystem = (command: Command): Command =>
  command
    .option("-c, --config <name>", "one of the model's configurations")
    .option("-s, --set <parameter=value>", "give a parameter of the model another value (repeatable)", collect, [])
    .option("--byzantine <node>", "this node runs the protocol's liar (repeatable)", collect, [])
    .option(
      "--wait <name=ms>",
      "how long a timer of that name runs, in milliseconds: election=150..300 (repeatable)",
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
    throw new InvalidArgumentError("expected a name and milliseconds, such as `election=150..300`");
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
  const hint = names.length > 0 ? `${name} has ${names.join(", ")}` : `${name} has no \`waits\``;
  return { about: "usage", failure: `there is no timer \`${unknown}\``, hint };
}

/** Why there is no system to run. */
export function refuse(
  { diagnostics }: { readonly diagnostics: readonly Diagnostic[] },
  { tell }: CommandContext,
): ExitCode {
  tell(diagnostics);
  return mistakesCode(diagnostics);
}

/** Calls `stop` when the user, the system or a closed standard input wants this to end; until the result is called. */
export function untilTold({ host }: CommandContext, stop: () => void, untilInputEnds: boolean): () => void {
  const release = host.onInterrupt(stop);
  process.on("SIGTERM", stop);
  // A file, such as /dev/null, ends and is never closed.
  if (untilInputEnds) process.stdin.resume().once("end", stop).once("close", stop);
  return () => {
    release();
    process.off("SIGTERM", stop);
    if (untilInputEnds) process.stdin.off("end", stop).off("close", stop).destroy();
  };
}
