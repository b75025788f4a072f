/**
 * Parses the command line with commander and returns the work to run. Commander's own output and exit codes are not
 * used: a usage error becomes a diagnostic, with a suggestion where possible, and requested text (help, version) is
 * returned.
 */

import { Command, CommanderError, InvalidArgumentError, Option } from "commander";
import { closest, type Diagnostic } from "../../base/source/index.ts";
import { symmetries } from "../../checker/driver/index.ts";
import { exitCodes } from "../../output/report/index.ts";
import { runCheck } from "./check/check.ts";
import { replayTrace } from "./check/replay.ts";
import { type CheckRequest, type TraceRequest, tableFormats, validateDiskOptions } from "./check/requests.ts";
import { subcommandAliases, subcommands } from "./commands/index.ts";
import { checkHelp, examplesHelp, exitCodesHelp } from "./help.ts";
import { concludeWithErrors } from "./invocation/conclude.ts";
import { addPictureOptions, withPictures } from "./invocation/pictures.ts";
import { addReportOptions } from "./invocation/reports.ts";
import { withSafeguards } from "./invocation/safeguards.ts";
import { atLeast, collect, memoryOption, queueOption, type Subcommand, type Work } from "./invocation/subcommand.ts";

type Parsed =
  | { readonly kind: "work"; readonly work: Work; readonly paths: readonly string[] }
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "error"; readonly diagnostic: Diagnostic; readonly json: boolean };

/** The options whose work stays on one machine. */
const localFlags = ["replay", "scenario", "dot", "watch"];

const notInQueue = (flag: string): Diagnostic => ({
  rule: "usage",
  message: `\`--${flag}\` runs only on this machine and cannot be combined with \`--queue\``,
});

function parseTraceOption(text: string): TraceRequest {
  if (text === "changes") return { full: false };
  if (text === "full") return { full: true };
  const range = /^(\d+)(?:-(\d+))?$/.exec(text);
  const first = Number(range?.[1]);
  const last = Number(range?.[2] ?? range?.[1]);
  if (!range || last < first) throw new InvalidArgumentError("expected `changes`, `full`, or steps such as `3-7`");
  return { full: false, first, last };
}

function parseSeconds(text: string): number {
  const value = Number(text);
  if (text.trim() === "" || !Number.isFinite(value) || value <= 0)
    throw new InvalidArgumentError("expected a positive number of seconds");
  return value;
}

/** Parses `args`, which exclude the program's name. `exists` reports whether a path is a file or folder. */
export async function parseArguments(
  args: readonly string[],
  command: string,
  version: string,
  columns: number,
  exists: (path: string) => boolean = () => false,
): Promise<Parsed> {
  const parse = async (names: readonly string[]) => {
    const declared = names.map(async (name) => [name, await subcommands.get(name)?.()] as const);
    return parseWith(await Promise.all(declared), args, command, version, columns);
  };
  const names = [...subcommands.keys()];
  // To start quickly, load only the subcommands that appear in `args`. Help and usage errors need all of them.
  const parsed = await parse(namedSubcommands(args));
  if (parsed.kind === "work") return parsed;
  // Releases 0f38c42 and 7ab3765 did not have these subcommands, so `check compare` checked the path of that name. It still
  // does if that is the only operand, since each subcommand needs one of its own.
  const path = ["compare", "explore", "worker"].find((name) => args.includes(name) && exists(name));
  if (parsed.kind === "error" && path !== undefined) {
    const asPath = await parse([]);
    if (asPath.kind === "work" && asPath.paths.length === 1 && asPath.paths[0] === path) return asPath;
  }
  return parse(names);
}

const namedSubcommands = (args: readonly string[]): string[] =>
  [...subcommands.keys()].filter((name) => args.some((arg) => arg === name || arg === subcommandAliases.get(name)));

/** Whether `parseArguments` accepts `args` without loading any subcommand. */
export const isPlainCheck = (args: readonly string[]): boolean =>
  namedSubcommands(args).length === 0 && parseWith([], args, "check", "0", 80).kind === "work";

