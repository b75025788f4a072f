/**
 * User errors and operating system errors of a cluster, returned as values. This module does not use diagnostics; the
 * command line converts failures to them.
 */
import { errorMessage } from "../../../base/source/index.ts";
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

const reasons: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file or folder",
  EACCES: "access is denied",
  EPERM: "access is denied",
  EISDIR: "it is a folder",
  ENOTDIR: "a component of the path is not a folder",
  EEXIST: "a component of the path is a file",
  ENOSPC: "the disk is full",
  EFBIG: "the file has reached the maximum size",
  EDQUOT: "the disk quota is exceeded",
  EROFS: "the disk is read-only",
  EIO: "an I/O error occurred",
  EMFILE: "too many files are open",
  EADDRINUSE: "the address is already in use",
  EADDRNOTAVAIL: "this machine does not have that address",
  ENOTFOUND: "the host name cannot be resolved",
  ECONNREFUSED: "the connection was refused",
  ECONNRESET: "the connection was reset",
};

/** Describes an operating system error in words. */
export function reasonOf(error: unknown): string {
  const code = codeOf(error);
  return reasons[code] ?? (code === "" ? errorMessage(error) : code);
}

export const codeOf = (error: unknown): string => (error instanceof Error && "code" in error ? String(error.code) : "");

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
