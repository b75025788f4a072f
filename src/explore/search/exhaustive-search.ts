/**
 * Explores every schedule, with the breadth-first search over rows that lock-step uses. A row is checked when it is
 * expanded, and a step that throws leads to a row that records it, so the first violation has a shortest path.
 */
import { BreadthFirstSearch, type Pausable, VisitedRows } from "../../base/row-search/index.ts";
import type { Failure } from "../outcome/violations.ts";
import type { Settings } from "../scenario/options.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import type { NodeMove } from "../system/node-column.ts";
import type { Row } from "../system/rows.ts";
import { addShortcut, takeShortcut } from "../system/shortcuts.ts";
import { Run } from "../trace/run.ts";
import { Counts, defaultMaxDepth, depthLimit, type Finding, type Inconclusive, type Search } from "./findings.ts";
import { runAhead } from "./run-ahead.ts";
import { StateLimit } from "./state-limit.ts";

export class ExhaustiveSearch implements Search {
  readonly counts = new Counts();
  readonly #checked: CheckedSystem;
  readonly #settings: Settings;
  readonly #rows: VisitedRows;
  readonly #search: BreadthFirstSearch<Failure>;
  readonly #row: Row;
  readonly #target: Row;
  readonly #stateLimit: StateLimit;
  readonly #maxDepth: number;
  readonly #takesSlowWaits: boolean;
  #runsAhead = true;

  constructor(checked: CheckedSystem, settings: Settings, takesSlowWaits = false) {
    const { system } = checked;
    this.#checked = checked;
    this.#settings = settings;
    this.#takesSlowWaits = takesSlowWaits;
    this.#row = checked.initialRow();
    this.#target = system.newRow();
    this.#rows = new VisitedRows(system.width);
    this.#rows.add(this.#row, -1);
    this.#search = new BreadthFirstSearch(this);
    this.#stateLimit = new StateLimit(system, settings);
    this.#maxDepth = settings.maxDepth ?? defaultMaxDepth;
  }

  get size(): number {
    return this.#rows.size;
  }

  *run(): Pausable<Finding | undefined> {
    const failure = yield* this.#search.run(() => this.#limit() !== undefined);
    if (failure) return { failure, run: yield* this.current(), isShortest: true };
    return this.#search.isComplete ? undefined : this.#limit();
  }

  expand(index: number): Failure | undefined {
    const checked = this.#checked;
    const { counts } = this;
    const rows = this.#rows;
    const row = this.#row;
    const target = this.#target;
    rows.read(index, row);
    counts.states++;
    counts.depth = this.#search.depth;
    const failure = checked.examine(row);
    if (failure) return failure;
    counts.addProgress(checked);
    const { system } = checked;
    const { moveCount } = system.enabled;
    const moves = system.hasServers ? system.enabled.moves.slice(0, moveCount) : system.enabled.moves;
    counts.transitions += moveCount;
    for (let at = 0; at < moveCount; at++)
      if (takeShortcut(row, moves[at]!, target)) rows.add(target, index);
      else this.#apply(moves[at]!, index);
    return undefined;
  }

  #apply(move: NodeMove, index: number): void {
    const checked = this.#checked;
    const { serverRequests } = checked.system;
    const outcomes = checked.apply(this.#row, move, 0, this.#target);
    const branches = outcomes - (this.#takesSlowWaits ? 0 : checked.system.transitions.lastSlowCount);
    // A model follows the whole row, so its steps have no shortcuts.
    if (branches === 1 && !this.#settings.as) addShortcut(checked.system, this.#row, move, this.#target);
    this.#rows.add(this.#target, index);
    for (let branch = 1; branch < branches; branch++) {
      checked.apply(this.#row, move, branch, this.#target);
      this.#rows.add(this.#target, index);
      this.counts.transitions++;
    }
    if (checked.system.serverRequests > serverRequests) this.#runsAhead &&= runAhead(checked.system, this.#target);
  }

  *current(): Pausable<Run> {
    const run = new Run(this.#checked);
    const wanted = this.#checked.system.newRow();
    for (const index of this.#rows.pathTo(this.#search.index).slice(1)) {
      this.#rows.read(index, wanted);
      run.examine();
      run.takeTo(wanted);
      yield;
    }
    return run;
  }

  #limit(): Inconclusive | undefined {
    const { index, depth } = this.#search;
    if (depth > this.#maxDepth) return depthLimit(this.#settings, this.#maxDepth);
    return this.#stateLimit.after(index);
  }
}
