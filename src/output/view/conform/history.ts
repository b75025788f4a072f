/**
 * Converts a history to a run for the web UI, with one lane per client and one step per invocation or response, up to
 * the response that cannot be linearized.
 */
import { isWeakIsolation, type PartitionResult } from "../../../traces/histories/index.ts";
import { plural } from "../../report/index.ts";
import {
  anomalyContent,
  anomalyReasons,
  type HistoryReport,
  hintOf,
  historyChecks,
  maxSections,
  sectionOf,
  summarizeHistory,
} from "../../report/traces/index.ts";
import { emptyResult, emptyRun, emptyStep, startStep, withLanes } from "../run/blank.ts";
import { labelledLines } from "../run/counterexamples.ts";
import type { RemarkData, ResultData, RunData, StepData } from "../run/data.ts";
import { summaryData } from "../run/summary.ts";

export function historyData(report: HistoryReport): ResultData {
  const { path, result } = report;
  // A run shows the hint.
  const verdict = summaryData({ ...summarizeHistory(report, historyChecks(report)), next: [] });
  const hint = hintOf(report);
  const violated = result.partitions.find(({ violation }) => violation);
  const all = violated
    ? [violated]
    : result.partitions.filter(({ outcome, order }) => outcome === "explained" && order.length > 0);
  const left = all.length - maxSections;
  return {
    ...emptyResult,
    name: path,
    ...verdict,
    notes: [...verdict.notes, ...(left > 0 ? [{ text: `${plural(left, "more key")} not drawn` }] : [])],
    runs: all.slice(0, maxSections).map((partition) => runOf(partition, report, hint)),
  };
}

function runOf(partition: PartitionResult, { object, isolation }: HistoryReport, hint: string | undefined): RunData {
  const { violation, anomaly } = partition;
  const [order, claim] = isWeakIsolation(isolation)
    ? ["commit order", "has a valid commit order"]
    : ["linearization", "is linearizable"];
  const { title, bars, note } = sectionOf(partition);
  const events = bars
    .flatMap((bar) => [
      { bar, time: bar.operation.begin, isAnswer: false },
      ...(bar.operation.outcome === "pending" ? [] : [{ bar, time: bar.operation.end, isAnswer: true }]),
    ])
    .filter(({ time }) => !violation || anomaly || time <= violation.operation.end)
    .sort((a, b) => a.time - b.time);
  const stepOf = (bar: (typeof bars)[number], isResponse: boolean) =>
    events.findIndex((event) => event.bar === bar && event.isAnswer === isResponse) + 1;
  // An operation that has returned has taken effect, and so has everything before it in the linearization.
  let happened = (bars[0]?.place ?? 0) - 1;
  const stateNow = () => {
    const value = violation?.order[happened]?.state;
    return { groups: value === undefined ? [] : [{ owner: "", values: [{ name: object, value }] }], inFlight: [] };
  };
  const steps: StepData[] = [{ ...startStep, state: stateNow() }];
  for (const { bar, isAnswer: isResponse } of events) {
    const { operation, text, place, role } = bar;
    if (isResponse) happened = Math.max(happened, place ?? happened);
    steps.push({
      ...emptyStep,
      label: String(isResponse ? operation.lastLine : operation.firstLine),
      process: operation.client,
      action: isResponse
        ? `${text}${operation.outcome === "fail" ? " (aborted)" : ""}`
        : `calls ${text.split(anomaly ? ":" : " → ")[0]}`,
      fails: (isResponse && role === "failed") || undefined,
      changes: isResponse && place !== undefined ? [`position ${place + 1} in the ${order}`] : [],
      state: stateNow(),
    });
  }
  return withLanes({
    ...emptyRun,
    ...(!violation && { kind: "witness", tone: "good" }),
    title: anomaly
      ? title
      : violation
        ? `${violation.text} cannot be linearized`
        : `${title || "the history"} ${claim}`,
    extent: ["steps labelled by line number", note].filter(Boolean).join(", "),
    steps,
    operations: bars.map((bar) => ({
      client: bar.operation.client,
      text: bar.text,
      begin: stepOf(bar, false),
      end: stepOf(bar, true) || undefined,
      order: bar.place === undefined ? undefined : bar.place + 1,
      fails: bar.role === "failed" || undefined,
    })),
    remarks: remarksOn(partition, hint),
  });
}

function remarksOn(partition: PartitionResult, hint: string | undefined): readonly RemarkData[] {
  const { anomaly } = partition;
  if (anomaly) {
    const where = anomaly.transactions.map(({ name, text }) => `${name}: ${text}`);
    return labelledLines({ [anomaly.reason ? "why" : "cycle"]: anomalyReasons(anomaly), where, hint });
  }
  if (!partition.violation) return [];
  const { fails, stale, note, or, open, hindered } = anomalyContent(partition, partition.violation);
  const reasons = hindered.map(
    ({ operation, text, reasons }) => `${text} by ${operation.client}: ${reasons.join("; ")}`,
  );
  return labelledLines({ fails, stale, note, or, open: [open, ...reasons], hint });
}
