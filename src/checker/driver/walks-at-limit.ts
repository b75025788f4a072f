/**
 * Gives guided walks a share of an exhaustive search that is about to run out of time, or that has run out of memory.
 * Their result counts only if the search ends without one of its own.
 */
import type { Verdict } from "../counterexample/index.ts";
import type { Machine } from "../interpreter/index.ts";
import type { SearchStatistics } from "../search/index.ts";
import type { CheckerSupervisor } from "./environment.ts";
import type { SearchRequest } from "./request.ts";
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

export interface SearchWithWalks {
  readonly verdict: Verdict;
  /** Present if guided walks were taken and the search was inconclusive. Any finding is then theirs. */
  readonly guidedWalks?: Simulation;
}

export async function withWalksAtLimit(
  machine: Machine,
  request: SearchRequest,
  watch: CheckerSupervisor,
  search: (request: SearchRequest) => Promise<Verdict>,
  job?: Job,
): Promise<SearchWithWalks> {
  if (request.engine === "interpreter") return { verdict: await search(request) };
  const { maxDepth = guidedDefaults.depth } = request;
  const clock = watch.child();
  let walked: Partial<SimulatedModel> | undefined;
  const walk = async (walks: number, maxTime?: number): Promise<void> => {
    const depth = Math.min(maxDepth, guidedDefaults.depth);
    const share = watch.child({ maxTime });
    walked = {};
    try {
      // The search still has its threads and its memory.
      walked = await simulateModel(
        machine,
        { ...request, walks, depth, guided: true, workers: 1, countsStates: false, job },
        share,
      ).finally(share.end);
    } catch (error) {
      if (limitOf(error) === undefined) throw error;
    }
  };
  const backlog = new Backlog();
  const meanwhile: SearchRequest["meanwhile"] = async (statistics) => {
    const left = clock.secondsLeft!;
    const isHopeless = backlog.secondsFor(statistics) > left;
    if (!walked && isHopeless && clock.hasUsed(1 - timeShare) && left >= minSeconds) await walk(guidedDefaults.walks);
  };
  const verdict = await search(clock.secondsLeft ? { ...request, meanwhile } : request);
  // With marks, all states were explored, and only temporal properties are undecided.
  if (verdict.findings.length > 0 || verdict.marks || !verdict.limit) return { verdict };
  if (!walked && verdict.limit === "memory" && !verdict.isAllocationRefused && verdict.statistics.states > 0)
    await walk(
      Math.max(minWalks, Math.ceil(verdict.statistics.transitions / transitionsPerWalk)),
      Math.max(minSecondsAfterMemory, timeShare * verdict.statistics.seconds),
    );
  const combined = walked?.verdict ? withFindings(verdict, walked.verdict) : verdict;
  return {
    verdict: watch.limit === "interrupted" ? { ...combined, limit: "interrupted" } : combined,
    ...(walked?.simulation && { guidedWalks: walked.simulation }),
  };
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

function withFindings(searched: Verdict, { findings, properties, found }: Verdict): Verdict {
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
