/**
 * The events, errors and data that a client gets when an ordinary server restarts must be an outcome of `outage`, and those
 * of a broken connection an outcome of `fail`.
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { afterAll, describe, expect, it, vi } from "vitest";
import { endsOf } from "../../../unit/explore/outcomes.ts";
import { breaks, startProxy } from "./breaking-proxy.ts";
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
])("%s: %s", { tags: "slow" }, async (kind, name, expected) => {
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

const retries = clientFile("restarts/retries.cjs");

/** What a correct retry loop sees in each run. The search fails if the client hangs or throws. */
async function exploredRetries(kind: string, client: string, options: object): Promise<string[][]> {
  const { url, port } = stores[kind];
  const a = async ({ load }) => {
    const lines: string[] = [];
    await load(retries)[client](url, recorderOf(lines, port));
    return lines;
  };
  const ends = await endsOf({ stores: { store: stores[kind] }, nodes: { a }, ...options }, ({ a }) => a);
  return ends.map((text) => JSON.parse(text));
}

it.each([
  ["postgres", "pg"],
  ["postgres", "postgres"],
  ["redis", "ioredis"],
  ["redis", "nodeRedis"],
] as const)(
  "%s: `fail` gives %s the outcomes of real broken connections, and no others",
  { tags: "slow" },
  async (kind, client) => {
    const real = new Set<string>();
    const { url, port } = servers[kind];
    for (const how of [undefined, ...breaks]) {
      const proxy = how && (await startProxy(kind, port, how));
      const used = proxy?.port ?? port;
      const lines: string[] = [];
      await require(retries)[client](url.replace(`:${port}/`, `:${used}/`), recorderOf(lines, used));
      proxy?.close();
      if (proxy) expect(proxy.connections(), how).toBe(2);
      real.add(lines.join("\n"));
    }
    const explored = await exploredRetries(kind, client, { faults: { fail: 1 } });
    expect(explored.map((lines) => lines.join("\n")).sort()).toEqual([...real].sort());
  },
);

describe("57P03", () => {
  const { url, port, data, stop, start } = servers.postgres;
  const { script, withClient } = require(clientFile("scripts.js"));
  const config = { connectionString: url };

  /** Waits until the server turns a connection away with this message. */
  const rejection = (text: string) =>
    vi.waitFor(async () => {
      const lines: string[] = [];
      await script([], config).catch((error) => recorderOf(lines, port)("error", error));
      expect(lines[0]).toContain(text);
      return lines[0];
    }, 20_000);

  it("is what a server sends while it shuts down and while it starts", async () => {
    // The server's recovery waits for this command, and a smart shutdown for the open session.
    await script(["alter system set restore_command = 'while [ -f hold ]; do sleep 0.02; done; exit 1'"], config);
    const stopping = await withClient(() => {
      process.kill(Number.parseInt(readFileSync(`${data}/postmaster.pid`, "utf8"), 10), "SIGTERM");
      return rejection("shutting down");
    }, config);
    await stop();
    for (const name of ["hold", "recovery.signal"]) writeFileSync(`${data}/${name}`, "", { mode: 0o666 });
    const ready = start();
    const starting = await rejection("starting up").finally(() => rmSync(`${data}/hold`));
    await ready;

    const explored = await exploredRetries("postgres", "pg", { faults: { outage: 1 }, refusals: 2 });
    expect(explored).toContainEqual([stopping, "result 2"]);
    expect(explored).toContainEqual([expect.stringContaining("ECONNREFUSED"), starting, "result 2"]);
  });
});
