/**
 * Ends the runs of `operations` beside timers that never stop. Once the operations have returned, the timers are run ahead
 * (see `timer-rounds.ts`). The run follows them up to the last round that does work, and ends there. So a buffer is
 * flushed before the outcomes are compared, but no sweep removes what a race has left. Work can remove that too, so a
 * second search may end its runs early, as soon as the timeouts of the operations have fired.
 *
 *     a round is work if it                      but not if it
 *     adds or changes data, or has an effect     changes only timestamps, or changes that data in every round
 *     removes data promptly, as from a queue     removes data that has expired
 *     fires a timeout of the user's              fires one that repeats
 */
import { cached, groupBy, without } from "../../base/support/index.ts";
import type { Runtime } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { DataItem, Staging, TimerPath } from "../scenario/staging.ts";
import { clockOffsetsOf, hasTimeAfter, mayBeTime, withoutDates, withoutTimes } from "../stores/index.ts";
import { horizon } from "./checkpoints.ts";
import type { NodeColumn, NodeMove } from "./node-column.ts";
import { faultsIn, type Row } from "./rows.ts";
import { type NodeTimer, runningTimers } from "./timer-keys.ts";
import { type ExactPass, maxSteps, type Round, type RunningSystem, restsAfter, TimerRounds } from "./timer-rounds.ts";

/** A timer with at least this period is taken for a sweep if it only removes data, as is a refused round this late. */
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
  /** The items that it has removed or replaced, and their successors, also if only a time differs. */
  readonly olds: readonly DataItem[];
  readonly news: readonly DataItem[];
  /** See `writtenBy`. */
  readonly written: readonly string[];
  /** Whether it has removed data that has not expired. */
  readonly hasConsumed: boolean;
  /** Whether it has removed or replaced any data. */
  readonly hasRemoved: boolean;
}

/** What running ahead has shown. */
interface Forecast {
  readonly ahead: TimerRounds;
  readonly rounds: readonly SeenRound[];
  /** The rounds that do work. */
  readonly work: readonly SeenRound[];
  /** The timers that never stop. */
  readonly left: readonly NodeTimer[];
  /** What they write in every round. */
  readonly endless: ReadonlyMap<string, NodeTimer>;
}

interface LeftTimer {
  readonly kind: "endlessTimer" | "refusedTimer";
  readonly timer: NodeTimer;
}

/** The items that `others` lacks, apart from their times. */
const surplus = (items: readonly DataItem[], others: readonly DataItem[], isTime = mayBeTime): readonly DataItem[] =>
  items === others ? [] : without(items, others, ({ text }) => withoutTimes(text, isTime));

/** The paths that have got new items, and the fields or else the places whose items have changed. */
function writtenBy(added: readonly DataItem[], removed: readonly DataItem[], isTime = mayBeTime): readonly string[] {
  const written = [...new Set(added.map(({ place }) => place))].flatMap((place) => {
    const [after, before] = [added, removed].map((items) => items.filter((item) => item.place === place));
    if (after!.length > before!.length) return after![0]!.path;
    const [news, olds] = [after!, before!].map((items) => items.map((item) => item.fields()));
    const textOf = (all: typeof news, name: string) =>
      String(all!.map((one) => withoutTimes(one.get(name) ?? "", isTime)).sort());
    const names = [...new Set(news!.flatMap((fields) => [...fields.keys()]))];
    const changed = names.filter((name) => textOf(news, name) !== textOf(olds, name));
    const areKnown = changed.length > 0 && changed.every((name) => olds!.some((fields) => fields.has(name)));
    return areKnown ? changed.map((name) => `${place}.${name}`) : place;
  });
  return [...new Set(written)];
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
  const { node, hasRef, repeats, site, delay } = timer;
  if (delay >= horizon) return false;
  if (!hasRef || repeats || site.isInPackage || startup.some((one) => isSameTimer(one, timer))) return false;
  const { steps } = node.table.history(node.valueIn(row).local);
  return steps.filter(({ input }) => input.kind === "timer").length < minFiredTimers;
}

