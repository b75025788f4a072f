/** What the phases of a check are given, and their result for one configuration. */
import type { Diagnostic } from "../../../base/source/index.ts";
import type { Coverage, Finding, RunResult, Vacuity, Verdict } from "../../counterexample/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import type { Limit, Profile } from "../../search/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { JobRequest, SearchRequest } from "../request/request.ts";
import type { DiskUse } from "../request/storage-folder.ts";
import type { Expectation } from "../selection/expectation.ts";
import type { Size } from "../selection/neighbours.ts";
import type { Job } from "../selection/selection.ts";
import type { Simulation, WalkRequest } from "../walks/simulate.ts";
import type { Growth } from "./growth.ts";

export interface PreparedCheck {
  readonly job: Job;
  readonly machine: Machine;
  /** What the caller has asked for. */
  readonly request: JobRequest;
  /** The same, with the plan of the search. */
  readonly search: JobRequest & SearchRequest & WalkRequest;
  readonly watch: CheckerSupervisor;
}

export interface JobResult extends Pick<Vacuity, "usedParts" | "vacuous"> {
  readonly job: Job;
  readonly machine: Machine;
  readonly verdict: Verdict;
  /** Present if guided walks were taken and the search did not end by itself. Any finding is then theirs. */
  readonly guidedWalks?: Simulation;
  readonly runs: readonly RunResult[];
  readonly profile?: Profile;
  readonly coverage?: Coverage;
  /** Warnings, such as those about properties that hold vacuously. They include the accepted ones. */
  readonly warnings: readonly Diagnostic[];
  /** Of the invariants that hold, those that no state can violate with these parameters, if any are known. */
  readonly cannotFail?: readonly string[];
  /** Present if the request asks to check the file's `expect` clause, and there is one. */
  readonly expectation?: Expectation;
  /** The parts of that clause that are left out of `expectation`, because `--only` excludes what they are about. */
  readonly unsought?: Expectation["outcomes"];
  /**
   * If the `expect` clause was not being checked: the part of it that the result contradicts, unless a violation
   * already explains that.
   */
  readonly mismatch?: Expectation;
  /** The violations or the deadlock that the file expects, if a complete search has ruled them out. Others may remain. */
  readonly ruledOut?: Expectation["outcomes"];
  /** Present only for random walks. */
  readonly simulation?: Simulation;
  /** Present only for a disk-backed search. */
  readonly disk?: DiskUse;
  /** Present with `--grow`, unless the configuration itself fails. Also present for a violation beyond the bounds. */
  readonly growth?: Growth;
  /**
   * Present after a pass, if guided walks have gone beyond its bounds and found no violation. `except` has the properties
   * and assertions that they have left out at some of these sizes.
   */
  readonly beyondBounds?: {
    readonly raised: readonly Size[];
    readonly walks: number;
    readonly except: readonly string[];
  };
  /** The counterexample of the first `size-dependent` warning that is not accepted, with the job at its sizes. */
  readonly warnedOf?: { readonly job: Job; readonly sizes: readonly Size[]; readonly finding: Finding } | undefined;
  /** The tasks after the search that a limit stopped. */
  readonly unfinished: readonly UnfinishedTask[];
}

export interface UnfinishedTask {
  readonly task:
    | "scenarios"
    | "warnings"
    | "unused parts in other configurations"
    | "profile"
    | "coverage"
    | "walks beyond the bounds";
  readonly limit: Limit;
}

/**
 * Whether the `expect` clause or a scenario fails, so that larger sizes need not be tried. They must be if an expected
 * violation is gone: both then fail after a fix, but also if a bound only hides the bug.
 */
export const failsBesideSearch = ({ mismatch, ruledOut, runs }: JobResult): boolean =>
  !ruledOut && (mismatch !== undefined || runs.some(({ failure }) => failure));

/** The result before any phase that follows the search. */
export const resultOfSearch = (
  job: Job,
  searched: Pick<JobResult, "machine" | "verdict"> & Partial<JobResult>,
): JobResult => ({ job, runs: [], warnings: job.warnings, unfinished: [], ...searched });
