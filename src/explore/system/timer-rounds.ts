/**
 * Runs ahead from a row in which only time can pass, without faults, to see what its timers will do. A round is one move
 * of the clock, with the steps that follow it. A timer *rests* once it has repeated without changing data. Resting timers
 * are postponed, so that they fire only at the times of `checkpoints.ts`:
 *
 *     work | 12 rounds | 10 s | 1 minute | 5 minutes | 15 minutes | 1 hour
 *
 * A postponed heartbeat lets its lock expire, so a second pass without postponing checks what the first one has seen.
 */
import type { Runtime } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import { isRefusal } from "../stores/index.ts";
import { horizon, nextCheckpoint } from "./checkpoints.ts";
import { EnabledMoves, type SystemParts } from "./enabled-moves.ts";
import { type NodeStep, skipMove } from "./moves.ts";
import type { NodeColumn, NodeMove } from "./node-column.ts";
import { columns, type Row } from "./rows.ts";
import { isPoolTimer, type NodeTimer, runningTimers } from "./timer-keys.ts";

export interface RunningSystem extends SystemParts {
  readonly transitions: {
    readonly lastStep: NodeStep | undefined;
    apply(row: Row, move: NodeMove, branch: number, target: Row): number;
  };
  newRow(): Row;
}

export interface Round {
  readonly before: Row;
  /** An advance or a skip. */
  readonly move: NodeMove;
  readonly after: Row;
  /** Without the timers of pools. */
  readonly fired: readonly NodeTimer[];
}

/** A timer rests after this many rounds. One that an operation has started gets more, since it may count its retries. */
export const restsAfter = { rounds: 12, roundsOfOperation: 100 };
/** A blocked request cannot be postponed, so beside one the horizon is this many rounds. */
const maxBlockedRounds = 40;
/** The last is for an exact pass in which only the timers of operations run, which usually end by themselves. */
export const maxSteps = { postponing: 4000, exact: 1000, ofOperations: 10_000 };

/** A pass that postpones no timer. All count as resting at the time `until`, or after that many steps. */
export interface ExactPass {
  readonly until: number;
  readonly steps: number;
  /** Whether `unref`ed timers alone keep it going. */
  readonly goesOn?: boolean;
}

export class TimerRounds {
  /** Why `next` has no further round. At `finished` the run ends by itself, and at `unknown` it has too many steps. */
  end: "finished" | "resting" | "failed" | "refused" | "unknown" = "unknown";
  /** The timer whose round has failed or was refused. */
  lastTimer: NodeTimer | undefined;
  /** The row after the last complete round. */
  row: Row;
  readonly #system: RunningSystem;
  readonly #runtime: Runtime;
  readonly #nodes: readonly NodeColumn[];
  readonly #enabled: EnabledMoves;
  readonly #isStartup: (timer: NodeTimer) => boolean;
  /** By `timerKey`, how often a timer has fired or was cleared since the last work. */
  readonly #fired = new Map<string, number>();
  readonly #cleared = new Map<string, number>();
  readonly #exact: ExactPass | undefined;
  /** Whether a round has called a store or a node since the last work. */
  #hasCalled = false;
  #since: number;
  #blockedRounds = 0;
  #steps = 0;

  /** `isStartup` tells whether a timer was already running before the first operation. */
  constructor(
    system: RunningSystem,
    runtime: Runtime,
    settings: Settings,
    nodes: readonly NodeColumn[],
    row: Row,
    isStartup: (timer: NodeTimer) => boolean,
    exact?: ExactPass,
  ) {
    this.#exact = exact;
    this.row = row;
    this.#system = system;
    this.#runtime = runtime;
    this.#nodes = nodes;
    this.#enabled = new EnabledMoves(system, settings);
    this.#isStartup = isStartup;
    this.#since = system.clock.timeOf(row);
  }

  /** How often a timer has fired since the last work. */
  firingsOf({ key }: NodeTimer): number {
    return this.#fired.get(key) ?? 0;
  }

