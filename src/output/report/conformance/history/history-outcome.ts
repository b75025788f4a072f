/** The result of `history`, and the one verdict that follows from it. The exit code and every output use that verdict. */
import type { HistoryResult, InferredInitialValue } from "../../../../conformance/histories/index.ts";
import type { InputSummary } from "../../../../conformance/input/index.ts";
import type { CheckOutcome } from "../../checks/checked.ts";

/** The result of checking a history, with everything that the reports need. */
export interface HistoryReport {
  readonly path: string;
  readonly object: string;
  /** The number of invocations and responses. */
  readonly events: number;
  readonly result: HistoryResult;
  readonly seconds: number;
  /** The initial value that the object may have had. */
  readonly firstValue?: InferredInitialValue;
  /** The limit that stopped the search, or that stopped the explanation of a violation. */
  readonly limit?: string;
  readonly isInterrupted?: boolean;
  /** Set if the file has errors: only the part before this line was checked. */
  readonly cutAt?: number;
  readonly input?: InputSummary;
  /** Assumptions made while reading the file. */
  readonly notes?: readonly string[];
}

export function historyOutcome({ result, limit, isInterrupted, cutAt }: HistoryReport): CheckOutcome {
  if (result.verdict === "violated") {
    const violation = result.partitions.find((partition) => partition.violation)?.violation;
    const culprit = violation
      ? `${violation.text} by ${violation.operation.client} has no valid linearization point, so `
      : "";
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

/** Returns the same verdict, using the verdict names of the linearizability search. */
export function historyVerdict(report: HistoryReport): HistoryResult["verdict"] {
  const { verdict } = historyOutcome(report);
  return verdict === "holds" ? "linearizable" : verdict === "violated" ? verdict : "unknown";
}
