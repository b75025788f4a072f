/**
 * Adapts Node's worker threads to the search's `Worker` interface. Each thread runs `file`, the bundle of `worker.ts`.
 */
import { Worker as Thread } from "node:worker_threads";
import type { StartWorker, Task, Worker } from "../checker/search/index.ts";

/** By default, short-lived objects may take 48 MiB or more in each thread. */
const resourceLimits = { maxYoungGenerationSizeMb: 6 };
/** A thread inherits Node's options, but cannot load a file under `--input-type`. */
const execArgv = process.execArgv.some((option) => option.startsWith("--input-type")) ? [] : undefined;

export function createWorkerStarter(file: string | URL): StartWorker {
  return <Order, Report>(task: Task): Worker<Order, Report> => {
    // A thread starts from Node's cached bytecode, which is valid only for the default flags (see `v8-flags.ts`).
    Reflect.get(globalThis, Symbol.for("lockstep.endShortRun"))?.();
    const thread = new Thread(file, { workerData: task, resourceLimits, execArgv });
    let isEnding = false;
    return {
      send: (order) => thread.postMessage(order),
      onReport: (handler) => thread.on("message", (report: Report) => handler(report)),
      onEnd(handler) {
        thread.on("error", (error) => handler(error.message));
        thread.on("exit", (code) => {
          if (!isEnding) handler(`exit code ${code}`);
        });
      },
      async end() {
        isEnding = true;
        await thread.terminate();
      },
    };
  };
}
