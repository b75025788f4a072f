/**
 * A state of the search is a row of integers:
 *
 *     [ time, crashes, failures, late steps, violation, model | one column per store | one column per node ]
 */

export type Row = Int32Array;

export const columns = { time: 0, crash: 1, fail: 2, late: 3, violation: 4, model: 5, actors: 6 } as const;
