/** Reads operation histories and checks them for linearizability. */

export { type Anomaly, staleReadText } from "./anomaly.ts";
export {
  checkHistory,
  HistoryCheck,
  type HistoryCheckOptions,
  type HistoryResult,
} from "./check.ts";
export { canonical, type Datum, datumOf, formatDatum, isFields, jsonOf } from "./datum.ts";
export { historyOfLines } from "./from-lines.ts";
export { guessedFieldOf } from "./guessed-results.ts";
export { readHistory } from "./history-file.ts";
export { type HistoryInput, prepareHistory, withoutOptionalResults } from "./history-input.ts";
export { type InferredInitialValue, inferInitialValue } from "./initial-value.ts";
export type { HistoryOptions, InterpretedHistory } from "./interpret.ts";
export { type Isolation, type IsolationAnomaly, isolationLevels, isWeakIsolation } from "./isolation-levels.ts";
export { locateViolation } from "./locate-violation.ts";
export { mixedTypes } from "./mixed-types.ts";
export { isNilRead } from "./nil-reads.ts";
export type { Call, History, Operation } from "./operation.ts";
export { prefixOf } from "./pairing.ts";
export type { PartitionResult } from "./partition.ts";
export type { SequentialObject, Specification } from "./sequential-object.ts";
export { hasOverlapInSession, withSessionChains } from "./sessions.ts";
export { withoutRealTime } from "./time-order.ts";