export class Housekeeping {
  /** The timers that were left running at the end of some run, by their keys. */
  readonly leftTimers = new Map<string, LeftTimer>();
  /** The data that a timer changes without end, so that it depends on the length of a run. */
  readonly timerPaths = new Map<string, TimerPath & { readonly timer: NodeTimer }>();
  /** Whether a run leaves out rounds, so that runs of one length may have had different numbers of them. */
  skipsRounds = false;
  readonly #system: RunningSystem;
  readonly #settings: Settings;
  readonly #host: Host;
  readonly #staging: Staging;
  readonly #runtime: Runtime;
  readonly #plans = new Map<string, NodeMove | "end">();
  /**
   * The later rounds of the latest plan that begin with an advance, by `#timingOf`. A run that fires two timers in another
   * order than the plan has other rows, and a new plan in each of its rounds would start its nodes again.
   */
  #plannedAdvances = new Set<string>();
  /** By time. */
  readonly #idleRows = new Map<number, Row>();
  readonly #restingEnds = new Set<string>();

  constructor(system: RunningSystem, settings: Settings, host: Host, staging: Staging, runtime: Runtime) {
    this.#system = system;
    this.#settings = settings;
    this.#host = host;
    this.#staging = staging;
    this.#runtime = runtime;
  }

  /** The move of the clock with which a run goes on from a row in which only time can pass. */
  planFor(row: Row, nodes: readonly NodeColumn[]): NodeMove | "end" {
    const key = String(row);
    const startup = runningTimers(nodes, this.#host.prepared);
    const goesOn = () =>
      this.#plannedAdvances.has(this.#timingOf(row, nodes)) ||
      runningTimers(nodes, row).some((one) => isNewTimeout(one, startup, row));
    if (!this.#plans.has(key) && !goesOn()) this.#plan(row.slice(), nodes, startup);
    return cached(this.#plans, key, () => this.#system.clock.advance);
  }

  hasPlanFor(row: Row): boolean {
    return this.#plans.has(String(row));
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

  #plan(start: Row, nodes: readonly NodeColumn[], startup: readonly NodeTimer[]): void {
    const { clock } = this.#system;
    const { ahead, rounds, work, left, endless } = this.#checkedForecast(start, nodes, startup);
    const endsAlone = ahead.end === "finished";
    const isOwn = (timer: NodeTimer) =>
      timer.hasRef &&
      timer.delay < horizon &&
      (endsAlone || (!isEndless(timer, rounds, left) && !startup.some((one) => isSameTimer(one, timer))));
    const lastOwn = work.findLastIndex(({ fired }) => (fired.length === 0 ? endsAlone : fired.some(isOwn)));
    const late = work.slice(lastOwn + 1).filter(({ written, hasConsumed }) => written.length > 0 || hasConsumed);
    const isEarly = this.#staging.ending === "early";
    const notePath = (path: string, timer: NodeTimer, isShared: boolean) => {
      const known = this.timerPaths.get(path);
      const writers = rounds.flatMap(({ written, fired }) => (written.includes(path) ? fired : []));
      const from = Math.min(known?.from ?? Number.MAX_VALUE, ...writers.map((one) => this.#firstDue(one, startup)));
      this.timerPaths.set(path, { path, timer, from, isShared: isShared || known?.isShared === true });
    };
    for (const round of late) {
      const { written, hasConsumed, hasRemoved, fired } = round;
      const erases = hasConsumed || (hasRemoved && written.some((path) => !endless.has(path)));
      this.#staging.onLateWork(erases ? this.#earliestTimeOf(round, rounds, startup) : Number.MAX_VALUE);
      // Only a longer run may have had that round already.
      if (isEarly && !erases && fired[0]) for (const path of written) notePath(path, fired[0], false);
    }
    if (endsAlone && !(isEarly && late.length > 0)) {
      const unskipped = rounds.map((round) => ({ ...round, move: clock.advance }));
      this.#follow(unskipped, nodes);
      return;
    }
    const lastWork = isEarly ? work[lastOwn] : work.at(-1);
    // Otherwise the search meets the same problem in its own run.
    const ends = endsAlone || ahead.end === "resting" || left.length > 0;
    const taken = ends ? rounds.slice(0, rounds.indexOf(lastWork!) + 1) : rounds;
    this.#follow(taken, nodes);
    const last = String(taken.at(-1)?.after ?? start);
    this.#plans.set(last, ends ? "end" : clock.advance);
    if (!ends) return;
    this.#restingEnds.add(last);
    for (const timer of left)
      if (!timer.site.isInPackage || lastRoundOf(timer, rounds))
        this.leftTimers.set(timer.key, { kind: "endlessTimer", timer });
    const timer = ahead.lastTimer ?? left[0]!;
    if (ahead.end === "refused") this.leftTimers.set(timer.key, { kind: "refusedTimer", timer });
    // A timer may write for an operation, as when it flushes a buffer. Faults and skips change its number of rounds.
    const flushed = taken.find(({ move }) => move.kind === "skip")?.before ?? taken.at(-1)?.after ?? start;
    const rows = isEarly || faultsIn(start) > 0 ? [] : [start, flushed];
    for (const [path, one] of endless) {
      const isShared = rows.some((row) => this.#textAt(path, row) !== this.#textAt(path, this.#idleRowAt(row, nodes)));
      notePath(path, one, isShared);
    }
  }

  /** The row that a run without operations has at the time of `row`. */
  #idleRowAt(row: Row, nodes: readonly NodeColumn[]): Row {
    const { prepared } = this.#host;
    const pass = { until: this.#system.clock.timeOf(row), steps: maxSteps.ofOperations, goesOn: true };
    return cached(this.#idleRows, pass.until, () => {
      const started = nodes.filter((node) => node.valueIn(prepared).state.status !== "new");
      const ahead = new TimerRounds(this.#system, this.#runtime, this.#settings, started, prepared, () => true, pass);
      while (ahead.next());
      return ahead.row;
    });
  }

  /** The items at a path or a place, or with a field. */
  #itemsAt(path: string, row: Row): readonly DataItem[] {
    return this.#host.dataIn(row).filter((item) => item.path === path || `${path}.`.startsWith(`${item.place}.`));
  }

  /** Their data, without dates, whose microseconds depend on the earlier statements. */
  #textAt(path: string, row: Row): string {
    const texts = this.#itemsAt(path, row).map(
      (item) => item.fields().get(path.slice(item.place.length + 1)) ?? item.text,
    );
    return String(texts.map(withoutDates).sort());
  }

  #follow(rounds: readonly Round[], nodes: readonly NodeColumn[]): void {
    for (const { before, move } of rounds) this.#plans.set(String(before), move);
    this.skipsRounds ||= rounds.some(({ move }) => move.kind === "skip");
    const advances = rounds.slice(1).filter(({ move }) => move.kind !== "skip");
    this.#plannedAdvances = new Set(advances.map(({ before }) => this.#timingOf(before, nodes)));
  }

  /** The time and the running timers. */
  #timingOf(row: Row, nodes: readonly NodeColumn[]): string {
    const timers = runningTimers(nodes, row).map(({ key, due }) => `${key} ${due}`);
    return `${this.#system.clock.timeOf(row)} ${timers.sort()}`;
  }

  /** The earliest time at which a run can do the work of a round. A timer that has fired before waits for the clock. */
  #earliestTimeOf(round: SeenRound, rounds: readonly SeenRound[], startup: readonly NodeTimer[]): number {
    const earlier = rounds.slice(0, rounds.indexOf(round));
    const firsts = round.fired.filter((timer) => !lastRoundOf(timer, earlier));
    return Math.min(this.#system.clock.timeOf(round.after), ...firsts.map((one) => this.#firstDue(one, startup)));
  }

  /** The earliest time at which a run can fire a timer after its first operation has started. */
  #firstDue(timer: NodeTimer, startup: readonly NodeTimer[]): number {
    const same = startup.filter(({ key }) => key === timer.key);
    const dues = (same.length > 0 ? same : startup.filter((one) => isSameTimer(one, timer))).map(({ due }) => due);
    return Math.min(this.#system.clock.timeOf(this.#host.prepared) + timer.delay, ...dues);
  }

  /** A failure after a postponement must also happen without one. Work must too, as far as the limit of steps shows. */
  #checkedForecast(start: Row, nodes: readonly NodeColumn[], startup: readonly NodeTimer[]): Forecast {
    const timeOf = (row: Row) => this.#system.clock.timeOf(row);
    const exactlyUntil = (until: number) => this.#forecast(start, nodes, startup, { until, steps: maxSteps.exact });
    const first = this.#forecast(start, nodes, startup);
    const finite = first.ahead.end === "resting" && this.#finiteLoopIn(first, start, nodes, startup);
    if (finite) return finite;
    const skip = first.rounds.find(({ move }) => move.kind === "skip");
    if (!skip || first.ahead.end === "unknown") return first;
    const hasFailed = first.left.length === 0 && (first.ahead.end === "failed" || first.ahead.end === "refused");
    if (hasFailed) return exactlyUntil(timeOf(first.ahead.row) + horizon);
    const doubtful = first.work.filter(({ after }) => timeOf(after) > timeOf(skip.before));
    if (doubtful.length === 0) return first;
    const periods = first.left.filter((timer) => lastRoundOf(timer, first.rounds)).map(({ delay }) => delay);
    // A round has at least two steps.
    if ((2 * (timeOf(doubtful[0]!.after) - timeOf(start))) / Math.min(...periods) > maxSteps.exact) return first;
    const exact = exactlyUntil(timeOf(doubtful.at(-1)!.after));
    const isConfirmed = ({ after, written, hasConsumed }: SeenRound) =>
      timeOf(after) > timeOf(exact.ahead.row) ||
      ((!hasConsumed || exact.work.some((one) => one.hasConsumed)) &&
        written.every((path) => exact.rounds.some((one) => one.written.includes(path))));
    if (exact.ahead.end !== "resting") return exact;
    return doubtful.every(isConfirmed) ? first : exact;
  }

