/**
 * The exhaustive search, backed by random runs. A breadth-first search that cannot finish has seen only short runs, so part
 * of its budget goes to long ones.
 */
import type { Pausable } from "../../base/row-search/index.ts";
import type { Supervisor } from "../../base/support/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import { defaultMaxDepth, ExtendedSearch, type Finding, type Search, type Violated } from "./findings.ts";
import type { LongPolling } from "./long-polling.ts";
import { RandomRuns } from "./random-runs.ts";

/** The part of `maxTime` in which random runs take over. The search then goes on. */
const timeShare = { from: 0.75, to: 0.95 };
/** The number of random steps after a limit on states: for each explored state, and at most. */
const stepBudget = { perState: 10, most: 50_000 };

export class BudgetedSearch extends ExtendedSearch {
  readonly #polling: LongPolling;
  readonly #settings: Settings;
  readonly #newSystem: (seed: number) => CheckedSystem;
  readonly #watch: Supervisor;
  #runs: RandomRuns | undefined;

  /** `newSystem` creates a system without reductions. */
  constructor(
    exhaustive: Search,
    polling: LongPolling,
    settings: Settings,
    newSystem: (seed: number) => CheckedSystem,
    watch: Supervisor,
  ) {
    super(exhaustive);
    this.#polling = polling;
    this.#settings = settings;
    this.#newSystem = newSystem;
    this.#watch = watch;
  }

  get found(): Violated | undefined {
    return this.first.found ?? this.#runs?.found;
  }

  get priorityRuns(): number | undefined {
    return this.#runs?.counts.runs;
  }

  *run(): Pausable<Finding | undefined> {
    const search = this.first.run();
    let next = search.next();
    for (; !next.done; next = search.next()) {
      yield* this.#polling.look(this.first);
      const isDue = !this.#runs && !this.found && !this.refusal && this.#watch.hasUsed(timeShare.from);
      const found = isDue && (yield* this.#sample(Number.POSITIVE_INFINITY, timeShare.to));
      if (found) return found;
      yield;
    }
    const finding = next.value;
    if (finding) yield* this.#polling.look(this.first, finding);
    if (!finding || "failure" in finding || finding.cause !== "maxStates" || this.#runs) return finding;
    return (yield* this.#sample(Math.min(stepBudget.perState * this.counts.states, stepBudget.most), 1)) ?? finding;
  }

  *#sample(steps: number, endShare: number): Pausable<Violated | undefined> {
    const { maxDepth = defaultMaxDepth, maxStates = maxDepth } = this.#settings;
    const runs = new RandomRuns(this.#newSystem, {
      ...this.#settings,
      maxStates: steps,
      maxDepth: Math.min(maxDepth, maxStates),
    });
    this.#runs = runs;
    this.active = runs;
    const work = runs.runByPriority();
    let next = work.next();
    for (; !next.done && (runs.found || !this.#watch.hasUsed(endShare)); next = work.next()) yield;
    this.active = this.first;
    return next.done ? next.value : undefined;
  }
}
