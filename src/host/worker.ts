/** The entry point of a worker thread. `workerData` selects the task; requests and responses are messages. */
import { parentPort, workerData } from "node:worker_threads";
import { createTaskHandler, type Task } from "../checker/search/index.ts";

const handle = createTaskHandler(workerData as Task);
parentPort?.on("message", async (request: unknown) => parentPort?.postMessage(await handle(request)));
