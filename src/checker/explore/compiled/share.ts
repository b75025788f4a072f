/**
 * One worker's share of a level of the graph: the steps of the states that it has happened to claim, with the numbers that workers
 * have happened to give. It lies in shared memory, which is used again for the level after the next.
 */
import type { RecordedPiece } from "../liveness/index.ts";
import type { Control } from "./control.ts";
import type { StateNumbers } from "./frontier.ts";

export interface LevelShare extends RecordedPiece {
  /** Which states these are, chunk by chunk. */
  readonly chunks: readonly (StateNumbers & { readonly count: number })[];
  /** All numbers that the worker has given are less. */
  readonly numbersEnd: number;
  /** False: there was no memory for all of it, or a predicate has no value. */
  readonly isWhole: boolean;
}

export const numbersEndOf = (shares: readonly LevelShare[]): number =>
  Math.max(...shares.map(({ numbersEnd }) => numbersEnd));

type Column = keyof RecordedPiece;

export class ShareWriter {
  readonly #control: Control;
  #room: Record<Column, Uint32Array> = { steps: none, starts: none, atoms: none };
  /** Of the share before, which may still be read. */
  #taken = { ...this.#room };
  #used = { steps: 0, starts: 0, atoms: 0 };
  #chunks: LevelShare["chunks"][number][] = [];
  #isLost = false;

  constructor(control: Control) {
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

  /** Good until something is added after the next one was taken. */
  take(numbersEnd: number, atomFailed: boolean): LevelShare {
    const part = (name: Column) => this.#room[name].subarray(0, this.#used[name]);
    const share = {
      steps: part("steps"),
      starts: part("starts"),
      atoms: part("atoms"),
      chunks: this.#chunks,
      numbersEnd,
    };
    this.#used = { steps: 0, starts: 0, atoms: 0 };
    this.#chunks = [];
    [this.#room, this.#taken] = [this.#taken, this.#room];
    return { ...share, isWhole: !this.#isLost && !atomFailed };
  }

  #append(name: Column, words: Uint32Array): void {
    const [before, used] = [this.#room[name], this.#used[name]];
    const end = used + words.length;
    const isFull = end > before.length;
    this.#isLost ||= isFull && !this.#control.reserveBytes(8 * end - before.byteLength);
    if (this.#isLost) return;
    if (isFull) {
      this.#room[name] = new Uint32Array(new SharedArrayBuffer(8 * end));
      this.#room[name].set(before.subarray(0, used));
    }
    this.#room[name].set(words, used);
    this.#used[name] = end;
  }
}

const none = new Uint32Array();
