/** What surrounds the work of every command: its inputs are never overwritten, and its reports are written if it is stopped. */

import type { Command } from "commander";
import { EnvironmentError } from "../../../base/source/index.ts";
import { limitOf, stoppedDiagnostic } from "../../../checker/driver/index.ts";
import { InputFiles, refusalOfSource } from "../../../host/input-files.ts";
import { exitCodeOfLimit } from "../../../output/report/index.ts";
import { concludeWithErrors } from "./conclude.ts";
import { reportFormatNames } from "./reports.ts";
import type { Work } from "./subcommand.ts";

const outputOptions = [...reportFormatNames, "html", "svg", "coverage", "traceOut", "traceFile", "testOut", "out"];
/** These files and the operands are inputs even if the command fails before it reads them. */
const inputOptions = ["model", "map", "replay", "object", "key"];
/** A check of models that only prints text handles SIGTERM after this many milliseconds. */
const terminationDelay = 250;

/** `command` is the command that was invoked, after parsing. */
export const withSafeguards = (command: Command, work: Work): Work =>
  withProtectedInputs(
    command,
    command.options.some(({ long }) => long === "--json") ? withReportsOnStop(command, work) : work,
  );

function withProtectedInputs(command: Command, work: Work): Work {
  const options = command.opts();
  const outputs = outputOptions.filter((name) => options[name]);
  const hasShell = command.name() === "cluster";
  if (outputs.length === 0 && !hasShell) return work;
  return async (given) => {
    const inputs = new InputFiles();
    const context = { ...given, host: { ...given.host, inputs } };
    for (const path of [...command.args, ...inputOptions.flatMap((name) => options[name] ?? [])])
      inputs.add(path === "-" ? "/dev/stdin" : path);
    const allowed = { ...options };
    const refusals = outputs.flatMap((name) => {
      const isScript = name === "testOut" || command.name() === "types";
      const refusal = refusalOfSource(options[name], isScript) ?? inputs.refusalOf(options[name]);
      if (refusal) allowed[name] = undefined;
      return refusal ?? [];
    });
    if (refusals.length > 0) return concludeWithErrors(allowed, context, refusals);
    // Only subcommands run users' code, and only a file that exists can be lost.
    if (hasShell || (command.parent && outputs.some((name) => given.host.kind(options[name]) === "file")))
      (await import("../../../host/code-inputs/read-hooks.ts")).observeReads();
    return inputs.record(async () => work(context));
  };
}

function withReportsOnStop(command: Command, work: Work): Work {
  const options = command.opts();
  const run = async (context: Parameters<Work>[0]) => {
    try {
      return await work(context);
    } catch (error) {
      if (error instanceof EnvironmentError) return concludeWithErrors(options, context, [error.diagnostic]);
      const limit = limitOf(error);
      if (limit === undefined) throw error;
      return concludeWithErrors(options, context, [stoppedDiagnostic(limit)], exitCodeOfLimit(limit));
    }
  };
  const isPlain =
    !command.parent && ![...outputOptions, "json", "format", "disk", "queue"].some((name) => options[name]);
  return (context) => {
    const { host } = context;
    if (!host.withTermination) return run(context);
    return host.withTermination(host, isPlain ? terminationDelay : 0, (stoppable) =>
      run({ ...context, host: { ...host, ...stoppable } }),
    );
  };
}
