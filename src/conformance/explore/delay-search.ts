/**
 * The delay-bounded search: it runs every schedule that differs from a base order by at most a given number of delays (see
 * `work-queue.ts`). Faults and `random` values are tried wherever they are possible, and cost no delay.
 *
 * Each schedule is followed to its end before the next one begins, so a node is started at most once for each.
 */
import { cached } from "../../base/source/index.ts";
import { Interner, IntList, type Pausable, VisitedRows } from "../search/index.ts";
import type { CheckedSystem } from "./checked-system.ts";
import { Counts, defaultMaxDepth, depthLimit, type Finding, type Inconclusive, type Search } from "./findings.ts";
import type { NodeMove } from "./node-column.ts";
import type { Settings } from "./options.ts";
import type { CoveredBound } from "./outcome.ts";
import { columns, faultNames, type Row } from "./rows.ts";
import { Run } from "./run.ts";
import { StateLimit } from "./state-limit.ts";
import {
  type BaseOrder,
  baseOrders,
  earlyRequests,
  enabledWork,
  pendingWork,
  updatedQueue,
  type WorkQueue,
  workKeyOf,
} from "./work-queue.ts";

/** A step that the search has yet to take. */
interface Branch {
  readonly order: BaseOrder;
  /** The index of the state that it leaves, and its move. They are -1 and undefined at the start of a base order. */
  readonly parent: number;
  readonly move: NodeMove | undefined;
  /** Selects the move's `random` values. */
  readonly outcome: number;
  /** The queue, and the numbers of delays and steps of the schedule, after the move. */
  readonly queue: WorkQueue;
  readonly delays: number;
  readonly depth: number;
}

const faultsIn = (row: Row): number => faultNames.reduce((sum, fault) => sum + row[columns[fault]]!, 0);

export class DelaySearch implements Search {
  readonly counts = new Counts();
  readonly #checked: CheckedSystem;
  readonly #settings: Settings;
  readonly #bound: number;
  readonly #maxDepth: number;
  readonly #limit: StateLimit;
  /** A state is a row, followed by the number of its base order and queue. */
  readonly #states: VisitedRows;
  /** For each state, the move and its outcome that first led there. Finding them by trial would run new steps. */
  readonly #moves: (NodeMove | undefined)[] = [];
  readonly #outcomes = new IntList();
  readonly #queues = new Interner<undefined>();
  /**
   * The branches at which schedules begin, by their sum of delays and faults. Lower sums run first. A row includes its
   * faults, so each state is first reached with its fewest delays, and a schedule that reaches it again can stop there.
   */
  readonly #levels = new Map<number, Branch[]>();
  /** By number of delays: how many schedules are known, and how many of them have passed. */
  readonly #tally: { known: number; passed: number }[] = [];
  /** The state that is being checked or left. */
  #index = -1;

  /** `bound` is the number of delays. A run of `endlessDepth` steps is taken to have no end, unless `maxDepth` is given. */
  constructor(checked: CheckedSystem, settings: Settings, bound: number, endlessDepth = defaultMaxDepth) {
    this.#checked = checked;
    this.#settings = settings;
    this.#bound = bound;
    this.#maxDepth = settings.maxDepth ?? endlessDepth;
    this.#limit = new StateLimit(checked.system, settings);
    this.#states = new VisitedRows(checked.system.width + 1);
    for (const order of baseOrders)
      this.#postpone({ order, parent: -1, move: undefined, outcome: 0, queue: [], delays: 0, depth: 0 }, 0);
  }

