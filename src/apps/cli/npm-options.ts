/**
 * Refuses a run whose options npm has taken for itself, as in `npx --no lockstep --all FILE` or `npm exec`. Without
 * them, the run would check less than the user asked for.
 */

import { optionsOf, shellQuote } from "../../base/options/index.ts";
import { npmCommandLineSettings } from "../../host/npm-settings.ts";

/** Switches that mean something else to npm. Where Lockstep's option has a value, that is left as a wrong operand. */
const npmSwitches = ["audit", "progress", "save", "unicode"];

/** A short option with its value attached, as in `-cwide`, unless it starts like a setting of npm or has several words. */
const attachedValue =
  /^(?!ca(?:$|che|file|ll)|cert|cidr|color|cpu|force|fund|save|scope|search|shell|shrinkwrap|strict)(?:[cfs][^-]|w\d)[^-]*$/;

/** Returns the error to print, if npm has taken an option. Changes `environment`, so that no child process looks again. */
export function refusalOfNpm(
  args: readonly string[],
  environment: Record<string, string | undefined>,
  read?: (path: string) => string,
): string | undefined {
  // The options in `npm exec vitest --coverage` are not for a Lockstep that the tests start.
  if (!/^["']?(?:\S*[\\/])?(?:lockstep|check)["']?$/.test(environment.npm_lifecycle_script ?? "")) return undefined;
  delete environment.npm_lifecycle_script;
  const settings = new Map(npmCommandLineSettings(environment, read));
  const taken = [...new Set(["check", args[0] ?? ""].flatMap(flagsOf))].flatMap((flag) => {
    const [long = "", placeholder] = flag.split(" ");
    const name = long.replace(/^--(?:no-)?/, "");
    const value = settings.get(name);
    if (value === undefined || npmSwitches.includes(name)) return [];
    settings.delete(name);
    if (!placeholder) return value === (long.startsWith("--no-") ? "" : "true") && !args.includes(long) ? long : [];
    return value.split("\n\n").map((one) => (one === "true" || one === "" ? flag : `${long}=${one}`));
  });
  // `--no` sets `yes`, as does `--no-install`. After a plain `npx`, the other settings are meant for npm.
  if (environment.npm_config_yes === "")
    taken.push(...[...settings.keys()].flatMap((name) => (attachedValue.test(name) ? `-${name}` : [])));
  if (taken.length === 0) return undefined;
  const names = [...new Set(taken.map((option) => `\`${option.split(/[ =]/)[0]}\``))].join(", ");
  // npm takes `--seed 5` for a switch, and leaves the 5 somewhere among the operands.
  const isIncomplete = taken.some((option) => /^\S+ </.test(option));
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  const words = args.toSpliced(end, 0, ...taken.map((option) => option.replace(/^(\S+) \[.*/, "$1")));
  const rest = isIncomplete ? "` with the same arguments" : ` ${words.map((word) => shellQuote(word)).join(" ")}\``;
  return `error[usage] npm took ${names} for itself\n  hint: run \`npx --no-install lockstep${rest}`;
}

/** The long flags of a command, each with its `<value>` or `[value]`. */
const flagsOf = (command: string): readonly string[] =>
  Object.values(optionsOf(command)).flatMap(({ flag }) => flag?.replace(/^-\w, /, "") ?? []);
