/** Samples schedules: each seed selects one run. A run that fails is shortened before it is reported. */
import type { Pausable } from "../search/index.ts";
import type { CheckedSystem } from "./checked-system.ts";
import {
  Counts,
  defaultMaxDepth,
  depthLimit,
  type Finding,
  formatCount,
  type Search,
  type Violated,
} from "./findings.ts";
import type { Settings } from "./options.ts";
import { Run } from "./run.ts";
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
  /** Whether the latest run has met a choice that only the second run of a seed makes. */
  #hasLeftOutChoice = false;

  constructor(newSystem: (seed: number) => CheckedSystem, settings: Settings) {
    this.#newSystem = newSystem;
    this.#settings = settings;
  }

  *run(): Pausable<Finding | undefined> {
    let unfinished: Finding | undefined;
    for (const { seed, hasAllChoices } of this.#selectedRuns()) {
      const finding = yield* this.#runSeed(seed, hasAllChoices);
      if (finding && "failure" in finding) {
        this.found = { ...finding, seed };
        return { ...(yield* shrink(finding)), seed };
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
    return this.#run;
  }

  /**
   * Each seed first selects a run in which nothing happens during a pause and `late` moves to no expiry, which keeps the
   * seeds in users' tests valid. The seeds whose runs left out such a choice then each select a second run, with all choices.
   * A seed counts as one run.
   */
  *#selectedRuns(): Generator<{ readonly seed: number; readonly hasAllChoices: boolean }> {
    const seeds = this.#settings.seeds!;
    const count = typeof seeds === "number" ? seeds : seeds.length;
    const repeated: number[] = [];
    for (let at = 0; at < count; at++) {
      const seed = typeof seeds === "number" ? at + 1 : seeds[at]!;
      this.counts.runs++;
      yield { seed, hasAllChoices: false };
      if (this.#hasLeftOutChoice) repeated.push(seed);
    }
    for (const seed of repeated) yield { seed, hasAllChoices: true };
  }

  /** A seed also selects the nodes' random values, so tables are shared only while the code has used none. */
  *#runSeed(seed: number, hasAllChoices: boolean): Pausable<Finding | undefined> {
    const last = this.#run?.checked;
    const usesRandom = () => {
      const { nodes, servers } = this.#run!.checked.system;
      return [...nodes, ...servers].some((one) => one?.hasUsedRandom);
    };
    if (last && isShareable(last) && !usesRandom()) {
      const before = { ...this.counts };
      const finding = yield* this.#walk(last, new WeightedScheduler(seed, hasAllChoices), hasAllChoices);
      if (!usesRandom()) return finding;
      Object.assign(this.counts, before);
    }
    return yield* this.#walk(this.#newSystem(seed), new WeightedScheduler(seed, hasAllChoices), hasAllChoices);
  }

  *#walk(checked: CheckedSystem, scheduler: Scheduler, hasAllChoices = true): Pausable<Finding | undefined> {
    const { counts } = this;
    const { maxDepth = defaultMaxDepth, maxStates = Number.POSITIVE_INFINITY } = this.#settings;
    const run = new Run(checked);
    this.#run = run;
    this.#hasLeftOutChoice = false;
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
      if (run.steps.length >= maxDepth) return depthLimit(this.#settings, maxDepth);
      run.take(move, scheduler.below);
      this.#hasLeftOutChoice ||=
        run.steps.at(-1)!.storeStep?.isPaused || run.moves.some(({ kind }) => kind === "expire");
      if (!hasAllChoices) run.skipPauses(move);
      counts.transitions++;
      yield;
    }
  }
}
