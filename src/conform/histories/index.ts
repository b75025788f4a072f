/** Histories of operations: read, and checked for linearizability. */

export type { Anomaly, Placed, Unplaced } from "./anomaly.ts";
export {
  checkHistory,
  HistoryCheck,
  type HistoryQuestion,
  type HistoryResult,
} from "./check.ts";
export { canonical, type Datum, isFields, isList, shown } from "./datum.ts";
export { type FirstValue, firstValue } from "./first-value.ts";
export { historyOfLines } from "./from-lines.ts";
export { type HistoryFile, type HistoryFormat, readHistory, textOf } from "./history-file.ts";
export { type HistoryInput, prepareHistory } from "./history-input.ts";
export type { Call, History, Operation, OperationEnd } from "./operation.ts";
export { prefixOf } from "./pairing.ts";
export type { PartitionResult } from "./partition.ts";
export type { SequentialObject, Specification } from "./sequential-object.ts";
export { lineSpan } from "./text-lines.ts";
export type { Misfit } from "./timetable.ts";
