/**
 * One thread's handle on the shared table of visited states. It instantiates the table module over the shared memories.
 * Only the main thread decides to insert or to grow. When one memory is full, new states go to the next.
 */

import {
  type Assembly,
  candidateRecordBytes,
  type EntryKind,
  maxListedCandidates,
  maxPages,
  maxRanges,
  pageBytes,
  scratchAddress,
  type TableExports,
  tableBytes,
  tableCapacity,
  tablePages,
  wholeLines,
} from "../../engine/index.ts";
import type { MemoryBudget } from "./memory-budget.ts";
import { TableWork } from "./table-work.ts";

/** The maximum load factor: entries per home slot. */
const maxLoadFactor = 0.75;
const minCapacity = 1 << 15;

/** What the handles on one table share. It can be sent to workers. */
export interface SharedTable {
  readonly module: WebAssembly.Module;
  readonly kind: EntryKind;
  readonly memories: readonly WebAssembly.Memory[];
  readonly work: SharedArrayBuffer;
}

/** The other threads that read a table. */
export interface TableReaders {
  /** Their number, plus one for the main thread. */
  readonly threads: number;
  /** Called before entries move. No lookup that ends after this call may be used, unless it starts after the growth. */
  settle(): void;
  /** Asks them to call `help`. */
  wake(): void;
}

/**
 * Reserves shared memories that can each grow to 4 GiB. Only pages that are written use physical memory. If address
 * space is limited, falls back to one memory.
 */
export function createSharedTable({ table, tables, recorded }: Assembly): SharedTable {
  const reserve = (length: number): readonly WebAssembly.Memory[] => {
    try {
      return Array.from({ length }, () => new WebAssembly.Memory({ initial: 1, maximum: maxPages, shared: true }));
    } catch (error) {
      if (length === 1) throw error;
      return reserve(1);
    }
  };
  const kind = recorded ? "numbered" : "plain";
  return { module: new WebAssembly.Module(table), kind, memories: reserve(tables), work: TableWork.allocate() };
}

export class VisitedTable {
  readonly shared: SharedTable;
  readers: TableReaders | undefined;
  readonly #instances: readonly TableExports[];
  readonly #work: TableWork;

  constructor(shared: SharedTable) {
    this.shared = shared;
    this.#instances = shared.memories.map(
      (memory) => new WebAssembly.Instance(shared.module, { table: { memory } }).exports as unknown as TableExports,
    );
    this.#work = new TableWork(shared.work);
  }

  /**
   * Returns the search module's imports `table0`, `table1`, … If it expects more tables than there are memories, the
   * last one is repeated.
   */
  imports(count: number, access: "read" | "write"): Readonly<Record<string, Readonly<Record<string, unknown>>>> {
    const entries = Array.from({ length: count }, (_none, at) => {
      const table = this.#instances[Math.min(at, this.#instances.length - 1)]!;
      return [
        `table${at}`,
        { ...table, ...(access === "read" && { insert: table.peekInsert, number: table.peekNumber }) },
      ];
    });
    return Object.fromEntries(entries);
  }

  has(fingerprint: bigint): boolean {
    if (this.shared.kind === "numbered") return this.#instances[0]!.number(fingerprint, 0) !== 0;
    return this.#instances.some((table, at) => at <= this.fullTables && table.contains(fingerprint) !== 0);
  }

  /** The number of tables that cannot grow any more, which is also the index of the current table. */
  get fullTables(): number {
    return Math.max(
      0,
      this.#instances.findLastIndex((table) => table.capacity() > 0),
    );
  }

  /** The total size of all home slots, in bytes. */
  get bytes(): number {
    return this.#instances.reduce((sum, instance) => sum + tableBytes(instance.capacity(), this.shared.kind), 0);
  }

  /** For a reader: catches up with the table's growth. */
  refresh(): void {
    for (const [at, table] of this.#instances.entries()) {
      const before = table.capacity();
      table.refresh();
      // A thread may check addresses against the size that it last saw. Growing by nothing updates that size.
      if (table.capacity() !== before) this.shared.memories[at]!.grow(0);
    }
  }

  /** Takes part in the work that is under way, if any. Each thread has its own number, and the main thread's is 0. */
  help(thread: number): void {
    this.#work.work(thread, () => {
      this.refresh();
      return { table: this.#instances[this.fullTables]!, memory: this.shared.memories[this.fullTables]! };
    });
  }

  /**
   * Allocates or grows the current table, up to `maxTablePages`, or moves on to the next memory. Returns the number of
   * additional states that fit, which is 0 if memory is exhausted.
   */
  grow(budget: MemoryBudget, maxTablePages = maxPages, current = this.fullTables): number {
    const { kind, memories } = this.shared;
    const [table, memory] = [this.#instances[current], memories[current]];
    if (!table || !memory) return 0;
    const before = table.capacity();
    const maxCapacity = tableCapacity(maxTablePages, kind);
    for (const factor of growthFactors(before, kind)) {
      const capacity = wholeLines(Math.max(minCapacity, Math.min(maxCapacity, before * factor)), kind);
      // Growing by less than 5% is not worth a rehash.
      if (capacity < before * 1.05) break;
      const missing = tablePages(capacity, kind) - memory.buffer.byteLength / pageBytes;
      if (!budget.allocate(tableBytes(capacity - before, kind), () => memory.grow(missing))) continue;
      this.readers?.settle();
      table.setCapacity(capacity);
      if (before > 0) {
        this.#work.startGrowth(table, kind, before, this.readers?.threads ?? 1);
        this.#finishWork();
      }
      return Math.floor(capacity * maxLoadFactor) - Math.floor(before * maxLoadFactor);
    }
    return before === 0 ? 0 : this.grow(budget, maxTablePages, current + 1);
  }

  /**
   * Inserts helpers' candidates into the current table, which must have room, on all threads that are free. Returns
   * their records, with the fingerprint 0 for each that was not new. These are valid until the table changes again.
   */
  insertAll(logs: readonly Uint8Array[]): Uint8Array[] {
    const current = this.fullTables;
    const bytes = new Uint8Array(
      this.shared.memories[current]!.buffer,
      scratchAddress,
      maxListedCandidates * candidateRecordBytes,
    );
    let end = 0;
    const listed = logs.map((log) => {
      bytes.set(log, end);
      end += log.length;
      return bytes.subarray(end - log.length, end);
    });
    const [count, ranges] = [end / candidateRecordBytes, Math.min(maxRanges, this.readers?.threads ?? 1)];
    this.#work.startInsertion(count, ranges);
    this.#finishWork();
    this.#instances[current]!.clearDuplicates(count, ranges);
    return listed;
  }

  #finishWork(): void {
    this.readers?.wake();
    this.help(0);
    this.#work.awaitEnd();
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
