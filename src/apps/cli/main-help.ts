/** The two help texts of the main command, which list the subcommands as well as the options for checking a model. */
import { type Command, Help } from "commander";
import { subcommands } from "./commands/index.ts";

/** The text of `--help`. It fits in 40 lines of 80 columns. */
export function shortMainHelp(program: Command, help: Help): string {
  const name = program.name();
  const termWidth = help.longestOptionTermLength(program, help);
  const options = help
    .visibleOptions(program)
    .filter(({ long }) => long !== "--help-all")
    .map(({ flags, description }) => help.formatItem(flags, termWidth, description, help));
  return paragraphs(
    `Usage: ${help.commandUsage(program)}`,
    `${wrap(program.description(), help)}\nTo start: ${name} new lock && ${name} lock.spec`,
    ["Common options for checking a model:", ...options].join("\n"),
    commandsHelp(),
    wrap(
      "`COMMAND --help` describes a command.\n`--help-all` lists all options, such as --grow and --mutate, and exit codes.",
      help,
    ),
  );
}

/** The text of `--help-all`. */
export const fullMainHelp = (program: Command, help: Help): string =>
  paragraphs(
    Help.prototype.formatHelp.call(help, program, help).trimEnd(),
    wrap(checkHelp(program.name()), help),
    commandsHelp(),
    examplesHelp(program.name()),
    exitCodesHelp,
  );

const paragraphs = (...texts: readonly string[]): string => `${texts.join("\n\n")}\n`;

const wrap = (text: string, help: Help): string => help.boxWrap(text, help.helpWidth!);

function commandsHelp(): string {
  const entries = [...subcommands];
  const lines = entries.flatMap(([name, { group, summary }], at) => [
    ...(group === entries[at - 1]?.[1].group ? [] : [`${group}:`]),
    `  ${name.padEnd(11)}${summary}`,
  ]);
  return lines.join("\n");
}

const checkHelp = (command: string): string =>
  `\`${command} FILE\` checks the configuration \`default\` (or the first one in the file) and runs its scenarios. ` +
  "The exit code reflects the verdict, and is 1 if an expected violation is not found. " +
  "`--all` checks every configuration and compares each verdict with its `expect` clause. " +
  "Command names take precedence over file names: write ./fmt to check a file named fmt.";

const examples: readonly (readonly [purpose: string, args: string])[] = [
  ["check one model", "models/raft.spec"],
  ["override a parameter and a fault budget", "models/two-phase-commit.spec -s Managers=5 -f crash.total=2"],
  ["check all expected verdicts", "models --all"],
  ["save the counterexample", "models/raft.spec --trace-out raft.itf.json"],
  ["replay a saved counterexample", "--replay raft.itf.json"],
  ["search beyond memory; continue with --resume", "big.spec --disk states/"],
  ["list the models that are not formatted", "fmt models --check"],
  ["create a starter model, lock.spec", "new lock"],
  ["check async code", "explore system.mjs --fault crash=1"],
  ["check code against its model", "compare ./lock"],
  ["check a log", "conform lock.spec run.jsonl"],
];

const examplesHelp = (command: string): string =>
  ["Examples:", ...examples.map(([purpose, args]) => `  # ${purpose}\n  ${command} ${args}`)].join("\n");

const exitCodesHelp = `Exit codes:
    0  all properties hold
    1  an expectation was not met, a scenario failed,
       or \`fmt --check\` found an unformatted file
    3  inconclusive: a requested check is undecided
   10  an assumption is false
   11  deadlock
   12  a safety property is violated, or a \`reachable\` is not reached
   13  a liveness property is violated
   14  an assertion failed
   15  there is a warning, or advice in a strict check
   70  internal error
   75  model error: value out of range, capacity exceeded, undefined value read
  130  interrupted
  150  error in an input file
  151  usage error, or a file cannot be read`;
