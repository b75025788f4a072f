/**
 * Shares the levels of the in-memory search between the main thread and helpers. A level is dealt out in short slices.
 * The main thread takes them in order: it expands its own, and merges the helpers' results. It also expands any slice
 * whose result is declined or late. So states are found in the same order and from the same predecessors as without
 * helpers, and timing decides only who does the work.
 */
import { isOutOfMemoryError } from "../../../base/support/index.ts";
import { maxListedCandidates } from "../../engine/index.ts";
import type { StartWorkerFor } from "../generic/worker.ts";
import { WorkerPool } from "../generic/worker-pool.ts";
import type { CompiledSearchOptions } from "./engine.ts";
import type { Explorer } from "./explorer.ts";
import { candidateCount, Mailbox, type SliceResult, slotCount } from "./mailbox.ts";
import type { SearchTask } from "./search-worker.ts";
import { maxThreads } from "./table-work.ts";
import type { TableReaders } from "./visited-table.ts";

/** Less work than this, in milliseconds, is done before a helper wakes up. */
const minSharedWork = 0.3;
/** A helper is started for each this many milliseconds of work that could be shared, which is about what a start costs. */
const workPerHelper = 30;
/** The duration of a slice, in milliseconds. Slices get shorter towards the end of a level. */
const sliceWork = { min: 0.05, max: 3 } as const;
/** The number of unfinished slices that a thread holds. The main thread holds more, so that it rarely has to wait. */
const backlog = { helper: 3, main: 5 } as const;
/** Fewer candidates than this are inserted before helpers wake up. */
const minSharedCandidates = 4096;

interface Options extends Pick<CompiledSearchOptions, "workers" | "spreadFrom"> {
  readonly startWorker: StartWorkerFor<SearchTask>;
}

interface HelperHandle {
  readonly pool: WorkerPool<number, void>;
  readonly started: Promise<void>;
  readonly mailbox: Mailbox;
  /** The number of its slices that the main thread is done with, and of those that it did not merely check. */
  released: number;
  expanded: number;
}

interface DealtSlice {
  readonly count: number;
  /** Absent for the main thread's slices. */
  readonly posted?: { readonly helper: HelperHandle; readonly number: number; isLate: boolean };
  /** The number of full tables when it was dealt. */
  readonly fullTables?: number;
}

export class ParallelExpander implements TableReaders {
  readonly #explorer: Explorer;
  readonly #options: Options;
  readonly #helpers: HelperHandle[] = [];
  /** The slices from the start of the frontier, the number of their states, and how many are the main thread's. */
  readonly #slices: DealtSlice[] = [];
  #dealtStates = 0;
  #ownSlices = 0;
  #sharedWork = 0;
  /** The number of states whose result is likely to fit in a slot. */
  #statesPerSlot = Number.POSITIVE_INFINITY;
  #failure: unknown;

  constructor(explorer: Explorer, options: Options) {
    this.#explorer = explorer;
    this.#options = options;
    explorer.table.readers = this;
  }

