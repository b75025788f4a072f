/** The searches of one call of `explore` share a working copy and the files that they have read. Nothing else may carry over. */
import { hash } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { serverOf } from "../../../../src/explore/databases/index.ts";
import { explore } from "../../../../src/index.ts";
import { script } from "../../../clients/scripts.js";
import { endsOf, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { outcomesOf as redisOutcomesOf } from "./redis-scripts.ts";
import { outcomesOf, scriptsFile, systemOf } from "./scripts.ts";
import { startPostgres, startRedis } from "./servers.ts";

const setup = `create table t (id serial primary key, n int); insert into t (n) values (1), (2);
  create table empty (n int); create type mood as enum ('ok'); create role app; create role other; alter type mood owner to app`;
// The stores share a server, because the roles come later. Without `exact`, `ctid` would restart a search in a new copy.
const db = await startPostgres(undefined, { exact: true });
const neighbour = await startPostgres();
await script([setup], { connectionString: db.url });
const { thread } = serverOf(db)!;
const copyId = "select 'copy ' || oid from pg_database where datname = current_database()";

afterEach(() => void vi.restoreAllMocks());

/** Reads whatever an earlier search could have left behind. */
const probe = [
  copyId,
  "insert into t (n) values (9) returning id, ctid::text, random(), now()::text, txid_current()",
  "insert into empty values (9) returning ctid::text",
  "select current_setting('app.tenant', true), current_setting('timezone'), current_setting('work_mem')",
  "select count(*) from pg_prepared_statements union all select count(*) from pg_listening_channels()",
  "select pg_try_advisory_lock(1), enum_range(null::mood)::text, to_regclass('extra')::text",
  "select typowner::regrole::text from pg_type where typname = 'mood'",
  "select reltuples, relpages from pg_class where relname in ('t', 'empty') order by relname",
];

async function probed() {
  const [{ a, db: tables }] = await outcomesOf(db, [probe]);
  return { copy: a[0], seen: [a.slice(1), tables] };
}

const search =
  (...scripts) =>
  (options = {}) =>
    outcomeOf(systemOf(db, scripts, options));
const inBlock = (sql) => search([`do $$ begin ${sql}; end $$`]);
const waiters = search(
  ["begin", "update t set n = 5", 9],
  [1, "update t set n = 6"],
  [2, "insert into empty values (1)"],
);

/** Probes before and after `act`. Without `release`, several calls of `explore` are like the searches of one. */
async function around(act) {
  const call = thread.call.bind(thread);
  const spy = vi.spyOn(thread, "call").mockImplementation(async (name, ...given) => {
    if (name !== "release") return call(name, ...given);
  });
  const before = await probed();
  await act();
  spy.mockRestore();
  return [before, await probed()];
}

it.each([
  [
    "writes",
    true,
    search(["insert into t (n) values (3)", "delete from t where n = 1", "insert into empty values (1)"]),
  ],
  ["a rollback", true, search(["begin", "insert into t (n) values (3)", "insert into empty values (1)", "rollback"])],
  ["random values and ids", true, search(["select random(), clock_timestamp(), txid_current(), nextval('t_id_seq')"])],
  ["a later clock", true, () => search(["insert into empty values (1)"])({ now: "2030-01-01T09:00Z" })],
  [
    "session state",
    true,
    search(["set work_mem = '9MB'", "prepare p as select 1", "listen c", "select pg_advisory_lock(1)"]),
  ],
  ["a custom setting", true, search(["select set_config('app.tenant', 'a', true)"])],
  ["a violation with blocked requests", true, () => waiters({ always: ({ db }) => db.empty.length === 0 })],
  ["DDL", false, search(["create table extra ()"])],
  ["a sequence that is set", false, search(["select setval('t_id_seq', 211, false)"])],
  ["ANALYZE in a block", false, inBlock("analyze t")],
  ["ANALYZE of an empty table in a block", false, inBlock("analyze empty")],
  ["REASSIGN OWNED", false, search(["reassign owned by app to other"])],
  ["a write to the catalog", false, search(["update pg_enum set enumlabel = 'bad'"])],
  ["a refused request", false, search(["insert into empty values (1); commit; select pg_sleep(1)"])],
])("after %s, a search sees what it would in a new copy (kept: %s)", { tags: "slow" }, async (_, isKept, act) => {
  const [fresh, after] = await around(act);
  expect([after.seen, after.copy === fresh.copy]).toEqual([fresh.seen, isKept]);
});

it.each([
  ["insert into t (n) values (7)", db],
  ["alter role postgres set timezone = 'Asia/Tokyo'", neighbour],
  [`alter database ${db.database} set work_mem = '7MB'`, neighbour],
])(
  "sees the change %# from outside, also if it is made through another store",
  { tags: "slow" },
  async (sql, store) => {
    const [before, after] = await around(() => script([sql], { connectionString: store.url }));
    expect(after.seen).not.toEqual(before.seen);
    expect(after.seen).toEqual((await probed()).seen);
  },
);

it("makes one copy for all searches of `operations`, and leaves none", { tags: "slow" }, async () => {
  const steps = vi.spyOn(thread, "callSync");
  const calls = vi.spyOn(thread, "call");
  const add =
    (n) =>
    async ({ load }) =>
      void (await load(scriptsFile).script([copyId, `insert into empty values (${n})`]));
  const own = await startPostgres("create table empty (n int)");
  await explore({ stores: { own }, env: { DATABASE_URL: own.url }, operations: { one: add(1), two: add(2) } });
  expect(calls.mock.calls.filter(([name]) => name === "begin").length).toBeGreaterThan(3);
  expect(new Set(JSON.stringify(steps.mock.results).match(/copy \d+/g)).size).toBe(1);
  const copies = "select datname from pg_database where datname ~ '_search$'";
  expect(await script([copies], { connectionString: own.url })).toEqual([]);
});

it("forgets the scripts and keys of Redis between searches", async () => {
  const cache = await startRedis();
  const lines = [`EVALSHA ${hash("sha1", "return(1)")} 0`, "SCRIPT LOAD return(1)", "INCR n"];
  const first = await redisOutcomesOf(cache, [lines]);
  expect(JSON.stringify(first)).toContain("NOSCRIPT");
  expect(await redisOutcomesOf(cache, [lines])).toEqual(first);
});

it("finds and reads files again in the next call", async () => {
  const folder = mkdtempSync(join(tmpdir(), "files-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name, text) => writeFileSync(join(folder, name), text);
  const nodes = { a: async ({ load }) => (await load(join(folder, "main.cjs"))).read() };
  const results = () => endsOf({ nodes }, ({ a }) => a);
  write("main.cjs", "exports.read = () => { try { return require('./extra.cjs'); } catch { return 0; } };");
  expect(await results()).toEqual(["0"]);
  for (const value of ["1", "2"]) {
    write("extra.cjs", `module.exports = ${value};`);
    expect(await results()).toEqual([value]);
  }
});
