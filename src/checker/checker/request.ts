/** How a model is to be checked: what is looked for, with what, and when to stop. */
import type { Sort } from "../../language/ir/index.ts";
import type { SymmetryUse } from "../counterexample/index.ts";
import type { World } from "./world.ts";

/** Of one search, and of what is decided on the states that it finds. */
export interface SearchRequest {
  /** Look for all violations, not only the first. */
  readonly continue: boolean;
  readonly maxStates?: number;
  readonly maxDepth?: number;
  /** Seconds. */
  readonly maxTime?: number;
  /** Whether a state without a step is looked for. */
  readonly deadlock: boolean;
  readonly engine: "compiled" | "interpreter";
  /** Threads that search; all cores when absent. */
  readonly workers?: number;
  /** From how many states on they are worth starting. */
  readonly spreadFrom?: number;
  /** Compare whole states, not their fingerprints. */
  readonly exact: boolean;
  /** Of the fingerprints' keys, or of random walks. */
  readonly seed?: number;
  /** Bytes that the search may use; most of what is free when absent. */
  readonly memory?: number;
  /** Members that need not be told apart, and what is to be said about it. */
  readonly renaming?: SymmetryPlan;
}

export interface SymmetryPlan {
  readonly sorts: readonly Sort[];
  readonly use: SymmetryUse;
  /** Where there are not more states than this, all of them are looked at. */
  readonly fewStates: number;
}

export const symmetries = ["off", "auto"] as const;

/** Of a whole configuration, which says itself what is looked for. */
export interface JobRequest extends Omit<SearchRequest, "deadlock" | "renaming"> {
  /** Whether states that differ only in the names of members are one; where it is sound and nothing is counted when absent. */
  readonly symmetry?: (typeof symmetries)[number];
  /** Take random walks instead of visiting every state. */
  readonly simulate: boolean;
  readonly walks?: number;
  /** States of a walk, at most. */
  readonly depth?: number;
  readonly profile: boolean;
  readonly coverage: boolean;
  /** Whether the verdict is held against what the file expects of the configuration. */
  readonly compares: boolean;
}

/** All states, up to the first violation, and nothing else. */
export const plainSearch: JobRequest = {
  engine: "compiled",
  continue: false,
  exact: false,
  simulate: false,
  profile: false,
  coverage: false,
  compares: false,
};

/** Part of the free memory that a search may use, and what it may where nobody knows what is free. */
const partOfFree = 0.7;
const someMemory = 2 ** 30;

/** Bytes that a search may use. */
export function memoryFor(request: Pick<SearchRequest, "memory">, { computer }: World): number {
  return request.memory ?? Math.floor((computer?.freeMemory() ?? someMemory) * partOfFree);
}
