/** Reports the scenarios that run without a search. */

import { explainFinding, formatTrace, type RunResult } from "../../../checker/counterexample/index.ts";
import { givenSettingTexts, type Job, judgeScenario, type SelectedScenario } from "../../../checker/driver/index.ts";
import { createMachine } from "../../../checker/interpreter/index.ts";
import {
  type Checked,
  checkOfScenario,
  diagnosticText,
  footnoteLines,
  formatCounterexample,
  omissionNotes,
  omissionsOfScenario,
  scenarioOutcomeText,
  verdictMark,
  violationNotes,
} from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { CheckRequest } from "./requests.ts";

/** Runs a scenario that the user has named. With `--trace`, it prints the steps, or the first violation as a counterexample. */
export function runNamedScenario(
  selected: SelectedScenario,
  request: CheckRequest,
  context: CommandContext,
): { readonly checks: readonly Checked[]; readonly result: RunResult } {
  const { job } = selected;
  const { paint, print, width } = context;
  const machine = createMachine(job.model);
  const result = judgeScenario(selected, machine);
  const finding = result.violations?.[0]?.finding;
  const showsTrace = request.given.trace !== undefined;
  const { trace, run, failure } = result;
  if (trace && showsTrace && !request.json) {
    const heading = { title: `run ${run.name}`, span: run.span, isWitness: !failure, steps: trace.steps.length };
    const explanation = finding
      ? explainFinding(finding, machine)
      : { ...heading, formattedTrace: formatTrace(trace, machine), cites: [], blocked: [] };
    const options = { width, paint, trace: request.trace, shortest: false, path: job.path };
    print(`${formatCounterexample(explanation, options)}\n`);
  }
  const check = reportScenario(job, result, request, context);
  const note = finding
    ? !showsTrace && "to see the steps and the cause, add `--trace changes`"
    : !failure && "its steps violate no checked property";
  const omitted = omissionsOfScenario(job, result);
  if (!request.json && !request.quiet) {
    if (note) print(paint.faint(`  ${note}`));
    const notes = omissionNotes(omitted).map((text) => ({ text, style: "warning" as const }));
    for (const line of footnoteLines(notes, paint, width)) print(line);
  }
  context.listener?.({ kind: "scenario", ...selected });
  return { checks: [check, ...omitted], result };
}

export function reportScenario(
  job: Job,
  result: RunResult,
  { json, quiet }: CheckRequest,
  { print, paint, width }: CommandContext,
): Checked {
  const { run, failure } = result;
  const check = checkOfScenario(job, result);
  if (json || (quiet && !failure)) return check;
  if (failure) print(diagnosticText(failure, paint, width));
  const given = givenSettingTexts(job);
  print(
    `${verdictMark([check], paint)} ${job.name}${given.length > 0 ? ` with ${given.join(", ")}` : ""}: run ${run.name} ${scenarioOutcomeText(result)}`,
  );
  for (const line of footnoteLines(violationNotes(result), paint, width)) print(line);
  return check;
}
