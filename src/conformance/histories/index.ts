/** Reads operation histories and checks them for linearizability. */

export type { Anomaly, Placed, Unplaced } from "./anomaly.ts";
export {
  checkHistory,
  HistoryCheck,
  type HistoryQuestion,
  type HistoryResult,
} from "./check.ts";
export { canonical, type Datum, datumOf, isFields, jsonOf, shown } from "./datum.ts";
export { type FirstValue, firstValue } from "./first-value.ts";
export { historyOfLines } from "./from-lines.ts";
export { type HistoryFile, readHistory } from "./history-file.ts";
export { type HistoryInput, prepareHistory } from "./history-input.ts";
export { locateViolation } from "./locate-violation.ts";
export { isNilRead } from "./nil-reads.ts";
export type { Call, History, Misfit, Operation, OperationEnd } from "./operation.ts";
export { prefixOf } from "./pairing.ts";
export type { PartitionResult } from "./partition.ts";
export type { HistoryOptions, Reading } from "./reading.ts";
export type { SequentialObject, Specification } from "./sequential-object.ts";
