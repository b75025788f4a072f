/** Converts the result of checking logs key by key to web UI data, with one run for the example of each cause. */

import type { FailureGroup, KeyMove } from "../../../traces/logs/keys/index.ts";
import {
  exampleHints,
  exampleReasons,
  exampleSteps,
  furthestTitle,
  groupTitle,
  type KeysReport,
  keysChecks,
  logsName,
  summarizeKeys,
  timeSuffix,
  warningsOfKeys,
} from "../../report/traces/index.ts";
import { emptyResult, emptyStep } from "../run/blank.ts";
import { labelledLines } from "../run/counterexamples.ts";
import type { ResultData, RunData, StepData } from "../run/data.ts";
import { lineRange } from "../run/line-ranges.ts";
import { summaryData } from "../run/summary.ts";
import { liveTrace } from "../run/trace-run.ts";
import { checkData, warningData } from "./log.ts";

const maxOtherKeys = 10;

export function keysData(report: KeysReport): ResultData {
  const { fitted, results } = report.conformance;
  const checks = keysChecks(report);
  return {
    ...emptyResult,
    name: logsName(report.paths),
    path: fitted.whole.path,
    ...summaryData(summarizeKeys(report, { verbose: true })),
    warnings: warningsOfKeys(report).map(warningData),
    asked: checks.map(checkData),
    runs: [
      ...results.failures.map((group) => exampleRun(report, group, groupTitle(report, group), "bad")),
      ...results.furthestFailures.map((group) => exampleRun(report, group, furthestTitle(report, group), "open")),
    ],
  };
}

function exampleRun(report: KeysReport, group: FailureGroup, title: string, tone: RunData["tone"]): RunData {
  const { key, failure } = group.example;
  const { search, from, blocked, event } = failure;
  const { machine } = search.model;
  const [first, ...rest] = search.pathTo(from);
  const taken = rest.flatMap(({ via }) => via!.steps.map((step) => ({ step, line: (via as KeyMove).event?.line })));
  const trace = { model: machine.model, initial: first!.state, steps: taken.map(({ step }) => step) };
  const { data } = liveTrace(trace, machine, title);
  const logged = exampleSteps(report, group);
  const place = group.cause.span && lineRange(group.cause.span);
  const failing: StepData = {
    ...emptyStep,
    label: failure.overdue?.isAtEnd ? "–" : String(event.line),
    process: search.model.moves.context.matcher.member(blocked.node) || "–",
    action: failure.overdue?.isAtEnd ? "the log ends" : logged.at(-1)!.action,
    fails: true,
    places: blocked.source ? [lineRange(blocked.source)] : [],
    state: data.steps.at(-1)!.state,
  };
  const others = [...group.keys.keys()].filter((other) => other !== key);
  const listed = others.length > maxOtherKeys ? [...others.slice(0, maxOtherKeys), "… (--json lists all)"] : others;
  return {
    ...data,
    kind: "finding",
    tone,
    place,
    extent: `${report.conformance.log.hasKeys ? `key ${key}, ` : ""}steps labelled by log line`,
    steps: [
      ...data.steps.map((step, at) => (at === 0 ? step : { ...step, label: String(taken[at - 1]!.line ?? "–") })),
      failing,
    ],
    remarks: [
      { label: "fails", lines: exampleReasons(group, Infinity).map((line) => line.trim()), place },
      ...labelledLines({
        log: logged.flatMap(({ action, file, line, time }) =>
          file === undefined ? [] : `${file}:${line}${timeSuffix(time)}  ${action}`,
        ),
        hint: exampleHints(report, group),
        also: listed.length > 0 ? listed.join(", ") : undefined,
      }),
    ],
  };
}
