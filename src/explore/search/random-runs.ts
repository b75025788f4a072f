/**
 * Samples schedules: each seed selects one run. A run that fails is shortened before it is reported.
 *
 * Random choices spend the faults early, and seldom hit the few steps at which one matters. So a negative seed, -n, selects
 * the first n schedules of a search without delays, which places its faults around writes (see `agenda.ts`).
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

/**
 * The choices of a run. Later rounds add to the earlier ones, so that the seeds in users' tests keep their runs.
 *
 *     basic     nothing happens while a request pauses, and `late` moves to no expiry
 *     servers   adds those two
 *     complete  adds slow waits, and the moves with `isAdded`
 */
type Round = "basic" | "servers" | "complete";

const isShareable = ({ system }: CheckedSystem): boolean =>
  system.nodes.reduce((sum, { table }) => sum + table.statistics.states, 0) < maxSharedStates;

export class RandomRuns implements Search {
  readonly counts = new Counts();
  found: Violated | undefined;
  readonly #settings: Settings;
  readonly #newSystem: (seed: number, omitsAdded?: boolean) => CheckedSystem;
  #run: Run | undefined;
  /** The search of a negative seed, while it runs. */
  #placing: DelaySearch | undefined;
  /** The rounds that have a choice which the latest run has met. */
  readonly #metChoices = new Set<Round>();

  constructor(newSystem: (seed: number, omitsAdded?: boolean) => CheckedSystem, settings: Settings) {
    this.#newSystem = newSystem;
    this.#settings = settings;
  }

  *run(): Pausable<Finding | undefined> {
    let unfinished: Finding | undefined;
    for (const { seed, round } of this.#selectedRuns()) {
      const finding = yield* seed < 0 ? this.#place(-seed, round) : this.#runSeed(seed, round);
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

  /**
   * Each seed selects a `basic` run, and a run of each later round whose choices it has met. A seed counts as one run. If
   * there are faults, a number of seeds begins with as many schedules with placed faults.
   */
  *#selectedRuns(): Generator<{ readonly seed: number; readonly round: Round }> {
    const { seeds = 0, faults } = this.#settings;
    const count = typeof seeds === "number" ? seeds : seeds.length;
    const repeated = new Map<Round, Set<number>>().set("servers", new Set()).set("complete", new Set());
    const noteChoices = (seed: number) => {
      for (const round of this.#metChoices) repeated.get(round)?.add(seed);
    };
    if (typeof seeds === "number" && Object.values(faults).some(Boolean)) {
      yield { seed: -seeds, round: "basic" };
      noteChoices(-seeds);
    }
    for (let at = 0; at < count; at++) {
      const seed = typeof seeds === "number" ? at + 1 : seeds[at]!;
      this.counts.runs++;
      yield { seed, round: "basic" };
      noteChoices(seed);
    }
    for (const [round, later] of repeated)
      for (const seed of later) {
        yield { seed, round };
        noteChoices(seed);
      }
  }

  /** All schedules have the random values of seed 1. A failure has the seed of its own schedule. */
  *#place(sample: number, round: Round): Pausable<Finding | undefined> {
    const checked = this.#newSystem(1, round !== "complete");
    const search = new DelaySearch(checked, this.#settings, { bound: 0, sample });
    this.#placing = search;
    const finding = yield* search.run();
    [this.#placing, this.#run] = [undefined, undefined];
    this.#metChoices.clear();
    if (checked.system.enabled.hasOmitted) this.#metChoices.add("complete");
    // A sample claims nothing about the faults that it has left out.
    checked.polling.hasFolded = false;
    if (finding && "failure" in finding) {
      Object.assign(this.counts, search.counts);
      return { ...finding, seed: -search.counts.runs };
    }
    // The runs of the positive seeds that follow a number report their own limits.
    if (typeof this.#settings.seeds === "number") return undefined;
    for (const count of ["states", "transitions", "ends", "cut"] as const) this.counts[count] += search.counts[count];
    return finding;
  }

  /** A seed also selects the nodes' random values, so tables are shared only while the code has used none. */
  *#runSeed(seed: number, round: Round): Pausable<Finding | undefined> {
    const last = this.#run?.checked;
    const omitsAdded = round !== "complete";
    const newScheduler = () => new WeightedScheduler(seed, round !== "basic");
    const usesRandom = () => {
      const { nodes, servers } = this.#run!.checked.system;
      return [...nodes, ...servers].some((one) => one?.hasUsedRandom);
    };
    if (last?.system.omitsAdded === omitsAdded && isShareable(last) && !usesRandom()) {
      const before = { ...this.counts };
      const finding = yield* this.#walk(last, newScheduler(), round);
      if (!usesRandom()) return finding;
      Object.assign(this.counts, before);
    }
    return yield* this.#walk(this.#newSystem(seed, omitsAdded), newScheduler(), round);
  }

  *#walk(checked: CheckedSystem, scheduler: Scheduler, round: Round = "complete"): Pausable<Finding | undefined> {
    const { counts } = this;
    const { maxDepth = defaultMaxDepth, maxStates = Number.POSITIVE_INFINITY } = this.#settings;
    const run = new Run(checked);
    this.#run = run;
    this.#metChoices.clear();
    checked.system.enabled.hasOmitted = false;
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
      if (checked.system.enabled.hasOmitted) this.#metChoices.add("complete");
      const move = scheduler.choose(run);
      if (!move) return undefined;
      if (yield* idle.skipsBefore(move)) continue;
      if (run.steps.length - idle.uncountedSteps >= maxDepth) return depthLimit(this.#settings, maxDepth);
      run.take(move, (branches) => {
        const count = branches - (round !== "complete" ? checked.system.transitions.lastSlowCount : 0);
        return count > 1 ? scheduler.below(count) : 0;
      });
      if (checked.system.transitions.lastSlowCount > 0) this.#metChoices.add("complete");
      if (run.steps.at(-1)!.storeStep?.isPaused || run.moves.some(({ kind }) => kind === "expire"))
        this.#metChoices.add("servers");
      if (round === "basic") run.skipPauses(move);
      counts.transitions++;
      yield;
    }
  }
}
