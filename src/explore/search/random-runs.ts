/**
 * Samples schedules: each seed selects one run. A run that fails is shortened before it is reported.
 *
 * Random choices spend the faults early, and seldom hit the few steps at which one matters. So with faults, a number of
 * seeds begins with as many schedules of a search without delays, which places its faults around writes (see `agenda.ts`).
 */
import type { Pausable } from "../../base/row-search/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import { Run } from "../trace/run.ts";
import { DelaySearch } from "./delay-search.ts";
import {
  Counts,
  defaultMaxDepth,
  depthLimit,
  type Finding,
  formatCount,
  type Search,
  type Violated,
} from "./findings.ts";
import { IdleWatch } from "./idle-watch.ts";
import { PriorityScheduler, type Scheduler, WeightedScheduler } from "./schedulers.ts";
import { shrink } from "./shortening.ts";

/** Runs share their tables until the nodes have this many states. */
const maxSharedStates = 20_000;

const isShareable = ({ system }: CheckedSystem): boolean =>
  system.nodes.reduce((sum, { table }) => sum + table.statistics.states, 0) < maxSharedStates;

export class RandomRuns implements Search {
  readonly counts = new Counts();
  found: Violated | undefined;
  readonly #settings: Settings;
  readonly #newSystem: (seed: number) => CheckedSystem;
  #run: Run | undefined;
  /** The search that places faults, while it runs. */
  #placing: DelaySearch | undefined;

  constructor(newSystem: (seed: number) => CheckedSystem, settings: Settings) {
    this.#newSystem = newSystem;
    this.#settings = settings;
  }

  *run(): Pausable<Finding | undefined> {
    const { seeds = 0, faults } = this.#settings;
    const placed =
      typeof seeds === "number" && Object.values(faults).some(Boolean) && (yield* this.#placeFaults(seeds));
    if (placed) {
      this.found = placed;
      return yield* shrink(placed);
    }
    let unfinished: Finding | undefined;
    for (let at = 0; at < (typeof seeds === "number" ? seeds : seeds.length); at++) {
      const seed = typeof seeds === "number" ? at + 1 : seeds[at]!;
      this.counts.runs++;
      const finding = yield* this.#runSeed(seed);
      if (finding && "failure" in finding) {
        this.found = { seed, ...finding };
        return yield* shrink(this.found);
      }
      // A later run may still fail, unless the runs are too long to try them all.
      if (finding && (finding.cause !== "maxDepth" || this.#settings.maxDepth === undefined)) return finding;
      unfinished ??= finding;
    }
    return unfinished;
  }

  /** Makes runs with priority scheduling, until one fails or `maxStates` is reached. All have the random values of seed 0. */
  *runByPriority(): Pausable<Violated | undefined> {
    const faults = Object.values(this.#settings.faults).reduce((sum, budget) => sum + budget);
    for (;;) {
      const last = this.#run;
      const scheduler = new PriorityScheduler(this.counts.runs++, last?.steps.length ?? 1, faults);
      const finding = yield* this.#walk(
        last && isShareable(last.checked) ? last.checked : this.#newSystem(0),
        scheduler,
      );
      if (finding && "failure" in finding) {
        this.found = finding;
        return yield* shrink(finding);
      }
      if (finding?.cause === "maxStates") return undefined;
    }
  }

  *current(): Pausable<Run | undefined> {
    yield;
    return this.#placing ? yield* this.#placing.current() : this.#run;
  }

  /** Tries this many schedules, all with the random values of seed 1. The random runs that follow report any limit. */
  *#placeFaults(sample: number): Pausable<Violated | undefined> {
    const checked = this.#newSystem(1);
    const search = new DelaySearch(checked, this.#settings, { bound: 0, sample });
    this.#placing = search;
    const finding = yield* search.run();
    this.#placing = undefined;
    // A sample claims nothing about the faults that it has left out.
    checked.polling.hasFolded = false;
    if (!finding || !("failure" in finding)) return undefined;
    Object.assign(this.counts, search.counts);
    return finding;
  }

  /** A seed also selects the nodes' random values, so tables are shared only while the code has used none. */
  *#runSeed(seed: number): Pausable<Finding | undefined> {
    const last = this.#run?.checked;
    const usesRandom = () => {
      const { nodes, servers } = this.#run!.checked.system;
      return [...nodes, ...servers].some((one) => one?.hasUsedRandom);
    };
    if (last && isShareable(last) && !usesRandom()) {
      const before = { ...this.counts };
      const finding = yield* this.#walk(last, new WeightedScheduler(seed));
      if (!usesRandom()) return finding;
      Object.assign(this.counts, before);
    }
    return yield* this.#walk(this.#newSystem(seed), new WeightedScheduler(seed));
  }

  *#walk(checked: CheckedSystem, scheduler: Scheduler): Pausable<Finding | undefined> {
    const { counts } = this;
    const { maxDepth = defaultMaxDepth, maxStates = Number.POSITIVE_INFINITY } = this.#settings;
    const run = new Run(checked);
    this.#run = run;
    const idle = new IdleWatch(run, this.#settings);
    for (;;) {
      if (counts.states >= maxStates)
        return {
          cause: "maxStates",
          reason: `the runs pass more than ${formatCount(maxStates)} states`,
          advice: `raise ${this.#settings.option("maxStates")}, or use fewer ${this.#settings.option("seeds")}`,
        };
      counts.states++;
      counts.depth = Math.max(counts.depth, run.steps.length);
      const failure = run.examine();
      if (failure) return { failure, run };
      counts.addProgress(checked);
      const move = scheduler.choose(run);
      if (!move) return undefined;
      if (yield* idle.skipsBefore(move)) continue;
      if (run.steps.length - idle.uncountedSteps >= maxDepth) return depthLimit(this.#settings, maxDepth);
      run.take(move, scheduler.below);
      counts.transitions++;
      yield;
    }
  }
}
