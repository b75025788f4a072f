/**
 * What clients did to a shared object: for each operation what was asked, what came back, and when it began and ended. Readers
 * of logs make operations, objects say what they mean, and the search asks whether one order explains them all.
 */
import type { Datum } from "./datum.ts";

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
  /** The result repeats the argument, as Jepsen's does where there is none. */
  readonly isEchoed?: boolean;
  readonly outcome: OperationEnd;
  /** Places among all events of the history. An operation without an end has `Infinity`. */
  readonly begin: number;
  readonly end: number;
  /** Completed operations with the same chain number take effect in the order in which they are listed, though they overlap. */
  readonly chain?: number;
  /** Lines of the file, for people. */
  readonly firstLine: number;
  readonly lastLine?: number;
}

export interface History {
  readonly operations: readonly Operation[];
  /** Begins and ends that were read. */
  readonly events: number;
}
