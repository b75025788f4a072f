/**
 * A helper: a worker that expands slices of a level ahead of the main thread (see `parallel-expander.ts`). It returns
 * the successors that it does not find in the visited table as candidates.
 *
 * Its slices come in the order of the search, and the main thread merges or repeats each of them. So a successor, an
 * event or a flag that the helper has met before can be left out: the main thread will have met it too.
 */
import { type Program, SearchInstance } from "./instance.ts";
import { Mailbox, type Slice } from "./mailbox.ts";
import { type SharedTable, VisitedTable } from "./visited-table.ts";

/** The data that a helper starts with. It survives structured cloning. */
interface Assignment {
  readonly program: Program;
  readonly table: SharedTable;
  readonly mailbox: SharedArrayBuffer;
  /** Helpers are numbered from 1. */
  readonly thread: number;
}

export interface SearchTask {
  readonly kind: "search";
  readonly assignment: Assignment;
}

/** In a recorded graph, the candidates of a slice are numbered downwards from the largest number that fits in a step. */
export const firstProvisionalNumber = (shift: number): number => -1 >>> Math.max(1, shift);

export class Helper {
  readonly #assignment: Assignment;
  readonly #table: VisitedTable;
  readonly #mailbox: Mailbox;
  readonly #instance: SearchInstance;

  constructor(assignment: Assignment) {
    const { program, table, mailbox } = assignment;
    this.#assignment = assignment;
    this.#table = new VisitedTable(table);
    this.#mailbox = new Mailbox(mailbox, program.assembly);
    this.#instance = new SearchInstance(program, {
      stopAtViolation: false,
      drain: () => this.#drain(),
      tables: this.#table.imports(program.assembly.tables, "read"),
    });
    this.#instance.exports.isHelper!.value = 1;
    this.#instance.resetOutput();
    this.#mailbox.open();
  }

  /** Expands slices and takes part in work on the table, until there has been nothing to do for `idleMilliseconds`. */
  serve(idleMilliseconds: number): void {
    for (;;) {
      const signal = this.#mailbox.get("signal");
      this.#table.help(this.#assignment.thread);
      const slice = this.#mailbox.take();
      if (slice) this.#explore(slice);
      else if (!this.#mailbox.awaitSignal(signal, idleMilliseconds)) return;
    }
  }

  /** Declines a slice that has a new event or sets a flag. The main thread then finds out for itself. */
  #explore({ states, position, expand }: Slice): void {
    const instance = this.#instance;
    const { recorded, addresses } = this.#assignment.program.assembly;
    const { room, fullTables, nextNumber, numberStride, gaveUp, orderShows, failed } = instance.exports;
    this.#table.refresh();
    fullTables.value = this.#table.fullTables;
    room.value = 2 ** 31 - 1;
    if (recorded) {
      nextNumber!.value = firstProvisionalNumber(recorded.shift);
      numberStride!.value = -1;
      // The cache holds provisional numbers of the previous slice.
      instance.bytes.fill(0, addresses.recent.from, addresses.recent.to);
    }
    const countFlags = () => [gaveUp, orderShows, failed].filter((flag) => flag?.value).length;
    const flags = countFlags();
    instance.run(states, position, expand);
    this.#drain();
    const [events, hasNewFlag] = [instance.takeEvents(), countFlags() !== flags];
    if (hasNewFlag || events.some(({ notice, expanding }) => notice === "reached" && expanding))
      this.#mailbox.assumeCurrentSlice();
    const isUsable = events.length === 0 && !instance.halted && !hasNewFlag;
    this.#mailbox.finish(instance.takeStepCounts(), instance.marks, isUsable);
  }

  #drain(): void {
    this.#mailbox.addOutput(this.#instance.output);
    this.#instance.resetOutput();
  }
}
