/** The options of a model check: what to look for, which engine to use, and when to stop. */
import type { Sort } from "../../../language/ir/index.ts";
import type { SymmetryUse } from "../../counterexample/index.ts";
import type { ReducedOptions } from "../../partial-order/index.ts";
import type { LevelPause, SearchStatistics, SearchStorage } from "../../search/index.ts";
import type { CheckerEnvironment } from "./environment.ts";
import type { StorageFolder } from "./storage-folder.ts";

/** Options for one search, and for the liveness check on the states that it finds. */
export interface SearchRequest {
  /** Look for all violations, not only the first. */
  readonly continue: boolean;
  readonly maxStates?: number;
  /** See `CompiledSearchOptions`. */
  readonly maxTransitions?: number;
  readonly maxDepth?: number;
  /** Whether to check for deadlock. */
  readonly deadlock: boolean;
  readonly engine: "compiled" | "interpreter";
  /** The maximum number of search threads. Defaults to the number of cores. */
  readonly workers?: number;
  /** The number of states at which worker threads are started. */
  readonly spreadFrom?: number;
  /** Compare whole states, not their fingerprints. */
  readonly exact: boolean;
  /** The seed for the fingerprint keys, or for random walks. */
  readonly seed?: number;
  /** The memory limit in bytes. Defaults to 70% of free memory. */
  readonly maxMemory?: number;
  /** Whether the interpreter audits what the compiled engine reports as true. By default, it does. */
  readonly audit?: "off" | "auto";
  /** Whether the verdict has the coverage marks so far, even if a limit stops the search. */
  readonly keepsMarksAtLimit?: boolean;
  /** The number of checks that share one budget for their audits. Defaults to 1. */
  readonly familySize?: number;
  /** The symmetry reduction to apply, and how to report it. */
  readonly renaming?: SymmetryPlan;
  /** When to remove dead data. By default it stays. */
  readonly removesDeadData?: "always" | "if worthwhile";
  /** When to try partial-order reduction, or why not to. By default, it is not tried. */
  readonly partialOrder?: PartialOrderPlan | string;
  /** Other work, for which the compiled safety search pauses regularly. */
  readonly meanwhile?: (statistics: SearchStatistics) => Promise<void>;
  /** Other work, for which it pauses between two levels. The number of workers does not affect that moment. */
  readonly beforeLevel?: LevelPause;
  /** Where the search spills its data and saves checkpoints. Without it, everything stays in memory. */
  readonly storage?: SearchStorage;
}

export type SearchPauses = Pick<SearchRequest, "meanwhile" | "beforeLevel">;

export interface SymmetryPlan {
  readonly sorts: readonly Sort[];
  readonly use: SymmetryUse;
  /** A model with at most this many states is searched without symmetry reduction. */
  readonly fewStates: number;
}

export interface PartialOrderPlan {
  /** The attempts, by rising size and budget. Each is due when the full search has `startsAt` states. */
  readonly attempts: readonly { readonly startsAt: number; readonly work: ReducedOptions["work"] }[];
  /** If the reduced search finds a trace: the number of states up to which the full search looks for a shorter one. */
  readonly shortensUntil: number;
  /** The kind of violation that the configuration expects. A trace to another kind does not stop the full search. */
  readonly expects?: "property" | "deadlock";
}

export const symmetries = ["off", "auto"] as const;

/** Options for a whole configuration. The configuration itself determines which properties are checked. */
export interface JobRequest
  extends Omit<
    SearchRequest,
    "deadlock" | "renaming" | "meanwhile" | "beforeLevel" | "removesDeadData" | "partialOrder" | "storage"
  > {
  /**
   * Whether to use symmetry reduction. By default it is used if it is sound and worthwhile, and the file expects no
   * state or transition counts.
   */
  readonly symmetry?: (typeof symmetries)[number];
  /** Whether to remove dead data and try partial-order reduction. By default, both are used on large models. */
  readonly reduce?: "off" | "auto";
  /** Take random walks instead of visiting every state. */
  readonly simulate: boolean;
  /** Steer the walks towards rarely seen states. */
  readonly guided?: boolean;
  readonly walks?: number;
  /** The maximum number of states in a walk. */
  readonly depth?: number;
  /** Walks sample the integer ranges that have more values than this. */
  readonly sampleAbove?: number;
  readonly profile: boolean;
  readonly coverage: boolean;
  /** Whether to check the verdict against the configuration's `expect` clause. */
  readonly compares: boolean;
  /** Present for a disk-backed search. */
  readonly storageFolder?: StorageFolder;
}

/** An exhaustive search that stops at the first violation, with no extra tasks. */
export const defaultRequest: JobRequest = {
  engine: "compiled",
  continue: false,
  exact: false,
  simulate: false,
  profile: false,
  coverage: false,
  compares: false,
};

/** The fraction of free memory that a search may use, and the free memory assumed if the real amount is unknown. */
const freeMemoryFraction = 0.7;
const assumedFreeMemory = 2 ** 30;

/** Returns the memory limit of a search, in bytes. */
export function memoryFor(request: Pick<SearchRequest, "maxMemory">, { computer }: CheckerEnvironment): number {
  return request.maxMemory ?? Math.floor((computer?.freeMemory() ?? assumedFreeMemory) * freeMemoryFraction);
}
