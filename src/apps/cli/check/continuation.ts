/** Words the command that continues the unfinished searches of `--disk`. */
import { shellQuote } from "../../../base/options/index.ts";
import type { NextStep } from "../../../output/report/index.ts";

/** `limits` are those that were reached. */
export function continuationOf(
  program: string,
  args: readonly string[],
  limits: ReadonlySet<string>,
  hasDamagedFile: boolean,
): Required<NextStep> | undefined {
  // The same command would only run out of memory again.
  if ([...limits].every((limit) => limit === "memory")) return undefined;
  const command = resumeCommand(program, args, limits);
  const remedy = hasDamagedFile ? "check the disk for faults" : "free some disk space";
  return { text: limits.has("disk") ? `to continue, ${remedy} and run` : "continue it", paste: command };
}

/** Returns the command line with `--resume`, and without the limits that were reached, except that on memory. */
function resumeCommand(command: string, args: readonly string[], limits: ReadonlySet<string>): string {
  const reached = [...limits].filter((limit) => limit !== "memory").map((limit) => `--max-${limit}`);
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  const isDropped = (arg: string, at: number) =>
    arg === "--resume" || reached.some((flag) => arg.split("=")[0] === flag || args[at - 1] === flag);
  const options = args.slice(0, end).filter((arg, at) => !isDropped(arg, at));
  return [command, ...[...options, "--resume", ...args.slice(end)].map((word) => shellQuote(word))].join(" ");
}
