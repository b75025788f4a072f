/** Runs examples/bookings on a real PostgreSQL, where a table lock forces the interleaving. Its README's test samples timings. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { lockstep, type RunningServer } from "lockstep";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import unlocked from "../../../examples/bookings/index.mjs";
import locked from "../../../examples/bookings/locked.mjs";
import { expectNoLeftovers } from "./leftovers.ts";

const { Client } = createRequire(resolve("test/clients/package.json"))("pg");
const saved = (...replay: string[]) => ({ replayFormat: "lockstep/calls/2", replay: [...replay, "1 times"] });

afterEach(() => vi.unstubAllEnvs());

/** Books the last seat twice. Both requests may read, but neither may insert until both wait for a lock. */
function bookTogether({ system, ...example }: typeof unlocked) {
  let host: string;
  onTestFinished(() => expect(existsSync(host)).toBe(false));
  const lock = async ({ folder }: RunningServer) => {
    host = /host=(\S+)/.exec(readFileSync(join(folder, "dsn"), "utf8"))![1]!;
    const database = new Client({ host, port: 5432, user: "postgres", database: "postgres" });
    await database.connect();
    await database.query("BEGIN; LOCK TABLE bookings IN SHARE MODE");
    const waiting = async () => (await database.query("SELECT FROM pg_locks WHERE NOT granted")).rowCount;
    const bothWait = vi.waitFor(async () => expect(await waiting()).toBe(2), { timeout: 20_000, interval: 5 });
    return { released: bothWait.finally(() => database.end()) };
  };
  let held: ReturnType<typeof lock> | undefined;
  const book = async (service: RunningServer, args: object): Promise<number> => {
    held ??= lock(service);
    const { released } = await held;
    return (await Promise.all([system.actions.book(service, args), released]))[0];
  };
  const forced = { ...example, system: { ...system, actions: { ...system.actions, book } } };
  return lockstep(forced, {}, saved('book {"guest":1}', '+0ms book {"guest":2}'));
}

it("finds that two guests get the last seat", async () => {
  await expect(bookTogether(unlocked)).rejects.toThrow(
    /no order of book\(1\) and book\(2\).*b would answer 202, not 201.*a would answer 202, not 201/s,
  );
});

it("passes the same interleaving with the lock", async () => {
  expect((await bookTogether(locked)).system).toMatchObject({ overlaps: { total: 1 } });
});

it("passes without `overlap`, so the race is its only bug", { tags: "slow" }, async () => {
  const { system, ...example } = unlocked;
  const sequential = { ...example, system: { ...system, overlap: false, randomCalls: 0 } };
  expect((await lockstep(sequential)).system).toMatchObject({ tours: { untried: 0 } });
});

it.each(["SIGINT", "SIGKILL"] as const)("leaves nothing behind after %s", { tags: "slow" }, (signal) =>
  expectNoLeftovers("examples/bookings/locked.mjs", /\/tmp\/bookings-\w+/, signal),
);

it("says what to install if Python lacks psycopg2", async () => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-python-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "psycopg2.py"), "raise ImportError");
  vi.stubEnv("PYTHONPATH", folder);
  await expect(lockstep(unlocked)).rejects.toThrow(/apt-get\s+install\s+python3-psycopg2/);
});
