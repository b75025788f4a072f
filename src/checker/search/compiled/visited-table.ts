/**
 * One worker's handle on the shared table of visited states. It instantiates the table module over the shared memories
 * and coordinates growth, during which all workers must pause. When one memory is full, new states go to the next.
 */

import { assert } from "../../../base/support/index.ts";
import {
  type EntryKind,
  maxPages,
  pageBytes,
  type TableExports,
  tableBytes,
  tableCapacity,
  tablePages,
  wholeLines,
} from "../../engine/index.ts";
import type { ControlBlock } from "./control-block.ts";

/** The maximum load factor: entries per home slot. */
const maxLoadFactor = 0.75;
const minCapacity = 1 << 15;
/** The number of insertions that a worker reserves at a time. */
const insertionQuota = 4096;

export class VisitedTable {
  readonly #control: ControlBlock;
  readonly #memories: readonly WebAssembly.Memory[];
  readonly #instances: readonly TableExports[];
  readonly #maxPages: number;
  readonly #kind: EntryKind;

  constructor(
    control: ControlBlock,
    module: WebAssembly.Module,
    memories: readonly WebAssembly.Memory[],
    maxTablePages = maxPages,
    kind: EntryKind = "plain",
  ) {
    this.#kind = kind;
    this.#control = control;
    this.#memories = memories;
    this.#instances = memories.map(
      (memory) => new WebAssembly.Instance(module, { table: { memory } }).exports as unknown as TableExports,
    );
    this.#maxPages = maxTablePages;
  }

  /**
   * Returns the search module's imports `table0`, `table1`, … If it expects more tables than there are memories, the
   * last one is repeated.
   */
  imports(count: number): Readonly<Record<string, Readonly<Record<string, unknown>>>> {
    const names = Array.from({ length: count }, (_none, at) => `table${at}`);
    return Object.fromEntries(
      names.map((name, at) => [name, { ...this.#instances[Math.min(at, this.#instances.length - 1)] }]),
    );
  }

  has(fingerprint: bigint): boolean {
    if (this.#kind === "numbered") return this.#instances[0]!.number(fingerprint, 0) !== 0;
    return this.#instances.some((table, at) => at <= this.fullTables && table.contains(fingerprint) !== 0);
  }

  get fullTables(): number {
    return this.#control.get("fullTables");
  }

  /** The total size of all home slots, in bytes. */
  get bytes(): number {
    return this.#instances.reduce((sum, instance) => sum + tableBytes(instance.capacity(), this.#kind), 0);
  }

  /** Allocates the initial table. Returns false if the memory budget is too small. */
  start(): boolean {
    return this.#grow();
  }

  /** Registers this worker as one that must pause before the table can grow. */
  enter(): void {
    this.#control.locked(() => this.#control.add("active", 1));
  }

  leave(): void {
    this.#control.locked(() => {
      const active = this.#control.add("active", -1) - 1;
      if (active > 0 && this.#control.get("paused") === active) this.#growForAll();
    });
  }

  /**
   * Reserves insertions for the caller and returns how many. If none are left, blocks until the table has grown.
   * Returns 0 if memory is exhausted.
   */
  acquireQuota(): number {
    for (;;) {
      const before = this.#control.get("generation");
      const taken = this.#control.locked(() => {
        const room = this.#control.get("room");
        if (room > 0) {
          const part = Math.min(insertionQuota, room);
          this.#control.set("room", room - part);
          return part;
        }
        if (this.#control.get("exhausted") !== 0) return 0;
        if (this.#control.add("paused", 1) + 1 === this.#control.get("active")) this.#growForAll();
        return undefined;
      });
      if (taken !== undefined) return taken;
      this.#control.awaitGeneration(before);
    }
  }

  #growForAll(): void {
    if (!this.#grow()) this.#control.set("exhausted", 1);
    this.#control.set("paused", 0);
    this.#control.nextGeneration();
  }

  /** Grows the table or moves on to the next memory. Only one worker may call this, while all others are paused. */
  #grow(): boolean {
    const current = this.fullTables;
    const instance = this.#instances[current];
    const memory = this.#memories[current];
    if (!instance || !memory) return false;
    const before = instance.capacity();
    const maxCapacity = tableCapacity(this.#maxPages, this.#kind);
    for (const factor of growthFactors(before, this.#kind)) {
      const capacity = wholeLines(Math.max(minCapacity, Math.min(maxCapacity, before * factor)), this.#kind);
      // Growing by less than 5% is not worth a rehash.
      if (capacity < before * 1.05) break;
      if (!this.#growMemory(memory, capacity, before)) continue;
      instance.resize(capacity);
      this.#control.add("room", Math.floor(capacity * maxLoadFactor) - Math.floor(before * maxLoadFactor));
      return true;
    }
    if (current + 1 >= this.#instances.length || before === 0) return false;
    this.#control.set("fullTables", current + 1);
    return this.#grow();
  }

  #growMemory(memory: WebAssembly.Memory, capacity: number, before: number): boolean {
    const touched = Math.ceil(tableBytes(capacity - before, this.#kind) / pageBytes);
    const missing = tablePages(capacity, this.#kind) - memory.buffer.byteLength / pageBytes;
    assert(capacity > before, "a table never shrinks");
    if (!this.#control.reserve(touched)) return false;
    try {
      if (missing > 0) touch(memory, memory.grow(missing));
      return true;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.#control.set("refused", 1);
      this.#control.add("pagesLeft", touched);
      return false;
    }
  }
}

/**
 * The factors by which a table may grow, in order of preference. A large plain table is most of a search's memory, so it
 * grows in small steps. A numbered table is small beside the graph, and its shorter lines overflow at a lower load.
 */
function growthFactors(capacity: number, kind: EntryKind): readonly number[] {
  if (capacity < 1 << 21) return [4, 2, 1.4, 1.2];
  return kind === "numbered" && capacity < 1 << 24 ? [2, 1.5, 1.3, 1.12] : [1.5, 1.3, 1.12];
}

/**
 * Writes to each new page. A page that is read before it is written causes two page faults, and the second interrupts
 * every other core.
 */
function touch(memory: WebAssembly.Memory, firstPage: number): void {
  const fresh = new Int32Array(memory.buffer, firstPage * pageBytes);
  for (let at = 0; at < fresh.length; at += 1024) fresh[at] = 0;
}