  /** Like `Explorer.explore`. Once a call does not expand, no later one may. */
  explore(expand: boolean): void {
    if (this.#failure) throw this.#failure;
    const explorer = this.#explorer;
    if (this.#slices.length > 0 || this.#isWorthSharing)
      this.#exploreShared(expand && !explorer.instance.foundViolation);
    else explorer.explore(expand);
  }

  /** Starts all helpers, and resolves when they take slices. */
  startAll(): Promise<object> {
    this.#startHelpers(Number.POSITIVE_INFINITY);
    return Promise.all(this.#helpers.map(({ started }) => started));
  }

  get threads(): number {
    return this.#helpers.length + 1;
  }

  settle(): void {
    for (const slice of this.#slices) this.#awaitHelper(slice);
  }

  wake(): void {
    for (const { mailbox } of this.#helpers.slice(0, maxThreads - 1)) mailbox.wake();
  }

  async terminate(): Promise<void> {
    await Promise.all(this.#helpers.map(({ pool }) => pool.terminate()));
  }

  get #isWorthSharing(): boolean {
    const { levelStart, levelEnd, frontier, pace } = this.#explorer;
    const { spreadFrom } = this.#options;
    if (spreadFrom !== undefined) return levelEnd - levelStart >= spreadFrom;
    return (levelEnd - frontier.start - 1) * pace.millisecondsPerState >= minSharedWork;
  }

  #exploreShared(expand: boolean): void {
    this.#deal(expand);
    const ready = expand && !this.#explorer.recording && this.hasIdleHelper() ? this.#readyResults() : [];
    if (ready.length === 0) this.#finishSlice(this.#resultOf(this.#slices[0]!, expand), expand);
    else for (const result of this.#insertTogether(ready)) this.#finishSlice(result, true);
  }

  /** Whether a helper has finished all its slices. Right after dealing, this means that merging holds it up. */
  hasIdleHelper(): boolean {
    return this.#helpers.some(
      ({ mailbox }) => mailbox.get("isReady") && mailbox.get("finished") === mailbox.get("posted"),
    );
  }

  /** Returns the finished results of the next slices, as far as their candidates can be inserted at once. */
  #readyResults(): SliceResult[] {
    const { room, fullTables } = this.#explorer.instance.exports;
    const results: SliceResult[] = [];
    let left = Math.min(maxListedCandidates, room.value - 1);
    for (const slice of this.#slices) {
      const { posted } = slice;
      if (!posted || posted.helper.mailbox.get("finished") <= posted.number) break;
      // Only the current table is searched again, so the helper must have seen all of the earlier ones.
      const result = slice.fullTables === fullTables.value && this.#resultOf(slice, true);
      if (!result) break;
      left -= candidateCount(result.outputs);
      if (left < 0) break;
      results.push(result);
    }
    return results;
  }

  /**
   * Lets the helpers insert the candidates of the next slices, if that pays. These slices have no events, and are merged
   * before anything else happens. So the table still gets only states that precede every unfinished slice.
   */
  #insertTogether(results: readonly SliceResult[]): readonly SliceResult[] {
    const all = results.flatMap(({ outputs }) => outputs);
    if (candidateCount(all) < (this.#options.spreadFrom ?? minSharedCandidates)) return results;
    const logs = this.#explorer.table.insertAll(all.map(({ log }) => log));
    return results.map(({ outputs, stepCounts, marks }) => ({
      outputs: outputs.map(({ states, graph }) => ({ states, log: logs.shift()!, graph })),
      stepCounts,
      marks,
      isInserted: true,
    }));
  }

  /** Merges the result of the first slice, or explores the slice if it has none. */
  #finishSlice(result: SliceResult | undefined, expand: boolean): void {
    const explorer = this.#explorer;
    const { frontier, pace } = explorer;
    const { count, posted } = this.#slices.shift()!;
    const end = frontier.start + count;
    if (!result) explorer.explore(expand, count);
    else if (expand) explorer.merge(count, result);
    else frontier.remove(count);
    if (posted && expand && !explorer.instance.foundViolation) posted.helper.expanded += 1;
    if (posted) posted.helper.released += 1;
    else this.#ownSlices -= 1;
    // A halt leaves the rest of a slice to be checked.
    const rest = end - frontier.start;
    this.#dealtStates -= count - rest;
    if (rest > 0) {
      this.#slices.unshift({ count: rest });
      this.#ownSlices += 1;
    }
    this.#sharedWork += result ? count * pace.millisecondsPerState : pace.lastMilliseconds;
    // The rest of the level counts too, but an estimate from little work is unreliable.
    const ahead = Math.min((explorer.levelEnd - frontier.start) * pace.millisecondsPerState, 2 * this.#sharedWork);
    this.#startHelpers(Math.floor((this.#sharedWork + ahead) / workPerHelper));
  }

  /** Returns the helper's result for a slice, or undefined if the main thread must explore it. */
  #resultOf(slice: DealtSlice, expand: boolean): SliceResult | undefined {
    this.#awaitHelper(slice);
    if (!slice.posted || slice.posted.isLate) return undefined;
    const { helper, number } = slice.posted;
    const { mailbox } = helper;
    this.#statesPerSlot = (slice.count * mailbox.slotBytes) / (3 * mailbox.bytesOf(number));
    // After a violation, the helper may have settled something in steps that the search does not take.
    return expand || mailbox.get("assumed") <= helper.expanded ? mailbox.resultOf(number) : undefined;
  }

  /** Fills the threads' backlogs evenly. The main thread takes no slices while merging keeps a helper waiting. */
  #deal(expand: boolean): void {
    const { frontier, levelStart, levelEnd } = this.#explorer;
    const fullTables = this.#explorer.instance.exports.fullTables.value;
    const isBehind = this.#helpers.some(({ mailbox, released }) => mailbox.get("posted") - released >= slotCount);
    const dealTo = (helper?: HelperHandle): void => {
      const first = frontier.start + this.#dealtStates;
      if (first === levelEnd) return;
      const count = this.#sliceSizeAt(first);
      const number = helper?.mailbox.post({
        states: frontier.view(first, count),
        position: first - levelStart,
        expand,
      });
      this.#slices.push({ count, posted: helper && { helper, number: number!, isLate: false }, fullTables });
      this.#dealtStates += count;
      if (!helper) this.#ownSlices += 1;
    };
    for (let held = 0; held < backlog.main; held++) {
      if (this.#ownSlices <= held && !isBehind) dealTo();
      if (held < backlog.helper) for (const helper of this.#helpers) if (wantsSlice(helper, held)) dealTo(helper);
    }
  }

  #sliceSizeAt(first: number): number {
    const { levelStart, levelEnd, pace } = this.#explorer;
    // Each slice costs the main thread time, so they stop shrinking in the last quarter of a level.
    const share = Math.max(levelEnd - first, (levelEnd - levelStart) / 4) / (backlog.main * this.threads);
    const least = this.#options.spreadFrom === undefined ? sliceWork.min / pace.millisecondsPerState : 1;
    const most = Math.min(sliceWork.max / pace.millisecondsPerState, 8 * pace.statesPerSlice, this.#statesPerSlot);
    const count = Math.ceil(Math.min(Math.max(share, least), most));
    // Copying to shared memory is several times faster from an aligned address, which an even state has.
    return Math.min(count > 1 ? count - ((first + count) % 2) : 1, this.#explorer.maxSliceAt(first));
  }

  /** Waits for a helper's result, for a few times as long as the slice should take. Otherwise marks it as late. */
  #awaitHelper({ count, posted }: DealtSlice): void {
    if (!posted || posted.isLate) return;
    const expected = count * this.#explorer.pace.millisecondsPerState;
    const patience = this.#options.spreadFrom === undefined ? sliceWork.max + 3 * expected : 1000;
    posted.isLate = !posted.helper.mailbox.awaitFinish(posted.number, patience);
  }

  #startHelpers(wanted: number): void {
    const { program, table } = this.#explorer;
    const { workers, startWorker } = this.#options;
    for (let thread = this.threads; thread <= wanted && thread < workers; thread++) {
      const mailbox = Mailbox.allocate(program.assembly);
      const task = { kind: "search", assignment: { program, table: table.shared, mailbox, thread } } as const;
      const pool = new WorkerPool<number, void>(1, () => startWorker(task));
      // The search can do without a helper that has no memory. Any other exit is a bug.
      const onExit = (error: unknown) => {
        if (!isOutOfMemoryError(error)) this.#failure ??= error;
      };
      const started = pool.ask(0).catch(onExit);
      pool.ask(Number.POSITIVE_INFINITY).catch(onExit);
      this.#helpers.push({ pool, started, mailbox: new Mailbox(mailbox, program.assembly), released: 0, expanded: 0 });
    }
  }
}

/** Whether a helper has a free slot, and at most `held` unfinished slices. */
function wantsSlice({ mailbox, released }: HelperHandle, held: number): boolean {
  const posted = mailbox.get("posted");
  return posted - mailbox.get("finished") <= held && posted - released < slotCount && mailbox.get("isReady") !== 0;
}
