/** Converts findings and scenarios to runs for the web UI, with the same content as their text reports. */

import { explainFinding, type Finding, type RunResult, type Trace } from "../../../checker/counterexample/index.ts";
import type { Machine } from "../../../checker/interpreter/index.ts";
import {
  briefExplanation,
  checkOfScenario,
  extentText,
  remarksOf,
  scenarioOutcomeText,
  verdictTone,
  violationsText,
  violationText,
} from "../../report/index.ts";
import { emptyRun } from "./blank.ts";
import type { LiveRun, RemarkData, RunData } from "./data.ts";
import { withFormula } from "./formula.ts";
import { lineRange } from "./line-ranges.ts";
import { remarksData } from "./remarks.ts";
import { blockedData } from "./state.ts";
import { liveTrace } from "./trace-run.ts";

/** Converts a finding. `again` is the command that reproduces it. */
export function liveFinding(
  finding: Finding,
  machine: Machine,
  shortest: boolean | "doubtful",
  again?: string,
): LiveRun {
  const explanation = explainFinding(finding, machine);
  const brief = briefExplanation(explanation);
  const trace = "trace" in finding ? finding.trace : undefined;
  const failing = finding.kind === "error" ? finding.label : undefined;
  const run = trace
    ? liveTrace(trace, machine, explanation.title, { ...explanation, failing })
    : withoutSteps(explanation.title);
  const property = finding.kind === "violated" || finding.kind === "liveness" ? finding.property : undefined;
  const data: RunData = {
    ...(trace && property ? withFormula(run.data, trace, property, machine) : run.data),
    kind: explanation.isWitness ? "witness" : "finding",
    tone: explanation.isWitness ? "good" : "bad",
    extent: trace && extentText(explanation, shortest),
    place: explanation.span && lineRange(explanation.span),
    remarks: [
      ...remarksData(remarksOf(brief, machine.model.path)),
      ...labelledLines({ cites: explanation.cites.map(({ texts }) => texts.join(" · ")), again }),
    ],
    blocked: brief.blocked.map(blockedData),
  };
  return { ...run, data };
}

/**
 * Converts a scenario, with each violation at its step. If its lines match several behaviours, a violation in another
 * one than the drawn one follows as a run of its own.
 */
export function liveScenario(result: RunResult, machine: Machine): readonly [LiveRun, ...LiveRun[]] {
  const {
    run: { name, span },
    failure,
    trace,
    violations = [],
  } = result;
  const violates = violationsText(result);
  const title = `run ${name} ${scenarioOutcomeText(result)}${violates && `, and ${violates}`}`;
  const run = trace ? liveTrace(trace, machine, title) : withoutSteps(title);
  const found = violations.flatMap((one) =>
    one.finding && one.kind !== "error" ? { ...one, live: liveFinding(one.finding, machine, false) } : [],
  );
  const drawn = found.filter(({ finding }) => trace && isPrefix(finding!.trace, trace));
  const { message: why, expected, found: actual, hint } = failure ?? {};
  const data: RunData = {
    ...run.data,
    kind: "scenario",
    tone: verdictTone([checkOfScenario({ name, path: machine.model.path }, result)]),
    place: lineRange(failure?.span ?? span),
    remarks: result.unexpected && drawn.length > 0 ? [] : labelledLines({ why, expected, found: actual, hint }),
    steps: run.data.steps.map((step, at) => {
      const own = drawn.filter((one) => one.step === at);
      const changes = [...step.changes, ...own.map((one) => `✗ ${violationText(one)}`)];
      return own.length === 0 ? step : { ...step, changes, violations: own.map(({ live }) => live.data) };
    }),
  };
  return [{ ...run, data }, ...found.filter((one) => !drawn.includes(one)).map(({ live }) => live)];
}

const isPrefix = (prefix: Trace, { initial, steps }: Trace): boolean =>
  prefix.initial === initial && prefix.steps.every((step, at) => step === steps[at]);

export const withoutSteps = (title: string): LiveRun => ({
  data: { ...emptyRun, title },
  watch: () => ({ values: [] }),
  decisions: () => [],
  alternatives: () => ({ instead: [], blocked: [] }),
});

/** Builds one remark for each label that has any text. */
export const labelledLines = (
  texts: Readonly<Record<string, string | readonly string[] | undefined>>,
): readonly RemarkData[] =>
  Object.entries(texts)
    .map(([label, lines = []]) => ({ label, lines: [lines].flat() }))
    .filter(({ lines }) => lines.length > 0);
