/**
 * What clients did to a shared object: for each operation what was asked, what came back, and when it began and ended. Readers
 * of logs make operations, objects say what they mean, and the search asks whether one order explains them all.
 */
import type { Datum, Fields } from "./datum.ts";

/** What was asked for: `{ name: "cas", key: "x", expected: 1, value: 2 }`. */
export interface Call {
  readonly name: string;
  readonly key?: Datum;
  readonly value?: Datum;
  readonly expected?: Datum;
  /** Arguments with other names. */
  readonly more?: { readonly [name: string]: Datum };
}

/**
 * `ok`: it happened, with this result. `fail`: it did not happen and never will. `pending`: nobody knows; it may have
 * happened at any time after it began, or never.
 */
export type OperationEnd = "ok" | "fail" | "pending";

export interface Operation {
  readonly client: string;
  readonly call: Call;
  readonly result?: Datum;
  /** The result as it was logged, if it is a record with a `kind` other than the two standard ones. `result` is it without the `kind`. */
  readonly taggedResult?: Fields;
  /** It is in one of Jepsen's formats, where a completion without a result repeats the argument. */
  readonly isJepsen?: boolean;
  readonly outcome: OperationEnd;
  /** Places among all events of the history. An operation without an end has `Infinity`. */
  readonly begin: number;
  readonly end: number;
  /** Completed operations with the same chain number take effect in the order in which they are listed, though they overlap. */
  readonly chain?: number;
  /** The timestamps of its invocation and completion, and their `:index` in Jepsen's formats. */
  readonly beginTime?: Time;
  readonly endTime?: Time;
  readonly beginIndex?: number;
  readonly endIndex?: number;
  /** Lines of the file, for people. */
  readonly firstLine: number;
  readonly lastLine?: number;
}

/** In any unit. `<` compares numbers with bigints exactly. */
export type Time = number | bigint;

/** Why an operation cannot be checked. */
export interface Problem {
  readonly problem: string;
  readonly hint?: string;
  /** The problem is in the completion, not in the invocation. */
  readonly isInResult?: boolean;
}

/** An operation that cannot be checked. */
export interface Misfit extends Problem {
  readonly operation: Operation;
}

export interface History {
  readonly operations: readonly Operation[];
  /** Begins and ends that were read. */
  readonly events: number;
}
