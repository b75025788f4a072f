/** Types for the test settings of a protocol in `src/protocols`. */
import type { Processes, Protocol } from "lockstep";

/** Parameters and fault budgets that override those of the protocol definition. */
export type Settings = NonNullable<Protocol["set"]>;

/** The model bounds that a trace needs. Without them, the search restarts each time a bound has to grow. */
type Bounds = { readonly [parameter: string]: number };

export interface Subject {
  /** The files to mutate: those with code that the nodes run, but not contracts, properties or workloads. */
  readonly code: readonly string[];
  /** The number of product states of each of the definition's named `searches`. */
  readonly named: { readonly [search: string]: number };
  /**
   * Small, complete lock-step searches for the planted bugs: either the name of a named search, or settings with their
   * number of product states and an optional `within`. Together with the named searches, they take every action and
   * handler.
   */
  readonly searches: readonly (string | readonly [set: Settings, pairs: number, within?: Protocol["within"]])[];
  /** Additional searches, used only for mutants. They are cut off at a limit. */
  readonly further?: readonly Settings[];
  /** The number of simulated runs in the extended tier, at least 100. The integration tier makes a fifth as many. */
  readonly seeds: number;
  /** Settings for additional simulated clusters. Each gets a tenth of the seeds. */
  readonly runs?: readonly Settings[];
  /** The seeds whose traces are validated against the model (default: 1, 2 and 3). */
  readonly traced?: readonly number[];
  readonly bounds?: { readonly [seed: number]: Bounds };
  /**
   * A run of `check cluster NAME` from the bundled program. Its trace must be accepted, and if the protocol has an
   * `object`, its history must be linearizable.
   */
  readonly cluster: {
    readonly options?: readonly string[];
    /** The argument of `--do`. */
    readonly script: string;
    /** A pattern that standard output must match. */
    readonly answers: RegExp;
    /** The expected exit code (default: 0). */
    readonly exit?: number;
    readonly bounds?: Bounds;
  };
  /** The planted bugs, by description. The gate runs only the first, so it should be quick to find. */
  readonly bugs: { readonly [what: string]: PlantedBug };
  /** The mutants that survive all detectors, by name without the protocol prefix. */
  readonly explained?: { readonly [mutant: string]: Explained };
  /**
   * Whether every omitted or added effect of a step is detected, even a harmless one. See
   * `test/extended/mutation/effects.test.ts`.
   */
  readonly mindsEveryEffect?: boolean;
}

/** A text replacement in a file of the protocol's folder. `text` must occur exactly once. */
export type Edit = readonly [file: string, text: string, by: string];

export interface PlantedBug {
  /** The rule of the paper that the bug violates. */
  readonly rule?: string;
  /** A link to the same bug in a real implementation. */
  readonly link?: string;
  /** The bug is planted either by editing the source, or by `processes` that wrap the correct ones. */
  readonly edits?: readonly Edit[];
  readonly processes?: Processes;
  /** Text that the counterexample report must contain. */
  readonly shows: string;
  /** The check that must find the bug (default: lock-step). With `both`, `shows` applies to the lock-step report. */
  readonly by?: "simulation" | "both";
  /** Whether the code retries forever without repeating a state, so that lock-step fails with an undecided goal. */
  readonly isUndecided?: boolean;
  /**
   * A search that finds the bug, which avoids trying the earlier ones: an index in `searches`, or the name of a named
   * search. Name the smallest.
   */
  readonly search?: number | string;
  /** A seed that finds the bug, which is tried first. */
  readonly seed?: number;
  /** Text that the lock-step report must contain when the contract is disabled. */
  readonly lacks?: string;
}

export interface Explained {
  /** `equivalent`: the mutant behaves like the original. `missed`: it is a real bug that no detector finds. */
  readonly kind: "equivalent" | "missed";
  readonly why: string;
}

export const equivalent = (why: string): Explained => ({ kind: "equivalent", why });
