// async-mutex: three concurrent requests each add one to a counter in a database.
import assert from "node:assert/strict";
import { Mutex, withTimeout } from "async-mutex";

async function increment(db) {
  const count = await db.get("count");
  await db.set("count", count + 1);
}

/** Runs three requests at once, and checks that the counter equals the number of those that succeeded. */
const counter = (createHandler) => ({
  stores: { db: new Map([["count", 0]]) },
  nodes: {
    async app({ db }) {
      const handle = createHandler(db);
      const results = await Promise.allSettled([handle(), handle(), handle()]);
      return results.filter(({ status }) => status === "fulfilled").length;
    },
  },
  atEnd: ({ db, app }) => {
    assert(db.get("count") === app, `${app} requests succeeded, but the count is ${db.get("count")}`);
  },
});

/** Fails: two requests read the same value. */
export const noMutex = counter((db) => () => increment(db));

/** Holds. */
export const mutex = counter((db) => {
  const lock = new Mutex();
  return () => lock.runExclusive(() => increment(db));
});

/** Holds: a request that times out while it waits never runs, and does not keep the lock. */
export const mutexWithTimeout = {
  ...counter((db) => {
    const lock = withTimeout(new Mutex(), 50);
    return () => lock.runExclusive(() => increment(db));
  }),
  faults: { late: 2 },
};
