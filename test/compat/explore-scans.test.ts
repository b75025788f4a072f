/**
 * A saved failure replays with the scans that it had: one page in 0.7.0, and several since the format `lockstep/explore/5`.
 * Each fixture has a lost update of a total, after scans of 25 items.
 */
import { readFileSync } from "node:fs";
import { afterAll, expect, it } from "vitest";
import { clientFile, startRedis } from "../integration/explore/databases/servers.ts";
import { counterexampleOf, outcomeOf } from "../unit/explore/outcomes.ts";
import { fixtures } from "./fixtures.ts";

const items = Array.from({ length: 25 }, (_, at) => `item:${at}`);
const cache = await startRedis(items.map((item) => `HSET hash ${item} 1\nZADD zset 1 ${item}`).join("\n"));
afterAll(() => cache.close());

const file = clientFile("redis/scans.js");
const nodes = {
  a: async ({ load }) => (await load(file)).tally("hscan", "hash"),
  b: async ({ load }) => (await load(file)).tally("zscan", "zset"),
};
const system = { stores: { cache }, env: { REDIS_URL: cache.url } };
const savedBy = (release: string, name: string) =>
  JSON.parse(readFileSync(`${fixtures}/${release}/explore-scans/${name}.json`, "utf8"));

it.each([
  ["a2a68938", "lockstep/explore/2"],
  ["e171ace1c", "lockstep/explore/5"],
])("replays a failure of %s in %s", async (release, format) => {
  const replay = savedBy(release, "nodes");
  const found = await counterexampleOf({ ...system, nodes, atEnd: ({ cache }) => cache.total === "50", replay });
  expect(found.replay).toEqual({ ...replay, format });
});

it("gives the serial runs of `operations` the scans of the saved failure", { tags: "slow" }, async () => {
  const replay = savedBy("a2a68938", "operations");
  const count = async ({ load }) => {
    const [{ firstPage }, { client }] = [await load(file), await load(clientFile("redis/ioredis.js"))];
    const { length } = await firstPage("hscan", "hash");
    await client.set("total", Number(await client.get("total")) + length);
  };
  const [{ race, outcome }] = (await outcomeOf({ ...system, operations: { count }, replay })).operations.cases;
  expect(outcome.counterexample.replay).toEqual(replay);
  expect(race.differences).toMatchObject([{ path: "cache.total", actual: '"25"', serial: '"50"' }]);
});
