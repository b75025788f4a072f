/**
 * One worker's part of the in-memory search. It connects an instance of the search module to the shared frontier and
 * visited table, and expands chunks of the frontier.
 */
import { type Assembly, checking, expanding, maxPages, type SearchExports } from "../../engine/index.ts";
import type { RecordedPiece } from "../liveness/index.ts";
import type { ControlBlock } from "./control-block.ts";
import { Frontier, type StateNumbers } from "./frontier.ts";
import { type Counts, type Event, type Program, SearchInstance } from "./instance.ts";
import { type LevelShare, ShareWriter } from "./share.ts";
import { VisitedTable } from "./visited-table.ts";

/** An assembly with its compiled WebAssembly modules, ready to instantiate. It can be sent to workers. */
export interface Executable extends Program {
  readonly table: WebAssembly.Module;
  /** The maximum size of one table's memory, in pages. Below 4 GiB only in tests. */
  readonly maxTablePages: number;
  readonly maxChunks: number;
}

/** The memory that all workers share. */
export interface SharedMemory {
  readonly control: SharedArrayBuffer;
  readonly frontier: readonly WebAssembly.Memory[];
  readonly tables: readonly WebAssembly.Memory[];
}

export interface ExplorerCounts extends Counts {
  /** The number of states that were expanded without losing a successor. */
  readonly expanded: number;
}

export class Explorer {
  readonly instance: SearchInstance;
  readonly frontier: Frontier;
  readonly table: VisitedTable;
  /**
   * Receives pieces of the predecessor log, and returns false if they cannot be stored. Undefined if no log is kept.
   */
  onLog: ((bytes: Uint8Array) => boolean) | undefined;
  /**
   * When the graph is recorded, receives pieces of it and the number of states so far. If undefined, the pieces are
   * buffered for `takeShare`.
   */
  onSteps: ((piece: RecordedPiece, states: number) => void) | undefined;
  readonly #share: ShareWriter;
  readonly #control: ControlBlock;
  readonly #assembly: Assembly;
  readonly #exports: SearchExports;
  #target: 0 | 1 = 0;
  #at = 0;
  #end = 0;
  #expanded = 0;

  constructor(program: Executable, shared: SharedMemory, control: ControlBlock, stopAtViolation: boolean) {
    const { assembly } = program;
    const { addresses } = assembly;
    this.#control = control;
    this.#share = new ShareWriter(control);
    this.#assembly = assembly;
    this.table = new VisitedTable(
      control,
      program.table,
      shared.tables,
      program.maxTablePages,
      assembly.recorded ? "numbered" : "plain",
    );
    this.frontier = new Frontier(control, shared.frontier, addresses.chunkBytes, program.maxChunks);
    this.instance = new SearchInstance(program, {
      stopAtViolation,
      extraPages: reserveExactPages(assembly, control),
      drain: () => this.#drain(),
      pressure: () => this.#pressure(),
      tables: this.table.imports(assembly.tables),
    });
    this.#exports = this.instance.exports;
    this.instance.resetOutput();
  }

