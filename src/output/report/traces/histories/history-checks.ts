/** Builds the list of checks for the `history` command. */
import type { Checked } from "../../checks/checked.ts";
import { fileStyle, type TextStyle, verdictText } from "../../summary/text.ts";
import { historyEvidence, objectTitle, summarizeHistory } from "./history.ts";
import { type HistoryReport, historyOmissions, historyOutcome } from "./history-outcome.ts";

export function historyChecks(report: HistoryReport): readonly Checked[] {
  const { path, object, result, seconds, isolation } = report;
  const subject = { suite: path, name: isolation ?? `linearizable as a ${objectTitle(object)}`, file: path, seconds };
  const outcome = historyOutcome(report);
  if (outcome.verdict === "holds") return [{ ...subject, ...outcome }, ...historyOmissions(report)];
  const operation = result.partitions.find(({ violation }) => violation)?.violation?.operation;
  const place = operation && { file: path, line: operation.lastLine ?? operation.firstLine };
  return [
    { ...subject, ...outcome, place, details: () => historyText(report, fileStyle) },
    ...historyOmissions(report),
  ];
}

export const historyText = (report: HistoryReport, style: TextStyle): string =>
  verdictText(summarizeHistory(report, historyChecks(report)), historyEvidence(report, style), style);
