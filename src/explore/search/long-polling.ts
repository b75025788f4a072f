/**
 * Notices that an exhaustive search is mostly polls. It would try each fault and order in each of them, so it starts again
 * as a delay-bounded search without a bound, which folds idle rounds. Small searches end first, and need no assumption.
 */
import type { Pausable } from "../../base/row-search/index.ts";
import type { Settings } from "../scenario/options.ts";
import { makesWholeRuns, Replan } from "../scenario/search-plan.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import { effortOf } from "./effort.ts";
import { defaultMaxDepth, type Finding, type Search } from "./findings.ts";
import { firstStretch, pollingRounds, stretchAfter } from "./idle-rounds.ts";

/** The effort after which the search is first looked at, by default and with `reduce: true`. It doubles after each look. */
const firstLook = { usual: 2000, eager: 10 };
/** An unfinished run counts only if it would have this many idle rounds by `until`. */
const minForecast = 200;

export class LongPolling {
  readonly #checked: CheckedSystem;
  readonly #settings: Settings;
  #looks = 0;
  /** The effort that had been spent when the exhaustive search took over. */
  #start = 0;

  constructor(checked: CheckedSystem, settings: Settings) {
    this.#checked = checked;
    this.#settings = settings;
  }

  /** Call it whenever the search pauses, and with its finding when it has one. It may throw `Replan`. */
  *look(search: Search, finding?: Finding): Pausable<void> {
    const { until, reduce, maxDepth } = this.#settings;
    const { system, plan, polling } = this.#checked;
    if (!Number.isFinite(until) || reduce === false || plan.foldsPolls || search.found || search.refusal) return;
    const effort = effortOf(system, search.counts.states);
    if (makesWholeRuns(this.#checked)) this.#start = effort;
    const isTooDeep = finding && "cause" in finding && finding.cause === "maxDepth" && maxDepth === undefined;
    // A round has two steps.
    const willBeTooDeep = maxDepth === undefined && 2 * system.enabled.unrefedRounds > defaultMaxDepth;
    const budget = firstLook[reduce || willBeTooDeep ? "eager" : "usual"] * 2 ** this.#looks;
    if (finding ? !isTooDeep : effort - this.#start < budget) return;
    this.#looks++;
    if (polling.mostIdleRounds < pollingRounds && !(yield* this.#isPolling(search))) return;
    throw new Replan({ foldsPolls: true, mergesRequests: "never" });
  }

  /** Looks at the run that leads to the search's current state. */
  *#isPolling(search: Search): Pausable<boolean> {
    const { system } = this.#checked;
    const { steps, row } = (yield* search.current())!;
    let [stretch, start] = [firstStretch, 0];
    for (const [at, { move }] of steps.entries()) {
      if (move !== system.clock.advance) continue;
      stretch = stretchAfter(system, stretch, steps.slice(start, at));
      start = at;
    }
    const { idleRounds, since } = stretch;
    const forecast = (idleRounds * (this.#settings.until - since)) / (system.timeOf(row) - since);
    return idleRounds >= pollingRounds && forecast >= minForecast;
  }
}
