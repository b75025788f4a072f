/** The entry point of a worker thread. `workerData` selects the task; requests and responses are messages. */
import { parentPort, workerData } from "node:worker_threads";
import { beginTask, type Task } from "../checker/explore/index.ts";

const carryOut = beginTask(workerData as Task);
parentPort?.on("message", async (order: unknown) => parentPort?.postMessage(await carryOut(order)));
