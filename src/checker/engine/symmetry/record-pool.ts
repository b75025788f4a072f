/**
 * A table of records (see `image-sums.ts`) that never evicts one, but is cleared when it is full. So a record's address
 * stays valid until then, and two keys cannot displace each other, which would cost one image per permutation each
 * time. The index uses linear probing, and each of its entries is:
 *
 *     | address of the record, or 0 if the entry is free | key words ... |
 */
import type { Compilation, Routine } from "../code/routine.ts";
import { factorOf, maxCacheEntries } from "../memo/cache.ts";
import { type Code, global, i32, local, memory } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { type ImageSums, maxRecordCacheBytes } from "./image-sums.ts";

export class RecordPool {
  /** Tests whether fewer than `reserve` further records may fit. */
  readonly isFull: Code;
  readonly clear: Code;
  readonly #recordBytes: number;
  readonly #entryBytes: number;
  readonly #bits: number;
  readonly #index: number;
  /** A global with the address of the first unused record. */
  readonly #unused: number;

  /** `reserve` is the largest number of lookups between two tests of `isFull`. */
  constructor(unit: Compilation, sums: ImageSums, keyWords: number, reserve: number) {
    const { module, runtime, area, maxMemoEntries = maxCacheEntries } = unit;
    this.#recordBytes = sums.recordBytes;
    this.#entryBytes = 4 * (1 + keyWords);
    const limit = Math.min(maxMemoEntries, Math.floor(maxRecordCacheBytes / (sums.recordBytes + 3 * this.#entryBytes)));
    this.#bits = Math.ceil(Math.log2(1.5 * (limit + reserve)));
    const indexBytes = this.#entryBytes * 2 ** this.#bits;
    this.#index = runtime.frame + area.take(indexBytes);
    const first = sums.allocate(limit + reserve);
    this.#unused = module.global("i32", first);
    this.isFull = i32.gtU(global.get(this.#unused), i32.const(first + limit * sums.recordBytes));
    this.clear = [
      memory.fill(i32.const(this.#index), i32.const(0), i32.const(indexBytes)),
      global.set(this.#unused, i32.const(first)),
    ];
  }

  /** Leaves the address of the record for the repeatable key `words`. If it is new, `compute` fills it in. */
  memoized(routine: Routine, words: readonly Code[], compute: (record: Code) => Code): Code {
    const [at, entry, record] = [routine.local(), routine.local(), routine.local()];
    const [probe, done] = [new Label("probe"), new Label("found")];
    const offsetOf = (word: number): number => this.#index + 4 * (1 + word);
    const hash = words
      .map((word, index) => i32.mul(word, i32.const(factorOf(index))))
      .reduce((sum, product) => i32.add(sum, product));
    const difference = words
      .map((word, index) => i32.xor(word, i32.load(local.get(entry), offsetOf(index))))
      .reduce((some, one) => i32.or(some, one));
    const enter = [
      i32.store(local.get(entry), local.tee(record, global.get(this.#unused)), this.#index),
      global.set(this.#unused, i32.add(local.get(record), i32.const(this.#recordBytes))),
      words.map((word, index) => i32.store(local.get(entry), word, offsetOf(index))),
      compute(local.get(record)),
    ];
    return [
      local.set(at, i32.shrU(hash, i32.const(32 - this.#bits))),
      block(
        done,
        loop(probe, [
          local.set(entry, i32.mul(local.get(at), i32.const(this.#entryBytes))),
          when(i32.eqz(local.tee(record, i32.load(local.get(entry), this.#index))), [enter, jump(done)]),
          jumpIf(i32.eqz(difference), done),
          local.set(at, i32.and(i32.add(local.get(at), i32.const(1)), i32.const(2 ** this.#bits - 1))),
          jump(probe),
        ]),
      ),
      local.get(record),
    ];
  }
}
