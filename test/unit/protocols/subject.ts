/** What the tests need to know of a protocol of `src/protocols`, beside its definition. */
import type { Processes, Protocol } from "lockstep";

/** Parameters and budgets of faults, over those of the definition. */
export type Settings = NonNullable<Protocol["set"]>;

/** Bounds of the model that a trace needs. Without them the search begins again whenever one has to grow. */
type Bounds = { readonly [parameter: string]: number };

export interface Subject {
  /** The files whose code its nodes run, and of which mutants are made: not those that watch or describe it. */
  readonly code: readonly string[];
  /**
   * Complete lock-step searches, each with its number of product states and an optional `within`. Together they take every
   * action and handler and find every planted bug. `npm test` runs only the first.
   */
  readonly searches: readonly (readonly [set: Settings, pairs: number, within?: Protocol["within"]])[];
  /** Searches that only mutants get, and not to their end. */
  readonly further?: readonly Settings[];
  /** The number of simulated runs, at least 100. */
  readonly seeds: number;
  /** Other simulated clusters than the protocol's own: each gets a tenth of the seeds. */
  readonly runs?: readonly Settings[];
  /** The seeds whose traces are validated against the model (default: 1, 2 and 3). */
  readonly traced?: readonly number[];
  readonly bounds?: { readonly [seed: number]: Bounds };
  /** `check cluster NAME`, installed. Its trace has to be accepted, and the history of an `object` linearizable. */
  readonly cluster: {
    readonly options?: readonly string[];
    /** For `--do`. */
    readonly script: string;
    /** In what it prints on its standard output. */
    readonly answers: RegExp;
    /** Its exit code, if that is not 0. */
    readonly exit?: number;
    readonly bounds?: Bounds;
  };
  /** The first is also for `npm test`. */
  readonly mistakes: { readonly [what: string]: Mistake };
  /** Mutants that nobody catches, by their names without the protocol's. */
  readonly explained?: { readonly [mutant: string]: Explained };
  /** Its contract minds every effect of every step, also a needless one: see `test/fuzz/mutation/effects.test.ts`. */
  readonly mindsEveryEffect?: boolean;
}

/** In a file of the protocol's folder, where the text occurs once. */
export type Edit = readonly [file: string, text: string, by: string];

export interface Mistake {
  /** Of the paper. */
  readonly rule?: string;
  /** Where a real implementation had it. */
  readonly link?: string;
  /** It is planted in the text, or wrapped around the right processes. */
  readonly edits?: readonly Edit[];
  readonly processes?: Processes;
  /** What the card says, among other things. */
  readonly shows: string;
  /** Who has to find it, if not lock-step alone. With both, `shows` is of lock-step. */
  readonly by?: "simulation" | "both";
  /** The code retries for ever and never repeats a state: lock-step fails, but can only leave the goal undecided. */
  readonly isUndecided?: boolean;
  /** The place among `searches` of one that finds it: that saves trying them in turn. */
  readonly search?: number;
  /** Likewise a seed whose run finds it. */
  readonly seed?: number;
  /** What lock-step misses in the end, when nobody looks at the contract. */
  readonly lacks?: string;
}

export interface Explained {
  /** `equivalent`: nobody can tell it from the original. `missed`: it is a mistake, and nobody finds it. */
  readonly kind: "equivalent" | "missed";
  readonly why: string;
}

export const equivalent = (why: string): Explained => ({ kind: "equivalent", why });
