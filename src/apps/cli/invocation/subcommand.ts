/**
 * The interface between `arguments.ts` and the subcommands. Each subcommand declares its arguments and options to
 * commander and supplies the work to run, so `arguments.ts` needs only the list of subcommands.
 */
import { type Command, InvalidArgumentError, Option } from "commander";
import type { ExitCode } from "../../../output/report/index.ts";
import type { CommandContext } from "./context.ts";

/** The work of one invocation, with its arguments bound. */
export type Work = (context: CommandContext) => ExitCode | Promise<ExitCode>;

export interface Subcommand {
  /** Declares the arguments and options on `command`. Its action must pass the work to `call` exactly once. */
  declare(command: Command, call: (work: Work) => void): void;
}

/** Collects the values of a repeatable option. */
export const collect = (value: string, before: readonly string[]) => [...before, value];

/** Returns a commander parser for numbers of at least `min`. Thousands separators are allowed: `1_000`. */
export function atLeast(min: number, whole: boolean): (text: string) => number {
  return (text) => {
    const value = Number(text.replace(/(?<=\d)[_,](?=\d{3})/g, ""));
    if (text.trim() === "" || !Number.isFinite(value) || value < min || (whole && !Number.isSafeInteger(value))) {
      throw new InvalidArgumentError(`expected ${whole ? "a whole number" : "a number"} of at least ${min}`);
    }
    return value;
  };
}

const units: Readonly<Record<string, number>> = {
  "": 1,
  k: 1e3,
  ki: 2 ** 10,
  m: 1e6,
  mi: 2 ** 20,
  g: 1e9,
  gi: 2 ** 30,
};

function parseMemorySize(text: string): number {
  const [, digits, unit] = /^(\d+(?:\.\d+)?) ?([kmg]i?|)b?$/i.exec(text) ?? [];
  const bytes = Number(digits) * (units[unit?.toLowerCase() ?? "?"] ?? Number.NaN);
  if (!(bytes >= 2 ** 20)) throw new InvalidArgumentError("expected at least 1MiB, such as `2GiB` or `500MB`");
  return Math.floor(bytes);
}

/** The `--queue` option. `work` names what becomes jobs. */
export const queueOption = (work: string): Option =>
  new Option("--queue <url>", `run ${work} as jobs on the workers of this Redis server, e.g. redis://host:6379`);

/** The `--memory` option of the exhaustive searches. Its value is in bytes. */
export const memoryOption = (): Option =>
  new Option(
    "--memory <size>",
    "memory limit for the search, e.g. 2GiB or 500MB (default: 70% of free memory)",
  ).argParser(parseMemorySize);
