/** Runs workers on the test's thread, where their timing can be chosen and their allocations failed. */

import { vi } from "vitest";
import { Mailbox } from "../../../../src/checker/search/compiled/mailbox.ts";
import { createTaskHandler, type StartWorker } from "../../../../src/checker/search/index.ts";

/**
 * A search's helpers get a turn whenever one is woken or awaited, and each takes it if `isScheduled` says so. The caller
 * must restore all mocks.
 */
export function workersOnThisThread(isScheduled = () => true): StartWorker {
  const helpers = new Set<ReturnType<typeof createTaskHandler>>();
  const giveTurn = () => {
    for (const serve of helpers) if (isScheduled()) serve(0);
  };
  vi.spyOn(Mailbox.prototype, "wake").mockImplementation(giveTurn);
  vi.spyOn(Mailbox.prototype, "awaitFinish").mockImplementation(function (this: Mailbox, slice) {
    giveTurn();
    return this.get("finished") > slice;
  });
  return (task) => {
    let handle: ReturnType<typeof createTaskHandler>;
    let report: (response: never) => void;
    let end: (reason: string) => void;
    const answer = async (request: unknown) => {
      handle ??= createTaskHandler(task);
      return (task.kind === "search" ? void helpers.add(handle) : await handle(request)) as never;
    };
    return {
      send: (request) => void answer(request).then(report, (error) => end(error.message)),
      onReport(handler) {
        report = handler;
      },
      onEnd(handler) {
        end = handler;
      },
      end: async () => void helpers.delete(handle),
    };
  };
}
