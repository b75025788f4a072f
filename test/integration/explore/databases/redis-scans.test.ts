/** `SCAN` and its relatives return pages, with the guarantees of a real server. */
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { slowIf } from "../../../tiers.ts";
import { counterexampleOf, endsOf, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { outcomesOf } from "./redis-scripts.ts";
import { clientFile, startRedis } from "./servers.ts";

const namesOf = (prefix: string, length: number) => Array.from({ length }, (_, at) => `${prefix}${at}`);
const items = namesOf("item:", 25).sort();
const setup = items.map((item) => `SET ${item} 1\nSADD set ${item}\nHSET hash ${item} 1\nZADD zset 1 ${item}`);
const cache = await startRedis(setup.join("\n"));
afterAll(() => cache.close());

const nodeOf =
  (work, file = "scans") =>
  async ({ load }) =>
    work(await load(clientFile(`redis/${file}.js`)));
const systemOf = (nodes, store = cache) => ({ stores: { cache: store }, env: { REDIS_URL: store.url }, nodes });
const resultsOf = async (system) => (await endsOf(system, ({ a }) => a)).map((text) => JSON.parse(text));

describe.each([
  [["scan"], "del"],
  [["sscan", "set"], "srem"],
  [["hscan", "hash"], "hdel"],
  [["zscan", "zset"], "zrem"],
])("%j", (scan, remove) => {
  const tags = slowIf(scan.length > 1);

  test("code that reads only the first page fails, and its failure replays", tags, async () => {
    const a = nodeOf(({ firstPage }) => firstPage(...scan));
    const system = { ...systemOf({ a }), atEnd: ({ a }) => a.length === items.length };
    const { replay, steps } = await counterexampleOf(system);
    expect(replay.format).toBe("lockstep/explore/5");
    expect((await counterexampleOf({ ...system, replay })).steps).toEqual(steps);
  });

  test(
    "a loop gets each item once: alone, in MULTI, in a script, as a stream, and if it deletes them",
    tags,
    async () => {
      const a = nodeOf(async ({ complete, drain }) => {
        const results = [];
        for (const way of Object.values(complete)) results.push(await way(...scan));
        return [...results, await drain(remove, ...scan)].map((names) => names.sort());
      });
      expect(await resultsOf(systemOf({ a }))).toEqual([Array(5).fill(items)]);
    },
  );
});

test("a failure with an unread page ends with the line that makes scans whole, and replays as it was saved", async () => {
  const whole = await startRedis(setup.join("\n"), { scans: "whole" });
  onTestFinished(() => whole.close());
  const a = nodeOf(({ firstPage }) => firstPage("sscan", "set"));
  const expecting = (length, store, replay?) =>
    outcomeOf({ ...systemOf({ a }, store), atEnd: ({ a }) => a.length === length, replay });
  const paged = await expecting(25, cache);
  expect(paged.remarks.at(-1)).toMatchObject({
    message: expect.stringContaining('until its cursor is "0"'),
    accept: 'scans: "whole",',
  });
  expect((await expecting(25, whole)).verdict).toBe("holds");
  expect((await expecting(25, whole, paged.counterexample.replay)).verdict).toBe("violated");
  const { counterexample, remarks } = await expecting(10, whole);
  expect([counterexample.replay.wholeScans, remarks]).toEqual([["cache"], []]);
  expect((await expecting(10, cache, counterexample.replay)).counterexample.replay).toEqual(counterexample.replay);
});

test("a failure after complete scans has no advice on them", async () => {
  const a = nodeOf(async ({ complete }) => {
    for (const way of Object.values(complete)) await way("sscan", "set");
  });
  expect(await outcomeOf({ ...systemOf({ a }), atEnd: () => false })).toMatchObject({
    verdict: "violated",
    remarks: [],
  });
});

test("MATCH and TYPE filter a page after COUNT, and leave its cursor", async () => {
  const lines = ["", " MATCH none", " TYPE stream", " COUNT 27", " COUNT 28"].map((options) => `SCAN 0${options}`);
  const [{ a }] = await outcomesOf(cache, [lines]);
  const [cursors, lengths] = [2, 3].map((line) => a.map((reply) => reply.split("\r\n")[line]));
  expect(lengths).toEqual(["*10", "*0", "*0", "*27", "*28"]);
  expect(cursors.map((cursor) => cursor === cursors[0])).toEqual([true, true, true, false, false]);
  expect(cursors.map((cursor) => cursor === "0")).toEqual([false, false, false, false, true]);
});

test("others run between the pages, and hide no item that stays", { tags: "slow" }, async () => {
  const [removed, added] = [items.slice(0, 12), namesOf("item:new", 12)];
  const nodes = {
    a: nodeOf(async ({ complete }) => (await complete.loop("sscan", "set")).sort()),
    b: nodeOf(({ client }) => client.multi().srem("set", removed).sadd("set", added).exec(), "ioredis"),
  };
  const results = await resultsOf(systemOf(nodes));
  // The change comes before one of three pages, or after them.
  expect(results).toHaveLength(4);
  for (const names of results) expect(names.filter((name) => items.slice(12).includes(name))).toEqual(items.slice(12));
  expect(await resultsOf({ ...systemOf(nodes), reduce: false })).toEqual(results);
});

test.each(["2", "3"])("the iterators of node-redis get every item in RESP%s", { tags: "slow" }, async (RESP) => {
  const a = nodeOf(async ({ client }) => {
    const scans = [
      client.scanIterator({ MATCH: "item:*" }),
      client.sScanIterator("set"),
      client.hScanIterator("hash"),
      client.zScanIterator("zset"),
    ];
    const results = [];
    for (const scan of scans) {
      const names = [];
      for await (const page of scan) names.push(...page.map((item) => item.field ?? item.value ?? item));
      results.push(names.sort());
    }
    return results;
  }, "redis");
  expect(await resultsOf({ ...systemOf({ a }), env: { REDIS_URL: cache.url, RESP } })).toEqual([Array(4).fill(items)]);
});

test("BullMQ reads several pages", { tags: "slow" }, async () => {
  const jobs = namesOf("bull:other:", 220).join(" ");
  const orphans = namesOf("bull:mail:", 12).map((key) => `HSET ${key} name x`);
  const store = await startRedis([`SADD bull:mail:parent:dependencies ${jobs}`, ...orphans].join("\n"));
  onTestFinished(() => store.close());
  const a = nodeOf(({ readPages }) => readPages(), "bullmq");
  // The parent is an orphan too.
  expect(await resultsOf(systemOf({ a }, store))).toEqual([[150, 13]]);
});

test("`operations` finds that a scan is not a snapshot, and replays that", { tags: "slow" }, async () => {
  const operations = {
    list: nodeOf(({ tally }) => tally("sscan", "set")),
    clear: nodeOf(({ client }) => client.del("set"), "ioredis"),
  };
  const system = { ...systemOf({}), operations, case: ["list", "clear"] };
  const [found] = (await outcomeOf(system)).operations.cases;
  const { replay } = found.outcome.counterexample;
  expect(found.race.differences[0].path).toBe("cache.total");
  expect((await outcomeOf({ ...system, case: undefined, replay })).operations.cases[0].race).toEqual(found.race);
});
