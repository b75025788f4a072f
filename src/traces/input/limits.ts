/** Size limits for logs and histories (docs/reference/commands.md), and the errors that abort reading. */
import type { Diagnostic, RuleId } from "../../base/source/index.ts";

const mebibyte = 1024 * 1024;

export const inputLimits = {
  /** The maximum number of bytes in a line, which may hold a whole array of records. */
  lineLength: 256 * mebibyte,
  /** The maximum number of characters in one record. */
  recordLength: 32 * mebibyte,
  /** The share of the heap that one parsed record may take. */
  heapShare: 0.5,
  /** The maximum nesting depth of a record. */
  depth: 500,
  /** The maximum number of bytes from a pipe or from gzip, which need a temporary copy. */
  copiedBytes: 4096 * mebibyte,
  /** Gzip may expand by at most this factor once it has produced `gzipRatioFrom` bytes. */
  gzipRatio: 200,
  gzipRatioFrom: 64 * mebibyte,
} as const;

export const megabytes = (size: number): string => `${Math.round(size / mebibyte)} MB`;

/** An error that rejects the whole input. The message is appended to "cannot read FILE: ". */
export class InputError extends Error {
  override readonly name = "InputError";
  readonly rule: RuleId;
  readonly hint: string | undefined;

  constructor(rule: RuleId, message: string, hint?: string) {
    super(message);
    this.rule = rule;
    this.hint = hint;
  }

  diagnostic(path: string): Diagnostic {
    const { rule, hint } = this;
    return { rule, message: `cannot read \`${path}\`: ${this.message}`, ...(hint === undefined ? {} : { hint }) };
  }
}

/** A time limit or an interrupt ended the reading. The message is the reason. */
export class ReadingStopped extends Error {
  override readonly name = "ReadingStopped";
}

export const lineTooLong = (line: number): InputError =>
  new InputError(
    "input-limit",
    `line ${line} is longer than the limit of ${megabytes(inputLimits.lineLength)}`,
    "write one record per line",
  );

export const recordTooLong = (line: number): InputError =>
  new InputError(
    "input-limit",
    `the record at line ${line} is longer than the limit of ${megabytes(inputLimits.recordLength)}`,
    "check for a missing closing bracket, or log smaller values",
  );

export const tooDeep = (line: number): InputError =>
  new InputError(
    "input-limit",
    `the record at line ${line} is nested deeper than the limit of ${inputLimits.depth} levels`,
    "check for missing closing brackets, or log flatter values",
  );
