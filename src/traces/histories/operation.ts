/**
 * Types for operations on a shared object: each has a call, a result, and invocation and completion positions. The
 * readers produce operations, sequential objects define their meaning, and the search looks for one order that explains
 * them all.
 */
import type { Datum, Fields } from "./datum.ts";

/** The name and arguments of an operation: `{ name: "cas", key: "x", expected: 1, value: 2 }`. */
export interface Call {
  readonly name: string;
  readonly key?: Datum;
  readonly value?: Datum;
  readonly expected?: Datum;
  /** Any other arguments, by name. */
  readonly more?: { readonly [name: string]: Datum };
}

/**
 * `ok`: the operation took effect and returned a result. `fail`: it did not take effect and never will. `pending`: the
 * outcome is unknown; it may have taken effect at any time after its invocation, or never.
 */
type OperationOutcome = "ok" | "fail" | "pending";

export interface Operation {
  readonly client: string;
  readonly call: Call;
  readonly result?: Datum;
  /**
   * The result as logged, if it is a record whose `kind` is not one of the two standard ones. `result` is the same
   * without the `kind`.
   */
  readonly taggedResult?: Fields;
  /** The field that held the result, if it is not the one that the format defines. */
  readonly resultField?: string;
  /** True for Jepsen's formats, in which a completion without a result repeats the argument. */
  readonly isJepsen?: boolean;
  /** True if one record holds the whole operation, so that only its times order it. */
  readonly isInterval?: boolean;
  /** True if that record names no client. `client` is then the same for operations of different clients. */
  readonly isAnonymous?: boolean;
  readonly outcome: OperationOutcome;
  /**
   * The positions of the invocation and completion among all events of the history. `end` is `Infinity` if there is no
   * completion.
   */
  readonly begin: number;
  readonly end: number;
  /** Completed operations with the same chain number take effect in the order in which they are listed, though they overlap. */
  readonly chain?: number;
  /** Like `begin` and `end`, but only to compare the operations of one client, which equal times do not make overlap. */
  readonly turn?: readonly [begin: number, end: number];
  /** The timestamps of its invocation and completion, and their `:index` in Jepsen's formats. */
  readonly beginTime?: Time;
  readonly endTime?: Time;
  readonly beginIndex?: number;
  readonly endIndex?: number;
  /** Line numbers in the file, for reports. */
  readonly firstLine: number;
  readonly lastLine?: number;
}

/** A timestamp in any unit. `<` compares numbers with bigints exactly. */
export type Time = number | bigint;

/** Why an operation cannot be checked. */
export interface Problem {
  readonly problem: string;
  readonly hint?: string;
  /** The flag that makes it harmless, if it is only a doubt. */
  readonly accept?: string;
  /** The problem is in the completion, not in the invocation. */
  readonly isInResult?: boolean;
}

/** An operation that cannot be checked. */
export interface InvalidOperation extends Problem {
  readonly operation: Operation;
}

/** Something in a history that is not checked, although it may matter. Without `accept`, the history is undecided. */
export interface Doubt extends Pick<Problem, "problem" | "hint" | "accept"> {
  /** The first line that shows it. */
  readonly line: number;
}

export interface History {
  readonly operations: readonly Operation[];
  /** The number of invocations and completions that were read. */
  readonly events: number;
}
