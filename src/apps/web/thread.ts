/**
 * Entry point of a search thread. The first message sets up the task; each later message is a command, which gets one
 * reply.
 */
import { beginTask } from "../../checker/explore/index.ts";

self.onmessage = ({ data: task }) => {
  const carryOut = beginTask(task);
  self.onmessage = async ({ data: order }) => postMessage(await carryOut(order));
};
// Report these as errors. Otherwise the search would never hear of them and would wait forever.
self.onunhandledrejection = ({ reason }) => reportError(reason);
self.onmessageerror = () => reportError(new Error("cannot deserialize a message"));
