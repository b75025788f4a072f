/**
 * One worker's instance of the compiled search module. It has private memory and expands chunks of the shared frontier.
 * Violations, failures and deadlocks are recorded as events, together with the state in which they occurred.
 */
import {
  type Assembly,
  checking,
  expanding,
  maxPages,
  type Notice,
  notices,
  randomKeys,
  type SearchExports,
} from "../../engine/index.ts";
import type { RecordedPiece } from "../liveness/index.ts";
import { AbstractSteps } from "./abstract-steps.ts";
import type { ControlBlock } from "./control-block.ts";
import { Frontier, type StateNumbers } from "./frontier.ts";
import { type LevelShare, ShareWriter } from "./share.ts";
import { VisitedTable } from "./visited-table.ts";

/** An assembly with its compiled WebAssembly modules, ready to instantiate. It can be sent to workers. */
export interface Executable {
  readonly assembly: Assembly;
  readonly search: WebAssembly.Module;
  readonly table: WebAssembly.Module;
  readonly seed: number;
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

/** Something that the engine detected in a state, or in a step from it. */
export interface Event {
  readonly notice: Notice;
  /** The id of the action, property or network concerned. */
  readonly id: number;
  /** True if the event occurred while the state was expanded, false if it occurred while the state was checked. */
  readonly expanding: boolean;
  /** The index of the state in its level, in discovery order. */
  readonly position: number;
  readonly words: Uint32Array;
}

export interface Counts {
  readonly states: number;
  readonly transitions: number;
  readonly cut: number;
  readonly constrained: number;
}

export class Explorer {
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
  #view: Uint8Array;
  readonly #memory: WebAssembly.Memory;
  readonly #stopAtViolation: boolean;
  #target: 0 | 1 = 0;
  /** Set once a state has violated a property. The remaining states of the level are then checked but not expanded. */
  #foundViolation = false;
  #at = 0;
  #end = 0;
  #events: Event[] = [];
  /** Keys of the events already recorded, so that each is recorded once (a failure: once per failure site). */
  readonly #recordedEvents = new Set<string>();
  /** The abstract model of each refinement, by property index. */
  readonly #abstract: ReadonlyMap<number, AbstractSteps>;

