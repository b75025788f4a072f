/**
 * The state of a disk-backed search, which is what a checkpoint holds: the queue, the predecessor log, the visited set,
 * the counts and the events. Expansions are absorbed in queue order, so the states are found in the same order as in a
 * sequential search in memory, whatever the number of workers and the memory limit.
 */

import { type Assembly, candidateFields } from "../../engine/index.ts";
import type { LevelEvent } from "../compiled/confirm-events.ts";
import type { ObservedLevel } from "../compiled/engine.ts";
import type { KeyedEvent } from "../compiled/instance.ts";
import { addCutCounts } from "../generic/cut-counts.ts";
import type { SearchStatistics } from "../generic/outcome.ts";
import type { Budget } from "./budget.ts";
import type { Checkpoint, Identity, Level } from "./checkpoint.ts";
import { DiskLog } from "./disk-log.ts";
import type { Expansion, Observations, StepCounts } from "./expander.ts";
import { type Chunk, type Cursor, StateQueue } from "./queue.ts";
import type { SearchStorage } from "./storage.ts";
import { type SavedVisitedSet, VisitedSet } from "./visited-set.ts";

/** The number of candidates that are absorbed at a time. */
const pieceLength = 1024;

const noStatistics = { states: 0, transitions: 0, depth: 0, cut: 0, constrained: 0, queue: 0, seconds: 0 };

export class Exploration {
  readonly queue: StateQueue;
  readonly log: DiskLog;
  readonly visited: VisitedSet;
  /** The first event with each key. Its position is the number of its state. */
  readonly events: { readonly event: KeyedEvent; readonly level: number }[];
  level: Level;
  /** The first state that has not been expanded. */
  next: Cursor;
  observations: Observations;
  #counts: StepCounts;
  readonly #storage: SearchStorage;
  readonly #identity: Identity;
  readonly #wordCount: number;
  readonly #accepted = new Int32Array(pieceLength);
  readonly #parents = new Float64Array(pieceLength);
  readonly #ordinals = new Int32Array(pieceLength);
  readonly #states: Int32Array;

  constructor(storage: SearchStorage, identity: Identity, assembly: Assembly, budget: Budget, saved?: Checkpoint) {
    this.#storage = storage;
    this.#identity = identity;
    this.#wordCount = assembly.wordCount;
    this.#states = new Int32Array(pieceLength * assembly.wordCount);
    this.queue = new StateQueue(storage, assembly.wordCount, budget.bufferBytes, saved?.queue);
    this.log = new DiskLog(storage, budget.bufferBytes, saved?.log);
    this.visited = new VisitedSet(storage, budget, saved?.visited);
    this.level = saved?.level ?? { depth: 0, start: 0, end: 0, before: noStatistics };
    this.next = saved?.next ?? { number: 0, dropped: 0 };
    this.#counts = saved?.counts ?? { transitions: 0, cut: 0, constrained: 0 };
    this.events = (saved?.events ?? []).map(({ event, level }) => ({
      event: { ...event, words: Uint32Array.from(event.words) },
      level,
    }));
    this.observations = {
      marks: saved ? Uint8Array.from(saved.marks) : new Uint8Array(assembly.marks.count),
      approximate: saved?.approximate ?? false,
      orderShows: saved?.orderShows ?? false,
    };
    this.queue.discardBefore(this.next);
  }

  /** The number of states that are known to be distinct. */
  get states(): number {
    const { number, dropped } = this.queue.end;
    return number - dropped - this.visited.suspectCount;
  }

  /** The number of states whose successors have been absorbed. */
  get expanded(): number {
    return this.next.number - this.next.dropped;
  }

