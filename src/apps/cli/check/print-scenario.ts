/** Reports the scenarios that run without a search. */

import { explainFinding, formatTrace, type RunResult } from "../../../checker/counterexample/index.ts";
import { givenSettingTexts, type Job } from "../../../checker/driver/index.ts";
import {
  checkOfScenario,
  diagnosticText,
  footnoteLines,
  formatCounterexample,
  omissionNotes,
  scenarioOutcomeText,
  verdictMark,
  violationNotes,
} from "../../../output/report/index.ts";
import type { JudgedScenario } from "../../../runs/scenarios.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { CheckRequest } from "./requests.ts";

/** Reports a scenario that the user has named. With `--trace`, it prints the steps, or the first violation as a counterexample. */
export function reportNamedScenario(scenario: JudgedScenario, request: CheckRequest, context: CommandContext): void {
  const { job, machine, result, checks } = scenario;
  const { paint, print, width } = context;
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
  reportScenario(job, result, request, context);
  const note = finding
    ? !showsTrace && "to see the steps and the cause, add `--trace changes`"
    : !failure && "its steps violate no checked property";
  if (!request.json && !request.quiet) {
    if (note) print(paint.faint(`  ${note}`));
    const notes = omissionNotes(checks).map((text) => ({ text, style: "warning" as const }));
    for (const line of footnoteLines(notes, paint, width)) print(line);
  }
  context.listener?.({ kind: "scenario", job, run: scenario.run });
}

export function reportScenario(
  job: Job,
  result: RunResult,
  { json, quiet }: CheckRequest,
  { print, paint, width }: CommandContext,
): void {
  const { run, failure } = result;
  const check = checkOfScenario(job, result);
  if (json || (quiet && !failure)) return;
  if (failure) print(diagnosticText(failure, paint, width));
  const given = givenSettingTexts(job);
  print(
    `${verdictMark([check], paint)} ${job.name}${given.length > 0 ? ` with ${given.join(", ")}` : ""}: run ${run.name} ${scenarioOutcomeText(result)}`,
  );
  for (const line of footnoteLines(violationNotes(result), paint, width)) print(line);
}
