/** Reports the scenarios that run without a search. */

import { againLine, shellQuote } from "../../../base/options/index.ts";
import { explainFinding, formatTrace, type RunResult } from "../../../checker/counterexample/index.ts";
import type { Job } from "../../../checker/driver/index.ts";
import { type Checked, diagnosticText, formatCounterexample, summarizeScenario } from "../../../output/report/index.ts";
import type { JudgedScenario } from "../../../runs/scenarios.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { CheckRequest } from "./requests.ts";

/** Reports a scenario that the user has named. With `--trace`, it prints the steps, or the first violation as a counterexample. */
export function reportNamedScenario(scenario: JudgedScenario, request: CheckRequest, context: CommandContext): void {
  const { job, machine, result, checks } = scenario;
  const finding = result.violations?.[0]?.finding;
  const showsTrace = request.given.trace !== undefined;
  const { trace, run, failure } = result;
  const traces: string[] = [];
  if (trace && showsTrace && !request.json) {
    const heading = { title: `run ${run.name}`, span: run.span, isWitness: !failure, steps: trace.steps.length };
    const explanation = finding
      ? explainFinding(finding, machine)
      : { ...heading, formattedTrace: formatTrace(trace, machine), cites: [], blocked: [] };
    traces.push(
      formatCounterexample(explanation, { ...context, trace: request.trace, shortest: false, path: job.path }),
    );
  }
  const advice = finding && !showsTrace && "to see the steps and the cause, add `--trace changes`";
  reportScenario(job, result, checks, request, context, traces, advice);
  context.listener?.({ kind: "scenario", job, run: scenario.run });
}

export function reportScenario(
  job: Job,
  result: RunResult,
  checks: readonly Checked[],
  request: CheckRequest,
  context: CommandContext,
  traces: readonly string[] = [],
  advice?: string | false,
): void {
  const { run, failure } = result;
  if (request.json || (request.quiet && !failure && traces.length === 0)) return;
  const { paint, width, host } = context;
  const { set, fault, model } = request;
  const config = request.config?.length ? job.configuration.name : undefined;
  const again = `${againLine(host.command, "check", [job.path], { set, fault, config, model: model && job.model.name })} --scenario ${shellQuote(run.name)}`;
  const summary = summarizeScenario(job, result, checks, { verbose: request.verbose, next: [advice], again });
  context.verdicts.print(context, summary, { traces, details: failure ? [diagnosticText(failure, paint, width)] : [] });
}
