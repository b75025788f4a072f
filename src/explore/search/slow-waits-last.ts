/**
 * Adds slow waits (see `slow-waits.ts`) to an exhaustive search that has passed without them. Each one multiplies the
 * histories of its node, so only a small system gets them in every order. A larger one gets the schedules with one delay.
 */
import type { Pausable } from "../../base/row-search/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import { DelaySearch } from "./delay-search.ts";
import { effortOf } from "./effort.ts";
import { ExhaustiveSearch } from "./exhaustive-search.ts";
import { ExtendedSearch, type Finding, type Search, type Violated } from "./findings.ts";
import { closePauses } from "./shortening.ts";

/** Every order is tried if the search has so far taken at most the effort `before`, and is given up at `most`. */
const completeBudget = { before: 250, most: 750 };

export class SlowWaitsLast extends ExtendedSearch {
  readonly #checked: CheckedSystem;
  readonly #settings: Settings;
  #found: Violated | undefined;

  constructor(first: Search, checked: CheckedSystem, settings: Settings) {
    super(first);
    this.#checked = checked;
    this.#settings = settings;
  }

  get found(): Violated | undefined {
    return this.#found ?? this.first.found;
  }

  get priorityRuns(): number | undefined {
    return this.first.priorityRuns;
  }

  *run(): Pausable<Finding | undefined> {
    const finding = yield* this.first.run();
    const checked = this.#checked;
    if (finding || checked.system.facts.overtakenNode === undefined) return finding;
    const complete = yield* this.#tryEveryOrder();
    if (complete) return complete.failure;
    checked.hasBoundedWaits = true;
    if (this.covered?.delays) return undefined;
    this.active = new DelaySearch(checked, this.#settings, { bound: 1 });
    const bounded = yield* this.active.run();
    if (!bounded || "cause" in bounded) return bounded;
    this.#found = bounded;
    return yield* closePauses(bounded);
  }

  /** Undefined if that is too much work. */
  *#tryEveryOrder(): Pausable<{ readonly failure: Violated | undefined } | undefined> {
    const { system, plan } = this.#checked;
    if (plan.foldsPolls || effortOf(system, this.counts.states) > completeBudget.before) return undefined;
    const search = new ExhaustiveSearch(this.#checked, this.#settings, true);
    this.active = search;
    const work = search.run();
    while (effortOf(system, search.counts.states) < completeBudget.most) {
      const { done, value } = work.next();
      if (done) return value && "cause" in value ? undefined : { failure: value };
      yield;
    }
    return undefined;
  }
}
