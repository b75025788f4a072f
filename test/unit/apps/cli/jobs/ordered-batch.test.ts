/** Tests the order of events between a batch and the command that waits for one of its jobs. */
import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { OrderedBatch } from "../../../../../src/apps/cli/jobs/ordered-batch.ts";
import type { JobOutcome } from "../../../../../src/queue/job-queue.ts";

/** Takes the only job of a batch, which delivers `outcomes` and ends while the command makes its nth pause. */
function takeWhenEndingIn(nthPause: number, outcomes: readonly JobOutcome[]) {
  let end = () => {};
  const ended = new Promise<void>((resolve) => {
    end = resolve;
  });
  const queue = {
    submit({ jobs }) {
      Array.from(jobs);
      async function* deliver() {
        await ended;
        yield* outcomes;
      }
      return { [Symbol.asyncIterator]: deliver, cancel() {}, cancelAfter() {} };
    },
  };
  let pauses = 0;
  const watch = {
    show() {},
    async pauseOrThrow() {
      if (++pauses === nthPause) end();
      await setImmediate();
    },
  };
  const batch = new OrderedBatch(queue, { shared: {}, jobs: [["only", {}]] });
  return batch.take("only", "Counter", watch, (result) => result);
}

it.each([1, 2])("returns a last result that arrives during pause %i", async (nthPause) => {
  expect(await takeWhenEndingIn(nthPause, [{ index: 0, result: "holds" }])).toBe("holds");
});

it("reports a batch that ends without the job's result", async () => {
  await expect(takeWhenEndingIn(2, [])).rejects.toThrow("the job for Counter ended without a result");
});
