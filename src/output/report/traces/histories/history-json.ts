/** The result of `history` as plain data, with an entry for each key. `--json` prints it, and MCP selects from it. */

import { jsonOf, type Operation, type PartitionResult } from "../../../../traces/histories/index.ts";
import { rounded } from "../../text/numbers.ts";
import { jsonWarning } from "../../verdict/json.ts";
import { skippedLinesJson } from "../logs/skipped-lines.ts";
import { summarizeHistory } from "./history.ts";
import { historyChecks } from "./history-checks.ts";
import { type HistoryReport, historyVerdict, verdictName } from "./history-outcome.ts";

export type HistoryRecord = ReturnType<typeof historyRecord>;

export function historyRecord(report: HistoryReport, wording?: Parameters<typeof summarizeHistory>[2]) {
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
    seconds: rounded(seconds),
    partitions: result.partitions.map((partition) => partitionOf(partition, report)),
    summary: summarizeHistory(report, historyChecks(report), wording),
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
