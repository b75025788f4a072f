/** The inputs and results of a search over a compiled model. */

import { assert } from "../../../base/support/index.ts";
import type { Assembly, CapacityOverflow } from "../../engine/index.ts";
import { overOrbits } from "../generic/orbits.ts";
import type { Outcome, SearchStatistics } from "../generic/outcome.ts";
import type { SearchOptions } from "../generic/search.ts";
import type { Edge, Searchable } from "../generic/searchable.ts";
import type { StartWorkerFor } from "../generic/worker.ts";
import type { BuiltGraph } from "../liveness/index.ts";
import type { Event, SearchInstance } from "./instance.ts";
import type { SearchTask } from "./search-worker.ts";

/** A compiled model, with conversions between interpreter states and packed words. */
export interface Engine<State> {
  readonly assembly: Assembly;
  encode(state: State): Uint32Array | CapacityOverflow;
  /** Unpacks a state. Required for searches with symmetry reduction. */
  readonly decode?: (words: Uint32Array) => State;
}

/** A level that is about to be expanded. */
export interface ObservedLevel {
  readonly depth: number;
  /** The number of its states, and of all states up to and including them. */
  readonly size: number;
  readonly total: number;
  /** Reads its packed states. A chunk may be reused. */
  chunks(): Iterable<Uint32Array>;
}

/** "stop" acts like the state limit. A search that is repeated shows its levels again, from depth 1. */
export type LevelObserver = (level: ObservedLevel) => "continue" | "stop";

/** Returns the work for which a search pauses before it expands a level, if any is due. "stop" acts like the state limit. */
export type LevelPause = (statistics: SearchStatistics) => (() => Promise<"continue" | "stop">) | undefined;

export interface CompiledSearchOptions extends SearchOptions {
  readonly observeLevel?: LevelObserver;
  readonly beforeLevel?: LevelPause;
  /** Abandons the search, even within a level, with the limit `memory` and without findings. */
  readonly maxTransitions?: number;
  /** The memory budget for the visited table, the frontier and the predecessor log together. */
  readonly memoryBytes: number;
  /** The seed for the fingerprint keys. */
  readonly seed: number;
  readonly workers: number;
  readonly startWorker?: StartWorkerFor<SearchTask>;
  /** For tests: workers take part in exactly the levels with at least this many states, however little work they are. */
  readonly spreadFrom?: number;
  /** The maximum size of one visited table, in pages. For tests. */
  readonly maxTablePages?: number;
}

export interface Resources {
  /** Whether the system refused memory that the budget allowed. */
  readonly isAllocationRefused?: boolean;
  /** Memory per state in the visited table and the predecessor log, including unused slots. */
  readonly bytesPerState: number;
  /** An upper bound on the probability of a fingerprint collision. 0 if full states were compared. */
  readonly collision: number;
  /** With symmetry reduction: some orbits may have had several representatives, so the state count may be too high. */
  readonly approximate?: boolean;
  /**
   * With symmetry reduction: whether an evaluation fails may depend on the iteration order of symmetric members, so the
   * states of an orbit may not be equivalent.
   */
  readonly orderShows?: boolean;
}

/** What an audit needs to know about a search, besides its outcome. */
export interface SearchEvidence {
  /** Whether every state was expanded. */
  readonly isComplete: boolean;
  /** The events in which the engine found a `reachable` claim true. */
  readonly witnesses: readonly Event[];
  /** Looks up a fingerprint in the visited table, which it keeps in memory. Only a complete search in memory has it. */
  readonly wasVisited?: (fingerprint: bigint) => boolean;
}

export type CompiledOutcome<State, Step, Label, Failure> =
  | {
      readonly kind: "done";
      readonly outcome: Outcome<State, Step, Label, Failure>;
      readonly resources: Resources;
      /** Coverage marks (see `coverageMarksOf`): 1 for each mark that was hit in an expanded state. */
      readonly marks: Uint8Array;
      /** The state graph that the engine recorded. Present only if the search was complete. */
      readonly graph?: BuiltGraph<State>;
      readonly evidence: SearchEvidence;
    }
  | CapacityOverflow;

/**
 * Returns the state machine that the engine actually searches: the quotient by symmetry if the engine computes
 * representatives, otherwise `machine` itself.
 */
export function withSymmetryReduction<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  { assembly, encode, decode }: Engine<State>,
  instance: SearchInstance,
): Searchable<State, Step, Label, Failure> {
  if (!assembly.symmetric) return machine;
  return overOrbits(machine, (state) => {
    const words = encode(state);
    assert(decode && !("crowded" in words), "every reached state can be encoded");
    return decode(instance.representative(words));
  });
}
