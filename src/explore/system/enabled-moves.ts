/** Decides which moves a row enables: the pending work, the passing of time, and the faults that have budget left. */

import { httpMethodOf } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { Clock } from "./clock.ts";
import { emptyLoop } from "./event-loop.ts";
import type { HttpFailures } from "./http-failures.ts";
import type { Leases } from "./leases.ts";
import { Move } from "./moves.ts";
import type { NodeColumn, NodeMove } from "./node-column.ts";
import type { Outages } from "./outages.ts";
import type { Pauses } from "./pauses.ts";
import { columns, type Row } from "./rows.ts";
import type { ServerScheduling } from "./server-scheduling.ts";
import { endsWaitEarly } from "./slow-waits.ts";
import { type NodeTimer, runningTimers } from "./timer-keys.ts";

/** `end`: nothing is left to do. `cut`: nothing is, except for timers after `until`. Faults may happen in either. */
export type Progress = "running" | "end" | "cut";

/** The parts of a `System` that have moves. */
export interface SystemParts {
  readonly nodes: readonly NodeColumn[];
  readonly clock: Clock;
  readonly leases: Leases;
  readonly outages: Outages;
  readonly pauses: Pauses;
  readonly http: HttpFailures;
  readonly omitsAdded: boolean;
  readonly connectsForFail: boolean;
  readonly scheduling: ServerScheduling | undefined;
  nodeAt(index: number): NodeColumn | undefined;
}

export class EnabledMoves {
  /** The moves that `list` found last: `moveCount` of them, of which the first `regularCount` are not faults. */
  readonly moves: NodeMove[] = [];
  moveCount = 0;
  regularCount = 0;
  /** The `unref`ed timers that Node would fire after the end of some run, by their keys. */
  readonly unfiredTimers = new Map<string, NodeTimer>();
  /** The most rounds of one `unref`ed timer that a run has had before `until` when no other work was left. */
  unrefedRounds = 0;
  readonly #system: SystemParts;
  readonly #settings: Settings;
  readonly #stalls: readonly NodeMove[];

  constructor(system: SystemParts, settings: Settings) {
    this.#system = system;
    this.#settings = settings;
    this.#stalls = settings.stalls.map((ms) => new Move<NodeColumn>("stall", undefined, undefined, ms));
  }

