/**
 * Checks refinement steps with the abstract model's own compiled engine. Given two abstract states, it says whether a
 * single step leads from the first to the second. Successor sets are cached.
 */
import { openProbe, type Probe, type ProbeAssembly } from "../../engine/index.ts";

export type AbstractAnswer = "allowed" | "refused" | { readonly crowded: number };

export class AbstractSteps {
  readonly #probe: Probe;
  readonly #wordCount: number;
  readonly #maxCached: number;
  readonly #successors = new Map<Key, ReadonlySet<Key>>();
  #found = new Set<Key>();
  #crowded: number | undefined;

  /** `maxCached` limits the number of cached successor sets. The cache is cleared when it is full. */
  constructor(assembly: ProbeAssembly, maxCached = Number.POSITIVE_INFINITY) {
    this.#maxCached = maxCached;
    this.#wordCount = assembly.wordCount;
    this.#probe = openProbe(assembly, {
      emit: () => void this.#found.add(keyOf(this.#probe.successor)),
      crowded: (capacityId) => {
        this.#crowded ??= capacityId;
      },
    });
  }

  /** `images` holds the words of two different abstract states: the source, then the target. */
  allows(images: Uint32Array): AbstractAnswer {
    const before = images.subarray(0, this.#wordCount);
    const key = keyOf(before);
    let successors = this.#successors.get(key);
    if (!successors) {
      this.#found = new Set();
      this.#probe.load(before);
      this.#probe.expand();
      if (this.#crowded !== undefined) return { crowded: this.#crowded };
      successors = this.#found;
      if (this.#successors.size >= this.#maxCached) this.#successors.clear();
      this.#successors.set(key, successors);
    }
    return successors.has(keyOf(images.subarray(this.#wordCount))) ? "allowed" : "refused";
  }
}

type Key = number | string;

/** An injective map key: the word itself for a one-word state, otherwise a string with one character per 16 bits. */
function keyOf(words: Uint32Array): Key {
  if (words.length === 1) return words[0] as number;
  let key = "";
  for (const word of words) key += String.fromCharCode(word & 0xffff, word >>> 16);
  return key;
}
