/**
 * Memoizes properties. A property reads a small part of a state, and most states differ elsewhere, so it is skipped if
 * it recently passed on the same read set. Only passes are cached, because every violation or failure has to be
 * reported.
 */
import type { Runtime } from "../code/compiled-model.ts";
import { ReadSet } from "../code/reads.ts";
import type { Routine, Scope } from "../code/routine.ts";
import { type Code, global, i32, ret } from "../wasm/instructions.ts";
import { createCache, type MemoCache } from "./cache.ts";

/** The cache size for each property. Larger tables do not stay in the CPU caches. */
const maxBytes = 2 ** 18;

/** A state that a property reads: the addresses of its cells and of its packed words. */
export interface StateRef {
  readonly cells: Code;
  readonly words: Code;
}

/** The two states of the step from `past` to `state`. Their words are at the runtime's `parent` and `tail`. */
export const statesOfStep = (
  { parent, tail }: Runtime,
  { past, state }: Pick<Scope, "past" | "state">,
): readonly [StateRef, StateRef] => [
  { cells: past, words: global.get(parent) },
  { cells: state, words: global.get(tail) },
];

/** A property's function, which returns 1 if the property passed and 0 otherwise. */
export interface PropertyFunction {
  readonly index: number;
  /** What it reads of each of its states. Undefined if it may read anything, or if memoization is off. */
  readonly reads: readonly ReadSet[] | undefined;
  /** For a `reachable` property: tests whether it has been reached, so that it need not be checked any more. */
  readonly isSettled?: Code;
}

/** Returns from a property's function without a pass. */
export const notPassed: Code = ret(i32.const(0));
export const passed: Code = ret(i32.const(1));

/**
 * Completes a property's function: `prologue`, then `body` behind a cache. The body must end with `notPassed` whenever
 * it reports something.
 */
export function memoize(
  routine: Routine,
  states: readonly StateRef[],
  body: () => Code,
  prologue: Code = [],
): PropertyFunction {
  const { plan, maxMemoEntries: maxEntries } = routine.unit;
  const recorded = states.map(() => new ReadSet(plan));
  if (maxEntries !== undefined) routine.reads = new Map(states.map(({ cells }, at) => [cells, recorded[at]!]));
  const code = body();
  routine.reads = undefined;
  const reads = maxEntries === undefined || recorded.some(({ everything }) => everything) ? undefined : recorded;
  const cache = reads && cacheFor(routine, states, reads);
  routine.finish([prologue, cache?.lookUp(passed) ?? [], code, cache?.enter ?? [], passed]);
  return { index: routine.builder.index, reads };
}

/** Allocates a cache whose key is what `reads` selects of each state. */
export function cacheFor(
  routine: Routine,
  states: readonly StateRef[],
  reads: readonly ReadSet[],
  valueBytes = 0,
): MemoCache | undefined {
  const { maxMemoEntries: maxEntries } = routine.unit;
  if (maxEntries === undefined) return undefined;
  const key = {
    words: states.flatMap(({ words }, at) =>
      [...reads[at]!.words].map(([word, mask]) => i32.and(i32.load(words, 4 * word), i32.const(mask))),
    ),
    envelopes: states.flatMap(({ cells }, at) =>
      [...reads[at]!.inSlots].map(([plan, messages]) => ({ state: cells, plan, messages })),
    ),
  };
  return createCache(routine, key, { bytes: maxBytes, maxEntries }, valueBytes);
}
