/** The entry point of the thread that talks to the servers. It runs one operation at a time. */
import { parentPort, workerData } from "node:worker_threads";
import { ServerError, UnmergeableError } from "./core/server.ts";
import { operations } from "./operations.ts";
import type { ThreadData, ThreadRequest, ThreadResult } from "./thread-client.ts";

const { port, signal } = workerData as ThreadData;
let queue: Promise<unknown> = Promise.resolve();

async function run([name, ...given]: ThreadRequest): Promise<ThreadResult> {
  // `stop` also ends an operation that hangs.
  const result = (name === "stop" ? Promise.resolve() : queue).then(() =>
    Reflect.apply(operations[name], undefined, given),
  );
  queue = result.catch(() => {});
  try {
    return { value: await result };
  } catch (problem) {
    if (problem instanceof UnmergeableError) return { error: "unmergeable", message: problem.message };
    if (problem instanceof ServerError) return { error: "server", message: problem.message };
    return { error: "internal", message: String(Object(problem).stack) };
  }
}

parentPort!.on("message", async (request: ThreadRequest) => parentPort!.postMessage(await run(request)));
port.on("message", async (request: ThreadRequest) => {
  port.postMessage(await run(request));
  Atomics.add(signal, 0, 1);
  Atomics.notify(signal, 0);
});
