/**
 * Ends the runs of `operations` beside timers that never stop. Once the operations have returned, the timers are run ahead
 * (see `timer-rounds.ts`). The run follows them up to the last round that does work, and ends there. So a buffer is
 * flushed before the outcomes are compared, but no sweep removes what a race has left.
 *
 *     a round is work if it                      but not if it
 *     adds or changes data, or has an effect     changes only timestamps, or changes that data in every round
 *     removes data promptly, as from a queue     removes data that has expired
 *     fires a timeout of the user's              fires one that repeats
 */
import { cached } from "../../base/support/index.ts";
import { dateAt } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { DataItem } from "../scenario/staging.ts";
import { timesInText, withoutTimes } from "../stores/index.ts";
import type { NodeColumn, NodeMove } from "./node-column.ts";
import type { Row } from "./rows.ts";
import { type NodeTimer, runningTimers } from "./timer-keys.ts";
import { type Round, type RunningSystem, restsAfter, TimerRounds } from "./timer-rounds.ts";

/** A timer with at least this period is taken for a sweep if it only removes data. */
const minSweepMs = 60_000;
/** A timeout of an operation is not suspected of repeating before its node has fired this many timers. */
const minFiredTimers = 4;

interface Host {
  /** The last row before the first operation. */
  readonly prepared: Row;
  /** Equal data gives the same list. */
  dataIn(row: Row): readonly DataItem[];
}

interface SeenRound extends Round {
  /** The paths in which it has added or changed data. */
  readonly written: readonly string[];
  /** Whether it has removed data that has not expired. */
  readonly hasConsumed: boolean;
}

/** The items that `others` lacks, apart from their times. */
function surplus(items: readonly DataItem[], others: readonly DataItem[]): readonly DataItem[] {
  if (items === others) return [];
  const counts = new Map<string, DataItem[]>();
  for (const item of others) cached(counts, withoutTimes(item.text), () => []).push(item);
  return items.filter(({ text }) => !counts.get(withoutTimes(text))?.pop());
}

const lastRoundOf = ({ key }: NodeTimer, rounds: readonly SeenRound[]): SeenRound | undefined =>
  rounds.findLast(({ fired }) => fired.some((one) => one.key === key));

/** Allows for jitter. A cron library waits for a different time in each round. */
const isSameTimer = (one: NodeTimer, other: NodeTimer): boolean =>
  one.node === other.node &&
  (one.site.isInPackage
    ? other.site.isInPackage === true
    : one.site.file === other.site.file &&
      one.site.line === other.site.line &&
      Math.abs(Math.log2(one.delay / other.delay)) <= 1);

/** Such a timer has to fire anyway, unless it sets itself again. Running ahead of it could cost a start of its node. */
function isNewTimeout(timer: NodeTimer, startup: readonly NodeTimer[], row: Row): boolean {
  const { node, hasRef, repeats, site } = timer;
  if (!hasRef || repeats || site.isInPackage || startup.some((one) => isSameTimer(one, timer))) return false;
  const { steps } = node.table.history(node.valueIn(row).local);
  return steps.filter(({ input }) => input.kind === "timer").length < minFiredTimers;
}

export class Housekeeping {
  /** The timers that were left running at the end of some run, by their keys. */
  readonly leftTimers = new Map<string, NodeTimer>();
  /** The data that a timer changes without end, so that it depends on the length of a run. */
  readonly timerPaths = new Map<string, NodeTimer>();
  readonly #system: RunningSystem;
  readonly #settings: Settings;
  readonly #host: Host;
  readonly #keepsRemovals: boolean;
  readonly #plans = new Map<string, NodeMove | "end">();
  /** The rows from which a run ends by itself. */
  readonly #finiteRows = new Set<string>();
  readonly #restingEnds = new Set<string>();

  /** With `keepsRemovals`, every removal is work. */
  constructor(system: RunningSystem, settings: Settings, host: Host, keepsRemovals: boolean) {
    this.#system = system;
    this.#settings = settings;
    this.#host = host;
    this.#keepsRemovals = keepsRemovals;
  }

