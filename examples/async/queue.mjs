// p-queue: a queue with `concurrency: 1` is used to run two read-modify-write jobs one after the other.
import assert from "node:assert/strict";
import PQueue from "p-queue";

async function append(db, item) {
  const items = await db.get("items");
  await db.set("items", [...items, item]);
  return item;
}

/** Checks that the item of every job that succeeded is in the list. */
const jobs = (settings) => ({
  stores: { db: new Map([["items", []]]) },
  nodes: {
    async app({ db }) {
      const queue = new PQueue(settings);
      const results = await Promise.allSettled(["a", "b"].map((item) => queue.add(() => append(db, item))));
      return results.flatMap(({ value }) => value ?? []);
    },
  },
  atEnd({ db, app }) {
    for (const item of app) assert(db.get("items").includes(item), `job ${item} succeeded, but its item is lost`);
  },
});

/** Holds. */
export const noTimeout = jobs({ concurrency: 1 });

/** Fails: a job that has timed out keeps running beside the next one, and overwrites its result. */
export const timeout = {
  ...jobs({ concurrency: 1, timeout: 50 }),
  // Once, a timer may fire while a call is still pending.
  faults: { late: 1 },
};
