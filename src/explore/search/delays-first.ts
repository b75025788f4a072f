/**
 * Combines the delay-bounded search with the exhaustive one, on the same tables. Whole runs with few delays reach most bugs
 * much sooner. The exhaustive search then looks for a shortest trace or, unless `delays` is given, checks all other schedules.
 */

import type { Pausable } from "../../base/row-search/index.ts";
import type { Supervisor } from "../../base/support/index.ts";
import { ModelLimit } from "../../traces/logs/index.ts";
import type { CoveredBound } from "../outcome/outcome.ts";
import type { Settings } from "../scenario/options.ts";
import { makesWholeRuns } from "../scenario/search-plan.ts";
import { isRefusal } from "../stores/index.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import type { Run } from "../trace/run.ts";
import { DelaySearch } from "./delay-search.ts";
import { effortOf } from "./effort.ts";
import { ExhaustiveSearch } from "./exhaustive-search.ts";
import type { Counts, Finding, Search, Violated } from "./findings.ts";
import { closePauses, findShortest, refusalBudget } from "./shortening.ts";

/** The bounded search that precedes an exhaustive one. It ends early if a run is this long, and probably endless. */
const opening = { bound: 1, endlessDepth: 2000 };
/**
 * The opening runs alone for this effort, or this part of `maxTime`. After that, the two searches take turns, so that an
 * opening with many faults cannot hold up a failure that is a few steps from the start.
 */
const headStart = { effort: 15_000, timeShare: 0.25 };
const effortPerTurn = 1000;
/** A bounded search that has folded polls is repeated without that, for this effort, or until this part of `maxTime`. */
const unfolding = { effort: 1000, timeShare: 0.9 };

/** Whether an error concerns one step only, so that other schedules can still be run. */
const isLocal = (problem: unknown): boolean => isRefusal(problem) || problem instanceof ModelLimit;

export class DelaysFirst implements Search {
  found: Violated | undefined;
  refusal: unknown;
  readonly #checked: CheckedSystem;
  readonly #settings: Settings;
  readonly #watch: Supervisor;
  #bounded: DelaySearch;
  readonly #exhaustive: ExhaustiveSearch;
  #active: DelaySearch | ExhaustiveSearch;

  constructor(checked: CheckedSystem, settings: Settings, watch: Supervisor) {
    this.#checked = checked;
    this.#settings = settings;
    this.#watch = watch;
    const bound = checked.plan.foldsPolls ? Number.POSITIVE_INFINITY : settings.delays;
    this.#bounded = new DelaySearch(checked, settings, bound === undefined ? opening : { bound });
    this.#exhaustive = new ExhaustiveSearch(checked, settings);
    this.#active = this.#bounded;
  }

  get counts(): Counts {
    return this.#active.counts;
  }

  get covered(): CoveredBound | undefined {
    return this.#checked.learned.opening?.covered ?? this.#bounded.covered;
  }

  *run(): Pausable<Finding | undefined> {
    const isBounded = this.#settings.delays !== undefined || this.#checked.plan.foldsPolls;
    let finding: Finding | undefined;
    try {
      finding = yield* isBounded ? this.#runBounded() : this.#runBoth();
    } catch (problem) {
      if (this.#active !== this.#bounded || !isLocal(problem)) throw problem;
      // A failure that takes fewer steps than the refused one has priority, as in a breadth-first search.
      this.refusal = problem;
      const earlier = yield* this.#shortest(yield* this.current(), isBounded ? undefined : refusalBudget);
      if (earlier) return earlier;
      throw problem;
    }
    if (!finding || "cause" in finding) return finding;
    this.found = finding;
    // The runs that `operations` compares are all complete, so none is much shorter.
    if (!finding.isShortest && !finding.failure.title) this.found = (yield* this.#shortest(finding.run)) ?? finding;
    return yield* closePauses(this.found);
  }

  current(): Pausable<Run> {
    return this.#active.current();
  }

  /** A search that is small enough to be repeated without folding needs no assumption about polls. */
  *#runBounded(): Pausable<Finding | undefined> {
    const { delays: bound, reduce } = this.#settings;
    const { polling } = this.#checked;
    const folded = this.#bounded;
    const finding = yield* folded.run();
    if (finding || bound === undefined || reduce || !(polling.hasFolded || polling.hasSkipped)) return finding;
    this.#bounded = this.#active = new DelaySearch(this.#checked, this.#settings, { bound, folds: false });
    const ended = yield* this.#turn(this.#bounded.run(), unfolding.effort, unfolding.timeShare);
    if (ended && (!ended.value || "failure" in ended.value)) return this.#unfolded(ended.value);
    this.#bounded = this.#active = folded;
    return undefined;
  }

  /** Call it with the result of a search that has left out no polls. */
  #unfolded(finding: Finding | undefined): Finding | undefined {
    if (!finding) Object.assign(this.#checked.polling, { hasFolded: false, hasSkipped: false });
    return finding;
  }

  *#runBoth(): Pausable<Finding | undefined> {
    const [bounded, exhaustive] = [this.#bounded.run(), this.#exhaustive.run()];
    for (let isFirst = true; makesWholeRuns(this.#checked); isFirst = false) {
      this.#active = this.#bounded;
      const opened = isFirst
        ? yield* this.#turn(bounded, headStart.effort, headStart.timeShare)
        : yield* this.#turn(bounded, effortPerTurn);
      if (opened?.value && "failure" in opened.value) return opened.value;
      if (opened) {
        this.#checked.learned.opening = { covered: this.#bounded.covered };
        break;
      }
      this.#active = this.#exhaustive;
      const ended = yield* this.#turn(exhaustive, effortPerTurn);
      if (ended) return this.#unfolded(ended.value);
    }
    this.#active = this.#exhaustive;
    return this.#unfolded(yield* exhaustive);
  }

  /** Continues the work of the active search for some effort, or until a share of the time. Returns its result if it has ended. */
  *#turn<Result>(
    work: Pausable<Result>,
    effort: number,
    endShare?: number,
  ): Pausable<{ readonly value: Result } | undefined> {
    const spent = (): number => effortOf(this.#checked.system, this.counts.states);
    for (const end = spent() + effort; spent() < end && !(endShare && this.#watch.hasUsed(endShare)); ) {
      const next = work.next();
      if (next.done) return next;
      yield;
    }
    return undefined;
  }

  /** A shortest failure, if one with at most about as many steps as `run` is cheap to find. */
  *#shortest(run: Run, budget?: typeof refusalBudget): Pausable<Violated | undefined> {
    try {
      const shortest = yield* findShortest(this.#exhaustive, this.#checked, run.steps.length, budget);
      if (shortest && this.#settings.delays === undefined) this.#active = this.#exhaustive;
      return shortest;
    } catch (problem) {
      if (isLocal(problem)) return undefined;
      throw problem;
    }
  }
}