function parseWith(
  declared: readonly (readonly [name: string, subcommand: Subcommand | undefined])[],
  args: readonly string[],
  command: string,
  version: string,
  columns: number,
): Parsed {
  const helpWidth = Math.max(60, Math.min(columns, 100));
  let work: Work | undefined;
  let text = "";
  const programs: Command[] = [];
  const configure = (program: Command): Command => {
    programs.push(program);
    return (
      program
        .exitOverride()
        .showSuggestionAfterError(false)
        .allowExcessArguments(false)
        .configureOutput({ writeOut: (written) => (text += written), writeErr: () => {} })
        // The descriptions state the defaults, so commander must not append them.
        .configureHelp({ helpWidth, minWidthToWrap: 30, optionDescription: (option) => option.description })
    );
  };
  const program = configure(new Command(command))
    // An option after a subcommand belongs to the subcommand, even if the main command has one of the same name.
    .enablePositionalOptions()
    .description(
      "Check models of distributed systems: explore every reachable state, and print a shortest counterexample if a property is violated.",
    )
    .argument("[paths...]", "models to check: .spec files, or folders to search for them")
    .version(version, "-V, --version", "print the version")
    .helpOption("-h, --help", "print this help")
    .helpCommand(false)
    .option("-c, --config <name>", "check this configuration instead of `default`")
    .option("-s, --set <parameter=value>", "override a parameter (repeatable)", collect, [])
    .option(
      "-f, --fault <fault.setting=value>",
      "override a fault budget, e.g. crash.total=1 (repeatable)",
      collect,
      [],
    )
    .option("-a, --all", "check every configuration except `deep`, and compare each verdict with its `expect` clause")
    .option("--continue", "continue after the first violation and report all of them")
    .option("--only <property>", "check only this property (repeatable)", collect, [])
    .addOption(new Option("--model <name>", "check only this model of the file").conflicts("replay"))
    .option("--scenario <name>", "run only this scenario, without exploring the state space")
    .option("--max-states <n>", "maximum number of states to explore", atLeast(1, true))
    .option("--max-depth <n>", "maximum search depth; the initial state has depth 1", atLeast(1, true))
    .option("--max-time <seconds>", "time limit in seconds", parseSeconds)
    .option("-w, --workers <n>", "number of worker threads (default: one per CPU core)", atLeast(1, true))
    .addOption(memoryOption())
    .option("--disk <folder>", "spill to this folder when memory is short, and save checkpoints there")
    .option("--resume", "continue the search in the --disk folder from its last checkpoint")
    .option(
      "--checkpoint-every <seconds>",
      "time between checkpoints (default: so that they take at most a tenth of the time)",
      atLeast(0, false),
    )
    .addOption(queueOption("configurations, family members and random walks"))
    .option(
      "--exact",
      "store full states instead of 64-bit fingerprints; slower, but no hash collision can hide a state",
    )
    .option("--seed <n>", "random seed for the fingerprints or for --simulate", atLeast(0, true))
    .option("--simulate", "run random walks instead of an exhaustive search, for models that are too large")
    .option("--walks <n>", "number of walks for --simulate (default: 10,000)", atLeast(1, true))
    .option("--depth <n>", "maximum number of states per walk for --simulate (default: 100)", atLeast(1, true))
    .addOption(
      new Option("--engine <which>", "`compiled` (default), or `interpreter` for the slow reference interpreter")
        .choices(["compiled", "interpreter"])
        .default("compiled"),
    )
    .addOption(
      new Option(
        "--symmetry <use>",
        "`auto` (default) merges states that differ only by a permutation of members, where that is sound; `off` disables symmetry reduction",
      ).choices(symmetries),
    )
    .option(
      "--profile",
      "report how often each action is enabled and fires, the sizes of variables, and where time is spent",
    )
    .option(
      "--coverage [file.lcov]",
      "report code that is never evaluated or never true; also write LCOV if a .lcov or .info file is given",
    )
    .option(
      "--trace <what>",
      "how to print counterexamples: `changes` (default), `full` states, or a range of steps N-M",
      parseTraceOption,
      {
        full: false,
      },
    )
    .option("--trace-out <file>", "save the counterexample in ITF format (.itf.json)")
    .option(
      "--replay <file>",
      "replay a saved counterexample; exit 0 if it still reproduces, 1 if it is stale (pass the model's path if it has moved)",
    )
    .option("--dot", "print the state graph of a small model in Graphviz format instead of checking it")
    .option("--as-run", "print the counterexample as a `run` scenario of the model")
    .addOption(
      new Option("--format <which>", "output format of the axiom table, when checking theories").choices(tableFormats),
    )
    .option(
      "--models <folder>",
      "folder of the models that claim the theories being checked (default: models/ next to their folder)",
      collect,
      [],
    )
    .option("--strict", "exit 15 on warnings, such as actions that are never enabled or vacuous implications")
    .option("--watch", "check again whenever an input file changes")
    .option("--json", "print one JSON document instead of text")
    .option("-q, --quiet", "print only violations and errors");
  addReportOptions(addPictureOptions(program))
    .addHelpText("after", `${checkHelp(command)}\n${examplesHelp(command)}\n${exitCodesHelp}`)
    .action((paths: string[], options: Record<string, unknown>) => {
      const flags = {
        profile: false,
        simulate: false,
        asRun: false,
        all: false,
        exact: false,
        continue: false,
        json: false,
        quiet: false,
        strict: false,
      };
      const request: CheckRequest = { args, paths, ...flags, ...(options as Omit<CheckRequest, "args" | "paths">) };
      const given = program.options
        .filter((option) => program.getOptionValueSource(option.attributeName()) === "cli")
        .map((option) => option.name());
      const conflict = validateDiskOptions(request, given);
      if (conflict) {
        work = async (context) => concludeWithErrors(request, context, [conflict]);
        return;
      }
      work = withPictures(options, async (context) => {
        const { scenario, replay } = request;
        if (scenario !== undefined) return (await import("./check/scenario.ts")).checkScenario(request, given, context);
        return replay === undefined ? runCheck(request, context) : replayTrace(request, replay, context);
      });
      if (options.dot) work = async (context) => (await import("./check/dot.ts")).writeDot(request, given, context);
      const local = request.queue === undefined ? undefined : localFlags.find((flag) => given.includes(flag));
      if (local) work = (context) => concludeWithErrors(request, context, [notInQueue(local)], exitCodes.usage);
      if (local || !options.watch) return;
      const once = args.filter((arg) => arg !== "--watch");
      const named = paths.concat(request.replay ?? []);
      work = async (context) => (await import("./check/watch.ts")).checkOnSave(once, named, context);
    });
  let chosen = program;
  for (const [name, subcommand] of declared) {
    const child = configure(program.command(name));
    const alias = subcommandAliases.get(name);
    if (alias) child.alias(alias);
    subcommand?.declare(child, (called) => {
      work = called;
      chosen = child;
    });
  }

  try {
    program.parse(normalizeCoverageOption(args), { from: "user" });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return { kind: "text", text };
    const invoked = program.commands.find((one) => [one.name(), ...one.aliases()].includes(args[0] ?? "")) ?? program;
    return { kind: "error", diagnostic: usageDiagnostic(error, invoked, programs), json: args.includes("--json") };
  }
  if (!work) return { kind: "text", text: program.helpInformation() };
  return { kind: "work", work: withSafeguards(chosen, work), paths: program.processedArgs[0] ?? [] };
}

