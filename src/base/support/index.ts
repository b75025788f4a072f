/** Assertions, memoization and tests of unknown values. Any other module may import this one. */

export { assert, InternalError, isOutOfMemoryError, unreachable } from "./assert.ts";
export { cached } from "./cached.ts";
export { errorMessage, isRecord } from "./unknown-values.ts";
