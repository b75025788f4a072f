/** What the clients of a run have seen, held against the object that the protocol says it is. */

import type { OperationLine } from "../../base/log/index.ts";
import { assert } from "../../base/source/index.ts";
import {
  checkHistory,
  type HistoryResult,
  historyOfLines,
  type Operation,
  type Specification,
} from "../histories/index.ts";

/** An operation that began or ended, and which occurrence that was. */
export interface TimedOperation {
  readonly line: OperationLine;
  readonly at: number;
  readonly occurrence: number;
}

/** More than a run of the package's protocols has needed; a stack or a list may need more. */
const mostConfigurations = 200_000;

export interface HistoryFault {
  readonly why: string;
  readonly result: HistoryResult;
  /** When the answer came that no order explains. */
  readonly at: number;
  /** Where that operation began and ended. */
  readonly about: readonly number[];
}

export function judgeOperations(
  specification: Specification,
  operations: readonly TimedOperation[],
): HistoryFault | HistoryResult["verdict"] {
  const history = historyOfLines(operations.map(({ line }) => line));
  const object = specification.objectFor(history.operations);
  assert(typeof object !== "string", "an object that was loaded can begin");
  const result = checkHistory(history.operations, { object, maxConfigurations: mostConfigurations });
  const faultOf = ({ firstLine, lastLine = firstLine }: Operation, why: string): HistoryFault => {
    const [begin, end] = [operations[firstLine - 1]!, operations[lastLine - 1]!];
    return { why, result, at: end.at, about: [begin.occurrence, end.occurrence] };
  };
  const [misfit] = result.misfits;
  if (misfit) return faultOf(misfit.operation, misfit.problem);
  const anomaly = result.partitions.find(({ violation }) => violation)?.violation;
  if (!anomaly) return result.verdict;
  const { operation } = anomaly;
  return faultOf(operation, `no order of the operations explains ${anomaly.text} by ${operation.client}`);
}
