/**
 * The delay-bounded search: it runs every schedule that differs from a base order by at most a given number of delays (see
 * `work-queue.ts`). Faults and `random` values are tried wherever they are possible, and cost no delay. A slow wait
 * costs one.
 *
 * Each schedule is followed to its end before the next one begins, so a node is started at most once for each. The
 * alternatives to its steps are kept back until their round has ended, and are dropped if that round was idle (see
 * `idle-rounds.ts`).
 *
 * Faults next to a write by the user's code are tried first, since a fault matters where it separates two effects. That
 * only orders the schedules, so a wrong rank costs time and never a bug. Every step can be delayed, even a `BEGIN`:
 * exempting such steps would be sound only without faults.
 */
import { Interner, IntList, type Pausable, VisitedRows } from "../../base/row-search/index.ts";
import type { CoveredBound } from "../outcome/outcome.ts";
import type { Settings } from "../scenario/options.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import type { NodeMove } from "../system/node-column.ts";
import { faultsIn, type Row } from "../system/rows.ts";
import { Run } from "../trace/run.ts";
import { lastStepOf, type Step } from "../trace/step-changes.ts";
import { Agenda, delayRank, faultRank, priorityByLevel, priorityByRank, restRank, userRank } from "./agenda.ts";
import { CrashPoints } from "./crash-points.ts";
import { Counts, defaultMaxDepth, depthLimit, type Finding, type Inconclusive, type Search } from "./findings.ts";
import { FoldedFaults } from "./folded-faults.ts";
import { firstStretch, pollingRounds, type Stretch, signatureOf, stretchAfter } from "./idle-rounds.ts";
import { skipFrom, uncountedSteps } from "./poll-skips.ts";
import { StateLimit } from "./state-limit.ts";
import { unrefSkipFrom } from "./unref-skips.ts";
import {
  type BaseOrder,
  baseOrders,
  earlyRequests,
  enabledWork,
  newWaits,
  pendingWork,
  updatedQueue,
  type WorkQueue,
  workKeyOf,
} from "./work-queue.ts";

export interface DelayOptions {
  /** The number of delays. With infinity, one base order reaches every state. */
  readonly bound: number;
  /** A run of this many steps is taken to have no end, unless `maxDepth` is given. */
  readonly endlessDepth?: number;
  /** Whether idle rounds are folded and skipped (default: unless `reduce` is false). */
  readonly folds?: boolean;
  /** Ends the search after this many schedules. They have one base order, and their faults are spread over the run. */
  readonly sample?: number;
}

/** A step that the search has yet to take. */
interface Branch {
  readonly order: BaseOrder;
  /** The index of the state that it leaves, and its move. They are -1 and undefined at the start of a base order. */
  readonly parent: number;
  readonly move: NodeMove | undefined;
  /** Selects the move's `random` values and its slow wait. */
  readonly outcome: number;
  /** The queue, and the numbers of delays, faults and steps of the schedule, after the move. */
  readonly queue: WorkQueue;
  readonly delays: number;
  readonly faults: number;
  readonly depth: number;
}

/** A schedule that begins with a branch, and then follows its base order. */
interface Schedule {
  readonly branch: Branch;
  readonly priority: number;
  /** The rounds before the branch. The first `taken` steps of `round` lie between them and the branch. */
  readonly stretch: Stretch;
  readonly round: readonly Step[];
  readonly taken: number;
}

/** The step with which a schedule leaves a state, unless it ends there, and all other steps from that state. */
interface Exits {
  readonly next: Branch | undefined;
  readonly others: readonly Branch[];
}

/** Why a schedule stops before its last state. A `known` state is one that another schedule has checked. */
type End = Finding | "known";

export class DelaySearch implements Search {
  readonly counts = new Counts();
  readonly #checked: CheckedSystem;
  readonly #settings: Settings;
  readonly #bound: number;
  readonly #folds: boolean;
  readonly #sample: number | undefined;
  /** Set if the search leaves out the other base orders. They differ only where there is a choice of work. */
  readonly #onLeftOut: (() => void) | undefined;
  readonly #maxDepth: number;
  readonly #limit: StateLimit;
  /** A state is a row, followed by the number of its base order and queue. */
  readonly #states: VisitedRows;
  /** For each state, the move and its outcome that first led there. Finding them by trial would run new steps. */
  readonly #moves: (NodeMove | undefined)[] = [];
  readonly #outcomes = new IntList();
  readonly #queues = new Interner<undefined>();
  readonly #agenda = new Agenda<Schedule>();
  readonly #crashes: CrashPoints;
  /** By number of delays: how many schedules are known, and how many of them have passed. */
  readonly #tally: { known: number; passed: number }[] = [];
  /** The state that is being checked or left. */
  #index = -1;

