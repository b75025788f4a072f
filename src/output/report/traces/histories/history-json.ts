/**
 * Formats the result of a linearizability check as JSON: one result with an entry per key, including the full
 * violation.
 */

import type { Diagnostic } from "../../../../base/source/index.ts";
import { jsonOf, type Operation, type PartitionResult } from "../../../../traces/histories/index.ts";
import { type Conclusion, checkFields } from "../../checks/conclusion.ts";
import { jsonText } from "../../text/escape.ts";
import { jsonDiagnostic, jsonWarning, runWarningFields } from "../../verdict/json.ts";
import { skippedLinesJson } from "../logs/skipped-lines.ts";
import { type HistoryReport, historyVerdict, verdictName } from "./history-outcome.ts";

const historySchema = "lockstep/history/1";

export function historyJson(
  report: HistoryReport | undefined,
  diagnostics: readonly Diagnostic[],
  conclusion: Conclusion,
): string {
  const results = report ? [resultOf(report)] : [];
  const document = {
    schema: historySchema,
    exit: conclusion.exit,
    results,
    diagnostics: diagnostics.map(jsonDiagnostic),
    ...runWarningFields(conclusion),
    ...checkFields(conclusion.checks),
  };
  return `${jsonText(document, 2)}\n`;
}

function resultOf(report: HistoryReport) {
  const { path, object, events, result, seconds, limit, cutAt, firstValue, input, notes = [] } = report;
  return {
    file: path,
    object,
    ...(report.isolation && { isolation: report.isolation }),
    verdict: verdictName(historyVerdict(report), report),
    ...(limit === undefined ? {} : { limit }),
    ...(cutAt === undefined ? {} : { cutAtLine: cutAt }),
    ...(firstValue ? { firstValue: { ...firstValue, value: jsonOf(firstValue.value) } } : {}),
    ...(input ? { input: skippedLinesJson(input) } : {}),
    ...(notes.length > 0 ? { notes } : {}),
    ...(report.warnings?.length ? { warnings: report.warnings.map(jsonWarning) } : {}),
    events,
    operations: result.partitions.reduce((sum, item) => sum + item.operations, 0),
    pending: result.partitions.reduce((sum, item) => sum + item.pending, 0),
    configurations: result.configurations,
    seconds: Math.round(seconds * 1000) / 1000,
    partitions: result.partitions.map((partition) => partitionOf(partition, report)),
  };
}

const verdicts = { explained: "linearizable", unexplainable: "violated", unfinished: "unknown" } as const;

function partitionOf(partition: PartitionResult, report: HistoryReport) {
  const { key, outcome, operations, pending, configurations, reached, ends, violation, anomaly } = partition;
  return {
    ...(key === undefined ? {} : { key: jsonOf(key) }),
    verdict: verdictName(verdicts[outcome], report),
    operations,
    pending,
    configurations,
    explained: reached,
    answers: ends,
    ...(anomaly && {
      anomaly: {
        ...anomaly,
        transactions: anomaly.transactions.map(({ name, operation, text }) => ({
          name,
          ...operationOf(operation, text),
        })),
      },
    }),
    ...(violation
      ? {
          violation: {
            ...operationOf(violation.operation, violation.text),
            exact: violation.exact,
            prefix: violation.order.map((item) => ({
              ...operationOf(item.operation, item.text),
              afterwards: item.state,
            })),
            ...(violation.stale && { stale: violation.stale }),
            states: violation.states,
            open: violation.unplaced.map((item) => ({
              ...operationOf(item.operation, item.text),
              reasons: item.reasons,
            })),
          },
        }
      : {}),
  };
}

function operationOf({ client, firstLine, lastLine, outcome }: Operation, text: string) {
  return {
    client,
    operation: text,
    firstLine,
    ...(outcome === "pending" || lastLine === undefined ? {} : { lastLine }),
  };
}
