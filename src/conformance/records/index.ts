/** Reads files of records for a protocol's commands. The libraries of the formats are loaded only by the child process. */
export { decodeInChild } from "./child.ts";
export { type Decoded, isBinaryFormat, isRecordFormat, type RecordFile, recordFormats } from "./record-file.ts";
