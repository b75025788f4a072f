/** What the kinds of search have in common: how they end, what they count, and their limits. */
import type { Pausable } from "../../base/row-search/index.ts";
import type { CoveredBound, InconclusiveCause } from "../outcome/outcome.ts";
import type { Failure } from "../outcome/violations.ts";
import type { Settings } from "../scenario/options.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import type { Run } from "../trace/run.ts";

export interface Violated {
  readonly failure: Failure;
  readonly run: Run;
  /** The seed of the random run that failed. */
  readonly seed?: number;
  /** Whether no failure has fewer steps. */
  readonly isShortest?: boolean;
}

export interface Inconclusive {
  readonly cause: InconclusiveCause;
  readonly reason: string;
  readonly advice: string;
  /** Whether code without an end may have caused it. `endless-runs.ts` then completes the advice. */
  readonly mayBeEndless?: boolean;
}

export type Finding = Violated | Inconclusive;

export class Counts {
  states = 0;
  transitions = 0;
  depth = 0;
  ends = 0;
  cut = 0;
  runs = 0;

  /** Counts the row that a system has just examined, if nothing is left to do in it. */
  addProgress({ progress }: CheckedSystem): void {
    if (progress === "end") this.ends++;
    else if (progress === "cut") this.cut++;
  }
}

export interface Search {
  readonly counts: Counts;
  /** A violation that is known although `run` has not ended. */
  readonly found?: Violated | undefined;
  /** The error of a refused step, while `run` looks for a failure with fewer steps. It is reported if the search is stopped. */
  readonly refusal?: unknown;
  /** The number of random runs that an exhaustive search has added. */
  readonly priorityRuns?: number | undefined;
  /** The delay bound within which every schedule has passed so far. */
  readonly covered?: CoveredBound | undefined;
  /** Returns nothing if every check holds. */
  run(): Pausable<Finding | undefined>;
  /** The steps to the state that was being expanded, for an error in the user's code. */
  current(): Pausable<Run | undefined>;
}

/** A search that runs `first`, and others beside or after it. Its counts and its bound are those of `first`. */
export abstract class ExtendedSearch implements Search {
  protected readonly first: Search;
  /** The search that is taking steps. */
  protected active: Search;

  constructor(first: Search) {
    this.first = first;
    this.active = first;
  }

  get counts(): Counts {
    return this.first.counts;
  }

  get covered(): CoveredBound | undefined {
    return this.first.covered;
  }

  get refusal(): unknown {
    return this.first.refusal;
  }

  abstract run(): Pausable<Finding | undefined>;

  current(): Pausable<Run | undefined> {
    return this.active.current();
  }
}

export const defaultMaxDepth = 10_000;

export const formatCount = (count: number): string => count.toLocaleString("en");

/** The alternatives to a higher limit. It completes "raise the limit, ". */
export function smallerSearchAdvice({ option, seeds, delays }: Settings): string {
  const bound = `${delays === undefined ? "bound the search with" : "lower"} ${option("delays")}`;
  const smaller =
    seeds === undefined
      ? `use fewer nodes or \`faults\`, ${delays === 0 ? "" : `${bound}, `}or sample runs with`
      : "or use fewer";
  return `${smaller} ${option("seeds")}`;
}

/** The option that selects a delay bound, as the user would write it. */
export function delaysOption({ option }: Settings, delays: number): string {
  const name = option("delays");
  return name.replace("delays", name.includes("--") ? `delays ${delays}` : `delays: ${delays}`);
}

export const depthLimit = (settings: Settings, maxDepth: number): Inconclusive => ({
  cause: "maxDepth",
  reason: `a run has more than ${formatCount(maxDepth)} steps`,
  advice: `raise ${settings.option("maxDepth")}`,
  mayBeEndless: true,
});
