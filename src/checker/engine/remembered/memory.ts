/**
 * A direct-mapped cache in generated code, used to memoize properties and expensive definitions. A key consists of some
 * words and a variable number of envelopes. Keys are compared in full, so there are no false hits; a new key replaces
 * the old one in its entry. Each entry is:
 *
 *     | marker | key words ... | envelope cells ... (up to the maximum) | value |
 */
import type { Message } from "../../../language/ir/index.ts";
import type { Address } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import type { SlotsPlan } from "../layout/plan.ts";
import { eachSlot, maskOfFields, tagBits } from "../network/envelopes.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jumpIf, Label, loop, when } from "../wasm/structure.ts";

/** The part of a key that consists of the envelopes of some messages in a state's slots. */
export interface Envelopes {
  readonly state: Code;
  readonly plan: SlotsPlan;
  readonly messages: ReadonlySet<Message>;
}

export interface Key {
  readonly words: readonly Code[];
  readonly envelopes: readonly Envelopes[];
}

export interface MemorySize {
  /** The maximum size of the table, in bytes. */
  readonly bytes: number;
  /** The maximum number of entries. */
  readonly most: number;
}

/** Bounds on the number of entries. A cache below the minimum would rarely hit. */
export const mostKeys = 2 ** 15;
const leastKeys = 2 ** 6;

/**
 * `lookUp(onHit)` probes the cache and runs `onHit` if the key is present. `enter` stores that key, and may run in any
 * later code.
 */
export interface Memory {
  readonly lookUp: (know: Code) => Code;
  readonly enter: Code;
  /** The address of the entry's value, valid after `lookUp`. */
  readonly notes: Address;
}

/**
 * Allocates a cache with `valueBytes` bytes per value. Returns undefined if keys are so long that too few entries would
 * fit.
 */
export function openMemory(
  routine: Routine,
  { words, envelopes }: Key,
  { bytes: mostBytes, most }: MemorySize,
  noteBytes = 0,
): Memory | undefined {
  const { runtime, area } = routine.unit;
  const longest = envelopes.reduce((sum, { plan }) => sum + plan.slots * plan.width + 1, 0);
  // The marker is 1 plus the length of the envelope part, so 0 means an unused entry.
  const bytes = 4 * (1 + words.length + longest) + noteBytes;
  let bits = Math.log2(mostKeys);
  while (bytes * 2 ** bits > mostBytes) bits -= 1;
  if (2 ** bits < leastKeys) return undefined;
  bits = Math.min(bits, Math.floor(Math.log2(most)));
  const table = runtime.frame + area.take(bytes * 2 ** bits);
  const [hash, place] = [routine.local(), routine.local()];
  const held = words.map(() => routine.local());
  const list = longest > 0 ? listOf(routine, envelopes, longest, hash) : undefined;
  const mark = list ? i32.add(i32.const(1), list.count) : i32.const(1);
  const at = (word: number): number => table + 4 * (1 + word);
  const inPlace = (word: number): Code => i32.load(local.get(place), at(word));
  const listInPlace: Address = { base: local.get(place), offset: at(words.length) };
  const differences = held.map((word, index) => i32.xor(local.get(word), inPlace(index)));
  const isMarked = i32.xor(i32.load(local.get(place), table), mark);
  const isKnown = i32.eqz([isMarked, ...differences].reduce((sum, difference) => i32.or(sum, difference)));
  return {
    lookUp: (know) => [
      held.map((word, index) => local.set(word, words[index] ?? [])),
      local.set(
        hash,
        held
          .map((word, index) => i32.mul(local.get(word), i32.const(factorOf(index))))
          .reduce((sum, product) => i32.add(sum, product), i32.const(0)),
      ),
      list?.gather ?? [],
      // Use the high bits of the hash, which depend on all input bits.
      local.set(place, bits === 0 ? i32.const(0) : i32.shrU(local.get(hash), i32.const(32 - bits))),
      local.set(place, i32.mul(local.get(place), i32.const(bytes))),
      when(isKnown, list ? when(list.isAt(listInPlace), know) : know),
    ],
    enter: [
      i32.store(local.get(place), mark, table),
      held.map((word, index) => i32.store(local.get(place), local.get(word), at(index))),
      list?.copyTo(listInPlace) ?? [],
    ],
    notes: { base: local.get(place), offset: at(words.length + longest) },
  };
}

/** A pseudorandom odd multiplier for each word of a key. */
const factorOf = (index: number): number => (Math.imul(index + 1, 0x9e3779b1) ^ Math.imul(index + 7, 0x85ebca6a)) | 1;

interface List {
  /** Fills the buffer and mixes its contents into the hash. */
  readonly gather: Code;
  readonly count: Code;
  readonly isAt: (place: Address) => Code;
  readonly copyTo: (place: Address) => Code;
}

/** Gathers the cells of the relevant envelopes into a contiguous buffer. */
function listOf(routine: Routine, envelopes: readonly Envelopes[], longest: number, hash: number): List {
  const list = routine.temporary(longest);
  // The buffer's length in bytes.
  const length = routine.local();
  const [at, same, added] = [routine.local(), routine.local(), routine.local()];
  const add = (cell: Code): Code => [
    local.set(added, cell),
    i32.store(local.get(length), local.get(added), list.offset),
    local.set(hash, i32.mul(i32.xor(local.get(hash), local.get(added)), i32.const(factorOf(0)))),
    local.set(hash, i32.xor(local.get(hash), i32.shrU(local.get(hash), i32.const(15)))),
    local.set(length, i32.add(local.get(length), i32.const(4))),
  ];
  const gather = envelopes.map(({ state, plan, messages }) => {
    const all = plan.messages.every((message) => messages.has(message));
    const parts = (place: Address): Code =>
      Array.from({ length: plan.width }, (_none, cell) => add(i32.load(place.base, place.offset + 4 * cell)));
    const tag = (place: Address): Code =>
      i32.and(i32.load(place.base, place.offset), i32.const(maskOfFields([plan.tag])));
    const isMeant = (place: Address): Code =>
      [...messages]
        .map((message) => i32.eq(tag(place), i32.const(tagBits(plan, message))))
        .reduce((some, test) => i32.or(some, test));
    return [
      eachSlot(routine, state, plan, (place) => (all ? parts(place) : when(isMeant(place), parts(place)))),
      // A separator between the envelopes of different states.
      add(i32.const(plan.empty)),
    ];
  });
  const each = (body: Code): Code => {
    const [again, done] = [new Label("envelopes"), new Label("no more envelopes")];
    return [
      local.set(at, i32.const(0)),
      block(
        done,
        loop(again, [
          jumpIf(i32.geU(local.get(at), local.get(length)), done),
          body,
          local.set(at, i32.add(local.get(at), i32.const(4))),
          jumpIf(i32.const(1), again),
        ]),
      ),
    ];
  };
  const gathered = i32.load(local.get(at), list.offset);
  const behind = ({ base, offset }: Address): Address => ({ base: i32.add(base, local.get(at)), offset });
  return {
    gather: [local.set(length, i32.const(0)), gather],
    count: local.get(length),
    isAt: (place) => {
      const other = behind(place);
      const differs = i32.xor(gathered, i32.load(other.base, other.offset));
      return [
        local.set(same, i32.const(0)),
        each(local.set(same, i32.or(local.get(same), differs))),
        i32.eqz(local.get(same)),
      ];
    },
    copyTo: (place) => {
      const to = behind(place);
      return each(i32.store(to.base, gathered, to.offset));
    },
  };
}
