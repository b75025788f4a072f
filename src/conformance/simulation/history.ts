/** Checks the client history of a run for linearizability against the object that the protocol declares. */

import type { OperationLine } from "../../base/log/index.ts";
import { assert } from "../../base/support/index.ts";
import {
  checkHistory,
  type HistoryResult,
  historyOfLines,
  type Operation,
  type Specification,
} from "../../traces/histories/index.ts";
import type { ProtocolWarning } from "../compare/index.ts";
import { historyWarnings } from "./history-warnings.ts";

/** An invocation or completion, with its time and its number in the event log. */
export interface TimedOperation {
  readonly line: OperationLine;
  readonly at: number;
  readonly eventNumber: number;
}

/** More than any run of the bundled protocols has needed. A stack or a list may need more. */
const maxConfigurations = 200_000;

export interface HistoryViolation {
  readonly why: string;
  readonly result: HistoryResult;
  /** The time of the completion that cannot be linearized. */
  readonly at: number;
  /** The event numbers of that operation's invocation and completion. */
  readonly about: readonly number[];
}

export function checkOperations(
  specification: Specification,
  operations: readonly TimedOperation[],
  warn?: (warning: ProtocolWarning) => void,
): HistoryViolation | HistoryResult["verdict"] {
  const history = historyOfLines(operations.map(({ line }) => line));
  const object = specification.objectFor(history.operations);
  assert(typeof object !== "string", "a loaded object has a valid initial state");
  if (warn) for (const warning of historyWarnings(history, object, operations.length)) warn(warning);
  const result = checkHistory(history.operations, { object, maxConfigurations });
  const violationOf = ({ firstLine, lastLine = firstLine }: Operation, why: string): HistoryViolation => {
    const [begin, end] = [operations[firstLine - 1]!, operations[lastLine - 1]!];
    return { why, result, at: end.at, about: [begin.eventNumber, end.eventNumber] };
  };
  const [invalid] = result.misfits;
  if (invalid) return violationOf(invalid.operation, invalid.problem);
  const anomaly = result.partitions.find(({ violation }) => violation)?.violation;
  if (!anomaly) return result.verdict;
  const { operation } = anomaly;
  return violationOf(operation, `no order of the operations explains ${anomaly.text} by ${operation.client}`);
}
