/**
 * `npm test` runs a fixed sample of every long list of cases, and `npm run test:full` runs all of them. Tests must take
 * the mode from this file, because `.ci/run` repeats only the test files that import it.
 */
export const isFull = process.env.LOCKSTEP_FULL !== undefined;

/** Whether to run the case at index `at`: one in every `oneOf`, or all in full mode. */
export const isSampled = (at: number, oneOf: number): boolean => isFull || at % oneOf === 0;

/** `npm run test:slow` also runs the cases that are too slow for CI, and `npm run test:searches` those of lock-step. */
export const includesSlow = process.env.LOCKSTEP_SLOW !== undefined;
