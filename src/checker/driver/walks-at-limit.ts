/**
 * Gives guided walks a share of an exhaustive search: early if it is wide, when it is about to run out of time, and after
 * it has run out of memory. A violation that early walks find ends the search. Otherwise the result of the walks counts
 * only if the search ends without one of its own.
 */
import type { Verdict } from "../counterexample/index.ts";
import type { Machine } from "../interpreter/index.ts";
import type { SearchStatistics } from "../search/index.ts";
import { Backlog } from "./backlog.ts";
import type { CheckerSupervisor } from "./environment.ts";
import { mayEndSearch } from "./expectation.ts";
import type { JobRequest, SearchRequest } from "./request.ts";
import type { Job } from "./selection.ts";
import { guidedDefaults, type SimulatedModel, type Simulation, simulateModel } from "./simulate.ts";
import { limitOf } from "./stopped.ts";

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

export interface SearchWithWalks {
  readonly verdict: Verdict;
  /** Present if guided walks were taken and the search did not end by itself. Any finding is then theirs. */
  readonly guidedWalks?: Simulation;
}

export async function withWalksAtLimit(
  machine: Machine,
  request: SearchRequest & Partial<Pick<JobRequest, "compares" | "isAuxiliary">>,
  watch: CheckerSupervisor,
  search: (request: SearchRequest) => Promise<Verdict>,
  job?: Job,
): Promise<SearchWithWalks> {
  if (request.engine === "interpreter") return { verdict: await search(request) };
  const { maxDepth = guidedDefaults.depth } = request;
  const clock = watch.child();
  let walked: SimulatedModel | undefined;
  const hasFound = () => Boolean(walked?.verdict.findings.length);
  /** A seed always starts with the same walks, so fewer than before would add nothing. */
  const walk = async (walks: number, maxTime?: number): Promise<void> => {
    if (hasFound() || walks <= (walked?.simulation.walks ?? 0)) return;
    const depth = Math.min(maxDepth, guidedDefaults.depth);
    const share = watch.child({ maxTime });
    try {
      // The search still has its threads and its memory.
      const asked = { ...request, walks, depth, guided: true, workers: 1, countsStates: false, job };
      const taken = await simulateModel(machine, asked, share).finally(share.end);
      const { findings, found } = taken.verdict;
      if (findings.length > 0 || found || taken.simulation.walks >= (walked?.simulation.walks ?? 0)) walked = taken;
    } catch (error) {
      if (limitOf(error) === undefined) throw error;
    }
  };
  const backlog = new Backlog();
  let hasUsedTimeShare = false;
  const meanwhile: SearchRequest["meanwhile"] = async (statistics) => {
    await request.meanwhile?.(statistics);
    const left = clock.secondsLeft!;
    const isHopeless = backlog.secondsFor(statistics) > left;
    if (hasUsedTimeShare || !isHopeless || !clock.hasUsed(1 - timeShare) || left < minSeconds) return;
    hasUsedTimeShare = true;
    await walk(guidedDefaults.walks);
  };
  const mayEnd = (found: Verdict) => !job || mayEndSearch(job, request.compares === true, found);
  const schedule = new EarlySchedule();
  let isEnded = false;
  const beforeLevel: SearchRequest["beforeLevel"] = (statistics) => {
    const walks = schedule.walksBefore(statistics);
    if (walks === undefined) return undefined;
    return async () => {
      await walk(walks, clock.secondsLeft && timeShare * clock.secondsLeft);
      isEnded = hasFound() && mayEnd(walked!.verdict);
      return isEnded ? "stop" : "continue";
    };
  };
  const verdict = await search({
    ...request,
    ...(clock.secondsLeft ? { meanwhile } : {}),
    // With `continue`, no violation ends the search.
    ...(!request.continue && !request.isAuxiliary && { beforeLevel }),
  });
  // With marks, all states were explored, and only temporal properties are undecided.
  if (verdict.findings.length > 0 ? !isEnded || mayEnd(verdict) : verdict.marks || !verdict.limit) return { verdict };
  if (!hasUsedTimeShare && verdict.limit === "memory" && !verdict.isAllocationRefused && verdict.statistics.states > 0)
    await walk(
      Math.max(minWalks, Math.ceil(verdict.statistics.transitions / transitionsPerWalk)),
      Math.max(minSecondsAfterMemory, timeShare * verdict.statistics.seconds),
    );
  const combined = walked ? withFindings(verdict, walked.verdict) : verdict;
  const limit = watch.limit === "interrupted" ? watch.limit : isEnded ? undefined : combined.limit;
  return {
    verdict: { ...combined, limit, partialOrderUnused: isEnded ? undefined : combined.partialOrderUnused },
    ...(walked && { guidedWalks: walked.simulation }),
  };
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
