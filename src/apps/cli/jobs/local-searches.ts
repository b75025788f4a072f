/** Runs named searches on all cores. The command takes them from the first, and local workers from the last. */

import type { Host } from "../../../host/host.ts";
import type { ComparedFile, PreparedComparison } from "../../../runs/comparison.ts";
import type { LoadedProtocol } from "../../../runs/definition.ts";
import { compareSearches, type SearchesRequest, type SearchOptions } from "../../../runs/searches.ts";
import {
  endingOf,
  type LocalOptions,
  type LocalWork,
  type LocalWorker,
  minIntervalsLeft,
  withLocalWorkers,
} from "./local-workers.ts";

interface StartedSearch {
  readonly worker: LocalWorker;
  /** Before this time, the worker has hardly got beyond its start-up. */
  readonly warmAt: number;
  /** Has no result if the command must run the search itself. */
  readonly ending: Promise<{ readonly compared?: ComparedFile }>;
  hasEnded: boolean;
}

const startupMilliseconds = 2000;
/** How long to wait after the time limit for what a worker had found by then. */
const graceSeconds = 3;

/** Like `compareSearches`, but the results of workers lack the states behind a counterexample. */
export function compareOnAllCores(
  definition: LoadedProtocol,
  request: SearchesRequest,
  options: SearchOptions & LocalOptions,
  host: Host,
): ReturnType<typeof compareSearches> {
  const { names, runner } = request;
  const started = new Map<number, StartedSearch>();
  let prepared: readonly PreparedComparison[] = [];
  // The searches after `current` and before `end` have not started.
  let [current, end] = [0, names.length];

  const work: LocalWork = {
    batch: {
      kind: "searches",
      names: [...names],
      measuresCoverage: false,
      options: { ...options, set: [...options.set], fault: [...options.fault] },
    },
    wanted: (intervals) => {
      const left = end - current - 1;
      return (intervals * left) / (current + 1) >= minIntervalsLeft ? left : 0;
    },
    async serve(worker) {
      const warmAt = host.now() + startupMilliseconds;
      while (end - 1 > current) {
        const search = --end;
        const answer = worker.run({ search, maxTime: runner.secondsLeft }, prepared[search]!.job);
        const entry = { worker, warmAt, ending: answer.then(usableResultOf), hasEnded: false };
        started.set(search, entry);
        if (!(await answer)) return;
        entry.hasEnded = true;
      }
    },
  };

  const runSearch: SearchesRequest["runSearch"] = async ({ run }, _question, at, all) => {
    [current, prepared] = [at, all];
    const search = started.get(at);
    if (!search) return run();
    if (!search.hasEnded && host.now() < search.warmAt) {
      search.worker.kill();
      return run();
    }
    const waited = await runner.attempt((watch) => endingOf(search.ending, watch), { graceSeconds });
    return "stop" in waited ? waited.stop : (waited.value.compared ?? run());
  };
  return withLocalWorkers(definition, options, host, work, () => compareSearches({ ...request, runSearch }));
}

/** A worker has less memory than the command, so its memory limit decides nothing. */
function usableResultOf(answer: unknown): { readonly compared?: ComparedFile } {
  const { outcome } = Object(answer) as { readonly outcome?: Awaited<ReturnType<PreparedComparison["run"]>> };
  return outcome && "result" in outcome && outcome.result.statistics.stop?.limit !== "memory"
    ? { compared: outcome }
    : {};
}
