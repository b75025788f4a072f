/**
 * Checks refinement steps with the abstract model's own compiled engine. Given two abstract states, it says whether a
 * single step leads from the first to the second. The steps that it finds on the way stay in a hash table, which is
 * cleared when it has reached its maximum size.
 */
import { openProbe, type Probe, type ProbeAssembly } from "../../engine/index.ts";

export type AbstractAnswer = "allowed" | "refused" | { readonly crowded: number };

interface AbstractOptions {
  /**
   * Whether to stop at the first action that has the step, and to grow the table only for the steps of one state. This
   * suits walks, which rarely return to an abstract state.
   */
  readonly isLazy?: boolean;
}

const tableWords = { initial: 2 ** 16, max: 2 ** 24 };

export class AbstractSteps {
  readonly #probe: Probe;
  readonly #wordCount: number;
  readonly #isLazy: boolean;
  /** Each entry has an odd hash, or 0 if it is free, and then the words of a step's source and target. */
  #table: Uint32Array;
  readonly #entryWords: number;
  #entries: number;
  #used = 0;
  /** The pair in question, the hash of its source, and whether the step has been found. */
  #images: Uint32Array = new Uint32Array(0);
  #sourceHash = 0;
  #isFound = false;
  #crowded: number | undefined;

  constructor(assembly: ProbeAssembly, { isLazy = false }: AbstractOptions = {}) {
    this.#isLazy = isLazy;
    this.#wordCount = assembly.wordCount;
    this.#entryWords = 1 + 2 * assembly.wordCount;
    this.#entries = 2 ** Math.max(2, Math.floor(Math.log2(tableWords.initial / this.#entryWords)));
    this.#table = new Uint32Array(this.#entries * this.#entryWords);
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
    this.#images = images;
    this.#sourceHash = hashOf(0, images, 0, size);
    if (this.#table[this.#find(this.#hashWith(images, size), images, size)] !== 0) return "allowed";
    if ((this.#isLazy || !this.#mayGrow) && 8 * this.#used > 3 * this.#entries) {
      this.#table.fill(0);
      this.#used = 0;
    }
    this.#isFound = false;
    this.#probe.load(images);
    if (!this.#isLazy) this.#probe.expand();
    else for (const run of this.#probe.actions) if (!this.#isFound) run();
    if (this.#crowded !== undefined) return { crowded: this.#crowded };
    return this.#isFound ? "allowed" : "refused";
  }

  get #mayGrow(): boolean {
    return 2 * this.#table.length <= tableWords.max;
  }

  /** The hash of the step from the source to the state at this index of `words`. */
  #hashWith(words: Uint32Array, from: number): number {
    return (hashOf(this.#sourceHash, words, from, this.#wordCount) >>> 2) | 1;
  }

  /** Returns the entry of that step, or else the free entry for it. Without `words`, it only looks for a free entry. */
  #find(hash: number, words?: Uint32Array, from = 0): number {
    const [table, size] = [this.#table, this.#wordCount];
    for (let slot = hash >>> 1; ; slot++) {
      const entry = this.#entryWords * (slot & (this.#entries - 1));
      if (table[entry] === 0) return entry;
      if (table[entry] !== hash || !words) continue;
      if (areEqual(table, entry + 1, this.#images, 0, size) && areEqual(table, entry + 1 + size, words, from, size))
        return entry;
    }
  }

  #addSuccessor(): void {
    const size = this.#wordCount;
    const { successor } = this.#probe;
    this.#isFound ||= areEqual(successor, 0, this.#images, size, size);
    if (2 * this.#used >= this.#entries) {
      if (!this.#mayGrow) return;
      this.#grow();
    }
    const hash = this.#hashWith(successor, 0);
    const entry = this.#find(hash, successor);
    const table = this.#table;
    if (table[entry] !== 0) return;
    table[entry] = hash;
    for (let at = 0; at < size; at++) {
      table[entry + 1 + at] = this.#images[at]!;
      table[entry + 1 + size + at] = successor[at]!;
    }
    this.#used += 1;
  }

  #grow(): void {
    const before = this.#table;
    this.#table = new Uint32Array(2 * before.length);
    this.#entries *= 2;
    for (let from = 0; from < before.length; from += this.#entryWords)
      if (before[from] !== 0)
        this.#table.set(before.subarray(from, from + this.#entryWords), this.#find(before[from]!));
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
