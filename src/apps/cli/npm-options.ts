/** Recovers or reports the options that npm takes for itself in `npx --no lockstep --all FILE` and `npm exec`. */

import { optionsOf } from "../../base/options/index.ts";
import type { Diagnostic } from "../../base/source/index.ts";
import { type NpmSettings, npmCommandLineSettings, npmVariable } from "../../host/npm-settings.ts";

/** Switches that mean something else to npm. Where Lockstep's option has a value, that is left as a wrong operand. */
const npmSwitches = ["audit", "progress", "save", "unicode"];

/** What npm makes of an option that it expands. Such a setting may also be meant for npm, so it is only reported. */
const expansions = [
  ["--quiet", "loglevel", "warn"],
  ["--verbose", "loglevel", "verbose"],
  ["--engine", "engine-strict", "true"],
  ["--format", "format-package-lock", "true"],
] as const;

const hint = "write Lockstep's options after `npx --no-install lockstep`";

/** A short option with its value attached, as in `-cwide`, unless it starts like a setting of npm. */
const attachedValue =
  /^(?!ca(?:$|che|file|ll)|cert|cidr|color|commit-|cpu|fetch-|force|foreground-|format-|fund|save|sbom-|scope|script-|search|shell|shrinkwrap|sign-|strict)(?:[cfs].|w\d)/;

/**
 * Returns `args` with the options that npm has taken, and names those through `print`. An option that can only have been
 * meant for Lockstep, and is lost, gets a warning. Changes `environment`.
 */
export function withOptionsFromNpm(
  args: readonly string[],
  environment: Record<string, string | undefined>,
  print: (line: string) => void,
  read?: (path: string) => string,
): { readonly args: readonly string[]; readonly warnings: readonly Diagnostic[] } {
  // The options in `npm exec vitest --coverage` are not for a Lockstep that the tests start. Nor are ours for a child.
  const isStartedByNpm = /^["']?(?:\S*[\\/])?(?:lockstep|check)["']?$/.test(environment.npm_lifecycle_script ?? "");
  if (isStartedByNpm) delete environment.npm_lifecycle_script;
  const remaining = new Map<string, string>(isStartedByNpm ? npmCommandLineSettings(environment, read) : []);
  // `strict` applies wherever it was set, so that no run that asks for it is lenient.
  if (environment.npm_config_strict === "true") remaining.set("strict", "true");
  const restored: string[] = [];
  const incomplete: string[] = [];
  for (const [flag, placeholder] of flagsOf(args[0] ?? "")) {
    const name = flag.replace(/^--(?:no-)?/, "");
    const value = remaining.get(name);
    if (value === undefined || npmSwitches.includes(name)) continue;
    const values = value.split("\n\n");
    if (!placeholder && values.at(-1) !== (flag.startsWith("--no-") ? "" : "true")) continue;
    // npm takes `--seed 5` for a switch, and leaves the 5 somewhere among the operands.
    if (placeholder?.startsWith("<") && values.some((one) => one === "true" || one === "")) incomplete.push(flag);
    else restored.push(...values.map((one) => (placeholder && one !== "true" ? `${flag}=${one}` : flag)));
    remaining.delete(name);
    delete environment[npmVariable(name)];
  }
  const missing = restored.filter((option) => !args.includes(option));
  // `--no` sets this, as does `--no-install`. After a plain `npx`, the remaining settings are meant for npm.
  const unclear = environment.npm_config_yes === "" ? unclearOptions(remaining, args) : [];
  const note = (options: readonly string[], outcome: string): void => {
    const flags = [...new Set(options.map((option) => `\`${option.split("=")[0]}\``))].join(", ");
    if (flags) print(`note: npm took ${flags}, which Lockstep ${outcome}; ${hint}`);
  };
  note(missing, "has recovered");
  // The settings of other packages, such as `sass-binary-site`, have several words.
  const lost = unclear.filter((option) => /^-[^-]{2,}$/.test(option));
  note([...incomplete, ...unclear.filter((option) => !lost.includes(option))], "cannot recover");
  if (
    isStartedByNpm &&
    environment.npm_config_all === "true" &&
    environment.npm_config_yes === "" &&
    !args.includes("--all")
  )
    print("note: npm's setting `all` is ignored; for Lockstep's option, write `npx --no-install lockstep --all`");
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  // An option without its value comes last, where the parser refuses it.
  const rest = incomplete.length > 0 ? incomplete.slice(0, 1) : args.slice(end);
  const warnings = lost.map(
    (option): Diagnostic => ({
      rule: "ignored-option",
      message: `npm took \`${option}\`, which Lockstep cannot recover`,
      hint,
    }),
  );
  return { args: [...args.slice(0, end), ...missing, ...rest], warnings };
}

/** The long flags of the main command and of the subcommand `word`, each with its `<value>` or `[value]`. */
function flagsOf(word: string): ReadonlyMap<string, string | undefined> {
  const command = word;
  const flags = new Map<string, string | undefined>();
  for (const { flag = "" } of ["check", command].flatMap((name) => Object.values(optionsOf(name)))) {
    const [long, placeholder] = flag.replace(/^-\w, /, "").split(" ");
    if (long) flags.set(long, placeholder);
  }
  return flags;
}

function unclearOptions(settings: NpmSettings, args: readonly string[]): readonly string[] {
  const hasStrayValue = args.some((arg, at) => /^[\w.]+=/.test(arg) && !args[at - 1]?.startsWith("-"));
  return [
    ...expansions.flatMap(([flag, name, value]) => (settings.get(name) === value ? [flag] : [])),
    ...(hasStrayValue && settings.get("loglevel") === "silent" ? ["-s"] : []),
    ...(hasStrayValue && settings.has("force") ? ["-f"] : []),
    ...[...settings.keys()].flatMap((name) => (attachedValue.test(name) ? [`-${name}`] : [])),
  ];
}
