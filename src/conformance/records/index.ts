/** Reads files of records for a protocol's commands. The libraries of the formats are loaded only by the child process. */
export { decodeInChild } from "./child.ts";
export { isBinaryFormat, isRecordFormat, recordFormats } from "./record-file.ts";
