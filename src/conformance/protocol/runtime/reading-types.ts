/** The public types for readings: the time and the random values that a step receives as fields of its input. */

/**
 * The readings of a process, by input type and then by the name of the field that receives the value. Those under
 * `"*"` are added to every input.
 *
 * @example
 * const readings = { Hello: { now: { clock: [0, 1000] }, challenge: { nonce: 2 } } };
 */
export interface Readings {
  readonly [input: string]: { readonly [field: string]: Reading };
}

/** The source of one field of an input, together with the finite domain that lock-step explores for it. */
export type Reading =
  /** The time in milliseconds. Lock-step tries these instants, and never goes backwards on one node. */
  | { readonly clock: readonly number[] }
  /**
   * The time in milliseconds. Lock-step multiplies this global variable of the model by `unit` (default 1). The
   * variable is an integer, or a map from processes to integers.
   */
  | { readonly clock: string; readonly unit?: number }
  /** One of these values. Lock-step tries them all. */
  | { readonly oneOf: readonly unknown[] }
  /** An integer in this inclusive range. Lock-step tries `samples`, or else the range, of at most 32 values. */
  | { readonly integer: readonly number[]; readonly samples?: readonly number[] }
  /** A number in [0, 1). Lock-step tries these values. */
  | { readonly fraction: readonly number[] }
  /** A string that was never used before. In lock-step, a node uses at most this many; further steps are cut. */
  | { readonly nonce: number };

/** The values that a lock-step search tried for one reading. */
export interface ReadingDomain {
  /** The process type whose code declares the reading. */
  readonly process: string;
  readonly field: string;
  /** The values in words, such as `0, 100 of 0..100`. */
  readonly values: string;
}
