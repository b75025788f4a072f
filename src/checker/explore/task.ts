/** The job that a worker thread is started with. */
import { unreachable } from "../../base/source/index.ts";
import type { ExpandRequest, SearchTask } from "./compiled/parallel-expander.ts";
import { createSearchHandler } from "./compiled/search-worker.ts";
import { beginCases, beginExpanding, type CasesTask, type GraphTask } from "./liveness/index.ts";
import type { StartWorkerFor } from "./search/worker.ts";
import { Walker, type WalkOrder, type WalkTask } from "./simulation/walker.ts";

export type Task = SearchTask | GraphTask | CasesTask | WalkTask;

export type StartWorker = StartWorkerFor<Task>;

/**
 * Worker-side entry point. Sets up `task` and returns a handler that takes one request at a time and returns the
 * response, or a promise of it.
 */
export function beginTask(task: Task): (order: unknown) => unknown {
  switch (task.kind) {
    case "search": {
      const carryOut = createSearchHandler(task.assignment);
      return (order) => carryOut(order as ExpandRequest);
    }
    case "graph": {
      const expand = beginExpanding(task);
      return (order) => expand(order as Uint32Array);
    }
    case "cases": {
      const search = beginCases(task);
      return (order) => search(order as Parameters<typeof search>[0]);
    }
    case "walks": {
      const walker = new Walker(task.assignment);
      return (order) => walker.take(order as WalkOrder);
    }
    default:
      return unreachable(task);
  }
}
