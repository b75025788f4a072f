/** The result of `history`, and the one verdict that follows from it. The exit code and every output use that verdict. */
import type { FirstValue, HistoryResult } from "../../../conformance/histories/index.ts";
import type { InputSummary } from "../../../conformance/input/index.ts";
import type { CheckOutcome } from "../checks/checked.ts";

/** A history with its verdict, and what is said about it. */
export interface HistoryAccount {
  readonly path: string;
  readonly object: string;
  /** Begins and ends. */
  readonly events: number;
  readonly result: HistoryResult;
  readonly seconds: number;
  /** What the object may have held at first. */
  readonly firstValue?: FirstValue;
  /** What ended the search, or the explanation of a violation. */
  readonly limit?: string;
  readonly isInterrupted?: boolean;
  /** With errors in the file: the history is the part before this line. */
  readonly cutAt?: number;
  readonly input?: InputSummary;
  /** What was assumed in reading the file. */
  readonly notes?: readonly string[];
}

export function historyOutcome({ result, limit, isInterrupted, cutAt }: HistoryAccount): CheckOutcome {
  if (result.verdict === "violated") {
    const violation = result.partitions.find((partition) => partition.violation)?.violation;
    const culprit = violation ? `${violation.text} by ${violation.operation.client} fits nowhere: ` : "";
    return { verdict: "violated", rule: "rejected-history", reason: `${culprit}the history is not linearizable` };
  }
  if (result.verdict === "unknown")
    return { verdict: "undecided", reason: limit ?? "unfinished", cause: isInterrupted ? "interrupt" : undefined };
  if (cutAt !== undefined)
    return { verdict: "undecided", reason: `only the part before line ${cutAt} was checked, and it has no violation` };
  if (result.partitions.every(({ ends }) => ends === 0))
    return { verdict: "undecided", reason: "no operation completed successfully, so nothing was checked" };
  return { verdict: "holds" };
}

/** The verdict in the words of the search. */
export function historyVerdict(account: HistoryAccount): HistoryResult["verdict"] {
  const { verdict } = historyOutcome(account);
  return verdict === "holds" ? "linearizable" : verdict === "violated" ? verdict : "unknown";
}
