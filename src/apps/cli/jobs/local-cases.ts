/** Explores the cases of `operations` on all cores. The command takes them from the first, and local workers from the last. */

import type { FinishedCase, OperationCase } from "../../../explore/operations/index.ts";
import type { Host } from "../../../host/host.ts";
import type { DueCase } from "../../../runs/exploration-search.ts";
import type { AsyncSystem, Overrides } from "../invocation/explore-module.ts";
import { endingOf, minIntervalsLeft, type WorkerDuties, withWorkerProcesses } from "./local-workers.ts";
import type { CaseBatch } from "./run-case-job.ts";

export type CaseRunner = (due: DueCase) => Promise<FinishedCase>;

/** Each worker loads the file itself, and so has servers of its own. */
export function withCaseWorkers<T>(
  { file, options, scenario: { position } }: AsyncSystem,
  overrides: Overrides,
  workers: number | undefined,
  host: Host,
  command: (runCase: CaseRunner, countTakenCases?: () => number) => Promise<T>,
): Promise<T> {
  // A script that calls `explore` may do anything before the call.
  if (typeof position !== "string" || !Object(options).operations) return command((due) => due.explore());
  /** An ending has no result if the command must explore the case itself. */
  const started = new Map<number, Promise<{ readonly found?: OperationCase }>>();
  let current: DueCase | undefined;
  /** The cases between `current` and those that workers have taken. */
  const left = () => (current ? current.subjects.length - started.size - current.index - 1 : 0);
  const batch: CaseBatch = { kind: "cases", exportName: position, overrides };
  const work: WorkerDuties = {
    wanted: (intervals) => ((intervals * left()) / ((current?.index ?? 0) + 1) >= minIntervalsLeft ? left() : 0),
    async serve(worker) {
      // Its `setup` can take longer than all cases, so a worker takes none before it has loaded the file.
      if (!(await worker.run({}))) return;
      while (left() > 0) {
        const { subjects, runner } = current!;
        const index = subjects.length - started.size - 1;
        const answer = worker.run({ operations: subjects[index]!.operations, maxTime: runner.secondsLeft });
        started.set(index, answer.then(usableResultOf));
        if (!(await answer)) return;
      }
    },
  };
  const runCase: CaseRunner = async (due) => {
    current = due;
    const ending = started.get(due.index);
    const waited = ending && (await due.runner.attempt((watch) => endingOf(ending, watch)));
    const found = waited && "value" in waited ? waited.value.found : undefined;
    return found ? { found } : due.explore();
  };
  return withWorkerProcesses({ ...work, file, shared: async () => batch }, workers, host, () =>
    command(runCase, () => started.size),
  );
}

/** The command meets the time limit itself, and has more memory. A second `setup` may be the cause of an error. */
function usableResultOf(answer: unknown): { readonly found?: OperationCase } {
  const { found } = Object(answer) as { readonly found?: OperationCase };
  const { verdict, cause } = Object(found?.outcome);
  return found && verdict !== "error" && cause !== "maxMemory" && cause !== "maxTime" ? { found } : {};
}
