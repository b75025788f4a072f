/**
 * The whole program as a function: arguments and a host in, an exit code out. It decides which command runs, and turns our
 * own errors into one short message: a user never sees a stack trace that was not asked for.
 */

import type { CommandListener } from "../../api/internal/listener.ts";
import { unreachable } from "../../base/source/index.ts";
import { limitOf, stopped } from "../../checker/checker/index.ts";
import type { Host } from "../../node/host.ts";
import { whereabouts } from "../../node/whereabouts.ts";
import { codeOfLimit, type ExitCode, exitCodes } from "../../output/report/index.ts";
import { parseArguments } from "./arguments.ts";
import { refuse } from "./invocation/conclude.ts";
import { createContext } from "./invocation/context.ts";

export async function main(args: readonly string[], given: Host, listener?: CommandListener): Promise<ExitCode> {
  const context = createContext(given, listener);
  const { host } = context;
  try {
    const parsed = await parseArguments(
      args,
      host.command,
      host.version,
      host.output.columns,
      (path) => host.kind(path) !== undefined,
    );
    switch (parsed.kind) {
      case "text":
        host.output.write(parsed.text.endsWith("\n") ? parsed.text : `${parsed.text}\n`);
        host.output.write(whereabouts(parsed.text, host).replace(/^./, "\n$&"));
        return exitCodes.holds;
      case "mistake":
        return refuse(parsed, context, [parsed.diagnostic], exitCodes.usage);
      case "work":
        return await parsed.work(context);
      default:
        return unreachable(parsed);
    }
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) return confess(error, host);
    context.tell([stopped(limit)]);
    return codeOfLimit(limit);
  }
}

/** The same, as all that a process does. */
export async function mainOfProcess(args: readonly string[], host: Host): Promise<void> {
  // A mapping may end this process, or wait for what never comes: then Node ends with 0 or 13, which are verdicts of ours.
  const onEarlyExit = () => {
    process.stderr.write("There is no verdict: the program was ended from within, or waits for what never comes.\n");
    process.exitCode = 70;
  };
  process.once("exit", onEarlyExit);
  process.exitCode = await main(args, host);
  process.off("exit", onEarlyExit);
}

/** An error of ours. */
function confess(error: unknown, host: Host): ExitCode {
  const message = error instanceof Error ? error.message : String(error);
  host.errors.write(`${host.command}: an error inside the checker itself: ${message.split("\n")[0]}\n`);
  host.errors.write(
    "This is a mistake of ours, not yours, and no verdict. Please report it with the model that caused it.\n",
  );
  if (host.environment.LOCKSTEP_DEBUG && error instanceof Error) host.errors.write(`${error.stack}\n`);
  else host.errors.write("LOCKSTEP_DEBUG=1 shows where it happened.\n");
  return exitCodes.internal;
}