  /** Fills `moves`. Only `nodes` may move. `goesOn` skips the test for an end, which can cost a start of a node. */
  list(row: Row, nodes = this.#system.nodes, goesOn = false): Progress {
    const { leases, pauses } = this.#system;
    const hasPause = row[columns.paused] !== 0;
    const { faults } = this.#settings;
    const now = this.#system.clock.timeOf(row);
    let due = this.#serverDue(row);
    let promptDue = Number.POSITIVE_INFINITY;
    let promptCount = 0;
    this.moveCount = 0;
    for (let at = 0; at < nodes.length; at++) {
      const value = nodes[at]!.valueIn(row);
      const { regular, timer, immediate, mayBeHeld } = nodes[at]!.movesOf(value);
      this.#enable(mayBeHeld ? regular.filter((move) => this.#isDeliverable(row, move)) : regular);
      if (value.loop === emptyLoop || (hasPause && pauses.startOf(row, nodes[at]!.index) !== undefined)) continue;
      if (value.timerAt <= now) this.#enable(timer);
      if (value.loop.resumesAt <= now) this.#enable(immediate);
      due = Math.min(due, value.due);
      if (value.timerAt > Number.NEGATIVE_INFINITY) continue;
      promptCount++;
      promptDue = Math.min(promptDue, value.loop.timers[0]!.due);
    }
    if (hasPause) {
      this.#removeHeld(row, 0);
      due = this.dueInPause(row);
    }
    const holdsStarts = row[columns.heldStarts] !== 0;
    if (holdsStarts) this.#keep(0, ({ kind }) => kind !== "start");
    if (this.#system.scheduling && this.#keepOnlyInvisibleClose(row)) return "running";
    if (this.#system.connectsForFail && this.#keepOnlyHandshake(row, now)) return "running";
    if (this.#system.scheduling?.isTakingTime(row, now) && this.#system.clock.mayElapse(row)) {
      [this.moves[0], this.moveCount, this.regularCount] = [this.#system.clock.elapse, 1, 1];
      return "running";
    }
    const isBusy = this.moveCount > 0;
    const hasWork = this.moveCount > promptCount;
    const mayAdvance = due > now && due < Number.POSITIVE_INFINITY && due <= promptDue && due <= this.#settings.until;
    const progress = isBusy || hasPause || holdsStarts || goesOn ? "running" : this.#wait(row, nodes, due);
    const { advance, defer } = this.#system.clock;
    if (progress === "running" && mayAdvance && !hasWork && (!holdsStarts || pauses.mayHoldStarts(row)))
      this.moves[this.moveCount++] = holdsStarts ? defer : advance;
    const mayDefer =
      hasWork &&
      mayAdvance &&
      Boolean(faults.pause) &&
      leases.mayDeferAll(row, this.moves.slice(0, this.moveCount), due);
    if (hasPause) this.#enable(pauses.resumesIn(row, now));
    this.regularCount = this.moveCount;
    if (mayDefer) this.#enable([defer]);
    if (now > this.#settings.faultsUntil) return progress;
    const mayFail = row[columns.fail]! < faults.fail;
    const mayCrash = row[columns.crash]! < faults.crash;
    for (let at = 0; mayFail && at < nodes.length; at++) this.#enable(nodes[at]!.valueIn(row).moves!.failures);
    if (isBusy && faults.late > 0) {
      const expiry = leases.expiryIn(row);
      const latest = Math.min(this.#settings.until, this.#settings.faultsUntil);
      const mayReach = (time: number) => hasWork && time < due && time <= promptDue && time <= latest;
      const mayOutlast = () => mayReach(leases.storedEndIn(row)) && leases.storedEndIn(row) < expiry;
      this.#enableLateness(row, mayAdvance && hasWork && due <= latest, mayReach(expiry), mayOutlast);
    }
    for (let at = 0; mayCrash && at < nodes.length; at++) this.#enable(nodes[at]!.valueIn(row).moves!.crash);
    if (row[columns.outage]! < (faults.outage ?? 0)) this.#enable(this.#system.outages.movesIn(row));
    if (pauses.hasBudget(row) && (!holdsStarts || leases.isShownIn(row)))
      this.#enable(pauses.freezesIn(row, this.moves.slice(0, this.regularCount), now));
    if (hasPause) this.#removeHeld(row, this.regularCount);
    return progress;
  }

  /** Call it after `list`. A slow wait still counts as work, so a run in which nothing overtakes it just stops. */
  omitEarlyEnds(row: Row): void {
    for (let at = this.regularCount - 1; at >= 0; at--) {
      if (!endsWaitEarly(row, this.moves[at]!, this.regularCount === 1)) continue;
      this.moves.splice(at, 1);
      this.moveCount--;
      this.regularCount--;
    }
  }

  /** The next time at which something happens while a node is paused. The pause may end at each such time. */
  dueInPause(row: Row): number {
    const { clock, leases, pauses } = this.#system;
    return Math.min(pauses.dueAfter(row, clock.timeOf(row)), this.#serverDue(row), leases.expiryIn(row));
  }

  /** Removes the moves from this index on that wait for a paused node. */
  #removeHeld(row: Row, start: number): void {
    this.#keep(start, (move) => !this.#system.pauses.isHeld(row, move));
  }

  #keep(start: number, isKept: (move: NodeMove) => boolean): void {
    const kept = this.moves.slice(start, this.moveCount).filter(isKept);
    this.moveCount = start;
    this.#enable(kept);
  }

  #enable(moves: readonly NodeMove[]): void {
    for (let at = 0; at < moves.length; at++)
      if (!moves[at]!.isAdded || !this.#system.omitsAdded) this.moves[this.moveCount++] = moves[at]!;
  }

  /**
   * Without outages, these steps exist only so that a handshake can fail, and they are taken at once. Other inputs overtake
   * connecting as they do without faults, as a short wait.
   */
  #keepOnlyHandshake(row: Row, now: number): boolean {
    const move = this.moves.slice(0, this.moveCount).find(({ kind }) => kind === "connect" || kind === "disconnect");
    if (!move) return false;
    [this.moves[0], this.moveCount, this.regularCount] = [move, 1, 1];
    if (row[columns.fail]! < this.#settings.faults.fail && now <= this.#settings.faultsUntil)
      this.#enable(move.owner!.valueIn(row).moves!.failures.filter(({ call }) => call === move.call));
    return true;
  }

  #keepOnlyInvisibleClose(row: Row): boolean {
    const close = this.moves
      .slice(0, this.moveCount)
      .find((move) => this.#system.scheduling!.isInvisibleClose(row, move));
    if (close) [this.moves[0], this.moveCount, this.regularCount] = [close, 1, 1];
    return close !== undefined;
  }

  #serverDue(row: Row): number {
    return this.#system.scheduling?.dueAfter(row, this.#system.clock.timeOf(row)) ?? Number.POSITIVE_INFINITY;
  }

  /** With nothing else to do, time moves to the next timer. */
  #wait(row: Row, nodes: readonly NodeColumn[], due: number): Progress {
    if (due === Number.POSITIVE_INFINITY) return "end";
    const progress = due > this.#settings.until ? "cut" : "running";
    if (Number.isFinite(this.#serverDue(row))) return progress;
    if (!this.hasWorkLeft(row)) {
      const timers = runningTimers(nodes, row).filter(({ node }) => node.valueIn(row).state.keepsTimers);
      if (!this.#waitsForUnrefed(timers, nodes)) {
        for (const timer of timers) if (progress !== "cut" || !timer.hasFired) this.unfiredTimers.set(timer.key, timer);
        return "end";
      }
    }
    return this.#system.scheduling?.hasOnlyIdleTimers(row) ? "end" : progress;
  }

  /** Whether a run without other work goes on for these `unref`ed timers. */
  #waitsForUnrefed(timers: readonly NodeTimer[], started: readonly NodeColumn[]): boolean {
    const { until, atEnd, staging } = this.#settings;
    if (staging?.last && !started.some(({ name }) => name === staging.last)) return false;
    if (Number.isFinite(until)) {
      for (const { repeats, hasFired, due, delay } of timers)
        if (repeats || hasFired) this.unrefedRounds = Math.max(this.unrefedRounds, (until - due) / (delay || 1));
      return timers.some(({ due }) => due <= until);
    }
    if (atEnd || staging) return false;
    const nextRound = Math.min(...timers.filter(({ repeats, hasFired }) => repeats || hasFired).map(({ due }) => due));
    return timers.some(({ due, site }) => due < nextRound && !site.isInPackage);
  }

  #enableLateness(row: Row, mayAdvance: boolean, mayExpire: boolean, mayOutlast: () => boolean): void {
    const { clock } = this.#system;
    const { until, faults } = this.#settings;
    const hasBudget = row[columns.late]! < faults.late;
    // A timer that is enabled while the clock may advance is a prompt one, and that is not passed.
    const isDelayed = ({ kind, call, owner }: NodeMove) =>
      !owner || kind === "timer" || (call ?? owner.valueIn(row)).delay > 0;
    const isAllDelayed = this.moves.slice(0, this.regularCount).every(isDelayed);
    if (!isAllDelayed && !hasBudget) return;
    const isFree = (mayAdvance || mayExpire) && isAllDelayed && clock.mayExtendDelay(row);
    if (mayAdvance && (isFree || hasBudget)) this.#enable([isFree ? clock.furtherAdvance : clock.lateAdvance]);
    if (mayExpire && (isFree || hasBudget)) this.#enable([isFree ? clock.furtherExpiry : clock.lateExpiry]);
    if (hasBudget)
      this.#enable(this.#stalls.filter(({ argument }) => this.#system.clock.timeOf(row) + argument <= until));
    if (mayOutlast()) this.#enable([isAllDelayed ? clock.furtherLeaseEnd : clock.lateLeaseEnd]);
  }

  /** A node takes calls once its function has returned, or HTTP requests once it listens, in the poll phase of its event loop. */
  #isDeliverable(row: Row, move: NodeMove): boolean {
    const { kind, call } = move;
    if (kind === "refuse") return this.#system.outages.mayRefuse(row, move, this.#system.clock.timeOf(row));
    if (move.ending?.refusalLimit !== undefined) {
      const { refused } = this.#system.nodeAt(call!.target)!.valueIn(row);
      return this.#system.http.mayRefuse(move.ending.refusalLimit, move.owner!.index, call!.target, refused);
    }
    if (kind !== "arrive") return true;
    if (call!.request.connection) return this.#system.scheduling!.accepts(row, move, this.#system.clock.timeOf(row));
    const node = this.#system.nodeAt(call!.target);
    if (!node) return true;
    const { state, loop } = node.valueIn(row);
    // The end of a connection follows the body of its request.
    if (call!.phase === "closing" && state.awaitedBodies.includes(call!.slot)) return false;
    const isReady = call!.request.method === httpMethodOf(node.name) ? state.takesHttp : state.status === "returned";
    return isReady && loop.checking === 0 && (!loop.isPolling || call!.isPolled);
  }

  /** Whether only `unref`ed timers can do anything in the row that was listed last, which is not the end of its run. */
  isStalled(row: Row): boolean {
    const { nodes, clock } = this.#system;
    if (row[columns.paused] !== 0) return false;
    if (this.regularCount > 1 || (this.regularCount === 1 && this.moves[0] !== clock.advance)) return false;
    const hasRef = nodes.some((node) => node.valueIn(row).state.timers.some((timer) => timer.hasRef));
    return !hasRef && !Number.isFinite(this.#serverDue(row));
  }

  /** Whether some node awaits a call or a timer with `ref`, or may need an `unref`ed one to return. */
  hasWorkLeft(row: Row): boolean {
    return this.#system.nodes.some((node) => {
      const { status, keepsTimers, calls, timers } = node.valueIn(row).state;
      return calls.length > 0 || timers.some(({ hasRef }) => hasRef) || (keepsTimers && status === "running");
    });
  }
}
