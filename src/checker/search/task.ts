/** The job that a worker thread is started with. */
import { unreachable } from "../../base/support/index.ts";
import { Helper, type SearchTask } from "./compiled/search-worker.ts";
import { type ChunkRequest, createExpanderHandler, type ExpanderTask } from "./disk/expander.ts";
import type { StartWorkerFor } from "./generic/worker.ts";
import { type CasesTask, createCaseHandler, createGraphHandler, type GraphTask } from "./liveness/index.ts";
import type { WalkRequest, WalkTask } from "./walks/messages.ts";
import { walkerFor } from "./walks/walk-runner.ts";

export type Task = SearchTask | ExpanderTask | GraphTask | CasesTask | WalkTask;

export type StartWorker = StartWorkerFor<Task>;

/**
 * Worker-side entry point. Sets up `task` and returns a handler that takes one request at a time and returns the
 * response, or a promise of it.
 */
export function createTaskHandler(task: Task): (request: unknown) => unknown {
  switch (task.kind) {
    case "search": {
      const helper = new Helper(task.assignment);
      return (request) => helper.serve(request as number);
    }
    case "expander": {
      const expand = createExpanderHandler(task);
      return (request) => expand(request as ChunkRequest);
    }
    case "graph": {
      const expand = createGraphHandler(task);
      return (request) => expand(request as Uint32Array);
    }
    case "cases": {
      const search = createCaseHandler(task);
      return (request) => search(request as Parameters<typeof search>[0]);
    }
    case "walks": {
      const walker = walkerFor(task.assignment);
      return (request) => walker.run(request as WalkRequest);
    }
    default:
      return unreachable(task);
  }
}