  /**
   * A loop that gives up after 300 polls looks endless while its rounds are sampled. Returns an exact forecast if that
   * ends by itself, or changes data that `sampled` does not. Otherwise the same timers are not tested again.
   */
  #finiteLoopIn(
    sampled: Forecast,
    start: Row,
    nodes: readonly NodeColumn[],
    startup: readonly NodeTimer[],
  ): Forecast | undefined {
    const kept = sampled.left.filter(({ hasRef }) => hasRef);
    const key = String([...new Set(kept.map(({ key }) => key))].sort());
    if (kept.length === 0 || this.#staging.endlessTimers.has(key)) return undefined;
    const hasStartup = kept.some((timer) => startup.some((one) => isSameTimer(one, timer)));
    const steps = hasStartup ? maxSteps.exact : maxSteps.ofOperations;
    const exact = this.#forecast(start, nodes, startup, { until: Number.POSITIVE_INFINITY, steps });
    const known = new Set(sampled.rounds.flatMap(({ written }) => written));
    const hasNewWork = exact.work.some(({ written }) => written.some((path) => !known.has(path)));
    if (exact.ahead.end === "finished" || (exact.ahead.end === "resting" && hasNewWork)) return exact;
    this.#staging.endlessTimers.add(key);
    return undefined;
  }

  #forecast(start: Row, nodes: readonly NodeColumn[], startup: readonly NodeTimer[], exact?: ExactPass): Forecast {
    const isStartup = (timer: NodeTimer) => startup.some((one) => isSameTimer(one, timer));
    const ahead = new TimerRounds(this.#system, this.#runtime, this.#settings, nodes, start, isStartup, exact);
    const rounds = this.#withCounts(this.#roundsOf(ahead));
    const isSweepRefused =
      ahead.end === "refused" &&
      ahead.lastTimer !== undefined &&
      isStartup(ahead.lastTimer) &&
      ahead.lastTimer.due - this.#system.clock.timeOf(start) >= minSweepMs;
    const left = ahead.end === "resting" || isSweepRefused ? runningTimers(nodes, ahead.row) : [];
    const endless = this.#endlessPaths(rounds, left);
    const isWork = (round: SeenRound) =>
      round.hasConsumed ||
      round.written.some((path) => !endless.has(path) || this.#isFirstWrite(round, path, rounds, startup)) ||
      round.fired.some((one) => one.hasRef && !one.site.isInPackage && !isEndless(one, rounds, left));
    return { ahead, rounds, work: rounds.filter(isWork), left, endless };
  }

  #roundsOf(ahead: TimerRounds): readonly SeenRound[] {
    const rounds: SeenRound[] = [];
    const writes = new Map<string, number>();
    let lastWork = ahead.row;
    for (let round = ahead.next(); round; round = ahead.next()) {
      const [before, after] = [this.#host.dataIn(round.before), this.#host.dataIn(round.after)];
      const [olds, news] = [surplus(before, after, () => false), surplus(after, before, () => false)];
      const [added, removed] = [surplus(news, olds), surplus(olds, news)];
      const written = writtenBy(added, removed);
      const time = this.#system.clock.timeOf(lastWork);
      const isPrompt = round.fired.every((timer) => ahead.firingsOf(timer) === 1 && timer.delay < minSweepMs);
      const consumed = removed.filter(
        ({ path, text, expires }) =>
          !added.some((item) => item.path === path) &&
          (this.#staging.awaitsRemovals || (isPrompt && !expires && !hasTimeAfter(text, time))),
      );
      rounds.push({ ...round, olds, news, written, hasConsumed: consumed.length > 0, hasRemoved: removed.length > 0 });
      const paths = new Set([...written, ...consumed.map(({ path }) => path)]);
      for (const path of paths) writes.set(path, (writes.get(path) ?? 0) + 1);
      if ([...paths].every((path) => writes.get(path)! > restsAfter.rounds)) continue;
      ahead.wake();
      lastWork = round.after;
    }
    return rounds;
  }

  /** Adds the writes of numbers that only look like timestamps: they neither show the clock nor move with it. */
  #withCounts(rounds: readonly SeenRound[]): readonly SeenRound[] {
    const numbers = rounds.map((round) =>
      round.news.flatMap(({ path, place, text }) => {
        const before = String(round.olds.flatMap((old) => (old.place === place ? old.text : [])));
        const offsets = clockOffsetsOf({ before, after: text }, this.#system.clock.timeOf(round.after));
        return [...offsets].flatMap(([word, offset]) => (offset === 0 ? [] : { word, key: `${path} ${offset}` }));
      }),
    );
    const alike = groupBy(numbers.flat(), ({ key }) => key);
    return rounds.map((round, at) => {
      const counts = numbers[at]!.filter(({ word, key }) => alike.get(key)!.every((one) => one.word === word));
      if (counts.length === 0) return round;
      const isTime = (word: string) => mayBeTime(word) && !counts.some((one) => one.word === word);
      const [added, removed] = [surplus(round.news, round.olds, isTime), surplus(round.olds, round.news, isTime)];
      return { ...round, written: writtenBy(added, removed, isTime), hasRemoved: removed.length > 0 };
    });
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
  #isFirstWrite(
    { before, fired }: Round,
    path: string,
    rounds: readonly SeenRound[],
    startup: readonly NodeTimer[],
  ): boolean {
    const isFirst = rounds.find(({ written }) => written.includes(path))?.before === before;
    const [initial, current] = [this.#host.prepared, before].map((row) => this.#itemsAt(path, row));
    return (
      (isFirst && surplus(current!, initial!).length === 0) ||
      fired.some((timer) => startup.some((one) => one.key === timer.key && one.due === timer.due))
    );
  }
}

/** Whether a timer fires for as long as the run lasts, as does a timeout that each poll leaves behind. */
const isEndless = (timer: NodeTimer, rounds: readonly Round[], left: readonly NodeTimer[]): boolean =>
  left.some((one) => isSameTimer(one, timer)) ||
  (left.length > 0 &&
    rounds.filter(({ fired }) => fired.some(({ key }) => key === timer.key)).length > restsAfter.rounds);
