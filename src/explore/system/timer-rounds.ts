/**
 * Runs ahead from a row in which only time can pass, without faults, to see what its timers will do. A round is one move
 * of the clock, with the steps that follow it. A timer *rests* once it has repeated without changing data. Resting timers
 * are postponed, so that they fire only at the times of `checkpoints.ts`:
 *
 *     work | 12 rounds | 10 s | 1 minute | 5 minutes | 15 minutes | 1 hour
 */
import type { Settings } from "../scenario/options.ts";
import { isRefusal } from "../stores/index.ts";
import { horizon, nextCheckpoint } from "./checkpoints.ts";
import { EnabledMoves, type SystemParts } from "./enabled-moves.ts";
import { type NodeStep, skipMove } from "./moves.ts";
import type { NodeColumn, NodeMove } from "./node-column.ts";
import { columns, type Row } from "./rows.ts";
import { isPoolTimer, type NodeTimer, runningTimers } from "./timer-keys.ts";

export interface RunningSystem extends SystemParts {
  readonly lastStep: NodeStep | undefined;
  newRow(): Row;
  apply(row: Row, move: NodeMove, branch: number, target: Row): number;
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
const maxSteps = 4000;

export class TimerRounds {
  /** Why `next` has no further round: nothing is left to do, all timers rest, or a step fails or exceeds the limit. */
  end: "finished" | "resting" | "unknown" = "unknown";
  row: Row;
  readonly #system: RunningSystem;
  readonly #nodes: readonly NodeColumn[];
  readonly #enabled: EnabledMoves;
  readonly #until: number;
  readonly #isStartup: (timer: NodeTimer) => boolean;
  /** By `timerKey`, how often a timer has fired or was cleared since the last work. */
  readonly #fired = new Map<string, number>();
  readonly #cleared = new Map<string, number>();
  #since: number;
  #blockedRounds = 0;
  #steps = 0;

  /** `isStartup` tells whether a timer was already running before the first operation. */
  constructor(
    system: RunningSystem,
    settings: Settings,
    nodes: readonly NodeColumn[],
    row: Row,
    isStartup: (timer: NodeTimer) => boolean,
  ) {
    this.row = row;
    this.#system = system;
    this.#nodes = nodes;
    this.#enabled = new EnabledMoves(system, settings);
    this.#until = settings.until;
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
    try {
      for (let next: NodeMove | undefined = move; next; next = this.#pendingMove()) {
        this.#take(next, fired);
        if (this.row[columns.violation] !== 0 || ++this.#steps > maxSteps) return undefined;
      }
    } catch (problem) {
      // The search meets the same problem in its own run.
      if (isRefusal(problem)) return undefined;
      throw problem;
    }
    return { before, move, after: this.row, fired };
  }

  #take(move: NodeMove, fired: NodeTimer[]): void {
    const system = this.#system;
    const node = (move.kind === "arrive" && system.nodeAt(move.call!.target)) || move.owner;
    const timers = node ? runningTimers([node], this.row) : [];
    const after = system.newRow();
    system.apply(this.row, move, 0, after);
    this.row = after;
    const effects = system.lastStep?.effects ?? [];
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
    if (!Number.isFinite(due) || due > this.#until) return "finished";
    if (Number.isFinite(this.#until)) return clock.advance;
    const isOver = now - this.#since >= horizon || this.#blockedRounds >= maxBlockedRounds;
    const resting = timers.filter((timer) => this.#rests(timer, isOver));
    if (isOver && resting.length === timers.length) return "resting";
    const waking = timers.filter((timer) => !resting.includes(timer)).map(({ due }) => due);
    const target = Math.min(serverDue, isOver ? Math.min(...waking) : nextCheckpoint(now, now - this.#since));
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
