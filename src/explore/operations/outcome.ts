/** The results of exploring `operations`, as plain data. */
import type { ExploreOutcome } from "../outcome/outcome.ts";

/** What conditions see of an operation that has ended. */
export interface OperationResult {
  /** The HTTP status of what it has returned or thrown, if that has one. */
  readonly status?: number;
  /** The errors that its response reports under a status below 400, such as `GraphQL error FORBIDDEN`. */
  readonly bodyError?: string;
  /** The message of what it has thrown. */
  readonly error?: string;
  /** The body of its response, parsed if it is JSON, or else a copy of what it has returned. */
  readonly body?: unknown;
}

/** Something that a comparison has left out. */
export interface IgnoredData {
  /** Such as `db.orders.id`. A `*` stands for the generated part of a key. For `conflict`, it is an operation. */
  readonly path: string;
  /**
   * `id`, `random` and `time` are generated values. `order` is the order of a list, `absent` a missing cache entry,
   * `expired` a server that dropped expired keys after the operations had ended, `conflict` a status of 409
   * without an effect, `unreadable` a part of a store that cannot be inspected, and `timer` data that both an operation
   * and an endless timer change.
   */
  readonly reason: "id" | "random" | "time" | "order" | "absent" | "expired" | "conflict" | "unreadable" | "timer";
}

/** A part of an outcome that differs from a serial one. Values are text, and absent if that outcome lacks the part. */
export interface OutcomeDifference {
  readonly path: string;
  readonly actual?: string;
  readonly serial?: string;
  /** Set for long values: the parts that a report shows. A side is absent if the other has all of its parts. */
  readonly excerpt?: { readonly actual?: string; readonly serial?: string };
  /** Set for a row of a table or an item of a list that only one outcome has. `path` is then the table or the list. */
  readonly isItem?: true;
  /** Set if that item is a request or a message, such as `POST bank.example/refunds`. The value is its content. */
  readonly effect?: string;
  /**
   * Set if `path` is a list of events whose order is wrong: the path of the stored value that a late event contradicts.
   * `actual` is then that event, and `serial` the stored value.
   */
  readonly contradicts?: string;
  /** The entry of the option `ignore` that would leave it out. Absent for the status of an operation. */
  readonly ignore?: string;
}

/** An outcome that no serial run has. */
export interface Race {
  /** The nodes of the serial run with the fewest differences, in their order. */
  readonly nearest: readonly string[];
  readonly differences: readonly OutcomeDifference[];
  /** The differences of an earlier schedule, in which only the results of the operations were wrong. */
  readonly resultDifferences?: readonly OutcomeDifference[];
}

/** Two operations that run concurrently, or one that is retried. */
export interface CaseSubject {
  /** Such as `order + cancel` or `pay, retried`. */
  readonly name: string;
  readonly kind: "pair" | "retry";
  readonly operations: readonly string[];
}

/** How an operation, or the final read, has ended in the serial runs of one case. */
export interface SerialResult {
  readonly operation: string;
  /** The first failure, such as `returns 404`. Absent if it has succeeded in one of them. */
  readonly failure?: string;
}

/** A case that has been explored. */
export interface OperationCase extends CaseSubject {
  /** The search of the case, unless one of its serial runs has not passed. */
  readonly outcome: ExploreOutcome;
  /** Set if `outcome` is that of a serial run: its nodes, in their order. */
  readonly serialOrder?: readonly string[];
  /** Set if `outcome` is an error in `prepare`, so that no operation has run. */
  readonly hasPrepareFailed?: boolean;
  /** Set if that is the violation. */
  readonly race?: Race;
  /** Whether `accept` names the pair, so that its outcomes were not compared. */
  readonly isAccepted: boolean;
  readonly ignored: readonly IgnoredData[];
  /** The entries of `ignore` that have matched something. */
  readonly usedIgnores: readonly string[];
  readonly serialResults: readonly SerialResult[];
  /** The virtual milliseconds of its longest run. */
  readonly longestRun?: number;
  /** The time for all of its searches. */
  readonly seconds: number;
}

/** The result of each pair and retry. */
export interface OperationsOutcome {
  readonly cases: readonly OperationCase[];
  /** The cases that were not begun, because of an interrupt or the time limit. */
  readonly unexplored: readonly CaseSubject[];
  /** The operations that have failed in every serial run, so that their pairs say little. */
  readonly neverSucceed: readonly Required<SerialResult>[];
  /** What any of the cases has ignored by itself. */
  readonly ignored: readonly IgnoredData[];
  /** The options of these names. */
  readonly ignore: readonly string[];
  readonly accept: readonly (readonly string[])[];
  readonly bodies: boolean;
}

/** With `operations`, the other fields sum up the cases, and have the verdict of the first of the worst ones. */
export type SystemOutcome = ExploreOutcome & { readonly operations?: OperationsOutcome };
