/**
 * Memoizes properties. A property reads a small part of a state, and most states differ elsewhere, so it is skipped if
 * it recently passed on the same read set. Only passes are cached, because every violation or failure has to be
 * reported.
 */
import type { Runtime } from "../code/compiled-model.ts";
import { ReadSet } from "../code/reads.ts";
import type { Routine, Scope } from "../code/routine.ts";
import { type Code, global, i32, ret } from "../wasm/instructions.ts";
import { createCache } from "./cache.ts";

/** The cache size for each property. Larger tables do not stay in the CPU caches. */
const maxBytes = 2 ** 18;

/** A state that a property reads: the addresses of its cells and of its packed words. */
interface StateRef {
  readonly cells: Code;
  readonly words: Code;
}

/** The two states of the step from `past` to `state`. Their words are at the runtime's `parent` and `tail`. */
export const statesOfStep = (
  { parent, tail }: Runtime,
  { past, state }: Pick<Scope, "past" | "state">,
): readonly StateRef[] => [
  { cells: past, words: global.get(parent) },
  { cells: state, words: global.get(tail) },
];

/**
 * Wraps a property's code in a cache. The code must return from the function whenever it reports something.
 * `maxEntries` is the cache size, or undefined for no cache.
 */
export function memoize(
  routine: Routine,
  states: readonly StateRef[],
  maxEntries: number | undefined,
  body: () => Code,
): Code {
  if (maxEntries === undefined) return body();
  const reads = new Map(states.map(({ cells }) => [cells, new ReadSet(routine.unit.plan)]));
  routine.reads = reads;
  const code = body();
  routine.reads = undefined;
  if ([...reads.values()].some(({ everything }) => everything)) return code;
  const read = states.map((state) => ({ ...state, reads: reads.get(state.cells)! }));
  const cache = createCache(
    routine,
    {
      words: read.flatMap(({ words, reads: { words: masks } }) =>
        [...masks].map(([word, mask]) => i32.and(i32.load(words, 4 * word), i32.const(mask))),
      ),
      envelopes: read.flatMap(({ cells, reads: { inSlots } }) =>
        [...inSlots].map(([plan, messages]) => ({ state: cells, plan, messages })),
      ),
    },
    { bytes: maxBytes, maxEntries },
  );
  return cache ? [cache.lookUp(ret()), code, cache.enter] : code;
}
