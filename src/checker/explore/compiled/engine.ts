/** A compiled model as a search sees it, what it may use, and what comes of it. */

import { assert } from "../../../base/source/index.ts";
import type { Assembly, Crowded } from "../../engine/index.ts";
import type { BuiltGraph } from "../liveness/index.ts";
import { overOrbits } from "../search/orbits.ts";
import type { Outcome } from "../search/outcome.ts";
import type { SearchOptions } from "../search/search.ts";
import type { Edge, Searchable } from "../search/searchable.ts";
import type { StartWorkerFor } from "../search/worker.ts";
import type { Explorer } from "./explorer.ts";
import type { SearchTask } from "./parallel-expander.ts";

/** A model ready to run, for states of the machine that it was compiled from. */
export interface Engine<State> {
  readonly assembly: Assembly;
  encode(state: State): Uint32Array | Crowded;
  /** The state with these words; for searches over orbits. */
  readonly decode?: (words: Uint32Array) => State;
}

export interface CompiledSearchOptions extends SearchOptions {
  /** Of the table, the frontier and the log together. */
  readonly memoryBytes: number;
  /** Of the fingerprints' keys. */
  readonly seed: number;
  readonly workers: number;
  readonly startWorker?: StartWorkerFor<SearchTask>;
  /** Resolves after some milliseconds. */
  readonly sleep?: (milliseconds: number) => Promise<void>;
  /** States in a level from which on workers are worth their start. */
  readonly spreadFrom?: number;
  /** Of one table, in tests. */
  readonly mostTablePages?: number;
}

export interface Resources {
  /** Of the visited states and the log, with what is kept free. */
  readonly bytesPerState: number;
  /** An upper bound on the probability that two states had the same fingerprint; 0 when states were compared. */
  readonly collision: number;
  /** Over orbits: some may have had several representatives, so that more were counted than there are. */
  readonly approximate?: boolean;
  /** Over orbits: it may depend on who is asked first whether something fails, so that not all states of an orbit are alike. */
  readonly orderShows?: boolean;
}

export type CompiledOutcome<State, Step, Label, Failure> =
  | {
      readonly kind: "done";
      readonly outcome: Outcome<State, Step, Label, Failure>;
      readonly resources: Resources;
      /** Coverage marks (`coverageMarksOf`): 1 for each that was seen in what was expanded. */
      readonly marks: Uint8Array;
      /** What the engine wrote down, once all states were visited. */
      readonly graph?: BuiltGraph<State>;
    }
  | Crowded;

/** The machine as the engine searches it: over orbits where it knows representatives. */
export function reduced<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  { assembly, encode, decode }: Engine<State>,
  explorer: Explorer,
): Searchable<State, Step, Label, Failure> {
  if (!assembly.symmetric) return machine;
  return overOrbits(machine, (state) => {
    const words = encode(state);
    assert(decode && !("crowded" in words), "states that are found can be written down");
    return decode(explorer.representative(words));
  });
}