  get counts(): ExplorerCounts {
    return { ...this.instance.counts, expanded: this.#expanded };
  }

  /** Whether the instance has stopped because it ran out of memory or a capacity overflowed. */
  get halted(): boolean {
    return this.instance.halted;
  }

  get marks(): Uint8Array {
    return this.instance.marks;
  }

  takeEvents(): readonly Event[] {
    return this.instance.takeEvents();
  }

  /** The bytes used to store full states in exact mode. */
  get exactStateBytes(): number {
    return this.#assembly.exact ? this.instance.bytes.length - this.#assembly.addresses.stored : 0;
  }

  /** Resets the position counters for a new level. New states go to queue `target`. */
  startLevel(target: 0 | 1): void {
    this.#target = target;
    this.#exports.position.value = 0;
    this.#exports.logged.value = 0;
    if (this.#exports.room.value <= 0) this.#pressure();
    this.#exports.fullTables.value = this.table.fullTables;
  }

  /** Inserts an initial state. */
  offer(words: Uint32Array, ordinal: number): void {
    this.instance.place(words);
    this.#exports.offer(ordinal);
  }

  /** When the graph is recorded: returns the number of a state, or 0 if it was not visited. */
  numberOf(words: Uint32Array): number {
    this.instance.place(words);
    return this.#exports.find?.() ?? 0;
  }

  /** When the graph is recorded: whether evaluating an atom failed in some state. */
  get atomFailed(): boolean {
    return (this.#exports.failed?.value ?? 0) !== 0;
  }

  /** When the graph is recorded: the numbers that the next new states will get. */
  get numbers(): StateNumbers {
    const { nextNumber, numberStride } = this.#exports;
    return { first: nextNumber?.value ?? 0, stride: numberStride?.value ?? 0 };
  }

  set numbers({ first, stride }: StateNumbers) {
    const { nextNumber, numberStride } = this.#exports;
    if (nextNumber && numberStride) [nextNumber.value, numberStride.value] = [first, stride];
  }

  /** Returns this worker's part of the graph for the level that has just finished. */
  takeShare(): LevelShare {
    return this.#share.take(this.numbers.first, this.atomFailed);
  }

  /**
   * Claims the next chunk of `queue` and copies it into the input buffer for `explore`. Returns false if the queue is
   * empty.
   */
  claim(queue: 0 | 1): boolean {
    const chunk = this.frontier.claim(queue);
    if (!chunk) return false;
    const { input } = this.#assembly.addresses;
    this.frontier.read(chunk, this.instance.bytes.subarray(input));
    this.frontier.release(chunk);
    if (this.#assembly.recorded && !this.onSteps)
      this.#share.claim({ ...chunk, count: chunk.bytes / (4 * this.#assembly.wordCount) });
    this.#at = input;
    this.#end = input + chunk.bytes;
    return true;
  }

  /**
   * Checks up to `states` states of the claimed chunk, and also expands them if `expand` is set. Returns false when the
   * chunk is finished or the instance has halted.
   */
  explore(expand: boolean, states = defaultStatesPerCall): boolean {
    const { mode, run } = this.#exports;
    if (this.#at >= this.#end || this.halted) return false;
    mode.value = expand && !this.instance.foundViolation ? checking | expanding : checking;
    const [from, stateBytes] = [this.#at, this.#assembly.wordCount * 4];
    this.#at = run(from, Math.min(this.#end, from + states * stateBytes));
    if (mode.value !== checking && !this.halted) this.#expanded += (this.#at - from) / stateBytes;
    return this.#at < this.#end && !this.halted;
  }

  /** Checks, without expanding them, the rest of the claimed chunk and all unclaimed states of `queue`. */
  checkRest(queue: 0 | 1): void {
    this.#exports.halted.value = 0;
    do {
      while (this.explore(false)) {}
    } while (this.claim(queue));
    this.#publishSymmetryFlags();
  }

  /** Flushes the buffered output at the end of a level. */
  finishLevel(): void {
    this.#exports.flush();
    this.#drain();
    this.#publishSymmetryFlags();
  }

  #publishSymmetryFlags(): void {
    if (this.#exports.gaveUp?.value) this.#control.set("approximate", 1);
    if (this.#exports.orderShows?.value) this.#control.set("orderShows", 1);
  }

  #pressure(): void {
    const { room, halted, fullTables } = this.#exports;
    const taken = this.table.acquireQuota();
    if (taken === 0) halted.value = 1;
    room.value += taken;
    fullTables.value = this.table.fullTables;
  }

  #drain(): void {
    const { out, logTail, halted } = this.#exports;
    const { output, log } = this.#assembly.addresses;
    const count = (out.value - output) / (4 * this.#assembly.wordCount);
    const { first: next, stride } = this.numbers;
    const numbers = { first: next - count * stride, stride };
    // A state that is not in the log has no trace, so it must not enter the frontier.
    const isLogged = !this.onLog || this.onLog(this.instance.bytes.subarray(log, logTail.value));
    const states = this.instance.bytes.subarray(output, out.value);
    if (!isLogged || (count > 0 && !this.frontier.push(this.#target, states, numbers))) {
      halted.value = 1;
      this.#control.set("exhausted", 1);
    }
    this.#record();
    this.instance.resetOutput();
  }

  #record(): void {
    const { stepTail, startTail, atomTail, fresh } = this.#exports;
    const addresses = this.#assembly.addresses.recording;
    if (!addresses || !stepTail || !startTail || !atomTail) return;
    const words = (from: number, to: number) => new Uint32Array(this.instance.bytes.buffer, from, (to - from) / 4);
    const piece = {
      steps: words(addresses.steps, stepTail.value),
      starts: words(addresses.starts, startTail.value),
      atoms: words(addresses.atoms, atomTail.value),
    };
    if (this.onSteps) this.onSteps(piece, Number(fresh.value));
    else this.#share.add(piece);
  }
}

/** The default number of states that one call of `explore` processes. */
const defaultStatesPerCall = 256;

/**
 * Reserves pages for exact mode, which stores full states in the instance's memory. It takes half of the remaining
 * budget.
 */
function reserveExactPages({ exact, addresses }: Assembly, control: ControlBlock): number {
  if (!exact) return 0;
  const half = Math.min(maxPages - addresses.pages, Math.floor(control.get("pagesLeft") / 2));
  return control.reserve(half) ? half : 0;
}
