/**
 * Several workers on one level: each claims chunks until there are none, then all report. This thread only waits, so that it
 * hears its user and can stop everybody at once. A worker that ends by itself ends the search with an error.
 */
import { InternalError } from "../../../base/source/index.ts";
import type { Limit } from "../search/outcome.ts";
import { Ended } from "../search/stretches.ts";
import type { StartWorkerFor, Worker } from "../search/worker.ts";
import type { Control } from "./control.ts";
import type { Counts, Event } from "./explorer.ts";
import type { StateNumbers } from "./frontier.ts";
import type { Preparation } from "./prepare.ts";
import type { LevelShare } from "./share.ts";

/** What a worker is started with; can be sent to it. */
export interface Assignment extends Preparation {
  readonly stopAtViolation: boolean;
  /** Where this worker keeps its counts: shared, so that they can be shown while it works. */
  readonly tally: SharedArrayBuffer;
}

export interface SearchTask {
  readonly kind: "search";
  readonly assignment: Assignment;
}

/** Expand what can be claimed of a queue. */
export interface ExpandRequest {
  readonly queue: 0 | 1;
  /** For the new states that this worker finds. */
  readonly numbers: StateNumbers;
}

export interface Report {
  readonly events: readonly Event[];
  readonly halted: boolean;
  readonly share: LevelShare;
  /** Coverage marks that the worker has seen so far. */
  readonly marks: Uint8Array;
}

const tallyNames = ["states", "transitions", "cut", "constrained"] as const;

export function writeTally(tally: Float64Array, counts: Counts): void {
  for (const [at, name] of tallyNames.entries()) tally[at] = counts[name];
}

function readTally(tally: Float64Array): Counts {
  return { states: tally[0] ?? 0, transitions: tally[1] ?? 0, cut: tally[2] ?? 0, constrained: tally[3] ?? 0 };
}

/** How often workers are asked to stop, between two pauses, before they are ended. */
const mostAsked = 10;

type Assigned = Omit<Assignment, "tally">;

export class Team {
  readonly #size: number;
  readonly #start: StartWorkerFor<SearchTask>;
  readonly #assignment: Assigned;
  readonly #control: Control;
  readonly #workers: Worker<ExpandRequest, Report>[] = [];
  readonly #tallies: Float64Array[] = [];
  #events: Event[] = [];
  readonly #shares: LevelShare[] = [];
  #waitingFor = 0;
  #halted = false;
  #marks = new Uint8Array();
  #finished: (() => void) | undefined;
  #failed: ((error: Error) => void) | undefined;

  constructor(size: number, start: StartWorkerFor<SearchTask>, assignment: Assigned, control: Control) {
    this.#size = size;
    this.#start = start;
    this.#assignment = assignment;
    this.#control = control;
  }

  get isUsed(): boolean {
    return this.#workers.length > 0;
  }

  get counts(): readonly Counts[] {
    return this.#tallies.map(readTally);
  }

  /** Coverage marks that any of them has seen. */
  get marks(): Uint8Array {
    return this.#marks;
  }

  takeEvents(): readonly Event[] {
    const events = this.#events;
    this.#events = [];
    return events;
  }

  takeShares(): readonly LevelShare[] {
    return this.#shares.splice(0);
  }

  /** Expands the level in `queue`; new states get numbers from `first` on. `pause` is called with what is waited for, and says when to stop. */
  async expand(
    queue: 0 | 1,
    first: number,
    pause: (idle: Promise<void>) => Promise<Limit | undefined>,
  ): Promise<Limit | undefined> {
    while (this.#workers.length < this.#size) this.#add();
    this.#halted = false;
    this.#waitingFor = this.#size;
    this.#control.set("active", this.#size);
    const done = new Promise<void>((resolve, reject) => {
      this.#finished = resolve;
      this.#failed = reject;
    });
    for (const [at, worker] of this.#workers.entries())
      worker.send({ queue, numbers: { first: first + at, stride: this.#size } });
    let limit: Limit | undefined;
    let asked = 0;
    while (this.#waitingFor > 0) {
      limit = (await pause(done)) ?? limit;
      // Whoever is in the middle of a step that takes for ever never hears that it is to stop.
      if (limit === "time" && ++asked > mostAsked) throw new Ended(limit);
      if (limit === "interrupted") {
        await this.end();
        return limit;
      }
      if (limit) this.#control.set("stop", 1);
    }
    await done;
    this.#control.set("active", 1);
    return limit ?? (this.#halted ? "memory" : undefined);
  }

  async end(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.end()));
    this.#waitingFor = 0;
  }

  #add(): void {
    const tally = new SharedArrayBuffer(tallyNames.length * 8);
    const worker = this.#start<ExpandRequest, Report>({ kind: "search", assignment: { ...this.#assignment, tally } });
    worker.onReport(({ events, halted, marks, share }) => {
      this.#shares.push(share);
      this.#marks = marks.map((mark, at) => mark | (this.#marks[at] ?? 0));
      this.#events.push(...events);
      this.#halted ||= halted;
      this.#waitingFor -= 1;
      if (this.#waitingFor === 0) this.#finished?.();
    });
    worker.onEnd((reason) => {
      const states = Math.round(this.counts.reduce((sum, counts) => sum + counts.states, 0));
      this.#failed?.(new InternalError(`a worker has ended after ${states} states of its team: ${reason}`));
    });
    this.#workers.push(worker);
    this.#tallies.push(new Float64Array(tally));
  }
}
