/**
 * Checks refinement steps with the abstract model's own compiled engine. Given two abstract states, it says whether a
 * single step leads from the first to the second. The steps that it finds on the way stay in a direct-mapped cache of
 * limited size. An entry is the words of the source and of the target, which are compared in full.
 */
import { openProbe, type Probe, type ProbeAssembly } from "../../engine/index.ts";

export type AbstractAnswer = "allowed" | "refused" | { readonly crowded: number };

interface AbstractOptions {
  /**
   * Whether to stop at the first action that has the step, and to keep the cache small. This suits walks, which rarely
   * return to an abstract state.
   */
  readonly isLazy?: boolean;
}

const cacheWords = { initial: 2 ** 16, max: 2 ** 24 };

export class AbstractSteps {
  readonly #probe: Probe;
  readonly #wordCount: number;
  readonly #isLazy: boolean;
  /** An unused entry is all 0, which matches no pair of different states. */
  #cache: Uint32Array;
  #mask: number;
  #used = 0;
  /** The pair in question, the hash of its source, and whether the step has been found. */
  #images: Uint32Array = new Uint32Array(0);
  #sourceHash = 0;
  #isFound = false;
  #crowded: number | undefined;

  constructor(assembly: ProbeAssembly, { isLazy = false }: AbstractOptions = {}) {
    this.#isLazy = isLazy;
    this.#wordCount = assembly.wordCount;
    const entries = 2 ** Math.max(0, Math.floor(Math.log2(cacheWords.initial / (2 * assembly.wordCount))));
    this.#cache = new Uint32Array(2 * assembly.wordCount * entries);
    this.#mask = entries - 1;
    this.#probe = openProbe(assembly, {
      emit: () => this.#addSuccessor(),
      crowded: (capacityId) => {
        this.#crowded ??= capacityId;
      },
    });
  }

  /** `images` holds the words of two different abstract states: the source, then the target. */
  allows(images: Uint32Array): AbstractAnswer {
    const size = this.#wordCount;
    this.#sourceHash = hashOf(0, images, 0, size);
    const entry = this.#entryOf(hashOf(this.#sourceHash, images, size, size));
    if (areEqual(this.#cache, entry, images, 0, 2 * size)) return "allowed";
    // An eighth of the entries are used at most, because a lost one costs another expansion.
    if (!this.#isLazy && 8 * this.#used > this.#mask && 2 * this.#cache.length <= cacheWords.max) this.#grow();
    this.#images = images;
    this.#isFound = false;
    this.#probe.load(images);
    if (!this.#isLazy) this.#probe.expand();
    else for (const run of this.#probe.actions) if (!this.#isFound) run();
    if (this.#crowded !== undefined) return { crowded: this.#crowded };
    return this.#isFound ? "allowed" : "refused";
  }

  #entryOf(hash: number): number {
    return 2 * this.#wordCount * (hash & this.#mask);
  }

  #addSuccessor(): void {
    const size = this.#wordCount;
    const images = this.#images;
    const cache = this.#cache;
    const { successor } = this.#probe;
    this.#isFound ||= areEqual(successor, 0, images, size, size);
    const entry = this.#entryOf(hashOf(this.#sourceHash, successor, 0, size));
    let bits = 0;
    for (let at = 0; at < size; at++) {
      bits |= cache[entry + at]! | cache[entry + size + at]!;
      cache[entry + at] = images[at]!;
      cache[entry + size + at] = successor[at]!;
    }
    if (bits === 0) this.#used += 1;
  }

  #grow(): void {
    const size = 2 * this.#wordCount;
    const before = this.#cache;
    this.#cache = new Uint32Array(2 * before.length);
    this.#mask = 2 * this.#mask + 1;
    for (let from = 0; from < before.length; from += size) {
      let bits = 0;
      for (let at = 0; at < size; at++) bits |= before[from + at]!;
      if (bits !== 0) this.#cache.set(before.subarray(from, from + size), this.#entryOf(hashOf(0, before, from, size)));
    }
  }
}

/** Continues a hash with `count` words. */
function hashOf(start: number, words: Uint32Array, from: number, count: number): number {
  let hash = start;
  for (let at = from; at < from + count; at++) {
    hash = Math.imul(hash ^ words[at]!, 0x9e3779b1);
    hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
    hash ^= hash >>> 13;
  }
  return hash;
}

function areEqual(one: Uint32Array, from: number, other: Uint32Array, otherFrom: number, count: number): boolean {
  for (let at = 0; at < count; at++) if (one[from + at] !== other[otherFrom + at]) return false;
  return true;
}