  constructor(checked: CheckedSystem, settings: Settings, options: DelayOptions) {
    const { bound, endlessDepth = defaultMaxDepth, folds = settings.reduce !== false, sample } = options;
    this.#checked = checked;
    this.#settings = settings;
    this.#bound = bound;
    this.#folds = folds;
    this.#sample = sample;
    this.#maxDepth = settings.maxDepth ?? endlessDepth;
    this.#limit = new StateLimit(checked.system, settings);
    this.#crashes = new CrashPoints(checked.system);
    this.#states = new VisitedRows(checked.system.width + 1);
    const needsAllOrders = sample === undefined && Number.isFinite(bound);
    this.#onLeftOut = needsAllOrders && settings.delays !== undefined ? settings.staging?.onLeftOut : undefined;
    for (const order of needsAllOrders && !this.#onLeftOut ? baseOrders : [baseOrders[0]]) {
      const branch = { order, parent: -1, move: undefined, outcome: 0, queue: [], delays: 0, faults: 0, depth: 0 };
      this.#postpone({ branch, priority: 0, stretch: firstStretch, round: [], taken: 0 });
    }
  }

  /** The highest bound within which every schedule has passed. Undefined while a schedule without delays is left. */
  get covered(): CoveredBound | undefined {
    const open = this.#tally.findIndex((tally) => tally && tally.passed < tally.known);
    if (open === 0 || !Number.isFinite(this.#bound)) return undefined;
    const complete = open < 0 ? this.#tally : this.#tally.slice(0, open);
    return { delays: open < 0 ? this.#bound : open - 1, schedules: complete.reduce((sum, one) => sum + one.passed, 0) };
  }

  *run(): Pausable<Finding | undefined> {
    let tooLong: { readonly finding: Inconclusive; readonly index: number } | undefined;
    for (const schedule of this.#agenda.drain(this.#sample !== undefined)) {
      // A later schedule may still fail, but endless ones are too slow to try them all.
      if (tooLong && schedule.branch.move && this.#settings.maxDepth === undefined) break;
      if (this.counts.runs === this.#sample) break;
      if (this.#folds && this.#checked.polling.mostIdleRounds >= pollingRounds && this.#isPutOff(schedule)) continue;
      this.counts.runs++;
      // The instances are at the end of the last schedule. Keeping them would only slow down the garbage collector.
      for (const { table } of this.#checked.system.nodes) table.dropInstances();
      const finding = yield* this.#follow(schedule);
      if (!finding) this.#tally[schedule.branch.delays]!.passed++;
      else if ("cause" in finding && finding.cause === "maxDepth") tooLong ??= { finding, index: this.#index };
      else return finding;
    }
    if (tooLong) this.#index = tooLong.index;
    return tooLong?.finding;
  }

  *current(): Pausable<Run> {
    const run = new Run(this.#checked);
    for (const index of this.#states.pathTo(this.#index).slice(1)) {
      run.take(this.#moves[index]!, () => this.#outcomes.get(index));
      yield;
    }
    return run;
  }

  #postpone(schedule: Schedule): void {
    const { delays } = schedule.branch;
    this.#agenda.add(schedule);
    this.#tally[delays] ??= { known: 0, passed: 0 };
    this.#tally[delays]!.known++;
  }

  /** In code that polls, each schedule is long. So the other base orders wait, and a crash that is not new is left out. */
  #isPutOff(schedule: Schedule): boolean {
    const { branch, priority, round, taken } = schedule;
    const { order, parent, move, delays } = branch;
    if (!move && order !== baseOrders[0] && priority === 0) {
      this.#agenda.add({ ...schedule, priority: this.#priorityAfter(0, 1, restRank) });
      return true;
    }
    if (move?.kind !== "crash") return false;
    // The order `turns` has no delays, so its crashes cannot stand in for those of the others.
    const group = String(order === "turns" && this.#bound > 0);
    if (this.#crashes.add(group, this.#rowAt(parent), move, round[taken])) return false;
    this.#checked.polling.hasFolded = true;
    this.#tally[delays]!.known--;
    return true;
  }

  /** Runs one schedule from its branch to its end, or to a known state. */
  *#follow(schedule: Schedule): Pausable<Finding | undefined> {
    const { system, polling } = this.#checked;
    let { stretch } = schedule;
    let round = schedule.round.slice(0, schedule.taken);
    const kept: Schedule[] = [];
    const keep = (branches: readonly Branch[]) =>
      kept.push(...branches.map((branch) => ({ ...schedule, branch, stretch, round, taken: round.length })));
    const folded = new FoldedFaults<Schedule>(this.#settings.maxPause);
    const release = (ended?: Stretch["last"]) => this.#release(kept.splice(0), ended, schedule, folded);
    let end: End | undefined;
    for (let branch: Branch | undefined = schedule.branch; branch; ) {
      yield;
      const { row, step, outcomes } = this.#take(branch);
      if (branch.outcome + 1 < outcomes) keep(this.#nextOutcome(branch, outcomes - system.transitions.lastSlowCount));
      if (step) round.push(step);
      end = yield* this.#enter(row, branch, stretch);
      if (end) break;
      let exits = this.#branchOut(row, branch);
      // Nothing depends on the last round of a run in which no time has passed.
      const endsRound = (exits.next ?? round[0])?.move === system.clock.advance;
      if (endsRound) {
        stretch = stretchAfter(system, stretch, round);
        round = [];
        polling.mostIdleRounds = Math.max(polling.mostIdleRounds, stretch.idleRounds);
        release(stretch.last);
        if (stretch.last !== "idle" || !exits.next)
          this.#release(folded.take(system.timeOf(row)), undefined, schedule, folded);
        ({ exits, stretch, end } = yield* this.#skipPolls(row, exits, stretch));
        if (end) break;
      }
      keep(exits.others);
      // The state after a round that did something keeps its alternatives, even if the next round is idle.
      if (endsRound && stretch.last !== "idle") release(stretch.last);
      branch = exits.next;
      if (branch && endsRound && this.#givesWay(schedule, stretch)) {
        this.#postpone({ branch, priority: this.#priorityAfter(0, 1, restRank), stretch, round, taken: 0 });
        break;
      }
    }
    release();
    return end === "known" ? undefined : end;
  }

  /** The branch for the next outcome of a move, if the bound allows it. The outcomes from `firstSlow` on have a slow wait. */
  #nextOutcome(branch: Branch, firstSlow: number): readonly Branch[] {
    const outcome = branch.outcome + 1;
    if (outcome !== firstSlow) return [{ ...branch, outcome }];
    // Without a bound, this search stands in for the exhaustive one (see `slow-waits-last.ts`).
    const isAllowed = Number.isFinite(this.#bound) && this.#spareDelays(branch) > 0;
    return isAllowed ? [{ ...branch, outcome, delays: branch.delays + 1 }] : [];
  }

  #spareDelays({ order, delays }: Pick<Branch, "order" | "delays">): number {
    return order === "turns" ? 0 : this.#bound - delays;
  }

  /** Postpones the alternatives to the steps of a `parent`, or folds them, depending on what their round was. */
  #release(
    others: readonly Schedule[],
    round: Stretch["last"] | undefined,
    parent: Schedule,
    folded: FoldedFaults<Schedule>,
  ): void {
    const { system, polling } = this.#checked;
    for (const other of others) {
      const { move, faults, parent: state } = other.branch;
      if (!this.#folds || (round !== "idle" && (round !== "quiet" || move!.kind !== "crash"))) {
        this.#postpone({ ...other, priority: this.#priorityOf(other, parent) });
        continue;
      }
      polling.hasFolded = true;
      const next = other.round[other.taken];
      if (!next || faults === parent.branch.faults) continue;
      const [time, place] = [system.timeOf(this.#rowAt(state)), signatureOf(system, next, false)];
      folded.add({ item: other, move: move!, time, place });
    }
  }

  /** The faults around the user's writes need not wait for the long rest of a run that has none. */
  #givesWay({ priority }: Schedule, { idleRounds }: Stretch): boolean {
    const isFirstPolling = this.#folds && priority === 0 && idleRounds === pollingRounds;
    return isFirstPolling && this.#agenda.has(this.#priorityAfter(0, 1, userRank));
  }

  /** Takes all skips that are possible from a row between two rounds. They have no alternatives. */
  *#skipPolls(
    start: Row,
    first: Exits,
    before: Stretch,
  ): Pausable<{ readonly exits: Exits; readonly stretch: Stretch; readonly end: End | undefined }> {
    let [row, exits, stretch] = [start, first, before];
    while (this.#folds && exits.next) {
      const moves = yield* unrefSkipFrom(this.#checked, this.#settings, row, stretch);
      const skip = moves.length > 0 ? { moves, stretch } : skipFrom(this.#checked, this.#settings, row, stretch);
      ({ stretch } = skip);
      if (skip.moves.length === 0) break;
      let branch = { ...exits.next, depth: exits.next.depth - 1 };
      for (const move of skip.moves) {
        yield;
        branch = { ...branch, parent: this.#index, move, depth: branch.depth + 1 };
        ({ row } = this.#take(branch));
        const end = yield* this.#enter(row, branch, stretch);
        if (end) return { exits, stretch, end };
      }
      exits = this.#branchOut(row, branch);
    }
    return { exits, stretch, end: undefined };
  }

  /** `parent` is the schedule of which `other` is an alternative. */
  #priorityOf(other: Schedule, parent: Schedule): number {
    const { branch, round, taken } = other;
    const level = branch.delays + branch.faults;
    if (level === parent.branch.delays + parent.branch.faults) return parent.priority;
    const isFault = branch.faults > parent.branch.faults;
    const rank = isFault ? faultRank(this.#checked.system, round, taken) : delayRank;
    return this.#priorityAfter(parent.priority, level, rank);
  }

  #priorityAfter(parent: number, level: number, rank: number): number {
    return this.#bound === 0 ? priorityByRank(parent, rank) : Math.max(parent, priorityByLevel(level, rank));
  }

  /** Returns the row after a branch, and the number of outcomes of its move. */
  #take({ parent, move, outcome }: Branch): { readonly row: Row; readonly step?: Step; readonly outcomes: number } {
    const { system } = this.#checked;
    this.#index = parent;
    if (!move) return { row: this.#checked.initialRow(), outcomes: 1 };
    const [before, row] = [this.#rowAt(parent), system.newRow()];
    const outcomes = this.#checked.apply(before, move, outcome, row);
    this.counts.transitions++;
    return { row, step: lastStepOf(system, before, move, row), outcomes };
  }

  /** Checks the state after a branch, and lists its moves. Returns why the schedule ends there, if it does. */
  *#enter(row: Row, branch: Branch, stretch: Stretch): Pausable<End | undefined> {
    const { counts } = this;
    const { order, queue, parent, move, outcome, depth } = branch;
    // A state beyond the depth limit is not stored, so that it cannot hide a shorter path to it.
    if (depth - uncountedSteps(this.#settings, stretch) > this.#maxDepth)
      return depthLimit(this.#settings, this.#maxDepth);
    const queueId = Number.isFinite(this.#bound) ? this.#queues.idOf(`${order} ${queue}`, () => undefined) : 0;
    if (!this.#states.add(Int32Array.of(...row, queueId), parent)) return "known";
    this.#index = this.#moves.push(move) - 1;
    this.#outcomes.set(this.#index, outcome);
    const limit = this.#limit.after(counts.states);
    if (limit) return limit;
    counts.states++;
    counts.depth = Math.max(counts.depth, depth);
    const failure = this.#checked.examine(row);
    if (failure) return { failure, run: yield* this.current() };
    counts.addProgress(this.#checked);
    return undefined;
  }

  /** The row must be the one that was examined last. */
  #branchOut(row: Row, { order, queue: before, delays, depth }: Branch): Exits {
    const { system } = this.#checked;
    const { moves, moveCount, regularCount } = system.enabled;
    const enabled = enabledWork(system);
    if (enabled.size > 1) this.#onLeftOut?.();
    const queue = updatedQueue(before, order, [...enabled.keys()], pendingWork(system, row), [
      ...earlyRequests(system, row),
      ...newWaits(system, row),
    ]);
    const faults = faultsIn(row);
    const branchOf = (move: NodeMove, delayed: WorkQueue = []): Branch => {
      const removed = [...delayed, workKeyOf(move)];
      return {
        order,
        parent: this.#index,
        move,
        outcome: 0,
        queue: [...queue.filter((key) => !removed.includes(key)), ...delayed],
        delays: delays + delayed.length,
        faults,
        depth: depth + 1,
      };
    };
    const spare = this.#spareDelays({ order, delays });
    const candidates = queue.filter((key) => enabled.has(key)).slice(0, spare + 1);
    const work = candidates.flatMap((key, at) =>
      enabled.get(key)!.map((move) => branchOf(move, candidates.slice(0, at))),
    );
    // A pause ends for free when nothing else is left to do at this time. To interrupt other work costs a delay.
    const cost = Number([...enabled.values()].flat().some((move) => move !== system.clock.advance));
    const resumes = moves
      .slice(0, regularCount)
      .filter(({ kind }) => kind === "resume" && cost <= spare)
      .map((move) => ({ ...branchOf(move), delays: delays + cost }));
    // A pause that does not hold the next step could as well begin after it.
    const injected = moves
      .slice(regularCount, moveCount)
      .filter(
        ({ kind, argument }) =>
          kind !== "freeze" || work.some(({ move }) => system.pauses.wouldHold(row, argument, move!)),
      )
      .map((move) => ({ ...branchOf(move), faults: system.clock.extendsDelay(move) ? faults : faults + 1 }));
    const [next, ...others] = [...work, ...resumes];
    return { next, others: [...others, ...injected] };
  }

  #rowAt(index: number): Row {
    const state = new Int32Array(this.#checked.system.width + 1);
    this.#states.read(index, state);
    return state.slice(0, -1);
  }
}
