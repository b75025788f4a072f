/**
 * User errors and operating system errors of a cluster, returned as values. This module does not use diagnostics; the
 * command line converts failures to them.
 */
import { codeOf, reasonOf } from "../../../files/index.ts";

export interface Failure {
  /**
   * The subject of the failure: an address, a data folder, the key, the protocol's code, a trace, or the command's
   * usage.
   */
  readonly about: "address" | "data" | "key" | "protocol" | "trace" | "usage";
  readonly failure: string;
  readonly hint?: string | undefined;
  /** Whether a write failed for lack of space, which is not the user's error. */
  readonly isFull?: boolean;
}

export const isFailure = (value: unknown): value is Failure =>
  typeof value === "object" && value !== null && "failure" in value && "about" in value;

const full = new Set(["ENOSPC", "EDQUOT", "EFBIG"]);

/** Converts an operating system error to a failure. */
export const failureOf = (about: Failure["about"], what: string, error: unknown): Failure => ({
  about,
  failure: `${what}: ${reasonOf(error)}`,
  ...(full.has(codeOf(error)) ? { isFull: true } : {}),
});

/** Runs a file operation, and converts an operating system error to a failure. */
export function attempt<Value>(about: Failure["about"], what: string, work: () => Value): Value | Failure {
  try {
    return work();
  } catch (error) {
    if (codeOf(error) === "") throw error;
    return failureOf(about, what, error);
  }
}
