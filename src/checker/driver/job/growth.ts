/** What `--grow` has found out about the larger sizes of a configuration. */
import type { Diagnostic } from "../../../base/source/index.ts";
import type { Verdict } from "../../counterexample/index.ts";
import type { JobRequest } from "../request/request.ts";
import type { Size } from "../selection/neighbours.ts";
import type { Job } from "../selection/selection.ts";

export type WalkOptions = Pick<JobRequest, "simulate" | "guided" | "walks" | "depth" | "seed">;

/** The search of one configuration, or the walks in one. */
export interface GrowthTrial {
  readonly method: "search" | "walks";
  /** The sizes that differ from the configuration's own. Empty for the search of the configuration itself. */
  readonly raised: readonly Size[];
  /**
   * `passed`: the search is complete, or the walks found no violation. `skipped`: an `assume` is false. `error`: there
   * is another error in the model, which may be a bug or hide one.
   */
  readonly outcome: "passed" | "violated" | "unfinished" | "skipped" | "error";
  /** Absent until it has been lowered, and if that fails. */
  readonly job?: Job;
  /** The job and the verdict of its search, if that has passed. They say what the pass leaves out. */
  readonly pass?: { readonly job: Job; readonly verdict: Verdict };
  /** The `reachable` and `possible` claims that its first search found false or left undecided. Later searches leave out all claims. */
  readonly unmetClaims?: readonly string[];
  /** The most states that one of its searches has visited. */
  readonly states: number;
  /** The number of walks in all rounds. */
  readonly walks: number;
  /** The options that repeat its latest walks. */
  readonly walkOptions?: WalkOptions;
  /** The limit that left it unfinished. Absent if a violation in another trial ended the run. */
  readonly limit?: Verdict["limit"];
  /** The violations that were detected, if a limit was reached before their traces were built. */
  readonly found?: Verdict["found"];
  /** Why it was skipped, or the error. */
  readonly problem?: Pick<Diagnostic, "message" | "span">;
}

export interface Growth {
  /** The named sizes, with the configuration's own values. */
  readonly sizes: readonly Size[];
  /** The search of the configuration itself, those of its neighbours, and then the walks. */
  readonly trials: readonly GrowthTrial[];
  readonly seconds: number;
}

/** The trial at larger sizes that found a violation. The result that has this growth is then the trial's. */
export const violatedTrial = (growth: Growth | undefined): GrowthTrial | undefined =>
  growth?.trials.find(({ outcome }) => outcome === "violated");
