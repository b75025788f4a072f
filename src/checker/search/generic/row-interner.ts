/**
 * Interns fixed-width rows of words, such as states. Each distinct row is stored in full and numbered from 0 in
 * insertion order.
 */

const initialRows = 1024;

export class RowInterner {
  readonly #width: number;
  #words: Uint32Array;
  /** An open-addressing hash table of row numbers plus one. 0 marks an empty slot. */
  #table = new Int32Array(4 * initialRows);
  #size = 0;

  constructor(width: number) {
    this.#width = width;
    this.#words = new Uint32Array(width * initialRows);
  }

  get size(): number {
    return this.#size;
  }

  /** The peak memory use during the next resize, when the old and new arrays both exist. */
  get bytes(): number {
    return 3 * this.#words.byteLength + 3 * this.#table.byteLength;
  }

  /** All rows, concatenated. */
  get words(): Uint32Array {
    return this.#words.subarray(0, this.#size * this.#width);
  }

  row(number: number): Uint32Array {
    return this.#words.subarray(number * this.#width, (number + 1) * this.#width);
  }

  /** Returns the number of a row, or undefined if it is absent. */
  lookUp(words: Uint32Array): number | undefined {
    const entry = this.#table[this.#find(words, 0)] as number;
    return entry === 0 ? undefined : entry - 1;
  }

  /** Adds a row and returns whether it is new. */
  add(words: Uint32Array): boolean {
    const before = this.#size;
    return this.numberOf(words) === before;
  }

  /** Returns the number of the row that starts at index `from`, adding the row if it is new. */
  numberOf(words: Uint32Array, from = 0): number {
    const slot = this.#find(words, from);
    const entry = this.#table[slot] as number;
    if (entry !== 0) return entry - 1;
    if ((this.#size + 1) * this.#width > this.#words.length) {
      const grown = new Uint32Array(2 * this.#words.length);
      grown.set(this.#words);
      this.#words = grown;
    }
    for (let at = 0; at < this.#width; at++) this.#words[this.#size * this.#width + at] = words[from + at] as number;
    this.#size += 1;
    this.#table[slot] = this.#size;
    if (this.#size * 2 > this.#table.length) this.#growTable();
    return this.#size - 1;
  }

  /** Like `numberOf`, for consecutive rows. */
  numbersOf(words: Uint32Array): Uint32Array {
    const numbers = new Uint32Array(words.length / this.#width);
    for (let at = 0; at < numbers.length; at++) numbers[at] = this.numberOf(words, at * this.#width);
    return numbers;
  }

  #find(words: Uint32Array, from: number): number {
    const mask = this.#table.length - 1;
    for (let slot = hash(words, from, this.#width) & mask; ; slot = (slot + 1) & mask) {
      const entry = this.#table[slot] ?? 0;
      if (entry === 0 || this.#isRow(entry - 1, words, from)) return slot;
    }
  }

  #isRow(row: number, words: Uint32Array, from: number): boolean {
    const start = row * this.#width;
    for (let at = 0; at < this.#width; at++) if (this.#words[start + at] !== words[from + at]) return false;
    return true;
  }

  #growTable(): void {
    const table = new Int32Array(2 * this.#table.length);
    const mask = table.length - 1;
    for (let row = 0; row < this.#size; row++) {
      let slot = hash(this.#words, row * this.#width, this.#width) & mask;
      while (table[slot] !== 0) slot = (slot + 1) & mask;
      table[slot] = row + 1;
    }
    this.#table = table;
  }
}

function hash(words: Uint32Array, start: number, count: number): number {
  let sum = 0x1e3779b9;
  for (let at = start; at < start + count; at++) {
    sum = Math.imul(sum ^ (words[at] as number), 0x85ebca6b);
    sum ^= sum >>> 13;
  }
  sum = Math.imul(sum ^ (sum >>> 16), 0xc2b2ae35);
  return sum ^ (sum >>> 15);
}
