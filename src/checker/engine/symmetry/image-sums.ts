/**
 * Computes the hash sums of one part of a state under every permutation of members. `orbit-fingerprint.ts` combines
 * them to identify an orbit. The sums of a part form a *record*, with an i32 and a pair of i64 for each of the n
 * permutations:
 *
 *     | selection sum 0 | ... | selection sum n-1 | padding | fingerprint pair 0 | ... | fingerprint pair n-1 |
 *      <--- 4 bytes --->                                     <--- 16 bytes --->
 *
 * The selection sums choose one permutation, and that permutation's fingerprint pair gives the fingerprint. The two
 * use independent keys:
 *
 *     | fingerprint keys: 2 per word, + 2 | selection keys: an i32 per byte | for each network: 3, + 2 per key word |
 */
import { assert } from "../../../base/support/index.ts";
import type { CompiledModel } from "../code/compiled-model.ts";
import { keyCount, keyOffset } from "../code/keys.ts";
import { wordsWith } from "../code/packing.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { countedLoop, load, put } from "../code/values.ts";
import type { SlotsPlan } from "../layout/plan.ts";
import { createCache, maxCacheEntries } from "../memo/cache.ts";
import { type Code, call, global, i32, i64, local, memory, v128 } from "../wasm/instructions.ts";
import { block, jump, Label, when } from "../wasm/structure.ts";
import type { Renaming } from "./images.ts";
import type { Members } from "./members.ts";
import { renamingsOf } from "./renamings.ts";

/** The size of the record cache for one part. */
export const maxRecordCacheBytes = 2 ** 22;

/** The size of a SIMD vector, which holds four selection sums or one fingerprint pair. */
export const vectorBytes = 16;

export class ImageSums {
  readonly renaming: Renaming;
  /** The number of permutations. */
  readonly count: number;
  /** The number of vectors that the selection sums occupy. */
  readonly selectionVectors: number;
  readonly prepared: CompiledModel["tables"];
  /** Two state-sized buffers: one for an image, and a spare. */
  readonly image: number;
  readonly spare: number;
  readonly #unit: Compilation;
  readonly #lists: number;
  readonly #blank: number;
  /** The summing functions, by the set of cells that they sum. */
  readonly #sums = new Map<ReadonlySet<number>, number>();

  constructor(unit: Compilation, members: Members) {
    const { area, plan, runtime } = unit;
    const take = (cells: number): number => area.take(4 * cells);
    const renamings = renamingsOf(members);
    const [lists, blank] = [take(renamings.length * members.count), take(plan.cellCount)];
    const low = new Array<number>(plan.cellCount).fill(0);
    for (const field of plan.bits) low[field.cell] = field.low;
    this.#unit = unit;
    this.#lists = runtime.frame + lists;
    this.#blank = runtime.frame + blank;
    this.count = renamings.length;
    this.selectionVectors = Math.ceil(this.count / 4);
    this.renaming = { members, list: runtime.frame + take(members.count) };
    this.image = runtime.frame + take(plan.cellCount);
    this.spare = runtime.frame + take(plan.cellCount);
    this.prepared = [
      { offset: lists, values: renamings.flat() },
      { offset: blank, values: low },
    ];
  }

  get recordBytes(): number {
    return vectorBytes * (this.selectionVectors + this.count);
  }

  /** Allocates adjacent records, aligned so that no vector straddles two cache lines. Returns their address. */
  allocate(records: number): number {
    const { area, runtime } = this.#unit;
    const address = runtime.frame + area.take(records * this.recordBytes + vectorBytes);
    return Math.ceil(address / vectorBytes) * vectorBytes;
  }

  /** Generates `to = from ± changed` for the first `vectors` of three records, whose addresses are in locals. */
  combine(to: number, from: number, sign: "+" | "-", changed: number, vectors = this.recordBytes / vectorBytes): Code {
    const [selection, pair] = sign === "+" ? [v128.add32, v128.add64] : [v128.sub32, v128.sub64];
    return Array.from({ length: vectors }, (_none, at) => {
      const vectorOf = (record: number): Code => v128.load(local.get(record), at * vectorBytes);
      const step = at < this.selectionVectors ? selection : pair;
      return v128.store(local.get(to), step(vectorOf(from), vectorOf(changed)), at * vectorBytes);
    });
  }

  /** Loads the fingerprint pair of a record that is `offset` bytes after its first pair. */
  pair(record: Code, offset: Code): Code {
    return v128.load(i32.add(record, offset), vectorBytes * this.selectionVectors);
  }