  /** The caller has seen work in the last round, which any timer may continue. */
  wake(): void {
    for (const counts of [this.#fired, this.#cleared]) counts.clear();
    this.#hasCalled = false;
    [this.#since, this.#blockedRounds] = [this.#system.clock.timeOf(this.row), 0];
  }

  next(): Round | undefined {
    const before = this.row;
    const move = this.#moveOfClock();
    if (typeof move === "string") {
      this.end = move;
      return undefined;
    }
    const fired: NodeTimer[] = [];
    const stop = (end: TimerRounds["end"]): undefined => {
      [this.end, this.row] = [end, before];
    };
    try {
      for (let next: NodeMove | undefined = move; next; next = this.#pendingMove()) {
        this.#runtime.requireTime();
        this.#take(next, fired);
        if (this.row[columns.violation] !== 0) return stop("failed");
        if (++this.#steps > maxSteps.postponing + (this.#exact?.steps ?? 0)) return stop("unknown");
      }
    } catch (problem) {
      if (isRefusal(problem)) return stop("refused");
      throw problem;
    }
    return { before, move, after: this.row, fired };
  }

  #take(move: NodeMove, fired: NodeTimer[]): void {
    const system = this.#system;
    const node = (move.kind === "arrive" && system.nodeAt(move.call!.target)) || move.owner;
    const timers = node ? runningTimers([node], this.row) : [];
    const after = system.newRow();
    if (move.kind === "timer") this.lastTimer = timers.find(({ timer }) => timer === move.argument);
    this.#hasCalled ||= move.kind === "arrive";
    system.transitions.apply(this.row, move, 0, after);
    this.row = after;
    const effects = system.transitions.lastStep?.effects ?? [];
    for (const one of timers) {
      const isFired = move.kind === "timer" && move.argument === one.timer;
      const isReplaced = effects.some((effect) => "timer" in effect && effect.timer === one.timer);
      const counts = isFired ? this.#fired : isReplaced ? this.#cleared : undefined;
      counts?.set(one.key, (counts.get(one.key) ?? 0) + 1);
      if (isFired && !isPoolTimer(one, effects)) fired.push(one);
    }
  }

  /** Work that has begun ends before the next timer fires, as in the first schedule of a search. */
  #pendingMove(): NodeMove | undefined {
    this.#enabled.list(this.row, this.#nodes, true);
    const moves = this.#enabled.moves.slice(0, this.#enabled.regularCount).filter(({ kind }) => kind !== "advance");
    return moves.find(({ kind }) => kind !== "timer") ?? moves[0];
  }

  #moveOfClock(): NodeMove | TimerRounds["end"] {
    const { clock, scheduling } = this.#system;
    const now = clock.timeOf(this.row);
    const timers = runningTimers(this.#nodes, this.row);
    const serverDue = scheduling?.dueAfter(this.row, now) ?? Number.POSITIVE_INFINITY;
    const due = Math.min(serverDue, ...timers.map(({ due }) => due));
    if (!this.#exact?.goesOn && !Number.isFinite(serverDue) && !timers.some(({ hasRef }) => hasRef)) return "finished";
    if (this.#exact) return due > this.#exact.until || this.#steps > this.#exact.steps ? "resting" : clock.advance;
    const isOver = now - this.#since >= horizon || this.#blockedRounds >= maxBlockedRounds;
    const resting = timers.filter((timer) => this.#rests(timer, isOver));
    if (isOver && resting.length === timers.length) return "resting";
    const waking = timers.filter((timer) => !resting.includes(timer)).map(({ due }) => due);
    const next = isOver ? Math.min(...waking) : nextCheckpoint(now, now - this.#since, !this.#hasCalled);
    const target = Math.min(serverDue, next);
    const polls = resting
      .filter((timer) => this.firingsOf(timer) > 0 && timer.due < target)
      .map((timer) => ({ ...timer, by: Math.ceil((target - timer.due) / (timer.delay || 1)) * (timer.delay || 1) }));
    if (polls.length === 0) {
      if (due === serverDue) this.#blockedRounds++;
      return clock.advance;
    }
    // A timeout that each round clears must not overtake that round.
    const by = Math.max(...polls.map(({ by }) => by));
    const timeouts = resting.filter((timer) => this.firingsOf(timer) === 0 && this.#cleared.has(timer.key));
    const shifts = [...polls, ...timeouts.map((timer) => ({ ...timer, by }))];
    return skipMove(shifts.map(({ node, timer, due, by }) => ({ node: node.index, timer, due, by })));
  }

  /** After the horizon, one round of a timer with a long period is enough. */
  #rests(timer: NodeTimer, isOver: boolean): boolean {
    if ((this.#cleared.get(timer.key) ?? 0) >= (isOver ? 1 : restsAfter.rounds)) return true;
    if (!this.#isStartup(timer)) return this.firingsOf(timer) >= restsAfter.roundsOfOperation;
    return this.firingsOf(timer) >= (isOver ? 1 : restsAfter.rounds);
  }
}
