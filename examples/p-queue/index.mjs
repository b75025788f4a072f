// Checks the unchanged class of the npm package p-queue against queue.spec.
import { setImmediate } from "node:timers/promises";
import PQueue from "p-queue";

export default {
  model: new URL("queue.spec", import.meta.url),
  runs: { Jobs: 8, Concurrency: 3, MaxPriority: 3 },
  system: {
    start: ({ Concurrency }) => ({
      queue: new PQueue({ concurrency: Concurrency }),
      // For each running job, the functions that end it.
      active: new Map(),
      results: new Map(),
    }),
    actions: {
      add({ queue, active, results }, { job, priority }) {
        const work = () => new Promise((resolve, reject) => active.set(job, { resolve, reject }));
        results.set(job, "Pending");
        // The job runs until `finish` ends it, so this must not wait for it.
        queue.add(work, { priority }).then(
          (value) => results.set(job, { Resolved: [value] }),
          (error) => results.set(job, { Rejected: [error.cause] }),
        );
      },
      async finish({ active, results }, { job, succeeds }) {
        const { resolve, reject } = active.get(job);
        active.delete(job);
        if (succeeds) resolve(job);
        else reject(new Error("the job failed", { cause: job }));
        // Let the queue's promise callbacks run.
        await setImmediate();
        return results.get(job);
      },
      pauseQueue: ({ queue }) => queue.pause(),
      startQueue: ({ queue }) => queue.start(),
      clear: ({ queue }) => queue.clear(),
    },
    shows: ({ queue, active }) => ({ size: queue.size, isPaused: queue.isPaused, active: [...active.keys()] }),
    uncompared: ["waiting"],
    answers: ["result"],
    // Their guards restrict the caller, and are not for the queue to enforce.
    assumeValid: ["add", "finish"],
  },
};
