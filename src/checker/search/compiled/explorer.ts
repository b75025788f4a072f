/**
 * The main thread's part of the in-memory search. It connects an instance of the search module to the frontier, the
 * visited table, the predecessor log and the recorded graph, and directs all writes to them. It takes the frontier in
 * order, one slice at a time, and either expands a slice or merges a helper's result for it.
 */
import { type Assembly, candidateRecordBytes, maxPages, pageBytes, type SearchExports } from "../../engine/index.ts";
import { Recording } from "../liveness/index.ts";
import type { CompiledSearchOptions } from "./engine.ts";
import { Frontier } from "./frontier.ts";
import { type Event, type Program, SearchInstance } from "./instance.ts";
import { candidateCount, type SliceResult } from "./mailbox.ts";
import { MemoryBudget } from "./memory-budget.ts";
import { Pace } from "./pace.ts";
import { PredecessorLog } from "./predecessor-log.ts";
import { firstProvisionalNumber } from "./search-worker.ts";
import { createSharedTable, VisitedTable } from "./visited-table.ts";

export class Explorer {
  readonly program: Program;
  readonly instance: SearchInstance;
  readonly budget: MemoryBudget;
  readonly frontier: Frontier;
  readonly table: VisitedTable;
  readonly predecessors: PredecessorLog;
  readonly recording: Recording | undefined;
  readonly pace = new Pace();
  /** The depth of the current level, and the range of its states' numbers in the frontier. */
  level = 0;
  levelStart = 0;
  levelEnd = 0;
  /** The number of states that were expanded without losing a successor. */
  expanded = 0;
  readonly #assembly: Assembly;
  readonly #options: CompiledSearchOptions;
  readonly #exports: SearchExports;
  #isExhausted = false;

  constructor(assembly: Assembly, options: CompiledSearchOptions) {
    const { addresses, recorded } = assembly;
    const budget = new MemoryBudget(options.memoryBytes);
    this.#assembly = assembly;
    this.#options = options;
    this.budget = budget;
    this.program = { assembly, search: new WebAssembly.Module(assembly.search), seed: options.seed };
    this.table = new VisitedTable(createSharedTable(assembly));
    this.frontier = new Frontier(budget, 4 * assembly.wordCount, addresses.chunkBytes);
    this.instance = new SearchInstance(this.program, {
      stopAtViolation: !options.continueAfterViolation,
      extraPages: reserveExactPages(assembly, budget),
      drain: () => this.#drain(),
      pressure: () => this.#makeRoom(),
      tables: this.table.imports(assembly.tables, "write"),
    });
    this.#exports = this.instance.exports;
    this.instance.resetOutput();
    this.#makeRoom();
    this.predecessors = new PredecessorLog((bytes) => budget.reserve(bytes / pageBytes));
    this.predecessors.startLevel(0);
    if (recorded && addresses.recording)
      this.recording = new Recording(
        { ...recorded, ...addresses.recording },
        (pages) => budget.reserve(pages),
        (pages) => budget.release(pages),
      );
  }

