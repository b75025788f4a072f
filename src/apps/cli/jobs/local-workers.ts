/**
 * Child processes that work ahead of a command on the other cores. The command runs its own loop, and does
 * whatever they have not done, so a worker that fails costs only time. A short command starts none and loads no more code.
 */

import { recordVariables, type Supervisor } from "../../../base/support/index.ts";
import { processBytes, workerCount } from "../../../checker/driver/index.ts";
import type { Host } from "../../../host/host.ts";
import type { Runner } from "../../../queue/runner.ts";
import { type LoadedProtocol, usesPrograms } from "../../../runs/definition.ts";
import type { SearchBatch, SeedBatch } from "./protocol-jobs.ts";

export interface LocalOptions {
  /** The number of processes, including the command's own. */
  readonly workers?: number | undefined;
  readonly uncompared?: readonly string[];
}

export interface LocalWorker {
  /** Resolves to undefined if the job fails, is refused or is killed. `root` is as for `decodeGraph`. */
  run(job: object, root?: object): Promise<unknown>;
  kill(): void;
}

export interface WorkerDuties {
  /** How many workers are worth starting, after the command has worked for this many of the host's intervals. */
  wanted(intervals: number): number;
  /** Gives one worker jobs until there are none left. */
  serve(worker: LocalWorker): Promise<void>;
}

export interface LocalWork extends WorkerDuties {
  readonly batch: Omit<SearchBatch, "protocol"> | Omit<SeedBatch, "protocol">;
}

interface FileWork extends WorkerDuties {
  /** The user's file that a worker loads. */
  readonly file: string | undefined;
  /** The batch. It is called only if workers are started. */
  shared(): Promise<object>;
}

/** A new process is slow at first, so it pays off only if the command would otherwise take this much longer. */
export const minIntervalsLeft = 4;

/** The command keeps its own memory limit, so the workers together get only this fraction of it. */
const memoryShare = 0.25;

/** Waits for a worker's result. Throws `Cancelled` at the limits of `watch`. */
export async function endingOf<T extends object>(ending: Promise<T>, watch: Supervisor): Promise<T> {
  watch.show("running in another process");
  return watch.wait(ending);
}

/** `withWorkerProcesses` for the work on a protocol. */
export function withLocalWorkers<T>(
  definition: LoadedProtocol,
  options: LocalOptions,
  host: Host,
  work: LocalWork,
  command: () => Promise<T>,
): Promise<T> {
  // An external program may own a port or a file.
  if (usesPrograms(definition.protocol)) return command();
  const shared = async () => {
    const { referToModels } = await import("./protocol-reference.ts");
    return { ...work.batch, protocol: referToModels(definition, options.uncompared, host) };
  };
  return withWorkerProcesses({ ...work, file: definition.file, shared }, options.workers, host, command);
}

/** Runs `command`, and workers beside it once it has lasted long enough. `workers` includes the command's own process. */
export async function withWorkerProcesses<T>(
  work: FileWork,
  workers: number | undefined,
  host: Host,
  command: () => Promise<T>,
): Promise<T> {
  const { computer, localWorkers } = host;
  if (!computer || !localWorkers) return command();
  const runners: Runner[] = [];
  let isOver = false;
  const start = async (count: number) => {
    const { Runner } = await import("../../../queue/runner.ts");
    const { decodeGraph } = await import("./object-graph.ts");
    const shared = JSON.stringify(await work.shared());
    const context = { folders: [], cores: 1, memoryShare: memoryShare / count, protocolFile: work.file };
    while (!isOver && runners.length < count)
      runners.push(new Runner({ script: localWorkers.script, environment: host.environment, ...context }, shared));
    const serve = (runner: Runner) => {
      const kill = () => runner.kill();
      const run: LocalWorker["run"] = async (job, root) => {
        const ending = runner.isAlive ? await runner.run(job, () => {}) : undefined;
        for (const variables of runner.variables.splice(0)) recordVariables(variables);
        const graph = ending && "outcome" in ending ? JSON.parse(ending.outcome).result?.graph : undefined;
        return graph && decodeGraph(graph, root);
      };
      return work.serve({ run: (job, root) => run(job, root).catch(() => undefined), kill }).finally(kill);
    };
    await Promise.all(runners.map(serve));
  };
  let intervals = 0;
  const timer = setInterval(() => {
    const processes = workers ?? workerCount(computer, computer.freeMemory(), processBytes);
    const count = Math.min(processes - 1, work.wanted(++intervals));
    if (count < 1) return;
    clearInterval(timer);
    // If the system cannot start processes, the command does all the work.
    start(count).catch(() => {});
  }, localWorkers.intervalMilliseconds).unref();
  try {
    return await command();
  } finally {
    isOver = true;
    clearInterval(timer);
    for (const runner of runners) runner.kill();
  }
}
