/**
 * Failures that were saved in the format `lockstep/explore/3` still replay, with each kind of step that it adds.
 * A build between 587ab68e and 39a60717 saved them.
 */
// @module-tag slow
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { afterAll, expect, it } from "vitest";
import { systemOf as redisSystemOf } from "../integration/explore/databases/redis-scripts.ts";
import { systemOf } from "../integration/explore/databases/scripts.ts";
import { startPostgres, startRedis } from "../integration/explore/databases/servers.ts";
import { counterexampleOf } from "../unit/explore/outcomes.ts";

const db = await startPostgres("create table item (id int)");
const cache = await startRedis();
afterAll(() => Promise.all([db.close(), cache.close()]));

const insert = ["insert into item select 1 where not exists (table item)"];
const lead = ({ script }) => script(["select pg_try_advisory_lock(1)", 1000]).catch(() => []);
const lock = ["set lock 1 nx px 1000"];

const systems = {
  pause: systemOf(db, [insert, insert], { atEnd: ({ db }) => db.item.length === 1 }),
  outage: systemOf(db, [lead, lead], { faults: { outage: 1 }, atEnd: ({ a, b }) => a[0] !== true || b[0] !== true }),
  expire: redisSystemOf(cache, [lock, lock], { faults: { late: 1 }, atEnd: ({ a, b }) => a[0] !== b[0] }),
  fetch: {
    nodes: {
      server: () => void createServer((_, response) => response.end("x".repeat(5000))).listen(80),
      client: () => fetch("http://server/").then((response) => response.text(), String),
    },
    faults: { fail: 1 },
  },
};

it.each(Object.keys(systems))("replays a failure with the step `%s`", async (name) => {
  const replay = JSON.parse(readFileSync(`test/compat/fixtures/39a60717/explore-format/${name}.json`, "utf8"));
  expect(replay.steps.join()).toContain(`${name} `);
  expect((await counterexampleOf({ ...systems[name], replay })).replay).toEqual(replay);
});
