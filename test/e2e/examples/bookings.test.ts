/** Runs examples/bookings on a real PostgreSQL, where a table lock forces the interleaving. Its README's test samples timings. */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { lockstep } from "lockstep";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { definitionOf } from "../../../examples/bookings/index.mjs";
import { Service } from "../../../examples/bookings/service.mjs";
import { expectNoLeftovers } from "./leftovers.ts";

const { Client } = createRequire(resolve("test/clients/package.json"))("pg");
const saved = (...replay: string[]) => ({ replayFormat: "lockstep/calls/2", replay: [...replay, "1 times"] });

afterEach(() => vi.unstubAllEnvs());

/** Books the last seat twice. Both requests may read, but neither may insert until both wait for a lock. */
async function bookTogether(service: Service) {
  await service.start();
  const host = /host=(\S+)/.exec(service.address.dsn)![1]!;
  const database = new Client({ host, port: 5432, user: "postgres", database: "postgres" });
  onTestFinished(async () => {
    await database.end();
    await service.close();
    expect(existsSync(host)).toBe(false);
  });
  await database.connect();
  const { system, ...example } = definitionOf(service);
  let released: Promise<unknown> | undefined;
  const release = async (): Promise<void> => {
    const waiting = async () => (await database.query("SELECT FROM pg_locks WHERE NOT granted")).rowCount;
    await vi.waitFor(async () => expect(await waiting()).toBe(2), { timeout: 20_000, interval: 5 });
    await database.query("COMMIT");
  };
  const start = async (parameters: object): Promise<Service> => {
    await system.start(parameters);
    await database.query("BEGIN; LOCK TABLE bookings IN SHARE MODE");
    return service;
  };
  const book = async (...args: [Service, object]): Promise<number> => {
    released ??= release();
    return (await Promise.all([system.actions.book(...args), released]))[0];
  };
  const forced = { ...example, system: { ...system, start, actions: { ...system.actions, book } } };
  return lockstep(forced, {}, saved('book {"guest":1}', '+0ms book {"guest":2}'));
}

it("finds that two guests get the last seat", async () => {
  await expect(bookTogether(new Service())).rejects.toThrow(
    /no order of book\(1\) and book\(2\).*b would answer 202, not 201.*a would answer 202, not 201/s,
  );
});

it("passes the same interleaving with the lock", async () => {
  expect((await bookTogether(new Service("--lock"))).system).toMatchObject({ overlaps: { total: 1 } });
});

it("passes without `overlap`, so the race is its only bug", { tags: "slow" }, async () => {
  const service = new Service();
  onTestFinished(() => service.close());
  const { system, ...example } = definitionOf(service);
  const sequential = { ...example, system: { ...system, overlap: false, randomCalls: 0 } };
  expect((await lockstep(sequential)).system).toMatchObject({ tours: { untried: 0 } });
});

it.each(["SIGINT", "SIGKILL"] as const)("leaves nothing behind after %s", { tags: "slow" }, (signal) =>
  expectNoLeftovers("examples/bookings/locked.mjs", /\/tmp\/bookings-\w+/, signal),
);

it("says what to install if Python lacks psycopg2", async () => {
  // Python does not start with this home.
  vi.stubEnv("PYTHONHOME", resolve("examples/bookings"));
  await expect(lockstep(definitionOf(new Service()))).rejects.toThrow(/apt-get\s+install\s+python3-psycopg2/);
});
