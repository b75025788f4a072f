/**
 * A state of the search is a row of integers:
 *
 *     [ time, crashes, failures, late steps, outages, pauses, faults of earlier budgets, paused nodes,
 *       timers that starts have waited for, violation, model, effects | one column per store | one column per node ]
 */
import { faultNames } from "../scenario/options.ts";

export type Row = Int32Array;

export const columns = {
  time: 0,
  crash: 1,
  fail: 2,
  late: 3,
  outage: 4,
  pause: 5,
  earlierFaults: 6,
  paused: 7,
  heldStarts: 8,
  violation: 9,
  model: 10,
  effects: 11,
  actors: 12,
} as const;

export const faultsIn = (row: Row): number =>
  faultNames.reduce((sum, fault) => sum + row[columns[fault]]!, row[columns.earlierFaults]!);