  /** The number of states found so far. */
  get states(): number {
    return Number(this.#exports.fresh.value);
  }

  /** Whether the instance has stopped because it ran out of memory or a capacity overflowed. */
  get halted(): boolean {
    return this.instance.halted;
  }

  get hasLostStates(): boolean {
    return this.#isExhausted || this.halted;
  }

  /** Whether the level has states left, and the instance has not halted. */
  get canExplore(): boolean {
    return this.frontier.start < this.levelEnd && !this.halted;
  }

  takeEvents(): readonly Event[] {
    return this.instance.takeEvents();
  }

  /** The bytes used to store full states in exact mode. */
  get exactStateBytes(): number {
    return this.#assembly.exact ? this.instance.bytes.length - this.#assembly.addresses.stored : 0;
  }

  /** Inserts an initial state. */
  offer(words: Uint32Array, ordinal: number): void {
    this.instance.place(words);
    this.#exports.offer(ordinal);
  }

  /** Makes the states in the frontier the current level. */
  startLevel(): void {
    this.level += 1;
    this.levelStart = this.frontier.start;
    this.levelEnd = this.frontier.end;
    this.predecessors.startLevel(this.levelEnd);
    this.#exports.logged.value = 0;
  }

  /** Flushes the buffered output at the end of a level. */
  finishLevel(): void {
    this.#exports.flush();
    this.#drain();
  }

  /** Lets a halted instance check states. */
  resume(): void {
    this.#exports.halted.value = 0;
  }

  /** Yields the words of the level's remaining states. */
  *chunks(): Generator<Uint32Array> {
    for (let first = this.frontier.start; first < this.levelEnd; first += this.maxSliceAt(first)) {
      const { buffer, byteOffset, length } = this.frontier.view(first, this.maxSliceAt(first));
      yield new Uint32Array(buffer, byteOffset, length / 4);
    }
  }

  /** Returns the largest number of states in a slice that starts with state `first`. */
  maxSliceAt(first: number): number {
    return Math.min(this.levelEnd - first, this.frontier.restOfChunk(first));
  }

  /** Checks the next slice, of up to `maxStates` states, and also expands it if `expand` is set. */
  explore(expand: boolean, maxStates = this.pace.statesPerSlice): void {
    const { frontier, instance } = this;
    const { environment } = this.#options.watch;
    const states = frontier.view(frontier.start, Math.min(maxStates, this.maxSliceAt(frontier.start)));
    const started = environment.now();
    const count = instance.run(states, frontier.start - this.levelStart, expand && !instance.foundViolation);
    this.pace.record(count, environment.now() - started);
    if (expand && !instance.foundViolation && !this.halted) this.expanded += count;
    frontier.remove(count);
  }

  /** Has the effect of expanding the next `count` states, given a helper's result for them. */
  merge(count: number, { outputs, stepCounts, marks, isInserted }: SliceResult): void {
    const { instance, recording } = this;
    const { addresses, recorded } = this.#assembly;
    const total = candidateCount(outputs);
    // Provisional numbers count down, and cannot be told from final ones where the two meet.
    if (recorded && this.states + total >= firstProvisionalNumber(recorded.shift)) {
      this.explore(true, count);
      return;
    }
    // This thread's own steps precede those of the slice.
    if (recording) this.#drain();
    const targets = new Int32Array(recording ? total : 0);
    let merged = 0;
    for (const { states, log, graph } of outputs) {
      instance.bytes.set(states, addresses.input);
      instance.bytes.set(log, addresses.candidates);
      this.#exports[isInserted ? "append" : "merge"]!(log.length / candidateRecordBytes);
      if (!recorded || !graph) continue;
      const records = new Int32Array(instance.bytes.buffer, addresses.candidates, log.length / 4);
      for (let at = 0; at < records.length; at += candidateRecordBytes / 4) targets[merged++] = records[at]!;
      resolveTargets(graph.steps, targets, recorded.shift);
      recording?.take(graph, this.states);
    }
    instance.addStepCounts(stepCounts);
    instance.addMarks(marks);
    if (!this.halted) this.expanded += count;
    this.frontier.remove(count);
  }

  #makeRoom(): void {
    const { room, fullTables } = this.#exports;
    if (room.value > 0) return;
    const added = this.#isExhausted ? 0 : this.table.grow(this.budget, this.#options.maxTablePages);
    if (added === 0) this.#exhaust();
    room.value += added;
    fullTables.value = this.table.fullTables;
  }

  #drain(): void {
    const { states, log, graph } = this.instance.output;
    // A state that is not in the log has no trace, so it must not enter the frontier.
    if (!this.predecessors.append(log) || !this.frontier.push(states)) this.#exhaust();
    if (graph) this.recording?.take(graph, this.states);
    this.instance.resetOutput();
  }

  #exhaust(): void {
    this.#exports.halted.value = 1;
    this.#isExhausted = true;
  }
}

/** Replaces the provisional numbers in a helper's steps. `targets` has each candidate's final number, already shifted. */
function resolveTargets(steps: Uint32Array, targets: Int32Array, shift: number): void {
  const [first, labelMask] = [firstProvisionalNumber(shift), (1 << shift) - 1];
  for (let at = 0; at < steps.length; at++) {
    const candidate = first - (steps[at]! >>> shift);
    if (candidate < targets.length) steps[at] = targets[candidate]! | (steps[at]! & labelMask);
  }
}

/**
 * Reserves pages for exact mode, which stores full states in the instance's memory. It takes half of the remaining
 * budget.
 */
function reserveExactPages({ exact, addresses }: Assembly, budget: MemoryBudget): number {
  if (!exact) return 0;
  const half = Math.min(maxPages - addresses.pages, Math.floor(budget.pagesLeft / 2));
  return budget.reserve(half) ? half : 0;
}
