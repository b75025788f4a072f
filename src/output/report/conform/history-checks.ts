/** Builds the list of checks for the `history` command. */
import type { Checked } from "../checks/checked.ts";
import { createPaint } from "../text/paint.ts";
import { historyText, objectTitle } from "./history.ts";
import { type HistoryAccount, historyOutcome } from "./history-outcome.ts";

export function historyChecks(account: HistoryAccount): readonly Checked[] {
  const { path, object, result, seconds } = account;
  const subject = { suite: path, name: `linearizable as a ${objectTitle(object)}`, file: path, seconds };
  const outcome = historyOutcome(account);
  if (outcome.verdict === "holds") return [{ ...subject, ...outcome }];
  const operation = result.partitions.find(({ violation }) => violation)?.violation?.operation;
  const place = operation && { file: path, line: operation.lastLine ?? operation.firstLine };
  return [{ ...subject, ...outcome, place, details: () => historyText(account, createPaint(false), 100) }];
}
