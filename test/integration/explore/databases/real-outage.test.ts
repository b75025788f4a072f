/** The events, errors and data that a client gets when an ordinary server restarts must be an outcome of `outage`. */
import { createRequire } from "node:module";
import { afterAll, expect, it } from "vitest";
import { endsOf } from "../../../unit/explore/outcomes.ts";
import { startRestartable } from "./restartable-servers.ts";
import { clientFile, startPostgres, startRedis } from "./servers.ts";

const require = createRequire(import.meta.url);
const schema = "create table item (id int primary key)";
const stores = { postgres: await startPostgres(schema), redis: await startRedis() };
const servers = { postgres: await startRestartable("postgres"), redis: await startRestartable("redis") };
afterAll(() => Promise.all([...Object.values(stores), ...Object.values(servers)].map((one) => one.close())));
await require(clientFile("scripts.js")).script([schema], { connectionString: servers.postgres.url });

/** Leaves out the port, and repetitions, whose number depends on how long the server takes to start. */
const recorderOf = (lines: string[], port: number) => (what: string, value) => {
  const fields = ["name", "message", "code", "severity", "syscall", "address", "port"];
  const line = `${what} ${JSON.stringify(value, value?.message ? fields : null) ?? ""}`.replaceAll(`${port}`, "PORT");
  if (!lines.includes(line)) lines.push(line);
};

it.each([
  ["postgres", "idleTransaction", /57P01.*not queryable.*ECONNREFUSED.*\[\{"id":1\}\]/],
  ["postgres", "runningQuery", /query.*57P01.*terminated unexpectedly/],
  ["postgres", "idlePool", /57P01.*ECONNREFUSED.*one/],
  ["redis", "ioredis", /close.*ECONNREFUSED.*GET "1".*NOSCRIPT/],
  ["redis", "nodeRedis", /BLPOP.*closed unexpectedly.*GET "1".*NOSCRIPT/],
])("%s: %s", async (kind, name, expected) => {
  const file = clientFile(kind === "redis" ? "restarts/redis.cjs" : "restarts/pg.js");
  const real: string[] = [];
  const slowQuery = "do $$ begin raise notice 'begun'; perform pg_sleep(600); end $$";
  await require(file)[name]({ ...servers[kind], slowQuery }, recorderOf(real, servers[kind].port));
  expect(real.join()).toMatch(expected);

  const { url, port } = stores[kind];
  const a = ({ load }) => {
    const lines: string[] = [];
    const seen = recorderOf(lines, port);
    load(file)
      [name]({ url, stop() {}, start() {}, slowQuery: "select 1" }, seen)
      .catch((error) => seen("fails", error));
    return lines;
  };
  const system = { stores: { store: stores[kind] }, nodes: { a }, faults: { outage: 1 }, refusals: 1 };
  expect((await endsOf(system, ({ a }) => a)).map((text) => JSON.parse(text))).toContainEqual(real);
});