  constructor(program: Executable, shared: SharedMemory, control: ControlBlock, stopAtViolation: boolean) {
    const { assembly } = program;
    const { addresses } = assembly;
    this.#control = control;
    this.#share = new ShareWriter(control);
    this.#assembly = assembly;
    this.#stopAtViolation = stopAtViolation;
    this.#abstract = new Map(
      [...assembly.images].map(([position, { abstract }]) => [position, new AbstractSteps(abstract)]),
    );
    this.table = new VisitedTable(
      control,
      program.table,
      shared.tables,
      program.maxTablePages,
      assembly.recorded ? "numbered" : "plain",
    );
    this.frontier = new Frontier(control, shared.frontier, addresses.chunkBytes, program.maxChunks);
    this.#memory = new WebAssembly.Memory({
      initial: addresses.pages,
      maximum: addresses.pages + reserveExactPages(assembly, control),
    });
    const instance = new WebAssembly.Instance(program.search, {
      search: {
        memory: this.#memory,
        notice: (kind: number, id: number) => this.#notice(kind, id),
        drain: () => this.#drain(),
        pressure: () => this.#pressure(),
      },
      ...this.table.imports(assembly.tables),
    });
    this.#exports = instance.exports as unknown as SearchExports;
    const keys = randomKeys(addresses.keyCount, program.seed);
    this.#view = new Uint8Array(this.#memory.buffer);
    this.#bytes.set(new Uint8Array(keys.buffer), addresses.keys);
    for (const { offset, values } of addresses.tables)
      this.#bytes.set(new Uint8Array(Uint32Array.from(values).buffer), addresses.frame + offset);
    this.#reset();
  }

  get counts(): Counts {
    const { fresh, transitions, cut, constrained } = this.#exports;
    return {
      states: Number(fresh.value),
      transitions: Number(transitions.value),
      cut: Number(cut.value),
      constrained: Number(constrained.value),
    };
  }

  /** A view of the instance's memory. Growing the memory detaches the view, so it is recreated on demand. */
  get #bytes(): Uint8Array {
    if (this.#view.length === 0) this.#view = new Uint8Array(this.#memory.buffer);
    return this.#view;
  }

  /** Whether the instance has stopped because it ran out of memory or a capacity overflowed. */
  get halted(): boolean {
    return this.#exports.halted.value !== 0;
  }

  /** Coverage marks: 1 for each mark that was hit. */
  get marks(): Uint8Array {
    const { address, count } = this.#assembly.marks;
    return this.#bytes.slice(address, address + count);
  }

  /** The bytes used to store full states in exact mode. */
  get exactStateBytes(): number {
    return this.#assembly.exact ? this.#memory.buffer.byteLength - this.#assembly.addresses.stored : 0;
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
    const { tail, offer } = this.#exports;
    this.#bytes.set(new Uint8Array(words.buffer, words.byteOffset, words.byteLength), tail.value);
    offer(ordinal);
  }

  /** Returns the canonical representative of a state's orbit. */
  representative(words: Uint32Array): Uint32Array {
    const { tail, represent } = this.#exports;
    this.#bytes.set(new Uint8Array(words.buffer, words.byteOffset, words.byteLength), tail.value);
    represent();
    return new Uint32Array(this.#bytes.slice(tail.value, tail.value + words.byteLength).buffer);
  }

  /** When the graph is recorded: returns the number of a state, or 0 if it was not visited. */
  numberOf(words: Uint32Array): number {
    const { tail, find } = this.#exports;
    this.#bytes.set(new Uint8Array(words.buffer, words.byteOffset, words.byteLength), tail.value);
    return find?.() ?? 0;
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
    this.frontier.read(chunk, this.#bytes.subarray(input));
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
    mode.value = expand && !this.#foundViolation ? checking | expanding : checking;
    const piece = states * this.#assembly.wordCount * 4;
    this.#at = run(this.#at, Math.min(this.#end, this.#at + piece));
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

  takeEvents(): readonly Event[] {
    const events = this.#events;
    this.#events = [];
    return events;
  }

  #reset(): void {
    const { out, tail, logTail, stepTail, startTail, atomTail } = this.#exports;
    const { output, log, recording } = this.#assembly.addresses;
    out.value = output;
    tail.value = output;
    logTail.value = log;
    if (!recording || !stepTail || !startTail || !atomTail) return;
    stepTail.value = recording.steps;
    startTail.value = recording.starts;
    atomTail.value = recording.atoms;
  }

  #notice(kind: number, id: number): void {
    const notice = notices[kind]!;
    const { phase, parent, position, mode, halted, site } = this.#exports;
    const isExpanding = phase.value === expanding;
    if (notice === "image") {
      this.#compare(id);
      return;
    }
    const name = `${kind} ${id} ${isExpanding} ${notice.startsWith("failed") ? site.value : ""}`;
    if (this.#recordedEvents.has(name)) return;
    this.#recordedEvents.add(name);
    const start = parent.value;
    const words = new Uint32Array(this.#bytes.slice(start, start + this.#assembly.wordCount * 4).buffer);
    this.#events.push({ notice, id, expanding: isExpanding, position: position.value, words });
    if (notice === "crowded") halted.value = 1;
    else if (this.#stopAtViolation && !isExpanding && notice !== "reached") {
      this.#foundViolation = true;
      mode.value = checking;
    }
  }

  /** Checks that the abstract model allows a step whose abstract state changed. */
  #compare(property: number): void {
    const { address, abstract, capacityIdOffset } = this.#assembly.images.get(property)!;
    const images = new Uint32Array(this.#bytes.buffer, address, 2 * abstract.wordCount);
    const answer = this.#abstract.get(property)!.allows(images);
    if (answer === "refused") this.#notice(notices.indexOf("violated"), property);
    else if (answer !== "allowed") this.#notice(notices.indexOf("crowded"), capacityIdOffset + answer.crowded);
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
    const isStored = count === 0 || this.frontier.push(this.#target, this.#bytes.subarray(output, out.value), numbers);
    const isLogged = !this.onLog || this.onLog(this.#bytes.subarray(log, logTail.value));
    if (!isStored || !isLogged) {
      halted.value = 1;
      this.#control.set("exhausted", 1);
    }
    this.#record();
    this.#reset();
  }

  #record(): void {
    const { stepTail, startTail, atomTail, fresh } = this.#exports;
    const addresses = this.#assembly.addresses.recording;
    if (!addresses || !stepTail || !startTail || !atomTail) return;
    const words = (from: number, to: number) => new Uint32Array(this.#bytes.buffer, from, (to - from) / 4);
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
