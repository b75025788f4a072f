/**
 * Counts the distinct values of a fixed-length row of cells. Rows are interned cell by cell in a trie, so the count is
 * exact.
 */

/** The maximum number of trie nodes. A node number below 2²¹ and a 32-bit cell fit exactly in a numeric key. */
const maxPaths = 2 ** 20;

export class DistinctValues {
  readonly #paths = new Map<number, number>();
  readonly #last = new Set<number>();
  #isFull = false;

  /** The number of distinct rows, or undefined if there were too many to count. */
  get count(): number | undefined {
    return this.#isFull ? undefined : this.#last.size;
  }

  add(cells: Int32Array, from: number, count: number): void {
    if (this.#isFull) return;
    let path = 0;
    for (let at = from; at < from + count - 1; at++) path = this.#step(path, cells[at] ?? 0);
    this.#last.add(keyOf(path, count === 0 ? 0 : (cells[from + count - 1] ?? 0)));
    if (this.#paths.size + this.#last.size <= maxPaths) return;
    this.#isFull = true;
    this.#paths.clear();
    this.#last.clear();
  }

  #step(path: number, cell: number): number {
    const key = keyOf(path, cell);
    let next = this.#paths.get(key);
    if (next === undefined) {
      next = this.#paths.size + 1;
      this.#paths.set(key, next);
    }
    return next;
  }
}

const keyOf = (path: number, cell: number): number => path * 2 ** 32 + (cell >>> 0);