  /**
   * The move of the clock with which a run goes on from a row in which only time can pass. If `mayEnd`, no timer keeps the
   * run going, but a service would still fire those that are `unref`ed.
   */
  planFor(row: Row, nodes: readonly NodeColumn[], mayEnd: boolean): NodeMove | "end" {
    const key = String(row);
    const startup = runningTimers(nodes, this.#host.prepared);
    const goesOn = () =>
      !mayEnd &&
      (this.#finiteRows.has(key) || runningTimers(nodes, row).some((one) => isNewTimeout(one, startup, row)));
    if (!this.#plans.has(key) && !goesOn()) this.#plan(row.slice(), nodes, startup, mayEnd);
    return this.#plans.get(key) ?? this.#system.clock.advance;
  }

  /** Whether the user's code has timers, and all of them were already running before the first operation. */
  runsAloneIn(row: Row): boolean {
    const [startup, running] = [this.#host.prepared, row].map((one) => runningTimers(this.#system.nodes, one));
    const own = running!.filter(({ site }) => !site.isInPackage);
    return own.some(({ hasRef }) => hasRef) && own.every((timer) => startup!.some((one) => isSameTimer(one, timer)));
  }

  /** The nodes that still have a timer or a blocked request in a row at which a run has been ended. */
  loopingIn(row: Row): readonly NodeColumn[] {
    if (!this.#restingEnds.has(String(row))) return [];
    const isBlocked = Number.isFinite(this.#system.scheduling?.dueAfter(row, this.#system.clock.timeOf(row)));
    return this.#system.nodes.filter((node) => {
      const { timers, calls } = node.valueIn(row).state;
      return timers.some(({ hasRef }) => hasRef) || (isBlocked && calls.length > 0);
    });
  }

  #plan(start: Row, nodes: readonly NodeColumn[], startup: readonly NodeTimer[], mayEnd: boolean): void {
    const isStartup = (timer: NodeTimer) => startup.some((one) => isSameTimer(one, timer));
    const ahead = new TimerRounds(this.#system, this.#settings, nodes, start, isStartup);
    const rounds = this.#roundsOf(ahead);
    if (ahead.end === "finished" && !mayEnd) {
      for (const { before } of rounds) this.#finiteRows.add(String(before));
      return;
    }
    const left = ahead.end === "resting" ? runningTimers(nodes, ahead.row) : [];
    const endless = this.#endlessPaths(rounds, left);
    const isWork = (round: SeenRound) =>
      round.hasConsumed ||
      round.written.some((path) => !endless.has(path) || this.#isFirstWrite(round, path, startup)) ||
      round.fired.some((one) => one.hasRef && !one.site.isInPackage && !isEndless(one, rounds, left));
    const taken = ahead.end === "unknown" ? rounds : rounds.slice(0, rounds.findLastIndex(isWork) + 1);
    for (const { before, move } of taken) this.#plans.set(String(before), move);
    const last = String(taken.at(-1)?.after ?? start);
    this.#plans.set(last, ahead.end === "unknown" ? this.#system.clock.advance : "end");
    if (ahead.end === "resting") this.#restingEnds.add(last);
    for (const timer of left) if (lastRoundOf(timer, rounds)) this.leftTimers.set(timer.key, timer);
    for (const [path, timer] of endless) this.timerPaths.set(path, timer);
  }

  #roundsOf(ahead: TimerRounds): readonly SeenRound[] {
    const rounds: SeenRound[] = [];
    const writes = new Map<string, number>();
    let lastWork = ahead.row;
    for (let round = ahead.next(); round; round = ahead.next()) {
      const [before, after] = [this.#host.dataIn(round.before), this.#host.dataIn(round.after)];
      const written = [...new Set(surplus(after, before).map(({ path }) => path))];
      const date = dateAt(this.#system.clock.timeOf(lastWork));
      const isPrompt = round.fired.every((timer) => ahead.firingsOf(timer) === 1 && timer.delay < minSweepMs);
      const consumed = surplus(before, after).filter(
        ({ path, text, expires }) =>
          !written.includes(path) &&
          (this.#keepsRemovals || (isPrompt && !expires && timesInText(text).every((time) => time <= date + 1))),
      );
      rounds.push({ ...round, written, hasConsumed: consumed.length > 0 });
      const paths = new Set([...written, ...consumed.map(({ path }) => path)]);
      for (const path of paths) writes.set(path, (writes.get(path) ?? 0) + 1);
      if ([...paths].every((path) => writes.get(path)! > restsAfter.rounds)) continue;
      ahead.wake();
      lastWork = round.after;
    }
    return rounds;
  }

  /** The paths that many rounds have written, including the last round of a timer that is left. */
  #endlessPaths(rounds: readonly SeenRound[], left: readonly NodeTimer[]): ReadonlyMap<string, NodeTimer> {
    const isFrequent = (path: string) =>
      rounds.filter(({ written }) => written.includes(path)).length > restsAfter.rounds;
    return new Map(
      left.flatMap((timer) =>
        (lastRoundOf(timer, rounds)?.written ?? []).filter(isFrequent).map((path) => [path, timer] as const),
      ),
    );
  }

  /** A timer that writes in every round may flush the work of the operations in its first. */
  #isFirstWrite({ before, fired }: Round, path: string, startup: readonly NodeTimer[]): boolean {
    const [initial, current] = [this.#host.prepared, before].map((row) =>
      this.#host.dataIn(row).filter((item) => item.path === path),
    );
    return (
      surplus(current!, initial!).length === 0 ||
      fired.some((timer) => startup.some((one) => one.key === timer.key && one.due === timer.due))
    );
  }
}

/** Whether a timer fires for as long as the run lasts, as does a timeout that each poll leaves behind. */
const isEndless = (timer: NodeTimer, rounds: readonly Round[], left: readonly NodeTimer[]): boolean =>
  left.some((one) => isSameTimer(one, timer)) ||
  (left.length > 0 &&
    rounds.filter(({ fired }) => fired.some(({ key }) => key === timer.key)).length > restsAfter.rounds);
