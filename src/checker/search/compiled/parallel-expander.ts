/**
 * Expands one level of the breadth-first search on a worker pool. Each worker claims chunks of the frontier until none
 * are left, and then reports. The main thread expands nothing, so it stays responsive and can stop all workers at once.
 */
import type { Limit } from "../generic/outcome.ts";
import type { StartWorkerFor } from "../generic/worker.ts";
import { WorkerPool } from "../generic/worker-pool.ts";
import type { ControlBlock } from "./control-block.ts";
import type { ExplorerCounts } from "./explorer.ts";
import type { StateNumbers } from "./frontier.ts";
import type { Event } from "./instance.ts";
import type { Preparation } from "./prepare.ts";
import type { LevelShare } from "./share.ts";

/** The data that a search worker starts with. It survives structured cloning. */
export interface Assignment extends Preparation {
  readonly stopAtViolation: boolean;
  /**
   * The worker's counters, one float64 per entry of `tallyNames` and then one per bound. Shared, so that progress can
   * be shown during a level.
   */
  readonly tally: SharedArrayBuffer;
}

export interface SearchTask {
  readonly kind: "search";
  readonly assignment: Assignment;
}

/** Asks a worker to claim and expand chunks of `queue` until it is empty. */
export interface ExpandRequest {
  readonly queue: 0 | 1;
  /** The numbers that this worker assigns to new states. */
  readonly numbers: StateNumbers;
}

export interface Report {
  readonly events: readonly Event[];
  readonly halted: boolean;
  readonly share: LevelShare;
  /** Coverage marks that the worker has seen so far. */
  readonly marks: Uint8Array;
}

const tallyNames = ["states", "transitions", "cut", "constrained", "expanded"] as const;

export function writeTally(tally: Float64Array, counts: ExplorerCounts): void {
  for (const [at, name] of tallyNames.entries()) tally[at] = counts[name];
  if (counts.cutBy) tally.set(counts.cutBy, tallyNames.length);
}

function readTally(tally: Float64Array): ExplorerCounts {
  const [states = 0, transitions = 0, cut = 0, constrained = 0, expanded = 0, ...cutBy] = tally;
  return { states, transitions, cut, constrained, expanded, cutBy: cutBy.length > 0 ? cutBy : undefined };
}

export class ParallelExpander {
  readonly #size: number;
  readonly #start: StartWorkerFor<SearchTask>;
  readonly #assignment: Omit<Assignment, "tally">;
  readonly #control: ControlBlock;
  /** Started on first use, because most searches never have a level that is large enough. */
  #pool: WorkerPool<ExpandRequest, Report> | undefined;
  readonly #tallies: Float64Array[] = [];
  readonly #events: Event[] = [];
  readonly #shares: LevelShare[] = [];
  #marks = new Uint8Array();

  constructor(
    size: number,
    start: StartWorkerFor<SearchTask>,
    assignment: Omit<Assignment, "tally">,
    control: ControlBlock,
  ) {
    this.#size = size;
    this.#start = start;
    this.#assignment = assignment;
    this.#control = control;
  }

  /** Whether any level has been expanded in parallel. */
  get isUsed(): boolean {
    return this.#pool !== undefined;
  }

  /** The current counters of each worker. */
  get counts(): readonly ExplorerCounts[] {
    return this.#tallies.map(readTally);
  }

  /** The union of the workers' coverage marks. */
  get marks(): Uint8Array {
    return this.#marks;
  }

  takeEvents(): readonly Event[] {
    return this.#events.splice(0);
  }

  takeShares(): readonly LevelShare[] {
    return this.#shares.splice(0);
  }

  /**
   * Expands the level in `queue`, numbering new states from `first`. `pause` is called repeatedly with a promise for
   * the end of the level, and returns a limit to stop the search. Returns the limit that cut the level short, if any.
   */
  async expand(
    queue: 0 | 1,
    first: number,
    pause: (done: Promise<unknown>) => Promise<Limit | undefined>,
  ): Promise<Limit | undefined> {
    this.#pool ??= this.#startPool();
    let limit: Limit | undefined;
    let isOutOfMemory = false;
    this.#control.set("active", this.#size);
    await this.#pool.broadcast({
      request: (index) => ({ queue, numbers: { first: first + index, stride: this.#size } }),
      onResponse: ({ events, halted, marks, share }) => {
        this.#shares.push(share);
        this.#marks = marks.map((mark, at) => mark | (this.#marks[at] ?? 0));
        this.#events.push(...events);
        isOutOfMemory ||= halted;
      },
      poll: async (done) => {
        limit = (await pause(done)) ?? limit;
        if (!limit) return "continue";
        if (limit === "interrupted") return "terminate";
        this.#control.set("stop", 1);
        return "stopping";
      },
    });
    this.#control.set("active", 1);
    return limit ?? (isOutOfMemory ? "memory" : undefined);
  }

  async terminate(): Promise<void> {
    await this.#pool?.terminate();
  }

  #startPool(): WorkerPool<ExpandRequest, Report> {
    const start = () => {
      const bounds = this.#assignment.program.assembly.cutCounters?.count ?? 0;
      const tally = new SharedArrayBuffer((tallyNames.length + bounds) * 8);
      this.#tallies.push(new Float64Array(tally));
      return this.#start<ExpandRequest, Report>({ kind: "search", assignment: { ...this.#assignment, tally } });
    };
    return new WorkerPool(this.#size, start, (reason) => {
      const states = Math.round(this.counts.reduce((sum, counts) => sum + counts.states, 0));
      return `a worker exited unexpectedly after the pool had found ${states} states: ${reason}`;
    });
  }
}
