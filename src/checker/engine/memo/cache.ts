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
interface Envelopes {
  readonly state: Code;
  readonly plan: SlotsPlan;
  readonly messages: ReadonlySet<Message>;
}

export interface Key {
  readonly words: readonly Code[];
  readonly envelopes: readonly Envelopes[];
}

export interface CacheSize {
  /** The maximum size of the table, in bytes. */
  readonly bytes: number;
  /** The maximum number of entries. */
  readonly maxEntries: number;
}

/** Bounds on the number of entries. A cache below the minimum would rarely hit. */
export const maxCacheEntries = 2 ** 15;
const minCacheEntries = 2 ** 6;

/**
 * `lookUp(onHit)` probes the cache and runs `onHit` if the key is present. `enter` stores that key, and may run in any
 * later code.
 */
export interface MemoCache {
  readonly lookUp: (onHit: Code) => Code;
  readonly enter: Code;
  /** The address of the entry's value, valid after `lookUp`. */
  readonly value: Address;
}

/**
 * Allocates a cache with `valueBytes` bytes per value. Returns undefined if keys are so long that too few entries would
 * fit.
 */
export function createCache(
  routine: Routine,
  { words, envelopes }: Key,
  { bytes: maxBytes, maxEntries }: CacheSize,
  valueBytes = 0,
): MemoCache | undefined {
  const { runtime, area } = routine.unit;
  const longest = envelopes.reduce((sum, { plan }) => sum + plan.slots * plan.width + 1, 0);
  // The marker is 1 plus the length of the envelope part, so 0 means an unused entry.
  const bytes = 4 * (1 + words.length + longest) + valueBytes;
  let bits = Math.log2(maxCacheEntries);
  while (bytes * 2 ** bits > maxBytes) bits -= 1;
  if (2 ** bits < minCacheEntries) return undefined;
  bits = Math.min(bits, Math.floor(Math.log2(maxEntries)));
  const table = runtime.frame + area.take(bytes * 2 ** bits);
  const [hash, entry] = [routine.local(), routine.local()];
  const held = words.map(() => routine.local());
  const list = longest > 0 ? listOf(routine, envelopes, longest, hash) : undefined;
  const mark = list ? i32.add(i32.const(1), list.count) : i32.const(1);
  const at = (word: number): number => table + 4 * (1 + word);
  const storedWord = (word: number): Code => i32.load(local.get(entry), at(word));
  const storedList: Address = { base: local.get(entry), offset: at(words.length) };
  const differences = held.map((word, index) => i32.xor(local.get(word), storedWord(index)));
  const isMarked = i32.xor(i32.load(local.get(entry), table), mark);
  const isHit = i32.eqz([isMarked, ...differences].reduce((sum, difference) => i32.or(sum, difference)));
  return {
    lookUp: (onHit) => [
      held.map((word, index) => local.set(word, words[index] ?? [])),
      local.set(
        hash,
        held
          .map((word, index) => i32.mul(local.get(word), i32.const(factorOf(index))))
          .reduce((sum, product) => i32.add(sum, product), i32.const(0)),
      ),
      list?.gather ?? [],
      // Use the high bits of the hash, which depend on all input bits.
      local.set(entry, bits === 0 ? i32.const(0) : i32.shrU(local.get(hash), i32.const(32 - bits))),
      local.set(entry, i32.mul(local.get(entry), i32.const(bytes))),
      when(isHit, list ? when(list.isAt(storedList), onHit) : onHit),
    ],
    enter: [
      i32.store(local.get(entry), mark, table),
      held.map((word, index) => i32.store(local.get(entry), local.get(word), at(index))),
      list?.copyTo(storedList) ?? [],
    ],
    value: { base: local.get(entry), offset: at(words.length + longest) },
  };
}

/** A pseudorandom odd multiplier for each word of a key. */
export const factorOf = (index: number): number =>
  (Math.imul(index + 1, 0x9e3779b1) ^ Math.imul(index + 7, 0x85ebca6a)) | 1;

interface EnvelopeBuffer {
  /** Fills the buffer and mixes its contents into the hash. */
  readonly gather: Code;
  readonly count: Code;
  readonly isAt: (entry: Address) => Code;
  readonly copyTo: (entry: Address) => Code;
}

/** Gathers the cells of the relevant envelopes into a contiguous buffer. */
function listOf(routine: Routine, envelopes: readonly Envelopes[], longest: number, hash: number): EnvelopeBuffer {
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
    const parts = (entry: Address): Code =>
      Array.from({ length: plan.width }, (_none, cell) => add(i32.load(entry.base, entry.offset + 4 * cell)));
    const tag = (entry: Address): Code =>
      i32.and(i32.load(entry.base, entry.offset), i32.const(maskOfFields([plan.tag])));
    const isRelevant = (entry: Address): Code =>
      [...messages]
        .map((message) => i32.eq(tag(entry), i32.const(tagBits(plan, message))))
        .reduce((some, test) => i32.or(some, test));
    return [
      eachSlot(routine, state, plan, (entry) => (all ? parts(entry) : when(isRelevant(entry), parts(entry)))),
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
    isAt: (entry) => {
      const other = behind(entry);
      const differs = i32.xor(gathered, i32.load(other.base, other.offset));
      return [
        local.set(same, i32.const(0)),
        each(local.set(same, i32.or(local.get(same), differs))),
        i32.eqz(local.get(same)),
      ];
    },
    copyTo: (entry) => {
      const to = behind(entry);
      return each(i32.store(to.base, gathered, to.offset));
    },
  };
}
