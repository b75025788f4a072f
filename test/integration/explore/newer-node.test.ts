/** Functions that only newer versions of Node have behave in a node as they do in a real process. */
// @module-tag node
import crypto from "node:crypto";
import fs from "node:fs";
import util from "node:util";
import { expect, it } from "vitest";
import { explore } from "../../../src/index.ts";

/** The results of `code` in all runs. */
async function resultsOf(code: () => unknown): Promise<readonly unknown[]> {
  const results = new Set<string>();
  await explore({
    // Cancelling clears the timer of `throttle`.
    accept: ["never-exercised 400 ms timer in newer-node.test.ts"],
    stores: { db: new Map() },
    nodes: {
      app: async ({ db }) => db.set("result", JSON.stringify(await code())),
      other: ({ db }) => db.set("other", 1),
    },
    atEnd: ({ db }) => void results.add(db.get("result")),
  });
  return Array.from(results, (text) => JSON.parse(text));
}

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

it.runIf(crypto.randomUUIDv7)("puts the virtual time into `randomUUIDv7`", async () => {
  const [[first, second]] = await resultsOf(() => [crypto.randomUUIDv7(), crypto.randomUUIDv7()]);
  expect(first).toMatch(/^[\da-f]{8}-[\da-f]{4}-7[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  expect(Number.parseInt(first.replace("-", "").slice(0, 12), 16)).toBe(Date.UTC(2030, 0, 1));
  expect(second).not.toBe(first);
});

/** Makes five calls, and returns for each the time at which it ran, or the code of its error. */
async function callTimes(
  limit: (fn: () => Promise<number>) => (() => Promise<number>) & { cancel(): void },
  cancels = false,
) {
  const start = Date.now();
  const limited = limit(async () => {
    const time = Date.now() - start;
    await sleep(10);
    return time;
  });
  const call = () => limited().catch(({ code }) => code);
  const calls = [call()];
  await sleep(600);
  calls.push(call(), call(), call(), call());
  if (cancels) limited.cancel();
  return Promise.all(calls);
}

it.runIf(util.throttle).each([
  [{}, [0, 600, 1000, 1000, 2000]],
  [{ strict: true }, [0, 600, 1000, 1600, 2000]],
  [{ concurrency: 1 }, [0, 600, 1000, 1010, 2000]],
  [{ overflow: "drop" }, [0, 600, "ERR_THROTTLED", "ERR_THROTTLED", "ERR_THROTTLED"]],
  [{ maxPending: 1 }, [0, 600, 1000, "ERR_THROTTLED", "ERR_THROTTLED"]],
])("runs `throttle` with %j on the virtual clock", async (options, times) => {
  expect(await resultsOf(() => callTimes((fn) => util.throttle(fn, 2, 1000, options)))).toEqual([times]);
});

it.runIf(util.throttle)("rejects the waiting calls of a cancelled `throttle`", async () => {
  const results = await resultsOf(() => callTimes((fn) => util.throttle(fn, 2, 1000), true));
  expect(results).toEqual([[0, 600, "ABORT_ERR", "ABORT_ERR", "ABORT_ERR"]]);
});

it.runIf(util.debounce)("runs `debounce` on the virtual clock, also if the process has used it before", async () => {
  await util.debounce(() => {}, 1)();
  expect(await resultsOf(() => callTimes((fn) => util.debounce(fn, 1000)))).toEqual([Array(5).fill(1600)]);
});

it.runIf(fs.glob)("finds the real files with `glob`", async () => {
  const pattern = "src/explore/runtime/f*/*.ts";
  const listings = async () => [
    await Array.fromAsync(fs.promises.glob(pattern)),
    await util.promisify(fs.glob)(pattern),
  ];
  const real = fs.globSync(pattern);
  expect(real).not.toEqual([]);
  expect(await resultsOf(listings)).toEqual([[real, real]]);
});
