/**
 * Gives guided walks a share of an exhaustive search: early if it is wide, when it is about to run out of time, and after
 * it has run out of memory. A violation that early walks find ends the search. Otherwise the result of the walks counts
 * only if the search ends without one of its own.
 *
 * Walks before the search would slow every check, and change the counts and traces of small ones. Early walks run
 * between two levels, so the number of workers affects neither. State and depth limits ask for a certain part of the
 * state space, so reaching one starts no walks.
 */
import type { Verdict } from "../../counterexample/index.ts";
import type { SearchStatistics } from "../../search/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { SearchPauses } from "../request/request.ts";
import { limitOf } from "../request/stopped.ts";
import { mayEndSearch } from "../selection/expectation.ts";
import { guidedDefaults, type SimulatedModel, simulateModel } from "../walks/simulate.ts";
import type { JobResult, PreparedCheck } from "./job-result.ts";

/** The largest share of the time limit that the walks get. */
const timeShare = 0.2;
/** Less time than this would go into compiling the model. */
const minSeconds = 0.15;
/** After memory has run out, one walk for this many transitions takes about the same share. */
const transitionsPerWalk = 2000;
const minWalks = 5000;
/** Steps with many instances make a walk slow, so those walks also stop after their share of time, or at least this. */
const minSecondsAfterMemory = 5;

/**
 * Early walks are due at the first level with `firstAt` states in all, then with `factor` times as many, and so on. They
 * wait for a level that is wide: it has `minLevelShare` of all states, and `minGrowth` times those of the level before.
 * Most of such a search is still to come, so a pass pays for the walks with a small share of its time.
 */
export const earlyWalks = { firstAt: 2_000_000, factor: 4, statesPerWalk: 1000, minGrowth: 1.1, minLevelShare: 0.05 };

export class WalksInSearch {
  /** The pause for early walks. */
  readonly early: SearchPauses;
  /** The pause for walks near the time limit, if the search cannot finish. */
  readonly beforeTimeLimit: SearchPauses;
  readonly #check: PreparedCheck;
  readonly #clock: CheckerSupervisor;
  readonly #isApplicable: boolean;
  readonly #schedule = new EarlySchedule();
  readonly #backlog = new Backlog();
  #walked: SimulatedModel | undefined;
  #hasUsedTimeShare = false;
  #hasEndedSearch = false;

  constructor(check: PreparedCheck) {
    const { search, watch } = check;
    this.#check = check;
    this.#clock = watch.child();
    this.#isApplicable = !search.simulate && search.engine !== "interpreter";
    // With `continue`, no violation ends the search.
    this.early = this.#isApplicable && !search.continue ? { beforeLevel: this.#beforeLevel } : {};
    this.beforeTimeLimit = this.#isApplicable && watch.secondsLeft ? { meanwhile: this.#meanwhile } : {};
  }

  /** Adds the walks to the result of a search that did not end by itself. If it ran out of memory, it takes them now. */
  async addTo(result: JobResult): Promise<JobResult> {
    const { verdict } = result;
    const { findings, statistics } = verdict;
    const isEnded = this.#hasEndedSearch;
    // With marks, all states were explored, and only temporal properties are undecided.
    const isSettled = findings.length > 0 ? !isEnded || this.#mayEnd(verdict) : verdict.marks || !verdict.limit;
    if (!this.#isApplicable || isSettled) return result;
    if (!this.#hasUsedTimeShare && verdict.limit === "memory" && !verdict.isAllocationRefused && statistics.states > 0)
      await this.#walk(
        Math.max(minWalks, Math.ceil(statistics.transitions / transitionsPerWalk)),
        Math.max(minSecondsAfterMemory, timeShare * statistics.seconds),
      );
    const walked = this.#walked;
    const combined = walked ? withFindings(verdict, walked.verdict) : verdict;
    const limit = this.#clock.limit === "interrupted" ? "interrupted" : isEnded ? undefined : combined.limit;
    return {
      ...result,
      verdict: { ...combined, limit, partialOrderUnused: isEnded ? undefined : combined.partialOrderUnused },
      ...(walked && { guidedWalks: walked.simulation }),
    };
  }

  readonly #beforeLevel: SearchPauses["beforeLevel"] = (statistics) => {
    const walks = this.#schedule.walksBefore(statistics);
    if (walks === undefined) return undefined;
    return async () => {
      const left = this.#clock.secondsLeft;
      await this.#walk(walks, left && timeShare * left);
      const verdict = this.#walked?.verdict;
      this.#hasEndedSearch = verdict !== undefined && verdict.findings.length > 0 && this.#mayEnd(verdict);
      return this.#hasEndedSearch ? "stop" : "continue";
    };
  };

