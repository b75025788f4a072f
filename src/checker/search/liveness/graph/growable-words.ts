/**
 * A growable array of 32-bit words. Once it is large it moves to a shared WebAssembly memory, which grows in place
 * without copying and can be read by other threads.
 */
const pageBytes = 65536;
const wordsPerPage = pageBytes / 4;
const maxPages = 65536;
/** Up to this many words, an ordinary typed array is cheaper. */
const maxPlainWords = 1 << 18;

export class GrowableWords {
  length = 0;
  #words: Uint32Array = new Uint32Array(1024);
  #memory: WebAssembly.Memory | undefined;
  #pages = 0;
  readonly #reserve: (pages: number) => boolean;

  /** `reserve` takes pages from the memory budget, and returns false if they are not available. */
  constructor(reserve: (pages: number) => boolean) {
    this.#reserve = reserve;
  }

  /** A view of the current contents. */
  get words(): Uint32Array {
    return this.#words.subarray(0, this.length);
  }

  /** The number of pages reserved so far. */
  get pages(): number {
    return this.#pages;
  }

  /** Appends `count` words and returns a view to fill in, or undefined if memory is exhausted. */
  append(count: number): Uint32Array | undefined {
    const end = this.length + count;
    if (end > this.#words.length && !this.#grow(end)) return undefined;
    const view = this.#words.subarray(this.length, end);
    this.length = end;
    return view;
  }

  #grow(words: number): boolean {
    if (words <= maxPlainWords) {
      const larger = new Uint32Array(Math.max(words, Math.min(maxPlainWords, 2 * this.#words.length)));
      larger.set(this.#words);
      this.#words = larger;
      return true;
    }
    const wanted = Math.ceil(words / wordsPerPage);
    // Over-allocate so that growth is rare. Only pages that are written use physical memory.
    const pages = Math.min(
      maxPages,
      Math.max(wanted, Math.ceil(this.#pages * 1.1), (2 * maxPlainWords) / wordsPerPage),
    );
    if (pages < wanted || !this.#reserve(pages - this.#pages)) return false;
    const before = this.#words;
    try {
      this.#memory ??= new WebAssembly.Memory({ initial: 0, maximum: maxPages, shared: true });
      this.#memory.grow(pages - this.#pages);
    } catch {
      return false;
    }
    const isFirst = this.#pages === 0;
    this.#pages = pages;
    this.#words = new Uint32Array(this.#memory.buffer);
    if (isFirst) this.#words.set(before);
    return true;
  }
}
