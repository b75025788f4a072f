/**
 * Entry point of a search thread. The first message sets up the task; each later message is a command, which gets one
 * reply.
 */
import { createTaskHandler } from "../../checker/search/index.ts";

self.onmessage = ({ data: task }) => {
  const execute = createTaskHandler(task);
  self.onmessage = async ({ data: command }) => postMessage(await execute(command));
};
// Report these as errors. Otherwise the search would never hear of them and would wait forever.
self.onunhandledrejection = ({ reason }) => reportError(reason);
self.onmessageerror = () => reportError(new Error("cannot deserialize a message"));
