/**
 * Computes the hash sums of one part of a state under every permutation of members. `orbit-fingerprint.ts` combines
 * them to identify an orbit. The sums of a part form a *record*, with two pairs of i64 for each of the n permutations:
 *
 *     | selection pair 0 | ... | selection pair n-1 | fingerprint pair 0 | ... | fingerprint pair n-1 |
 *      <-- 16 bytes -->                             ^ offset 16n
 *
 * The selection pairs choose one permutation, and that permutation's fingerprint pair gives the fingerprint. The two
 * use independent keys:
 *
 *     | fingerprint keys: 2 per word, + 2 | selection keys: 2 per word | envelope keys: 4, + 2 per code cell |
 */
import { assert } from "../../../base/source/index.ts";
import type { CompiledModel } from "../code/compiled-model.ts";
import { keyCount, keyOffset } from "../code/keys.ts";
import { wordsWith } from "../code/packing.ts";
import { addressCode } from "../code/representation.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { countedLoop } from "../code/values.ts";
import type { SlotsPlan } from "../layout/plan.ts";
import { createCache, maxCacheEntries } from "../memo/cache.ts";
import { type Code, call, i32, i64, local, memory } from "../wasm/instructions.ts";
import { block, jump, Label } from "../wasm/structure.ts";
import type { Renaming } from "./images.ts";
import type { Members } from "./members.ts";
import { renamingsOf } from "./renamings.ts";

/** The size of the record cache for one part. */
const maxBytes = 2 ** 22;

/** The size of a pair of sums. */
export const pairBytes = 16;

export class ImageSums {
  readonly renaming: Renaming;
  /** The number of permutations. */
  readonly count: number;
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
    this.renaming = { members, list: runtime.frame + take(members.count) };
    this.image = runtime.frame + take(plan.cellCount);
    this.spare = runtime.frame + take(plan.cellCount);
    this.prepared = [
      { offset: lists, values: renamings.flat() },
      { offset: blank, values: low },
    ];
  }

  get recordBytes(): number {
    return 2 * pairBytes * this.count;
  }

  /**
   * Runs `body` once per permutation, with that permutation loaded into the renaming list. `body` receives the offset
   * of its selection pair in a record.
   */
  each(routine: Routine, body: (offset: Code) => Code): Code {
    const bytes = 4 * this.renaming.members.count;
    return countedLoop(routine, i32.const(0), i32.const(this.count), (at) => [
      memory.copy(
        i32.const(this.renaming.list),
        i32.add(i32.mul(at, i32.const(bytes)), i32.const(this.#lists)),
        i32.const(bytes),
      ),
      body(i32.mul(at, i32.const(pairBytes))),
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

  /** Generates (pair: i32, keys: i32) → (), which writes both pairs of sums over these cells of the image. */
  summing(cells: ReadonlySet<number>): number {
    const known = this.#sums.get(cells);
    if (known !== undefined) return known;
    const { plan, module } = this.#unit;
    const builder = module.function("sums of an image", ["i32", "i32"]);
    const routine = new Routine(this.#unit, builder);
    const word = routine.local("i64");
    const sums = [0, 1, 2, 3].map(() => routine.local("i64"));
    const keysOf = (at: number): readonly number[] => [
      keyOffset(at, 0) + selectionKeysOffset(plan.wordCount),
      keyOffset(at, 1) + selectionKeysOffset(plan.wordCount),
      keyOffset(at, 0),
      keyOffset(at, 1),
    ];
    routine.finish([
      [...wordsWith(plan, cells, i32.const(this.image))].map(([at, code]) => [
        local.set(word, i64.extendU(code)),
        keysOf(at).map((key, sum) =>
          local.set(sums[sum]!, i64.add(local.get(sums[sum]!), i64.mul(local.get(word), i64.load(local.get(1), key)))),
        ),
      ]),
      this.store(
        local.get(0),
        sums.map((sum) => local.get(sum)),
      ),
    ]);
    this.#sums.set(cells, builder.index);
    return builder.index;
  }

  /** Stores the selection pair and the fingerprint pair of one permutation. */
  store(pair: Code, numbers: readonly Code[]): Code {
    const far = pairBytes * this.count;
    return numbers.map((number, at) => i64.store(pair, number, (at & 1) * 8 + (at < 2 ? 0 : far)));
  }

  /**
   * Generates a cached lookup that leaves the address of the record for the key `words`. On a miss it calls the
   * function `compute` to fill in the record.
   */
  memoized(routine: Routine, words: readonly Code[], compute: number, ...more: readonly Code[]): Code {
    const size = { bytes: maxBytes, maxEntries: this.#unit.maxMemoEntries ?? maxCacheEntries };
    const cache = createCache(routine, { words, envelopes: [] }, size, this.recordBytes);
    assert(cache, "the cache can hold a minimum number of records");
    const record = addressCode(cache.value);
    const done = new Label("remembered");
    return [block(done, [cache.lookUp(jump(done)), cache.enter, call(compute, record, ...more)]), record];
  }

  /**
   * Generates (record: i32, keys: i32) → (), which computes a part's record. `write` generates the part's image, which
   * lies within `cells`.
   */
  define(name: string, cells: ReadonlySet<number>, write: (routine: Routine) => Code): number {
    const routine = new Routine(this.#unit, this.#unit.module.function(`images of ${name}`, ["i32", "i32"]));
    const summing = this.summing(cells);
    routine.finish(
      this.each(routine, (offset) => [
        this.clear(cells),
        write(routine),
        call(summing, i32.add(local.get(0), offset), local.get(1)),
      ]),
      [0x00],
    );
    return routine.builder.index;
  }
}

/** The byte offset of the selection keys, two per word. */
const selectionKeysOffset = (wordCount: number): number => 8 * keyCount(wordCount);

/** The byte offsets of the keys that hash an envelope's code: one for each of the four sums, and two per cell. */
export function keysOfCodes({ width }: SlotsPlan, wordCount: number) {
  const start = selectionKeysOffset(wordCount) + keyOffset(wordCount, 0);
  const cells = start + 4 * 8;
  return { streams: [0, 1, 2, 3].map((at) => start + 8 * at), cells, end: cells + keyOffset(width, 0) };
}

/** The total number of keys, given the networks with sorted slots. */
export const orbitKeyCount = (wordCount: number, sorted: readonly SlotsPlan[]): number =>
  Math.max(
    selectionKeysOffset(wordCount) + keyOffset(wordCount, 0),
    ...sorted.map((plan) => keysOfCodes(plan, wordCount).end),
  ) / 8;
