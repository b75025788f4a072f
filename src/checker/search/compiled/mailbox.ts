/**
 * The shared memory through which the main thread passes slices of a level to one helper, and gets their results. A
 * slice takes about a millisecond, which is too short for messages. Slices are numbered from 0 and use a ring of slots:
 *
 *     | counters | fields of each slot | slot 0 | slot 1 | ...
 *
 * A slot holds the slice's states, and later its result. Both are sections: a length, then bytes, each padded to 8.
 */
import { type Assembly, candidateRecordBytes } from "../../engine/index.ts";
import type { Output } from "./instance.ts";

export const slotCount = 8;
const minSlotBytes = 1 << 18;

/**
 * `signal` changes whenever the helper has something to do. `assumed` is the number of slices that the main thread must
 * have expanded to have the helper's flags and reached claims.
 */
const counters = { isReady: 0, signal: 1, posted: 2, finished: 3, assumed: 4, size: 6 } as const;
const fields = { position: 0, expand: 1, bytes: 2, isUsable: 3, size: 4 } as const;
const headerBytes = 4 * (counters.size + slotCount * fields.size);

export interface Slice {
  readonly states: Uint8Array;
  /** The position of the first state in its level. */
  readonly position: number;
  readonly expand: boolean;
}

export interface SliceResult {
  /** The candidates, in order: successors that were not in the visited table. Each `log` has their records. */
  readonly outputs: readonly Output[];
  readonly stepCounts: Uint8Array;
  readonly marks: Uint8Array;
  /** Whether the records come from `VisitedTable.insertAll`. */
  readonly isInserted?: boolean;
}

export const candidateCount = (outputs: readonly Output[]): number =>
  outputs.reduce((sum, { log }) => sum + log.length, 0) / candidateRecordBytes;

const fieldOf = (slice: number, field: number): number => counters.size + (slice % slotCount) * fields.size + field;
const sectionBytes = (length: number): number => 8 + 8 * Math.ceil(length / 8);
const wordsOf = ({ buffer, byteOffset, length }: Uint8Array) => new Uint32Array(buffer, byteOffset, length / 4);

export class Mailbox {
  readonly slotBytes: number;
  readonly #ints: Int32Array;
  readonly #bytes: Uint8Array;
  readonly #hasGraph: boolean;

  static allocate({ addresses }: Assembly): SharedArrayBuffer {
    return new SharedArrayBuffer(headerBytes + slotCount * (minSlotBytes + addresses.chunkBytes));
  }

  constructor(shared: SharedArrayBuffer, { recorded }: Assembly) {
    this.slotBytes = (shared.byteLength - headerBytes) / slotCount;
    this.#ints = new Int32Array(shared);
    this.#bytes = new Uint8Array(shared);
    this.#hasGraph = recorded !== undefined;
  }

  get(counter: "isReady" | "signal" | "posted" | "finished" | "assumed"): number {
    return Atomics.load(this.#ints, counters[counter]);
  }

  /** For the main thread: posts the next slice, whose slot must be free. Returns its number. */
  post({ states, position, expand }: Slice): number {
    const slice = this.get("posted");
    this.#ints[fieldOf(slice, fields.position)] = position;
    this.#ints[fieldOf(slice, fields.expand)] = expand ? 1 : 0;
    this.#ints[fieldOf(slice, fields.bytes)] = 0;
    this.#append(slice, [states]);
    Atomics.store(this.#ints, counters.posted, slice + 1);
    this.wake();
    return slice;
  }

  wake(): void {
    Atomics.add(this.#ints, counters.signal, 1);
    Atomics.notify(this.#ints, counters.signal);
  }

  /** For the main thread: returns whether a slice is finished. Waits for it only if all earlier ones are. */
  awaitFinish(slice: number, milliseconds: number): boolean {
    // The notification for the previous slice may arrive late.
    while (this.get("finished") === slice)
      if (Atomics.wait(this.#ints, counters.finished, slice, milliseconds) === "timed-out") break;
    return this.get("finished") > slice;
  }

  /** Returns the size of a finished slice's result, even if it did not fit. */
  bytesOf(slice: number): number {
    return this.#ints[fieldOf(slice, fields.bytes)]!;
  }

  /** Returns views of a finished slice's result, or undefined if the helper declined or the result did not fit. */
  resultOf(slice: number): SliceResult | undefined {
    if (!this.#ints[fieldOf(slice, fields.isUsable)] || this.bytesOf(slice) > this.slotBytes) return undefined;
    const sections = this.#sections(slice);
    const next = () => sections.shift()!;
    const graph = () => ({ steps: wordsOf(next()), starts: wordsOf(next()), atoms: wordsOf(next()) });
    const outputs: Output[] = [];
    while (sections.length > 2)
      outputs.push({ states: next(), log: next(), graph: this.#hasGraph ? graph() : undefined });
    return { outputs, stepCounts: next(), marks: next() };
  }

  /** For the helper: announces that it takes slices. */
  open(): void {
    Atomics.store(this.#ints, counters.isReady, 1);
  }

  /** For the helper: waits until `signal` differs from `before`. Returns false if the time runs out. */
  awaitSignal(before: number, milliseconds: number): boolean {
    return Atomics.wait(this.#ints, counters.signal, before, milliseconds) !== "timed-out";
  }

  /** For the helper: starts the next slice, if there is one. Its first output overwrites its states. */
  take(): Slice | undefined {
    const slice = this.get("finished");
    if (slice === this.get("posted")) return undefined;
    const states = this.#sections(slice)[0]!;
    this.#ints[fieldOf(slice, fields.bytes)] = 0;
    const [position, expand] = [fields.position, fields.expand].map((field) => this.#ints[fieldOf(slice, field)]);
    return { states, position: position!, expand: expand === 1 };
  }

  assumeCurrentSlice(): void {
    Atomics.store(this.#ints, counters.assumed, this.get("finished") + 1);
  }

  addOutput({ states, log, graph }: Output): void {
    this.#append(this.get("finished"), [states, log, ...(graph ? [graph.steps, graph.starts, graph.atoms] : [])]);
  }

  finish(stepCounts: Uint8Array, marks: Uint8Array, isUsable: boolean): void {
    const slice = this.get("finished");
    this.#append(slice, [stepCounts, marks]);
    this.#ints[fieldOf(slice, fields.isUsable)] = isUsable ? 1 : 0;
    Atomics.store(this.#ints, counters.finished, slice + 1);
    Atomics.notify(this.#ints, counters.finished);
  }

  #append(slice: number, sections: readonly (Uint8Array | Uint32Array)[]): void {
    for (const { buffer, byteOffset, byteLength } of sections) {
      const at = this.#slotOf(slice) + this.bytesOf(slice);
      const total = this.bytesOf(slice) + sectionBytes(byteLength);
      this.#ints[fieldOf(slice, fields.bytes)] = Math.min(total, 2 ** 31 - 1);
      if (total > this.slotBytes) continue;
      this.#ints[at / 4] = byteLength;
      this.#bytes.set(new Uint8Array(buffer, byteOffset, byteLength), at + 8);
    }
  }

  #sections(slice: number): Uint8Array[] {
    const sections: Uint8Array[] = [];
    const start = this.#slotOf(slice);
    for (let at = start; at < start + this.bytesOf(slice); at += sectionBytes(this.#ints[at / 4]!))
      sections.push(this.#bytes.subarray(at + 8, at + 8 + this.#ints[at / 4]!));
    return sections;
  }

  #slotOf(slice: number): number {
    return headerBytes + (slice % slotCount) * this.slotBytes;
  }
}
