/** The sections of `--help` that surround the list of options. */
import { subcommands } from "./commands/index.ts";

/** Fits on a screen of 24 lines. */
export function commandsHelp(command: string): string {
  const entries = [...subcommands];
  const lines = entries.flatMap(([name, { group, summary }], at) => [
    ...(group === entries[at - 1]?.[1].group ? [] : [`${group}:`]),
    `  ${name.padEnd(11)}${summary}`,
  ]);
  return [`Usage: ${command} FILE.spec to check a model, or COMMAND [--help]`, ...lines, ""].join("\n");
}

export const checkHelp = (command: string) => `
\`${command} FILE\` checks the configuration \`default\` (or the first one in the file) and runs its
scenarios. The exit code reflects the verdict, and is 1 if an expected violation is not found.
\`--all\` checks every configuration and compares each verdict with its \`expect\` clause.
Subcommand names take precedence over file names: write ./fmt to check a file named fmt.`;

export const examplesHelp = (command: string) => `
Examples:
  ${command} models/raft.spec                               check one model
  ${command} models/two-phase-commit.spec --set Managers=5 --fault crash.total=2
  ${command} models --all                                   check all expected verdicts
  ${command} models/raft.spec --trace-out raft.itf.json     save the counterexample
  ${command} --replay raft.itf.json                         replay a saved counterexample
  ${command} big.spec --disk states/                        search beyond memory; continue with --resume
  ${command} fmt models --check
  ${command} new lock                                       create a starter model, lock.spec
  ${command} explore system.mjs --fault crash=1             check async code
  ${command} compare ./lock                                 check code against its model
  ${command} conform lock.spec run.jsonl                    check a log`;

export const exitCodesHelp = `
Exit codes:
    0  all properties hold, or a replayed counterexample still reproduces
    1  an expectation was not met, a scenario failed, a replayed trace is stale,
       or \`fmt --check\` found an unformatted file
    3  inconclusive: a requested check is undecided
   10  an assumption is false
   11  deadlock
   12  a safety property is violated, or a \`reachable\` is not reached
   13  a liveness property is violated
   14  an assertion failed
   15  there are warnings, and \`--strict\` was given
   70  internal error
   75  model error: value out of range, capacity exceeded, or undefined value read
  130  interrupted
  150  error in an input file
  151  usage error, or a file cannot be read`;
