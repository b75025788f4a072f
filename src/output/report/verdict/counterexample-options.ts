/** Layout options for a counterexample report. */
import type { Snapshot } from "../../../checker/counterexample/index.ts";
import { hasShortestTraces, type JobResult } from "../../../checker/driver/index.ts";
import type { Paint } from "../text/paint.ts";

export interface CounterexampleOptions {
  readonly width: number;
  readonly paint: Paint;
  /** `full` prints every detail, and the state after each step. `first` and `last` select the steps to show. */
  readonly trace: { readonly full: boolean; readonly first?: number; readonly last?: number };
  /** Whether the trace is known to be a shortest one. `doubtful` is for a search, whose user would expect that. */
  readonly shortest: boolean | "doubtful";
  /** The path of the model's file. Locations in that file are shown as a line number only. */
  readonly path: string;
  /** The first state, if it is not an initial state. It is shown before the steps, instead of the last state. */
  readonly from?: Snapshot;
  /** Whether to list the blocked actions that the cause of a lasso does not involve. */
  readonly verbose?: boolean | undefined;
}

export const shortestOption = (result: JobResult): CounterexampleOptions["shortest"] =>
  result.verdict.mayHaveShorterTrace ? "doubtful" : hasShortestTraces(result);
