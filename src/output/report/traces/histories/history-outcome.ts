/** The result of `history`, and the one verdict that follows from it. The exit code and every output use that verdict. */

import type { Diagnostic } from "../../../../base/source/index.ts";
import {
  type HistoryResult,
  type InferredInitialValue,
  type Isolation,
  isWeakIsolation,
} from "../../../../traces/histories/index.ts";
import type { InputSummary } from "../../../../traces/input/index.ts";
import { type Checked, type CheckOutcome, lineOf, omissions } from "../../checks/checked.ts";
import type { Warning } from "../../checks/warnings.ts";
import { plural } from "../../text/numbers.ts";
import { skippedLines } from "../logs/skipped-lines.ts";
import { anomalyTitle, isolationTitles } from "./isolation-anomaly.ts";

/** The result of checking a history, with everything that the reports need. */
export interface HistoryReport {
  readonly path: string;
  readonly object: string;
  /** The level that was asked for, if any. */
  readonly isolation?: Isolation;
  /** What gave the result: the dependency graph, or the linearization search (the default). */
  readonly method?: "graph" | "search";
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
  /** The number of pairs of operations whose order equal timestamps leave open. */
  readonly ties?: number | undefined;
  /** Assumptions made while reading the file. */
  readonly notes?: readonly string[];
  /** What was not checked, although it may matter. */
  readonly warnings?: readonly Diagnostic[];
  /** The same, where no flag can accept it. These leave the history undecided. */
  readonly doubts?: readonly Diagnostic[];
  /** The warnings about the history or its object that fail the run. */
  readonly failing?: readonly Warning[];
}

export function historyOutcome({
  result,
  limit,
  isInterrupted,
  cutAt,
  isolation,
  doubts: [doubt] = [],
}: HistoryReport): CheckOutcome {
  if (result.verdict === "violated") {
    const partition = result.partitions.find(({ violation }) => violation);
    const { violation, anomaly } = partition ?? {};
    const claim = `the history ${isolation ? `violates ${isolationTitles[isolation]}` : "is not linearizable"}`;
    const culprit = violation
      ? `${violation.text} by ${violation.operation.client} has no valid linearization point, so `
      : "";
    const reason = partition && anomaly ? `${claim} (${anomalyTitle(anomaly, partition)})` : culprit + claim;
    return { verdict: "violated", rule: "rejected-history", reason };
  }
  if (result.verdict === "unknown")
    return { verdict: "undecided", reason: limit ?? "unfinished", cause: isInterrupted ? "interrupt" : undefined };
  if (cutAt !== undefined)
    return { verdict: "undecided", reason: `only the part before line ${cutAt} was checked, and it has no violation` };
  if (result.partitions.every(({ ends }) => ends === 0))
    return { verdict: "undecided", reason: "no operation completed successfully, so nothing was checked" };
  if (!doubt) return { verdict: "holds" };
  return { verdict: "undecided", reason: `line ${lineOf(doubt.span!)}: ${doubt.message}; ${doubt.hint}` };
}

/** Returns the same verdict, using the verdict names of the linearizability search. */
export function historyVerdict(report: HistoryReport): HistoryResult["verdict"] {
  const { verdict } = historyOutcome(report);
  return verdict === "holds" && !report.failing?.length ? "linearizable" : verdict === "violated" ? verdict : "unknown";
}

/** The name of a verdict in JSON. A history that satisfies a weaker level need not be linearizable. */
export const verdictName = (verdict: HistoryResult["verdict"], { isolation }: HistoryReport) =>
  verdict === "linearizable" && isWeakIsolation(isolation) ? "holds" : verdict;

export const historyOmissions = ({ path, input, result, ties = 0 }: HistoryReport): readonly Checked[] =>
  omissions({ suite: path, file: path }, [
    input && skippedLines(input),
    ties > 0 &&
      result.verdict === "linearizable" && [
        `the order of ${plural(ties, "pair")} of operations`,
        "one completes at the very time at which the other is invoked, which can hide a violation; record a shared counter or a finer clock",
      ],
  ]);