/**
 * The value of `--coverage` is optional. The next argument is its value only if it ends in `.lcov` or `.info`;
 * otherwise it is a path to check.
 */
function normalizeCoverageOption(args: readonly string[]): string[] {
  return args.map((arg, at) =>
    arg === "--coverage" && !/\.(lcov|info)$/.test(args[at + 1] ?? "") ? "--coverage=" : arg,
  );
}

/** Converts a commander error to a diagnostic. `commands` lists all commands, including `invoked`. */
function usageDiagnostic(error: CommanderError, invoked: Command, commands: readonly Command[]): Diagnostic {
  const message =
    error.message
      .replace(/^error: /, "")
      .replace(/\.$/, "")
      .split("\n")[0] ?? "";
  const invalid = /option '(?:-\w, )?(--\S+).*' argument '(.*)' is invalid\. (.*)/.exec(message);
  if (invalid)
    return {
      rule: "usage",
      message: `invalid value \`${invalid[2]}\` for \`${invalid[1]}\``,
      expected: invalid[3]?.replace(/^(expected|Allowed choices are) /, ""),
    };
  const missingValue = /option '(?:-\w, )?(--\S+) (\S+)' argument missing/.exec(message);
  if (missingValue)
    return { rule: "usage", message: `\`${missingValue[1]}\` needs a value`, expected: missingValue[2] };
  const option = /unknown option '([^'=]*)/.exec(message)?.[1];
  const hint = option === undefined ? undefined : unknownOptionHint(option, invoked, commands);
  return {
    rule: "usage",
    message: message.replace(/'([^']*)'/g, "`$1`"),
    hint: hint ?? `see \`${fullName(invoked)} --help\``,
  };
}

const fullName = (command: Command): string =>
  command.parent ? `${command.parent.name()} ${command.name()}` : command.name();

const flagsOf = (command: Command): readonly string[] =>
  command
    .createHelp()
    .visibleOptions(command)
    .flatMap(({ long, short }) => [long ?? [], short ?? []].flat());

/**
 * Returns a hint for an unknown option. If another command has the option, it is not a typo, so the hint names that
 * command instead of a similar option.
 */
function unknownOptionHint(option: string, invoked: Command, commands: readonly Command[]): string | undefined {
  const owners = commands.filter((one) => flagsOf(one).includes(option)).map((one) => `\`${fullName(one)}\``);
  const name = fullName(invoked);
  if (owners.length > 0) return `it is an option of ${owners.join(", ")}, not of \`${name}\`; see \`${name} --help\``;
  const near = closest(option, flagsOf(invoked));
  return near && `did you mean \`${near}\`?`;
}