  /** The highest bound within which every schedule has passed. Undefined while a schedule without delays is left. */
  get covered(): CoveredBound | undefined {
    const open = this.#tally.findIndex(({ known, passed }) => passed < known);
    if (open === 0) return undefined;
    const complete = open < 0 ? this.#tally : this.#tally.slice(0, open);
    return { delays: open < 0 ? this.#bound : open - 1, schedules: complete.reduce((sum, one) => sum + one.passed, 0) };
  }

  *run(): Pausable<Finding | undefined> {
    let tooLong: { readonly finding: Inconclusive; readonly index: number } | undefined;
    for (const branch of this.#branches()) {
      // A later schedule may still fail, but endless ones are too slow to try them all.
      if (tooLong && branch.move && this.#settings.maxDepth === undefined) break;
      this.counts.runs++;
      // The instances are at the end of the last schedule. Keeping them would only slow down the garbage collector.
      for (const { table } of this.#checked.system.nodes) table.dropInstances();
      const finding = yield* this.#follow(branch);
      if (!finding) this.#tally[branch.delays]!.passed++;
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

  /** Also yields the branches that are postponed in the meantime. */
  *#branches(): Generator<Branch> {
    for (let level = 0; this.#levels.size > 0; level++) {
      yield* this.#levels.get(level) ?? [];
      this.#levels.delete(level);
    }
  }

  #postpone(branch: Branch, faults: number): void {
    cached(this.#levels, branch.delays + faults, () => []).push(branch);
    this.#tally[branch.delays] ??= { known: 0, passed: 0 };
    this.#tally[branch.delays]!.known++;
  }

  /** Runs one schedule from its branch to its end, or to a known state. */
  *#follow(first: Branch): Pausable<Finding | undefined> {
    const { counts } = this;
    for (let branch: Branch | undefined = first; branch; ) {
      yield;
      const row = this.#take(branch);
      if (!this.#visit(row, branch)) break;
      if (branch.depth > this.#maxDepth) return depthLimit(this.#settings, this.#maxDepth);
      const limit = this.#limit.after(counts.states);
      if (limit) return limit;
      counts.states++;
      counts.depth = Math.max(counts.depth, branch.depth);
      const failure = this.#checked.examine(row);
      if (failure) return { failure, run: yield* this.current() };
      counts.addProgress(this.#checked);
      branch = this.#branchOut(row, branch);
    }
    return undefined;
  }

  /** Returns the row after a branch, and postpones the other outcomes of its move. */
  #take(branch: Branch): Row {
    const { parent, move, outcome } = branch;
    this.#index = parent;
    if (!move) return this.#checked.initialRow();
    const row = this.#checked.system.newRow();
    const outcomes = this.#checked.apply(this.#rowAt(parent), move, outcome, row);
    this.counts.transitions++;
    if (outcome + 1 < outcomes) this.#postpone({ ...branch, outcome: outcome + 1 }, faultsIn(row));
    return row;
  }

  /** Returns whether the state after a branch is new. A state beyond the depth limit must not hide a shorter path to it. */
  #visit(row: Row, { order, queue, parent, move, outcome, depth }: Branch): boolean {
    if (depth > this.#maxDepth) return true;
    const queueId = this.#queues.idOf(`${order} ${queue}`, () => undefined);
    if (!this.#states.add(Int32Array.of(...row, queueId), parent)) return false;
    this.#index = this.#moves.push(move) - 1;
    this.#outcomes.set(this.#index, outcome);
    return true;
  }

  /** Returns the step with which the schedule leaves the row that was just examined, and postpones all others. */
  #branchOut(row: Row, { order, queue: before, delays, depth }: Branch): Branch | undefined {
    const { system } = this.#checked;
    const enabled = enabledWork(system);
    const queue = updatedQueue(
      before,
      order,
      [...enabled.keys()],
      pendingWork(system, row),
      earlyRequests(system, row),
    );
    const branchOf = (move: NodeMove, delayed: WorkQueue): Branch => {
      const removed = [...delayed, workKeyOf(move)];
      return {
        order,
        parent: this.#index,
        move,
        outcome: 0,
        queue: [...queue.filter((key) => !removed.includes(key)), ...delayed],
        delays: delays + delayed.length,
        depth: depth + 1,
      };
    };
    const spare = order === "turns" ? 0 : this.#bound - delays;
    const candidates = queue.filter((key) => enabled.has(key)).slice(0, spare + 1);
    const [next, ...others] = candidates.flatMap((key, at) =>
      enabled.get(key)!.map((move) => branchOf(move, candidates.slice(0, at))),
    );
    const faults = faultsIn(row);
    for (const other of others) this.#postpone(other, faults);
    for (const fault of system.enabled.moves.slice(system.enabled.regularCount, system.enabled.moveCount))
      this.#postpone(branchOf(fault, []), system.clock.extendsDelay(fault) ? faults : faults + 1);
    return next;
  }

  #rowAt(index: number): Row {
    const state = new Int32Array(this.#checked.system.width + 1);
    this.#states.read(index, state);
    return state.slice(0, -1);
  }
}
