/** A thread of a search: its first message says what to do; then orders come and reports go. */
import { beginTask } from "../../checker/explore/index.ts";

self.onmessage = ({ data: task }) => {
  const carryOut = beginTask(task);
  self.onmessage = async ({ data: order }) => postMessage(await carryOut(order));
};
// Of neither would the search hear, and wait for ever.
self.onunhandledrejection = ({ reason }) => reportError(reason);
self.onmessageerror = () => reportError(new Error("a message could not be read"));
