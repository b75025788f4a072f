/**
 * Searches smaller configurations, and walks along the routes of their counterexamples, between the blocks of guided
 * walks. These walks have their own numbers, archives and walker, so the other walks of a seed do not depend on them.
 *
 * The schedule counts *work* instead of time, so that a seed is reproducible. One unit is about one transition of a
 * search. The limit of walks plays no part in it, so a run with a higher limit starts with the same work.
 *
 *     searches … until a route | attempt | searches | attempt, along the latest route | searches | …
 */
import { GuidedWalks, walksPerRound } from "./archive.ts";
import type { WalkAssignment, WalkReport } from "./messages.ts";
import type { Route } from "./route.ts";
import { WalkRunner, type WalkRunnerOptions } from "./walk-runner.ts";

/** The search of one smaller configuration. */
export interface SmallerSearch {
  readonly work: number;
  /** Present if it found a violation. */
  readonly route?: Route;
}

export interface SmallerSearches {
  /** Returns undefined if no configuration is left. */
  searchNext(): Promise<SmallerSearch | undefined>;
}

/** A walk has to be planned, and spends about twice as long on a successor as a search does. */
export const workOf = (reports: readonly WalkReport[]): number =>
  reports.reduce((sum, { walks, successors = 0 }) => sum + 20 * walks + 2 * successors, 0);

/** What may be added to the work of the other walks: nothing at first, then a quarter, and later a sixteenth. */
const allowanceAfter = (work: number): number => Math.min((work - 400_000) / 4, 2_000_000 + work / 16);

/** An archive fills with states that have left the route, so each attempt starts a new one. */
const workOfTurn = { attempt: 1_500_000, searches: 400_000 };

export class RoutedWalks {
  /** The number of walks along routes. It never exceeds that of the other walks. */
  walks = 0;
  readonly #searches: SmallerSearches;
  readonly #assignment: WalkAssignment;
  readonly #options: WalkRunnerOptions;
  readonly #others = { walks: 0, work: 0 };
  #work = 0;
  /** The value of `#work` at which the current attempt, or the turn of the searches, ends. */
  #turnEnd = 0;
  #route: Route | undefined;
  #attempt: GuidedWalks | undefined;

  constructor(searches: SmallerSearches, assignment: WalkAssignment, options: WalkRunnerOptions) {
    this.#searches = searches;
    this.#assignment = assignment;
    this.#options = options;
  }

  /** Does the work that a block of the other walks allows, up to the first failure. Returns its walks' reports. */
  async runAfter(block: readonly WalkReport[]): Promise<readonly WalkReport[]> {
    const others = this.#others;
    others.work += workOf(block);
    for (const { walks } of block) others.walks += walks;
    const reports: WalkReport[] = [];
    // A route is evidence of a bug, so it doubles the allowance.
    while (!(await this.#options.watch.pause()) && this.#work < (this.#route ? 2 : 1) * allowanceAfter(others.work)) {
      if (!this.#attempt) {
        if (await this.#search()) continue;
        break;
      }
      if (this.walks + walksPerRound > others.walks) break;
      const round = await this.#walk(this.#attempt);
      reports.push(...round);
      if (round.some(({ failures }) => failures.length > 0)) break;
    }
    return reports;
  }

  /** Searches the next configuration, and starts an attempt if one is due. Returns false if nothing is left to do. */
  async #search(): Promise<boolean> {
    const search = await this.#searches.searchNext();
    this.#work += search?.work ?? 0;
    this.#route = search?.route ?? this.#route;
    if (!this.#route) return search !== undefined;
    if (search && !search.route && this.#work < this.#turnEnd) return true;
    const assignment = { ...this.#assignment, route: this.#route };
    const runner = new WalkRunner(assignment, { ...this.#options, workers: 1 });
    this.#attempt = new GuidedWalks(runner, assignment);
    this.#turnEnd = this.#work + workOfTurn.attempt;
    return true;
  }

  async #walk(attempt: GuidedWalks): Promise<readonly WalkReport[]> {
    const round = await attempt.run(this.walks, this.walks + walksPerRound);
    this.#work += workOf(round);
    for (const { walks } of round) this.walks += walks;
    // A larger layout could change the other walks, so an overflow only ends the attempt.
    const isCrowded = round.some(({ crowded }) => crowded !== undefined);
    if (isCrowded || this.#work >= this.#turnEnd) {
      this.#attempt = undefined;
      this.#turnEnd = this.#work + workOfTurn.searches;
    }
    return isCrowded ? [] : round;
  }
}
