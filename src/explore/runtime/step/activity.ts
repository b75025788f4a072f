/** The user code that is running: one step of a node, or one synchronous call. Without one, every global is the real one. */
import type { CallSite } from "../../../instrumentation/interception/index.ts";
import { atSite, NodeError, type NodeErrorReason, Restart } from "../errors/node-error.ts";
import { callerSite, isCalledFromUserFile } from "../errors/source-lines.ts";
import type { NodeConnections } from "./connections.ts";
import type { Network } from "./network.ts";
import type { NodeProcess } from "./node-process.ts";
import { enterOwner, type Owner, ownerNamed } from "./owners.ts";
import type { RandomStream } from "./random-stream.ts";
import type { ShortWaits } from "./short-waits.ts";
import type { PartListener, ThrowOrigin } from "./steps.ts";
import type { VirtualTimers } from "./virtual-timers.ts";

/** What only a node can do, and not a store or a check. */
export interface NodeServices {
  readonly process: NodeProcess;
  readonly timers: VirtualTimers;
  readonly targets: readonly string[];
  /** Undefined if no store is a server. */
  readonly connections: NodeConnections | undefined;
  readonly network: Network;
  call(
    target: string,
    method: string,
    args: readonly unknown[],
    site?: CallSite,
    onPart?: PartListener,
  ): Promise<unknown>;
  /** Stops waiting for the call that has this listener, if it is still open. Its promise never settles. */
  cancel(onPart: PartListener): void;
  threw(origin: ThrowOrigin, error: unknown): void;
}

/** A step that reads the clock this often is waiting for it to move, which it never does during a step. */
const maxClockReads = 1_000_000;

let current: Activity | undefined;

/** Each of these runs as the last part of every activity, until it returns false. */
export const beforeEachEnd = new Set<() => boolean>();
let allClockReads = 0;

/** How often user code in this thread has read a virtual clock. */
export const clockReadCount = (): number => allClockReads;

export const currentActivity = (): Activity | undefined => current;

export function setActivity(activity: Activity | undefined): void {
  enterOwner(activity?.owner);
  current = activity;
}

let suspended: Activity | undefined;

/** Whether an activity is running, or has called `outsideActivity`. */
export const isInActivity = (): boolean => (current ?? suspended) !== undefined;

/** Runs Lockstep's own code, or that of a tool, with the real globals. */
export function outsideActivity<Result>(run: () => Result): Result {
  const [outer, earlier] = [current, suspended];
  [current, suspended] = [undefined, outer ?? earlier];
  // Stray code keeps its owner.
  const owner = outer && enterOwner(undefined);
  const result = attempt(run);
  if (outer) enterOwner(owner);
  [current, suspended] = [outer, earlier];
  if (!result.ok) throw result.error;
  return result.value;
}

/** Call it after a turn was terminated. Makes the activity current again if the turn has ended within `outsideActivity`. */
export function resumeActivity(): void {
  [current, suspended] = [current ?? suspended, undefined];
}

/** Returns the error to throw for a restart of the search. The restart happens even if user code catches it. */
export function restart(prepare?: () => unknown): NodeError {
  if (!current) return new Restart(prepare);
  current.refusal ??= new Restart(prepare);
  return current.refusal;
}

/** Refuses something that the copy of an iterator cannot do. */
export const iteratorRefusal = (what: string): Error =>
  current?.refuse("value", what, "Use an array instead.") ?? new TypeError(what);

export type Attempt<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly error: unknown };

export function attempt<Value>(run: () => Value): Attempt<Value> {
  try {
    return { ok: true, value: run() };
  } catch (error) {
    return { ok: false, error };
  }
}

/** Reading the stack is slow, so only this many calls of `Math.random` in a step are traced to their caller. */
const maxTracedDraws = 1000;

export class Activity {
  /** The subject of error messages, such as `node shop`. */
  readonly who: string;
  readonly owner: Owner;
  stream: RandomStream;
  readonly node: NodeServices | undefined;
  readonly #now: number;
  #clockReads = 0;
  /** The values of the first calls of `Math.random`. */
  chosenRandom: readonly number[] | undefined;
  draws = 0;
  /** Whether a file of the user has called `Math.random` itself. A package that does so, as for an id, does not count. */
  hasOwnDraw = false;
  /** Set in a step of a node. */
  shortWaits: ShortWaits | undefined;
  /** A replay prints nothing. */
  isReplay = false;
  /** Describes what started the activity. */
  cause: (() => string) | undefined;
  /** The first reason why the code cannot be explored. It is kept here because the code may catch the exception. */
  refusal: NodeError | undefined;
  /** The number of promises and ticks, and the line that was still creating them after very many. */
  microtasks = 0;
  busySite: CallSite | undefined;
  /** Whether to look for the line that calls `import()`, which is no longer on the stack when the loader does I/O. */
  tracksImports = false;
  importSite: CallSite | undefined;
  /** Set while a hooked function of an add-on runs, which takes responsibility for the native work that it starts. */
  onNativeWork: (() => void) | undefined;
  onClockRead: (() => void) | undefined;
  /** What to do with the real globals when the activity ends. */
  readonly deferred: (() => void)[] = [];

  constructor(who: string, now: number, stream: RandomStream, node?: NodeServices) {
    this.who = who;
    this.owner = ownerNamed(who);
    this.#now = now;
    this.stream = stream;
    this.node = node;
  }

  get readsClock(): boolean {
    return this.#clockReads > 0;
  }

  /** Returns the virtual time in milliseconds, from 0. */
  clock(): number {
    allClockReads++;
    if (++this.#clockReads > maxClockReads)
      throw this.refuse(
        "endless",
        "waits in a loop for the clock to move",
        "Time stands still while code runs. Wait with a timer instead.",
      );
    this.onClockRead?.();
    return this.#now;
  }

  random(): number {
    const at = this.draws++;
    if (at < maxTracedDraws) this.hasOwnDraw ||= outsideActivity(isCalledFromUserFile);
    return this.chosenRandom?.[at] ?? this.stream.fraction();
  }

  /**
   * Records that the code cannot be explored, with the line that is running, and returns the error. `detail` is a
   * sentence that says more about what the code does.
   */
  refuse(reason: NodeErrorReason, what: string, advice: string, knownSite?: CallSite, detail?: string): NodeError {
    if (!this.refusal) {
      const site = knownSite ?? outsideActivity(callerSite);
      const finding = `${this.who} ${what}${atSite(site)}.${detail ? ` ${detail}` : ""}`;
      this.refusal = new NodeError(reason, finding, site, advice);
    }
    return this.refusal;
  }

  /** Runs `work` with other random values, which the search does not choose and does not count. */
  withStream<Result>(other: RandomStream, work: () => Result): Result {
    const { stream, chosenRandom, draws } = this;
    this.stream = other;
    this.chosenRandom = undefined;
    try {
      return work();
    } finally {
      Object.assign(this, { stream, chosenRandom, draws });
    }
  }

  /** Returns the node's services. Throws in a store or a check, which must not do `what`. */
  requireNode(what: string): NodeServices {
    if (this.node) return this.node;
    throw this.refuse("usage", what, "Only a node can wait: stores and checks must return at once.");
  }

  /** Restores the real globals, and does what was deferred. */
  end(): void {
    for (const run of beforeEachEnd) if (!run()) beforeEachEnd.delete(run);
    current = undefined;
    enterOwner(undefined);
    this.node?.process.leave();
    for (const run of this.deferred.splice(0)) run();
  }
}
