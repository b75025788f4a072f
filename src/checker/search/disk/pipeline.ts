/**
 * Reads a level from the queue in chunks and has them expanded, on this thread or by workers. Results come back in queue
 * order. The size of a chunk adapts to the model, so that its successors fit in the budget and it takes milliseconds.
 */

import type { Supervisor } from "../../../base/support/index.ts";
import { candidateFields } from "../../engine/index.ts";
import type { StartWorkerFor } from "../generic/worker.ts";
import { WorkerPool } from "../generic/worker-pool.ts";
import {
  allocateWords,
  type ChunkRequest,
  type ChunkResponse,
  Expander,
  type ExpanderTask,
  type Expansion,
} from "./expander.ts";
import type { Chunk, Cursor, StateQueue } from "./queue.ts";

/** A chunk, with the buffer for its candidates. */
export interface Slot extends Chunk {
  candidates: Int32Array;
}

export interface PipelineOptions {
  readonly workers: number;
  readonly startWorker?: StartWorkerFor<ExpanderTask>;
  readonly watch: Supervisor;
}

const chunksPerWorker = 3;
/** Larger buffers would only leave the CPU's caches. */
const maxCandidateBytes = 2 ** 22;
const targetMilliseconds = 25;
/** A range of this many states is worth sharing even if they are as cheap as states get. */
const largeRange = 20_000;

export class Pipeline {
  /** The expander of this thread. */
  readonly expander: Expander;
  /** Whether the rest of the range is enough work for workers. It stays true until the next `start`. */
  isWorthSharing = false;
  readonly #task: ExpanderTask;
  readonly #queue: StateQueue;
  readonly #options: PipelineOptions;
  /** The sizes of a slot's buffers. */
  readonly #candidateWords: number;
  readonly #maxLength: number;
  readonly #free: Slot[] = [];
  readonly #pending: { readonly slot: Slot; readonly response: Promise<ChunkResponse> }[] = [];
  #pool: WorkerPool<ChunkRequest, ChunkResponse> | undefined;
  #length = 1;
  #cursor: Cursor = { number: 0, dropped: 0 };
  #end = 0;
  /** The time that this thread has spent on the range. */
  #milliseconds = 0;

  constructor(task: ExpanderTask, queue: StateQueue, bytes: number, options: PipelineOptions) {
    this.expander = new Expander(task);
    this.#task = task;
    this.#queue = queue;
    this.#options = options;
    const slots = this.hasWorkers ? chunksPerWorker * options.workers + 1 : 1;
    this.#candidateWords = Math.ceil(Math.min(maxCandidateBytes, (0.7 * bytes) / slots) / 4);
    this.#maxLength = Math.ceil(this.#candidateWords / 3 / (task.program.assembly.wordCount + 1));
  }

  get hasWorkers(): boolean {
    return this.#options.workers > 1 && this.#options.startWorker !== undefined;
  }

  /** Whether every chunk of the range has been returned. */
  get isEmpty(): boolean {
    return this.#cursor.number === this.#end && this.#pending.length === 0;
  }

  /** Sets the range of the queue to read. */
  start(from: Cursor, end: number): void {
    this.#cursor = from;
    this.#end = end;
    this.#milliseconds = 0;
    this.isWorthSharing = end - from.number >= largeRange;
  }

  /** Reads the next chunk. It must be given back with `release`. */
  read(): Slot {
    const slot = this.#free.pop() ?? this.#allocate();
    this.#queue.read(this.#cursor, Math.min(this.#length, this.#end - this.#cursor.number), slot);
    this.#cursor = slot.end;
    return slot;
  }

  expandHere(slot: Slot, isExpanding: boolean): Expansion {
    const started = this.#options.watch.environment.now();
    const expansion = this.expander.expand(requestOf(slot, isExpanding));
    const elapsed = this.#options.watch.environment.now() - started;
    this.#adapt(slot, expansion, elapsed);
    this.#milliseconds += elapsed;
    this.isWorthSharing ||=
      this.#milliseconds >= targetMilliseconds && this.#end - this.#cursor.number > 2 * this.#length;
    return expansion;
  }

  /** Keeps the workers busy, and returns the oldest chunk with its result. */
  async expandInWorkers(isExpanding: boolean): Promise<{ readonly slot: Slot; readonly response: ChunkResponse }> {
    const { workers, startWorker, watch } = this.#options;
    this.#pool ??= new WorkerPool(workers, () => startWorker!<ChunkRequest, ChunkResponse>(this.#task));
    while (this.#pending.length < chunksPerWorker * workers && this.#cursor.number < this.#end) {
      const slot = this.read();
      this.#pending.push({ slot, response: this.#pool.ask(requestOf(slot, isExpanding)) });
    }
    const started = watch.environment.now();
    const { slot, response: promise } = this.#pending.shift()!;
    const response = await promise;
    this.#adapt(slot, response, watch.environment.now() - started);
    return { slot, response };
  }

  release(slot: Slot): void {
    this.#free.push(slot);
  }

  async terminate(): Promise<void> {
    await this.#pool?.terminate();
  }

  #adapt(slot: Slot, { candidates, count }: Expansion, milliseconds: number): void {
    if (candidates.length > slot.candidates.length) slot.candidates = candidates;
    const words = count * (this.#task.program.assembly.wordCount + candidateFields.size);
    const length = slot.end.number - slot.first;
    const bySize = (0.7 * this.#candidateWords * length) / Math.max(1, words);
    const byTime = Math.max(this.#length / 2, (targetMilliseconds * length) / Math.max(0.001, milliseconds));
    this.#length = Math.max(1, Math.floor(Math.min(bySize, byTime, 2 * this.#length, this.#maxLength)));
  }

  #allocate(): Slot {
    return {
      states: allocateWords(this.#maxLength * this.#task.program.assembly.wordCount, this.hasWorkers),
      offsets: new Int32Array(this.#maxLength),
      candidates: allocateWords(this.#candidateWords, this.hasWorkers),
      count: 0,
      first: 0,
      end: this.#cursor,
    };
  }
}

const requestOf = ({ states, count, candidates }: Slot, isExpanding: boolean): ChunkRequest => ({
  states,
  count,
  isExpanding,
  candidates,
});
