/** `--as-run`: prints traces as scenarios. The standard output has nothing else, so that it can be appended to the model. */

import { asRun, type Finding, isWitness } from "../../../checker/counterexample/index.ts";
import { configurationsOf, declaredScenarios, type Job, scenarioFor } from "../../../checker/driver/index.ts";
import type { Machine } from "../../../checker/interpreter/index.ts";
import { printable } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { CheckRequest } from "./requests.ts";

/** With `--as-run`, returns a context that prints to the standard error. */
export function contextForScenarios({ asRun, json }: CheckRequest, context: CommandContext): CommandContext {
  if (!asRun || json) return context;
  const print = (text: string): void => context.host.errors.write(`${text}\n`);
  return { ...context, print, printLine: (line) => print(printable(line)) };
}

/** Prints the trace of a finding, if it has one. `printed` has the scenarios so far, whose names must not be used again. */
export function printAsRun(
  finding: Finding,
  job: Job,
  machine: Machine,
  printed: Set<string>,
  { host }: CommandContext,
  base = nameOf(finding),
): void {
  if (!("trace" in finding) || !finding.trace) return;
  const model = job.model.name;
  const isTaken = (name: string): boolean =>
    printed.has(`${model}.${name}`) ||
    [...declaredScenarios(job), ...configurationsOf(job)].some((one) => one.name === name);
  let name = base;
  for (let number = 2; isTaken(name); number++) name = `${base}${number}`;
  const { source } = job.program().units.at(-1)!.name.span;
  if (printed.size === 0 && !source.text.endsWith("\n")) host.output.write("\n");
  printed.add(`${model}.${name}`);
  if (job.program().units.at(-1)?.name.text !== model) host.output.write(`// belongs to the model ${model}\n`);
  // A step that fails has no successor state, so the trace ends just before it.
  const failing = finding.kind === "error" ? finding.label : undefined;
  const { heading, declarations } = scenarioFor(name, finding, job, printed);
  host.output.write(declarations + asRun(finding.trace, machine, heading, failing));
}

/** Returns a name such as `violatesAgreement`. */
function nameOf(finding: Finding): string {
  if (finding.kind === "deadlock") return "deadlocks";
  if (finding.kind === "error") return finding.failure.kind === "assertion" ? "failsAssertion" : "beforeModelError";
  const { name } = finding.property;
  return `${isWitness(finding) ? "reaches" : "violates"}${name.replaceAll(".", "")}`;
}
