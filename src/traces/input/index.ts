/**
 * The input layer for logs and histories (docs/reference/formats.md): bytes to lines, lines to JSON records, and a
 * ledger of both.
 */
export { withCheckpoints } from "./checkpoints.ts";
export type { Line } from "./decode.ts";
export { containerOf, decorationOf, stripColours, stripDecoration } from "./decoration.ts";
export { dockerOutput } from "./envelopes.ts";
export { braceBalance, embeddedRecord, isEndOfObject, isTailOfRecord } from "./fragments.ts";
export { envelopeFields, type Interpretation, type JsonFormat, type JsonRecord } from "./json-format.ts";
export { type JsonEntry, readJson } from "./json-records.ts";
export { type InputSummary, Ledger, type SkipCount, skipReasons } from "./ledger.ts";
export { InputError, inputLimits, megabytes, ReadingStopped, recordTooLong, tooDeep } from "./limits.ts";
export { lineSpan, lineText, readLines, readOutput } from "./lines.ts";
export { newerLogProblem } from "./log-version.ts";
export { loggerTimeFields, timeInFields, timeInPrefix } from "./logged-time.ts";
export { exactInteger, isBigInteger, parseTimestamp, showJson } from "./numbers.ts";
export { isObject, type JsonObject, parseJson } from "./parse-json.ts";
export { requireRoomForText } from "./record-memory.ts";
export type { ByteSource, StopCheck } from "./source.ts";