  /** Runs `body` once per permutation, with its index, and with that permutation loaded into the renaming list. */
  each(routine: Routine, body: (index: Code) => Code): Code {
    const bytes = 4 * this.renaming.members.count;
    return countedLoop(routine, i32.const(0), i32.const(this.count), (at) => [
      memory.copy(
        i32.const(this.renaming.list),
        i32.add(i32.mul(at, i32.const(bytes)), i32.const(this.#lists)),
        i32.const(bytes),
      ),
      body(at),
    ]);
  }

  /** Resets these cells of the image to the values that pack to all-zero words. */
  clear(cells: ReadonlySet<number>): Code {
    const [first, last] = [Math.min(...cells), Math.max(...cells)];
    return memory.copy(
      i32.const(this.image + 4 * first),
      i32.const(this.#blank + 4 * first),
      i32.const(4 * (last + 1 - first)),
    );
  }

  /** Generates (record: i32, keys: i32, permutation: i32) → (), which sums these cells of the image. */
  summing(cells: ReadonlySet<number>): number {
    const known = this.#sums.get(cells);
    if (known !== undefined) return known;
    const { plan, module } = this.#unit;
    const builder = module.function("sums of an image", ["i32", "i32", "i32"]);
    const routine = new Routine(this.#unit, builder);
    const [word, selection] = [routine.local(), routine.local()];
    const pair = [routine.local("i64"), routine.local("i64")] as const;
    const keys = local.get(1);
    // Multiplying bytes and not words by the keys makes a tie unlikely even if two images differ only in high bits.
    const selectionTerm = (at: number, byte: number): Code =>
      i32.mul(
        i32.and(i32.shrU(local.get(word), i32.const(8 * byte)), i32.const(0xff)),
        i32.load(keys, selectionKeysOffset(plan.wordCount) + 16 * at + 4 * byte),
      );
    routine.finish([
      [...wordsWith(plan, cells, i32.const(this.image))].map(([at, code]) => [
        local.set(word, code),
        [0, 1, 2, 3].map((byte) => local.set(selection, i32.add(local.get(selection), selectionTerm(at, byte)))),
        pair.map((sum, half) =>
          local.set(
            sum,
            i64.add(local.get(sum), i64.mul(i64.extendU(local.get(word)), i64.load(keys, keyOffset(at, half)))),
          ),
        ),
      ]),
      this.store(local.get(0), local.get(2), local.get(selection), [local.get(pair[0]), local.get(pair[1])]),
    ]);
    this.#sums.set(cells, builder.index);
    return builder.index;
  }

  /** Stores the selection sum and the fingerprint pair of the permutation with this index. */
  store(record: Code, index: Code, selection: Code, pair: readonly Code[]): Code {
    const at = (bytes: number): Code => i32.add(record, i32.mul(index, i32.const(bytes)));
    return [
      i32.store(at(4), selection),
      pair.map((sum, half) => i64.store(at(vectorBytes), sum, vectorBytes * this.selectionVectors + 8 * half)),
    ];
  }

  /**
   * Generates a cached lookup that leaves the address of the record for the key `words`. On a miss, `compute` fills in
   * the record. A cache entry gets its record when it is first used, so that the records in use share few pages.
   */
  memoized(routine: Routine, words: readonly Code[], compute: (record: Code) => Code): Code {
    const { module, maxMemoEntries = maxCacheEntries } = this.#unit;
    const entries = Math.min(maxMemoEntries, Math.floor(maxRecordCacheBytes / this.recordBytes));
    const cache = createCache(
      routine,
      { words, envelopes: [] },
      { bytes: maxRecordCacheBytes, maxEntries: entries },
      4,
    );
    assert(cache, "the cache can hold a minimum number of records");
    const unused = module.global("i32", this.allocate(entries));
    const record = load(cache.value);
    const done = new Label("remembered");
    const assign = [
      put(cache.value, global.get(unused)),
      global.set(unused, i32.add(global.get(unused), i32.const(this.recordBytes))),
    ];
    return [
      block(done, [cache.lookUp(jump(done)), cache.enter, when(i32.eqz(record), assign), compute(record)]),
      record,
    ];
  }

  /**
   * Generates (record: i32, keys: i32) → (), which computes a part's record. `write` generates the part's image, which
   * lies within `cells`.
   */
  define(name: string, cells: ReadonlySet<number>, write: (routine: Routine) => Code): number {
    const routine = new Routine(this.#unit, this.#unit.module.function(`images of ${name}`, ["i32", "i32"]));
    const summing = this.summing(cells);
    routine.finish(
      this.each(routine, (index) => [
        this.clear(cells),
        write(routine),
        call(summing, local.get(0), local.get(1), index),
      ]),
      [0x00],
    );
    return routine.builder.index;
  }
}

/** The byte offset of the selection keys, which take as much space per word as the fingerprint keys. */
const selectionKeysOffset = (wordCount: number): number => 8 * keyCount(wordCount);

/** The number of words that identify an envelope: the cells of its code and, in a FIFO network, its position. */
export const keyWordsOf = ({ width, network }: SlotsPlan): number => width + Number(network.discipline === "fifo");

/** The byte offsets of the keys that hash the envelopes of one network. */
export interface EnvelopeKeys {
  /** One key for each of the three sums. */
  readonly streams: readonly number[];
  /** The first of two keys for each word that identifies an envelope. */
  readonly cells: number;
}

/**
 * Lays out the keys of the networks with sorted slots, and counts the keys. Each network needs its own, because an
 * envelope of one network can have the same code as an envelope of another. The keys of pieces come last, and are
 * counted by `PieceSums`.
 */
export function orbitKeys(wordCount: number, sorted: readonly SlotsPlan[]) {
  let end = selectionKeysOffset(wordCount) + keyOffset(wordCount, 0);
  const take = (words: number): EnvelopeKeys => {
    const streams = [0, 1, 2].map((at) => end + 8 * at);
    const cells = end + 8 * streams.length;
    end = cells + keyOffset(words, 0);
    return { streams, cells };
  };
  return { ofNetworks: sorted.map((plan) => take(keyWordsOf(plan))), count: end / 8, ofPieces: take(0) };
}
