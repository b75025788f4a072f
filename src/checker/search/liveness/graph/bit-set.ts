/** A fixed-size bitset. */
export class BitSet {
  readonly #words: Uint32Array;

  /** Creates an empty set for `from` numbers, or wraps existing words. */
  constructor(from: number | Uint32Array) {
    this.#words = typeof from === "number" ? new Uint32Array(Math.ceil(from / 32)) : from;
  }

  get words(): Uint32Array {
    return this.#words;
  }

  /** Counts the members. */
  get size(): number {
    let count = 0;
    for (let at = 0; at < this.#words.length; at++)
      for (let word = this.#words[at] as number; word !== 0; word &= word - 1) count += 1;
    return count;
  }

  /** Returns the numbers below `end` that are not members. */
  complement(end: number): BitSet {
    const others = new BitSet(this.#words.map((word) => ~word));
    for (let number = end; number < 32 * this.#words.length; number++) others.remove(number);
    return others;
  }

  has(number: number): boolean {
    return ((this.#words[number >>> 5] as number) & (1 << (number & 31))) !== 0;
  }

  add(number: number): void {
    const at = number >>> 5;
    this.#words[at] = (this.#words[at] as number) | (1 << (number & 31));
  }

  /** Adds a number and returns whether it was absent. */
  addIfAbsent(number: number): boolean {
    const at = number >>> 5;
    const before = this.#words[at] as number;
    const bit = 1 << (number & 31);
    if ((before & bit) !== 0) return false;
    this.#words[at] = before | bit;
    return true;
  }

  remove(number: number): void {
    const at = number >>> 5;
    this.#words[at] = (this.#words[at] as number) & ~(1 << (number & 31));
  }

  /** Returns the smallest member that is at least `from`, or −1. */
  next(from: number): number {
    const words = this.#words;
    let at = from >>> 5;
    if (at >= words.length) return -1;
    let word = ((words[at] as number) >>> (from & 31)) << (from & 31);
    while (word === 0) {
      at += 1;
      if (at === words.length) return -1;
      word = words[at] as number;
    }
    return at * 32 + 31 - Math.clz32(word & -word);
  }

  /** Returns the largest member below `number` (by default, the largest of all), or −1. */
  before(number = 32 * this.#words.length): number {
    if (number === 0) return -1;
    let at = (number - 1) >>> 5;
    let word = (this.#words[at] as number) & (-1 >>> (-number & 31));
    while (word === 0) {
      if (at === 0) return -1;
      word = this.#words[--at] as number;
    }
    return at * 32 + 31 - Math.clz32(word);
  }

  /** Calls `visit` for each member in ascending order. */
  each(visit: (number: number) => void): void {
    for (let at = 0; at < this.#words.length; at++) {
      for (let word = this.#words[at] as number; word !== 0; word &= word - 1) {
        visit(at * 32 + 31 - Math.clz32(word & -word));
      }
    }
  }
}
