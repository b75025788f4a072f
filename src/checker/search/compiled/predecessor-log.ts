/**
 * The predecessor log, which records how each state was first reached. The engine appends two unsigned LEB128 numbers
 * per state, in discovery order:
 *
 *     | parent position delta | step ordinal | parent position delta | step ordinal | ...
 *
 * The parent position is an index into the previous level, stored as the difference from the previous entry of the same
 * level. The ordinal selects one of the parent's steps. A trace is reconstructed backwards, level by level, and only
 * for results that are reported.
 */
import { assert } from "../../../base/support/index.ts";
import type { Arrival, Predecessors } from "../generic/path.ts";

const blockBytes = 1 << 20;

interface Level {
  /** The byte offset of the level's first entry. */
  readonly start: number;
  /** The number of the level's first state. */
  readonly first: number;
}

export class PredecessorLog implements Predecessors {
  readonly #blocks: Uint8Array[] = [];
  readonly #reserve: (bytes: number) => boolean;
  readonly #levels: Level[] = [];
  #length = 0;

  constructor(reserve: (bytes: number) => boolean) {
    this.#reserve = reserve;
  }

  get bytes(): number {
    return this.#length;
  }

  /** Starts a new level, whose first state has the number `first`. */
  startLevel(first: number): void {
    this.#levels.push({ start: this.#length, first });
  }

  /** Appends log entries. Returns false if the memory budget is exhausted. */
  append(bytes: Uint8Array): boolean {
    for (let done = 0; done < bytes.length; ) {
      const within = this.#length % blockBytes;
      if (within === 0 && this.#blocks.length * blockBytes === this.#length) {
        if (!this.#reserve(blockBytes)) return false;
        this.#blocks.push(new Uint8Array(blockBytes));
      }
      const part = bytes.subarray(done, done + blockBytes - within);
      this.#blocks[Math.floor(this.#length / blockBytes)]!.set(part, within);
      this.#length += part.length;
      done += part.length;
    }
    return true;
  }

  /** Returns the number of the state at `position` in `level`. Levels are numbered from 1. */
  number(level: number, position: number): number {
    return this.#level(level).first + position;
  }

  /** Finds the level that contains a state. Uses binary search, because it is called for every state of a trace. */
  #levelOf(number: number): number {
    let [low, high] = [1, this.#levels.length];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.#level(middle).first > number) high = middle - 1;
      else low = middle;
    }
    return low;
  }

  /** Returns the parent and step that first reached a state, by decoding its level up to that entry. */
  arrival(number: number): Arrival {
    const level = this.#levelOf(number);
    const { start, first } = this.#level(level);
    let at = start;
    let position = 0;
    let ordinal = 0;
    const read = (): number => {
      let value = 0;
      for (let shift = 0; ; shift += 7) {
        const byte = this.#blocks[Math.floor(at / blockBytes)]?.[at % blockBytes];
        assert(byte !== undefined, "every state is in the log");
        at += 1;
        value |= (byte & 0x7f) << shift;
        if (byte < 0x80) return value;
      }
    };
    for (let index = first; index <= number; index++) {
      position += read();
      ordinal = read();
    }
    return { parent: level === 1 ? undefined : this.number(level - 1, position), ordinal };
  }

  #level(level: number): Level {
    const found = this.#levels[level - 1];
    assert(found, "the level exists");
    return found;
  }
}