  /** The statistics so far, without the time. */
  get statistics(): SearchStatistics {
    const { states } = this;
    const queue = Math.max(0, states - this.expanded);
    return { states, ...this.#counts, depth: this.level.depth, queue, seconds: 0 };
  }

  /** The events that are violations or failures. */
  get problems(): readonly LevelEvent[] {
    return this.events.filter(({ event }) => event.notice !== "reached");
  }

  /** The current level, of which no state may have been expanded. */
  get observedLevel(): ObservedLevel {
    const { level, next } = this;
    const total = level.before.states;
    return { depth: level.depth, size: total - this.expanded, total, chunks: () => this.queue.peek(next, level.end) };
  }

  /** Starts the next level, once the suspects are resolved. Returns false if it is empty. */
  startLevel(): boolean {
    const { depth, end, before } = this.level;
    const { statistics } = this;
    if (statistics.states === before.states) return false;
    const next = { depth: depth + 1, start: end, end: this.queue.end.number };
    this.level = { ...next, before: { ...statistics, depth: depth + 1 } };
    return true;
  }

  /**
   * Adds the new states among the candidates from index `from` on, until the visited set is full. Returns the index at
   * which it stopped. `chunk` has the parents, and is undefined for initial states.
   */
  absorb({ candidates, count }: Expansion, from: number, chunk: Chunk | undefined): number {
    const records = { words: candidates, stride: this.#wordCount + candidateFields.size, offset: this.#wordCount };
    let at = from;
    while (at < count && !this.visited.isFull) {
      const result = this.visited.insert(records, at, Math.min(count, at + pieceLength), this.#accepted);
      this.#enqueue(candidates, result.count, chunk);
      at = result.next;
    }
    return at;
  }

  /** Moves past a chunk whose candidates have all been absorbed. */
  advance(counts: StepCounts, chunk: Chunk | undefined): void {
    const { transitions, cut, constrained, cutBy } = this.#counts;
    this.#counts = {
      transitions: transitions + counts.transitions,
      cut: cut + counts.cut,
      constrained: constrained + counts.constrained,
      cutBy: addCutCounts(cutBy, counts.cutBy),
    };
    if (!chunk) return;
    this.next = chunk.end;
    this.queue.discardBefore(chunk.end);
  }

  record(event: KeyedEvent, { first, offsets }: Chunk): void {
    if (this.events.some((known) => known.event.key === event.key)) return;
    // A claim is not evaluated once it is reached, but another worker, or a resumed search, does not know that.
    const isReached = this.events.some((known) => known.event.notice === "reached" && known.event.id === event.id);
    if (event.notice === "failed property" && isReached) return;
    this.events.push({ event: { ...event, position: first + offsets[event.position]! }, level: this.level.depth });
  }

  observe({ marks, approximate, orderShows }: Observations): void {
    const known = this.observations;
    this.observations = {
      marks: known.marks.map((mark, at) => mark | marks[at]!),
      approximate: known.approximate || approximate,
      orderShows: known.orderShows || orderShows,
    };
  }

  /** Drops the states that turn out to be on disk already. */
  resolve(): Generator<void> {
    return this.visited.resolve(this.queue.end.number, (numbers) => this.queue.drop(numbers));
  }

  /** Commits a checkpoint. No chunk may be partly absorbed. */
  *checkpoint(seconds: number): Generator<void> {
    yield* this.resolve();
    const visited = yield* this.visited.save();
    this.#commit(visited, { ...this.statistics, seconds }, false);
  }

  /** Commits the last checkpoint, which keeps only what is needed to give the verdict again. */
  complete(statistics: SearchStatistics): void {
    this.queue.discardBefore(this.queue.end);
    if (this.problems.length === 0) this.log.discard();
    this.#commit(this.visited.discard(), statistics, true);
  }

  #commit(visited: SavedVisitedSet, statistics: SearchStatistics, isComplete: boolean): void {
    const checkpoint: Checkpoint = {
      version: 1,
      ...this.#identity,
      statistics,
      isComplete,
      level: this.level,
      next: this.next,
      counts: this.#counts,
      events: this.events.map(({ event, level }) => ({ event: { ...event, words: [...event.words] }, level })),
      ...this.observations,
      marks: [...this.observations.marks],
      queue: this.queue.save(),
      log: this.log.save(),
      visited,
    };
    this.#storage.commit(checkpoint);
  }

  #enqueue(candidates: Int32Array, count: number, chunk: Chunk | undefined): void {
    const words = this.#wordCount;
    const states = this.#states;
    for (let index = 0; index < count; index++) {
      const at = this.#accepted[index]! * (words + candidateFields.size);
      for (let word = 0; word < words; word++) states[index * words + word] = candidates[at + word]!;
      const position = candidates[at + words + candidateFields.position]!;
      this.#parents[index] = chunk ? chunk.first + chunk.offsets[position]! : -1;
      this.#ordinals[index] = candidates[at + words + candidateFields.ordinal]!;
    }
    this.queue.add(states, count);
    this.log.add(this.#parents, this.#ordinals, count);
  }
}
