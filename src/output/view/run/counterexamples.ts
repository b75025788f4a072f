/** Converts findings and scenarios to runs for the web UI, with the same content as their text reports. */

import { explainFinding, type Finding, type RunResult } from "../../../checker/counterexample/index.ts";
import type { Machine } from "../../../checker/interpreter/index.ts";
import { briefExplanation, extentText, remarksOf, scenarioOutcomeText, violationsText } from "../../report/index.ts";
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

export function liveScenario(result: RunResult, machine: Machine): LiveRun {
  const {
    run: { name, span },
    failure,
    trace,
    violations,
  } = result;
  const violates = violationsText(result);
  const title = `run ${name} ${scenarioOutcomeText(result)}${violates && `, and ${violates}`}`;
  const finding = failure && !result.unexpected ? undefined : violations?.[0]?.finding;
  const run = trace ? liveTrace(trace, machine, title) : withoutSteps(title);
  const property = finding?.kind === "violated" ? finding.property : undefined;
  const { message: why, expected, found, hint } = failure ?? {};
  const data: RunData = {
    ...(property ? withFormula(run.data, trace!, property, machine) : run.data),
    kind: "scenario",
    tone: failure && !result.isCut ? "bad" : failure || violates ? "open" : "good",
    place: lineRange(failure?.span ?? span),
    remarks: finding
      ? liveFinding(finding, machine, false).data.remarks
      : labelledLines({ why, expected, found, hint }),
  };
  return { ...run, data };
}

const withoutSteps = (title: string): LiveRun => ({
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
