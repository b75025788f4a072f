/** The entry point of the thread that talks to the servers. It runs one operation at a time. */
import { parentPort, workerData } from "node:worker_threads";
import { type NumberedRequest, sendReply, type ThreadEnd } from "../../threads/index.ts";
import { ServerError, UnmergeableError } from "./core/server.ts";
import { operations } from "./operations.ts";
import type { ThreadRequest, ThreadResult } from "./thread-client.ts";

const end = workerData as ThreadEnd;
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
end.port.on("message", async ([call, request]: NumberedRequest<ThreadRequest>) =>
  sendReply(end, call, await run(request)),
);
