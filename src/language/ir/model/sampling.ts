/**
 * How random walks choose from an integer range that is too large to enumerate. They try a sample of it: both ends, a few
 * random values, and the values around those at which a condition changes. Every sample is part of the range, so every
 * step that a walk takes is a step of the model. Both evaluators must compute the same sample.
 */
import type { Expr } from "./code.ts";
import type { Binder, Local } from "./declarations.ts";

export interface Sampling {
  /** A range is sampled in the states in which it has more values than this. */
  readonly maxEnumerated: number;
  /** By the id of the binder's local. */
  readonly samplers: ReadonlyMap<number, Sampler>;
  /** The choices of known steps. The interpreter adds their values to its samples, so that it can repeat the steps. */
  readonly known: readonly (readonly { readonly name: string; readonly value: unknown }[])[];
}

/** The sample of one parameter or `pick`. */
export interface Sampler {
  readonly local: Local;
  readonly low: Expr;
  readonly high: Expr;
  /** The index of the first of its `randomsPerSampler` numbers. */
  readonly firstRandom: number;
  readonly boundaries: readonly Boundary[];
  /** For a condition `x mod m = r`. Each value is then also rounded down and up to one that satisfies it. */
  readonly grid?: { readonly modulus: number; readonly remainder: number };
  /** Whether the sample has a step if the whole range has one. Otherwise, a state that samples it is never a deadlock. */
  readonly isDecisive: boolean;
  /** The sampled binders before it in the same list. */
  readonly earlier: readonly Local[];
}

/** A value that is sampled with its two neighbours, for each assignment of the binders. It is skipped if it fails. */
export interface Boundary {
  readonly binders: readonly Binder[];
  readonly value: Expr;
}

/**
 * Each random number is an offset into the range, modulo its size. The last of a sampler counts down from the high end,
 * and the others up from the low end.
 */
export const randomsPerSampler = 4;
/** The random numbers of one state. If there are many samplers, some share theirs. */
export const randomCount = 8 * randomsPerSampler;
/** The number of values after which further boundaries are ignored. Values that are equal or out of range count. */
export const maxSampleSize = 512;
