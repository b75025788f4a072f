/**
 * The command-line program as a function from arguments and a host to an exit code. It dispatches to the command and
 * prints internal errors as a short message, with a stack trace only if `LOCKSTEP_DEBUG` is set.
 */

import type { Diagnostic } from "../../base/source/index.ts";
import { unreachable } from "../../base/support/index.ts";
import { limitOf, stoppedDiagnostic } from "../../checker/driver/index.ts";
import { exitAfterVerdict } from "../../host/deadline.ts";
import { packagePathsNote } from "../../host/display-paths.ts";
import { recordingVariables } from "../../host/environment-watch.ts";
import type { Host } from "../../host/host.ts";
import { pathsIn, secretMask, withoutSecrets } from "../../host/secrets.ts";
import { type ExitCode, exitCodeOfLimit, exitCodes } from "../../output/report/index.ts";
import { movePasswords } from "../../queue/address.ts";
import type { CommandListener } from "../../runs/listener.ts";
import { parseArguments } from "./arguments.ts";
import { concludeWithErrors } from "./invocation/conclude.ts";
import { createContext } from "./invocation/context.ts";
import { printInternalError } from "./invocation/internal-error.ts";
import { oversizedError } from "./invocation/oversized.ts";

/** The commands that run the user's code, or read what it has recorded. No other can come across a secret. */
const maskedCommands = ["compare", "simulate", "explore", "conform", "history", "worker"];

/** `errors` are those that the caller has found in the arguments from which it built `typed`. */
export async function main(
  typed: readonly string[],
  given: Host,
  listener?: CommandListener,
  errors: readonly Diagnostic[] = [],
): Promise<ExitCode> {
  const { args, environment } = movePasswords(typed, given.environment);
  const plain = { ...given, environment };
  const paths = maskedCommands.includes(args[0] ?? "") ? pathsIn(args, plain) : undefined;
  const context = paths
    ? createContext(withoutSecrets(plain, paths), listener, () => secretMask(environment, paths))
    : createContext(plain, listener);
  const { host } = context;
  if (errors.length > 0) return concludeWithErrors({}, context, errors);
  try {
    const parsed = await parseArguments(args, host.command, host.version, host.output.columns, host);
    switch (parsed.kind) {
      case "text":
        host.output.write(parsed.text.endsWith("\n") ? parsed.text : `${parsed.text}\n`);
        host.output.write(packagePathsNote(parsed.text, host).replace(/^./, "\n$&"));
        return exitCodes.holds;
      case "error":
        return concludeWithErrors(parsed, context, [parsed.diagnostic], exitCodes.usage);
      case "work":
        return await (paths ? recordingVariables(async () => parsed.work(context)) : parsed.work(context));
      default:
        return unreachable(parsed);
    }
  } catch (error) {
    const refusal = oversizedError(error);
    if (refusal) return concludeWithErrors({}, context, [refusal]);
    const limit = limitOf(error);
    if (limit === undefined) {
      printInternalError(error, host);
      return exitCodes.internal;
    }
    context.printDiagnostics([stoppedDiagnostic(limit)]);
    return exitCodeOfLimit(limit);
  }
}

/** Runs `main` as the whole process and sets `process.exitCode`. */
export async function mainOfProcess(args: readonly string[], host: Host): Promise<void> {
  // A user's mapping may call `process.exit` or await a promise that never settles. Node would then exit with 0 or 13,
  // which would be mistaken for verdicts.
  const onEarlyExit = () => {
    process.stderr.write("No verdict: user code exited the process, or awaited a promise that never settles.\n");
    process.exitCode = 70;
  };
  process.once("exit", onEarlyExit);
  // A shutdown handler often calls `process.exit(0)`, as late as on `beforeExit` or `exit`. That must not hide a failure.
  const { exit } = process;
  let verdict: number | undefined;
  process.exit = (code) => exit(Number(code) || process.exitCode || verdict);
  verdict = await main(args, host);
  process.exitCode = verdict;
  process.off("exit", onEarlyExit).on("exit", () => {
    process.exitCode ||= verdict;
  });
  // The top level of the file may have connected a client, which nothing closes.
  if (args[0] === "explore") exitAfterVerdict();
}