  readonly #meanwhile: SearchPauses["meanwhile"] = async (statistics) => {
    const left = this.#clock.secondsLeft!;
    const isHopeless = this.#backlog.secondsFor(statistics) > left;
    if (this.#hasUsedTimeShare || !isHopeless || !this.#clock.hasUsed(1 - timeShare) || left < minSeconds) return;
    this.#hasUsedTimeShare = true;
    await this.#walk(guidedDefaults.walks);
  };

  #mayEnd(found: Verdict): boolean {
    return mayEndSearch(this.#check.job, this.#check.request.compares, found);
  }

  /** A seed always starts with the same walks, so fewer than before would add nothing. */
  async #walk(walks: number, maxTime?: number): Promise<void> {
    const { job, machine, search, watch } = this.#check;
    const before = this.#walked?.simulation.walks ?? 0;
    if (this.#walked?.verdict.findings.length || walks <= before) return;
    const depth = Math.min(search.maxDepth ?? Infinity, guidedDefaults.depth);
    const share = watch.child({ maxTime });
    try {
      // The search still has its threads and its memory.
      const asked = { ...search, walks, depth, guided: true, workers: 1, countsStates: false, job };
      const taken = await simulateModel(machine, asked, share).finally(share.end);
      const { findings, found } = taken.verdict;
      if (findings.length > 0 || found || taken.simulation.walks >= before) this.#walked = taken;
    } catch (error) {
      if (limitOf(error) === undefined) throw error;
    }
  }
}

/** Estimates how long the search needs at least, from the size of its last two levels. */
class Backlog {
  #latest: SearchStatistics | undefined;
  #previousLevel = 0;

  secondsFor(statistics: SearchStatistics): number {
    const { depth, queue, states, seconds } = statistics;
    if (this.#latest && this.#latest.depth !== depth) this.#previousLevel = this.#latest.queue;
    this.#latest = statistics;
    const waiting = Math.max(queue, this.#previousLevel);
    return (waiting * seconds) / Math.max(1, states - waiting);
  }
}

/** Decides when early walks are due, from the sizes of the levels alone. */
class EarlySchedule {
  #dueAt = earlyWalks.firstAt;
  /** At the first level of a resumed search, only its share of all states counts. */
  #previousLevel = 0;

  /** Returns the number of walks to take before this level, if any. */
  walksBefore({ states, queue: level }: SearchStatistics): number | undefined {
    const isWide = level >= earlyWalks.minGrowth * this.#previousLevel && level >= earlyWalks.minLevelShare * states;
    this.#previousLevel = level;
    if (!isWide || states < this.#dueAt) return undefined;
    while (states >= this.#dueAt) this.#dueAt *= earlyWalks.factor;
    return Math.min(guidedDefaults.walks, this.#dueAt / earlyWalks.factor / earlyWalks.statesPerWalk);
  }
}

/** Adds what was found outside a search that is inconclusive. */
export function withFindings(
  searched: Verdict,
  { findings, properties, found }: Pick<Verdict, "findings" | "properties" | "found">,
): Verdict {
  if (findings.length === 0) return { ...searched, found: searched.found ?? found };
  const violated = properties.filter(({ verdict }) => verdict === "violated");
  return {
    ...searched,
    findings,
    found: undefined,
    mayHaveShorterTrace: true,
    properties: searched.properties.map((one) => violated.find(({ name }) => name === one.name) ?? one),
  };
}
