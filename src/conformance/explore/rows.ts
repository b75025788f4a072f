/**
 * A state of the search is a row of integers:
 *
 *     [ time, crashes, failures, late steps, outages, violation, model | one column per store | one column per node ]
 */

export type Row = Int32Array;

export const columns = { time: 0, crash: 1, fail: 2, late: 3, outage: 4, violation: 5, model: 6, actors: 7 } as const;

/** The faults, each of which has a column that counts it. */
export const faultNames = ["crash", "fail", "late", "outage"] as const;
