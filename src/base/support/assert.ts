/** Assertions and the error class for bugs in Lockstep itself. */
import { isError } from "./built-in-values.ts";
/**
 * A bug in Lockstep, as opposed to an error in the user's input. The CLI exits with code 70 and asks for a bug report.
 */

export class InternalError extends Error {
  override readonly name = "InternalError";
}

/** Whether `error` is a failed allocation in WebAssembly or a typed array. This is neither a bug nor an input error. */
export function isOutOfMemoryError(error: unknown): boolean {
  return isError(error) && error.name === "RangeError" && /allocat|out of memory/i.test(error.message);
}

/** Marks the default branch of an exhaustive `switch`. The type checker proves that it is never reached. */
export function unreachable(value: never): never {
  throw new InternalError(`unreachable: ${JSON.stringify(value)}`);
}

/** Checks an internal invariant, and throws an `InternalError` if it does not hold. */
export function assert(condition: unknown, why: string): asserts condition {
  if (!condition) throw new InternalError(why);
}
