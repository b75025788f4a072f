/**
 * One worker's share of a level of the graph: the steps of the states that it claimed, with provisional state numbers.
 * Shares are double-buffered in shared memory, so a buffer is reused two levels later.
 */
import type { RecordedPiece } from "../liveness/index.ts";
import type { ControlBlock } from "./control-block.ts";
import type { StateNumbers } from "./frontier.ts";

export interface LevelShare extends RecordedPiece {
  /** The numbers of these states, chunk by chunk. */
  readonly chunks: readonly (StateNumbers & { readonly count: number })[];
  /** An exclusive upper bound on the numbers that this worker has assigned. */
  readonly numbersEnd: number;
  /** False if memory ran out or an atom failed to evaluate. */
  readonly isComplete: boolean;
}

export const numbersEndOf = (shares: readonly LevelShare[]): number =>
  Math.max(...shares.map(({ numbersEnd }) => numbersEnd));

type Column = keyof RecordedPiece;

export class ShareWriter {
  readonly #control: ControlBlock;
  #buffers: Record<Column, Uint32Array> = { steps: none, starts: none, atoms: none };
  /** The buffers of the previous share, which the main thread may still be reading. */
  #previousBuffers = { ...this.#buffers };
  #used = { steps: 0, starts: 0, atoms: 0 };
  #chunks: LevelShare["chunks"][number][] = [];
  #isLost = false;

  constructor(control: ControlBlock) {
    this.#control = control;
  }

  claim(chunk: LevelShare["chunks"][number]): void {
    this.#chunks.push(chunk);
  }

  add({ steps, starts, atoms }: RecordedPiece): void {
    const before = this.#used.steps;
    this.#append("steps", steps);
    this.#append(
      "starts",
      starts.map((start) => before + start),
    );
    this.#append("atoms", atoms);
  }

  /** Returns the current share. It stays valid until the first `add` after the next `take`. */
  take(numbersEnd: number, atomFailed: boolean): LevelShare {
    const part = (name: Column) => this.#buffers[name].subarray(0, this.#used[name]);
    const share = {
      steps: part("steps"),
      starts: part("starts"),
      atoms: part("atoms"),
      chunks: this.#chunks,
      numbersEnd,
    };
    this.#used = { steps: 0, starts: 0, atoms: 0 };
    this.#chunks = [];
    [this.#buffers, this.#previousBuffers] = [this.#previousBuffers, this.#buffers];
    return { ...share, isComplete: !this.#isLost && !atomFailed };
  }

  #append(name: Column, words: Uint32Array): void {
    const [before, used] = [this.#buffers[name], this.#used[name]];
    const end = used + words.length;
    const isFull = end > before.length;
    this.#isLost ||= isFull && !this.#control.reserveBytes(8 * end - before.byteLength);
    if (this.#isLost) return;
    if (isFull) {
      this.#buffers[name] = new Uint32Array(new SharedArrayBuffer(8 * end));
      this.#buffers[name].set(before.subarray(0, used));
    }
    this.#buffers[name].set(words, used);
    this.#used[name] = end;
  }
}

const none = new Uint32Array();
