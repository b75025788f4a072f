/** A call into a real system: how it can end, and the words for that. The host implements the guard. */
import { abridged, errorText, isError, maxErrorLength } from "../../base/support/index.ts";
import type { System } from "../protocol/definition/index.ts";

/** `place` is where the error was created, such as `pool.js:12`. */
export type CallError =
  | { readonly error: unknown; readonly place: string | undefined }
  /** An exception or a rejection that nothing handled, since the previous call. */
  | { readonly uncaught: unknown; readonly place: string | undefined }
  /** `abandoned`: the check was stopped. */
  | { readonly ended: "timeout" | "abandoned" };

export type CallResult<T> = { readonly value: T } | CallError;

export interface CallOptions {
  /** Whether to wait for the call even after an interrupt. */
  readonly mustFinish?: boolean;
  /** Milliseconds to wait first, at most 100. An endless loop in the system's background is stopped then too. */
  readonly delay?: number;
}

/** Counts the time limit from a later time. Returns false if the limit has already passed, or the call was given up. */
export type Renew = (since: number) => boolean;

export type GuardedWork<T> = (renew: Renew) => T | PromiseLike<T>;

/** The real clock, and calls with a time limit. */
export interface CallGuard {
  call<T>(work: GuardedWork<T>, options?: CallOptions): Promise<CallResult<T>>;
  now(): number;
  /** Waits more exactly than a timer does, but at most until `other` is fulfilled. */
  wait(milliseconds: number, other: Promise<unknown>): Promise<void>;
}

export const defaultTimeout = 10_000;

export function callErrorText(subject: string, result: CallError, { timeout = defaultTimeout }: System): string {
  if ("ended" in result) return `${subject} did not finish within the \`timeout\` of ${timeout} ms`;
  const error = "error" in result ? result.error : result.uncaught;
  const cause = isError(error) && error.cause !== undefined ? ` (${thrownText(error.cause)})` : "";
  return `${"error" in result ? `${subject} threw` : `while ${subject} ran, there was an unhandled`} ${thrownText(error)}${cause}${result.place ? ` at ${result.place}` : ""}`;
}

export function thrownText(error: unknown): string {
  try {
    if (isError(error)) return errorText(`${error.name}: ${error.message}`);
    return errorText(JSON.stringify(abridged(error, maxErrorLength)) ?? error);
  } catch {
    return "a value that cannot be shown";
  }
}
