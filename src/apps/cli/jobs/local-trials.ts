/** Runs the trials of `--mutate` on all cores. The command takes those of a round from the first, and local workers from the last. */
import type { Supervisor } from "../../../base/support/index.ts";
import type { TrialOutcome, TrialScheduler } from "../../../checker/mutation/index.ts";
import type { Host } from "../../../host/host.ts";
import { type LocalWorker, minIntervalsLeft, withWorkerProcesses } from "./local-workers.ts";
import type { TrialBatch } from "./run-trial-job.ts";

export function withTrialWorkers<T>(
  batch: () => Promise<TrialBatch>,
  workers: number | undefined,
  host: Host,
  watch: Supervisor,
  command: (schedule: TrialScheduler) => Promise<T>,
): Promise<T> {
  const idle: LocalWorker[] = [];
  /** The positions of the current round's trials that have not started. */
  let waiting: number[] = [];
  let startIdle = (): void => {};
  let finished = 0;

  const schedule: TrialScheduler = async (trials, runHere, onOutcome) => {
    const running = new Set<Promise<object>>();
    const returned: number[] = [];
    const runOn = async (worker: LocalWorker, at: number): Promise<object> => {
      const outcome = (await worker.run(trials[at]!)) as TrialOutcome | undefined;
      // A worker has less memory than the command, so its memory limit decides nothing.
      if (!outcome || (outcome.kind === "undecided" && outcome.limit === "memory")) returned.push(at);
      else onOutcome(at, outcome);
      if (outcome) idle.push(worker);
      startIdle();
      return worker;
    };
    waiting = [...trials.keys()];
    startIdle = () => {
      while (idle.length > 0 && waiting.length > 0) {
        const ending: Promise<object> = runOn(idle.pop()!, waiting.pop()!).finally(() => running.delete(ending));
        running.add(ending);
      }
    };
    while (waiting.length + returned.length + running.size > 0) {
      const at = returned.shift() ?? waiting.shift();
      startIdle();
      if (at === undefined) await watch.wait(Promise.race(running));
      else onOutcome(at, await runHere(trials[at]!));
      finished++;
    }
  };
  const work = {
    file: undefined,
    shared: batch,
    // Later rounds are not known yet, so a mutation that has lasted long is expected to go on.
    wanted: (intervals: number) =>
      intervals * Math.max(1, waiting.length / (finished + 1)) >= minIntervalsLeft ? Infinity : 0,
    /** Never resolves, so that the worker stays for all rounds. */
    serve: (worker: LocalWorker) =>
      new Promise<void>(() => {
        idle.push(worker);
        startIdle();
      }),
  };
  return withWorkerProcesses(work, workers, host, () => command(schedule));
}
