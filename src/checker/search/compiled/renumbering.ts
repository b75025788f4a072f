/**
 * Merges the workers' shares of each level into the graph that a single worker would have recorded. States are visited
 * in the order of their final numbers, and a state gets its final number when the first step reaches it. The graph and
 * its lassos therefore do not depend on timing.
 */
import type { RecordedPiece } from "../liveness/index.ts";
import { type LevelShare, numbersEndOf } from "./share.ts";

export class Renumbering {
  /** The number of states that have final numbers. */
  count: number;
  /** Maps a worker-assigned number to the final number, or to 0 if there is none yet. */
  #final: Uint32Array;
  readonly #shift: number;
  readonly #atomWords: number;

  /** The first `count` states keep their numbers. */
  constructor(count: number, shift: number, atomWords: number) {
    this.count = count;
    this.#final = new Uint32Array(count + 1).map((_none, number) => number);
    this.#shift = shift;
    this.#atomWords = atomWords;
  }

  finalOf(number: number): number {
    return this.#final[number] ?? 0;
  }

  /**
   * Merges all shares of the most recently numbered level into `into`, which has exactly their total size. `before` is
   * the number of steps already in the graph.
   */
  write(shares: readonly LevelShare[], into: RecordedPiece, before: number): void {
    const end = numbersEndOf(shares);
    if (end > this.#final.length) {
      const known = this.#final;
      this.#final = new Uint32Array(Math.ceil(1.5 * end));
      this.#final.set(known);
    }
    const locations = this.#locateRows(shares, into.starts.length);
    const [final, shift, words] = [this.#final, this.#shift, this.#atomWords];
    const mask = 2 ** shift - 1;
    let [count, written] = [this.count, 0];
    for (let state = 0; state < into.starts.length; state++) {
      const { steps, starts, atoms } = shares[locations[2 * state] as number] as LevelShare;
      const row = locations[2 * state + 1] as number;
      const last = row + 1 < starts.length ? (starts[row + 1] as number) : steps.length;
      into.starts[state] = before + written;
      for (let word = 0; word < words; word++) into.atoms[state * words + word] = atoms[row * words + word] as number;
      for (let at = starts[row] as number; at < last; at++) {
        const step = steps[at] as number;
        const target = step >>> shift;
        if (final[target] === 0 && target !== 0) final[target] = ++count;
        into.steps[written++] = ((final[target] as number) << shift) | (step & mask);
      }
    }
    this.count = count;
  }

  /** Returns a pair (share index, row in that share) for each state of the level, in final order. */
  #locateRows(shares: readonly LevelShare[], size: number): Uint32Array {
    const locations = new Uint32Array(2 * size);
    const firstNumber = this.count - size + 1;
    for (const [share, { chunks }] of shares.entries()) {
      let row = 0;
      for (const { first, stride, count } of chunks)
        for (let at = 0; at < count; at++) {
          const state = (this.#final[first + at * stride] as number) - firstNumber;
          locations[2 * state] = share;
          locations[2 * state + 1] = row++;
        }
    }
    return locations;
  }
}
