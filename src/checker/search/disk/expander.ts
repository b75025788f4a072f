/**
 * Expands chunks of states into candidates (see `engine/search/candidates.ts`), on the main thread or in a worker. It
 * shares nothing with other expanders. It omits successors that it has recently produced, so its chunks must be given to
 * it, and its results used, in queue order.
 */

import { candidateFields, checking, expanding } from "../../engine/index.ts";
import { type Counts, type KeyedEvent, type Program, SearchInstance } from "../compiled/instance.ts";
import { addCutCounts } from "../generic/cut-counts.ts";

/** The data that an expander starts with. It survives structured cloning. */
export interface ExpanderTask {
  readonly kind: "expander";
  readonly program: Program;
  readonly stopAtViolation: boolean;
}

export interface ChunkRequest {
  readonly states: Int32Array;
  readonly count: number;
  /** If false, the states are only checked. */
  readonly isExpanding: boolean;
  /** The buffer for the result. */
  readonly candidates: Int32Array;
}

export type StepCounts = Omit<Counts, "states">;

export interface Expansion {
  /** The request's buffer, or a larger one if that was too small. */
  readonly candidates: Int32Array;
  readonly count: number;
  /** Positions are indices into the chunk. */
  readonly events: readonly KeyedEvent[];
  readonly counts: StepCounts;
}

/** What an expander has observed in all its chunks. */
export interface Observations {
  readonly marks: Uint8Array;
  readonly approximate: boolean;
  readonly orderShows: boolean;
}

export const allocateWords = (length: number, isShared: boolean): Int32Array =>
  isShared ? new Int32Array(new SharedArrayBuffer(4 * length)) : new Int32Array(length);

export class Expander {
  readonly instance: SearchInstance;
  readonly #assembly: Program["assembly"];
  readonly #words: Int32Array;
  #candidates: Int32Array = new Int32Array(0);
  #length = 0;
  #counts: StepCounts = { transitions: 0, cut: 0, constrained: 0 };

  constructor({ program, stopAtViolation }: ExpanderTask) {
    this.#assembly = program.assembly;
    // A failure may be that of a claim which is already settled, and only the driver knows.
    this.instance = new SearchInstance(program, { stopAtViolation, stopAtFailure: false, drain: () => this.#drain() });
    this.#words = new Int32Array(this.instance.bytes.buffer);
    this.instance.exports.tail.value = this.#assembly.addresses.output;
  }

  get observations(): Observations {
    const { marks, exports } = this.instance;
    return { marks, approximate: Boolean(exports.gaveUp?.value), orderShows: Boolean(exports.orderShows?.value) };
  }

  expand({ states, count, isExpanding, candidates }: ChunkRequest): Expansion {
    const { instance } = this;
    const { wordCount, addresses } = this.#assembly;
    const { mode, position, run } = instance.exports;
    const step = wordCount * Math.floor(addresses.chunkBytes / (4 * wordCount));
    this.#candidates = candidates;
    mode.value = isExpanding && !instance.foundViolation ? checking | expanding : checking;
    position.value = 0;
    for (let from = 0; from < count * wordCount; from += step) {
      const piece = states.subarray(from, Math.min(from + step, count * wordCount));
      this.#words.set(piece, addresses.input / 4);
      run(addresses.input, addresses.input + piece.byteLength);
    }
    return this.finish();
  }

  /** Turns an initial state into a candidate. `ordinal` is its index among all initial states. */
  offer(words: Uint32Array, ordinal: number): void {
    this.instance.place(words);
    this.instance.exports.offer(ordinal);
  }

  /** Returns what has been produced since the last call. */
  finish(): Expansion {
    this.#drain();
    const [before, now] = [this.#counts, this.instance.counts];
    const count = this.#length / (this.#assembly.wordCount + candidateFields.size);
    const counts = {
      transitions: now.transitions - before.transitions,
      cut: now.cut - before.cut,
      constrained: now.constrained - before.constrained,
      cutBy: addCutCounts(now.cutBy, before.cutBy, -1),
    };
    this.#counts = now;
    this.#length = 0;
    return { candidates: this.#candidates, count, events: this.instance.takeEvents(), counts };
  }

  #drain(): void {
    const { tail } = this.instance.exports;
    const { output } = this.#assembly.addresses;
    const words = this.#words.subarray(output / 4, tail.value / 4);
    const length = this.#length + words.length;
    if (length > this.#candidates.length) {
      const larger = allocateWords(Math.ceil(1.25 * length), this.#candidates.buffer instanceof SharedArrayBuffer);
      larger.set(this.#candidates.subarray(0, this.#length));
      this.#candidates = larger;
    }
    this.#candidates.set(words, this.#length);
    this.#length = length;
    tail.value = output;
  }
}

export interface ChunkResponse extends Expansion {
  readonly observations: Observations;
}

/** The worker side: returns a handler that expands one chunk per request. */
export function createExpanderHandler(task: ExpanderTask): (request: ChunkRequest) => ChunkResponse {
  const expander = new Expander(task);
  return (request) => ({ ...expander.expand(request), observations: expander.observations });
}
