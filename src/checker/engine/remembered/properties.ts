/**
 * Properties look at a small part of a state, and most states differ elsewhere: what a property was asked about lately, and
 * had nothing to say of, it is not asked again. What it does say is never remembered: all of it has to be told.
 */
import type { Runtime } from "../code/compiled-model.ts";
import { Reads } from "../code/reads.ts";
import type { Routine, Scope } from "../code/routine.ts";
import { type Code, global, i32, ret } from "../wasm/instructions.ts";
import { openMemory } from "./memory.ts";

/** Of each property: larger tables do not stay in the processor's caches. */
const mostBytes = 2 ** 18;

/** A state that a property looks at: its cells, and where its words are. */
interface Seen {
  readonly cells: Code;
  readonly words: Code;
}

/** The step from `past` to `state`, whose words are where the search has them. */
export const statesOfStep = (
  { parent, tail }: Runtime,
  { past, state }: Pick<Scope, "past" | "state">,
): readonly Seen[] => [
  { cells: past, words: global.get(parent) },
  { cells: state, words: global.get(tail) },
];

/**
 * The code of a property that leaves the function after everything that it tells, with a memory around it. `most`: how many
 * answers are kept; undefined where there is no memory.
 */
export function remembering(
  routine: Routine,
  states: readonly Seen[],
  most: number | undefined,
  body: () => Code,
): Code {
  if (most === undefined) return body();
  const reads = new Map(states.map(({ cells }) => [cells, new Reads(routine.unit.plan)]));
  routine.reads = reads;
  const code = body();
  routine.reads = undefined;
  if ([...reads.values()].some(({ everything }) => everything)) return code;
  const read = states.map((state) => ({ ...state, reads: reads.get(state.cells)! }));
  const memory = openMemory(
    routine,
    {
      words: read.flatMap(({ words, reads: { words: masks } }) =>
        [...masks].map(([word, mask]) => i32.and(i32.load(words, 4 * word), i32.const(mask))),
      ),
      envelopes: read.flatMap(({ cells, reads: { inSlots } }) =>
        [...inSlots].map(([plan, messages]) => ({ state: cells, plan, messages })),
      ),
    },
    { bytes: mostBytes, most },
  );
  return memory ? [memory.lookUp(ret()), code, memory.enter] : code;
}
