/** What the search decides on PostgreSQL, what follows the virtual clock, and what it refuses. */
import { describe, expect, it } from "vitest";
import { explore } from "../../../../src/index.ts";
import { counterexampleOf, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { outcomesOf, systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const db = await startPostgres(`
  create extension pgcrypto;
  create extension "uuid-ossp";
  create table account (id int primary key, balance int);
  insert into account values (1, 100), (2, 100);
  create table paid (id text primary key, account int references account);
  create table event (id serial, token uuid default uuid_generate_v4(), at timestamptz default current_timestamp(3));
  create function today() returns text language plpgsql as $$ begin return CURRENT_DATE; end $$;
  create function nap() returns void language sql as 'select pg_sleep(1)'`);

const debit = (id) => `update account set balance = balance - 10 where id = ${id}`;
const resultsOf = async (scripts, options?) =>
  [
    ...new Set((await outcomesOf(db, scripts, options)).map(({ db: _, ...nodes }) => Object.values(nodes).join(" | "))),
  ].sort();
const reportOf = (options) =>
  explore(options).then(
    () => "holds",
    (error) => error.message,
  );

describe("locks", () => {
  it("go to either waiter", { tags: "slow" }, async () => {
    const insert = "insert into paid values ('k')";
    expect(
      await resultsOf([
        ["begin", insert, 30, "rollback"],
        [10, insert],
        [20, insert],
      ]),
    ).toEqual([" |  | 23505", " | 23505 | "]);
  });

  it("make either member of a deadlock its victim, and the trace says who waits for whom", {
    tags: "slow",
  }, async () => {
    const scripts = [
      ["begin", debit(1), debit(2), "commit"],
      ["begin", debit(2), debit(1), "commit"],
    ];
    expect(await resultsOf(scripts)).toEqual([" | ", " | 40P01", "40P01 | "]);
    const report = await reportOf(systemOf(db, scripts, { atEnd: ({ a }) => a.length === 0 }));
    for (const text of ["waits for a", "waits for b", "deadlock detected", "ROLLBACK"]) expect(report).toContain(text);
  });

  it("stay held after a crash, until the server notices it", async () => {
    const script = ["select pg_try_advisory_lock(1)", 10];
    expect(await resultsOf([script], { faults: { crash: 1 } })).toEqual(["false", "true"]);
  });

  it("name the holder if a node waits forever", async () => {
    const forgetsCommit = async ({ createPool }) =>
      void (await (await createPool().connect()).query(`begin; ${debit(1)}`));
    const { violation } = await counterexampleOf(systemOf(db, [forgetsCommit, [debit(1)]]));
    expect(violation.message).toBe(`b waits for \`${debit(1)}\`, which needs a lock that a holds`);
  });

  it("on a whole table hide no commit from conditions", { tags: "slow" }, async () => {
    const script = (id) => ["begin; lock table account", `${debit(1)}; insert into paid values ('${id}')`, "commit"];
    const always = ({ db }) => expect(db.account[0].balance).toBe(100 - 10 * db.paid.length);
    await explore(systemOf(db, [script("a"), script("b")], { always }));
  });

  it.each([
    ["55P03", [5, "set lock_timeout = '2s'", debit(1)], {}],
    ["55P03", [5, `begin; set local lock_timeout to 2000; ${debit(1)}`, "rollback"], {}],
    ["57014", [5, debit(1)], { statement_timeout: 2000 }],
  ])("time out in virtual time, with %s", { tags: "slow" }, async (code, lines, config) => {
    const waiter = async ({ script }) => [await script(lines, config), performance.now()];
    expect(await resultsOf([["begin", debit(1), 60_000, "commit"], waiter])).toEqual([` | ${code},2005`]);
  });
});

describe("faults", { tags: "slow" }, () => {
  const paysOnce = ({ db }) => db.account[0].balance === 90;

  it("lose the answer to a COMMIT, and the failure replays", async () => {
    const options = systemOf(db, [({ pay }) => pay()], { faults: { fail: 1 }, atEnd: paysOnce });
    const { steps, replay } = await counterexampleOf(options);
    expect(steps.find(({ event }) => event.kind === "fail").event.call.statement.text).toBe("commit");
    expect((await counterexampleOf({ ...options, replay })).steps).toEqual(steps);
    expect(await outcomeOf({ ...options, seeds: 200 })).toMatchObject({ verdict: "violated" });
  });

  it("do not break an idempotent payment, and the verdict names its assumptions", async () => {
    const options = systemOf(db, [({ pay }) => pay("k")], { faults: { fail: 1, crash: 1 }, atEnd: paysOnce });
    expect((await explore(options)).assumptions.join()).toMatch(/before its commit.*states of db were merged/);
    expect((await explore({ ...options, faults: {}, reduce: false })).assumptions).toHaveLength(1);
  });
});

describe("the server", () => {
  it("follows the virtual clock, also in defaults and functions", async () => {
    const seconds = (time) => `select extract(epoch from ${time} - at)::int from event`;
    const script = [
      "insert into event default values",
      86_400_000,
      "begin",
      5000,
      seconds("now()"),
      seconds("clock_timestamp()"),
      "select today(), 'current_date' as current_date",
    ];
    expect(await resultsOf([script], { now: "2040-02-28T00:00Z" })).toEqual(["86400,86405,2040-02-29,current_date"]);
  });

  it("draws random values that depend only on the seed", { tags: "slow" }, async () => {
    const draws = "select random() a, random() b, gen_random_uuid(), encode(gen_random_bytes(20), 'hex')";
    const script = [
      "insert into event default values returning token",
      "begin read only",
      draws,
      "rollback",
      "begin read only",
      draws,
      "commit",
      draws,
    ];
    const [first] = await resultsOf([script]);
    expect(new Set(first.split(",")).size).toBe(13);
    expect(await resultsOf([script])).toEqual([first]);
    expect(await resultsOf([script], { seeds: 3 })).toHaveLength(3);
  });

  it("delivers a notification only to a session that already listens", async () =>
    expect(await resultsOf([["listen jobs", 10], ["notify jobs, 'new'"]])).toEqual([" | ", "new | "]));

  it("keeps settings, temporary tables and `lastval` with their session", { tags: "slow" }, async () => {
    const script = (zone) => [`set timezone = '${zone}'`, "show timezone"];
    expect(await resultsOf([script("Asia/Tokyo"), ["show timezone"]])).toEqual(["Asia/Tokyo | UTC"]);
    expect(
      await resultsOf([["create temp table t (n int)", "insert into t values (1)", "table t"], ["table t"]]),
    ).toEqual(["1 | 42P01"]);
    const insert = ["insert into event default values", "select lastval()"];
    expect(await resultsOf([insert, insert])).toEqual(["1 | 2", "2 | 1"]);
  });

  it("uses the default isolation level of the database", async () => {
    const strict = await startPostgres(`create table t (n int); insert into t values (0);
      do $$ begin execute format('alter database %I set default_transaction_isolation = serializable', current_database()); end $$`);
    const outcomes = await outcomesOf(strict, [["begin", "table t", "update t set n = n"], ["update t set n = n"]]);
    expect(outcomes.map(({ a }) => a.join()).sort()).toEqual(["0", "0,40001"]);
  });

  it("runs migrations that race", { tags: "slow" }, async () => {
    const migrate = ["begin; create table if not exists thing (id int primary key)", "commit"];
    const outcomes = await outcomesOf(await startPostgres(), [migrate, migrate]);
    expect(outcomes.map(({ db, a, b }) => [db, `${a}|${b}`])).toEqual(
      ["23505|", "|23505", "|"].map((codes) => [{ thing: [] }, codes]),
    );
  });

  it("restores partitions, other schemas and generated columns, and keeps large integers", async () => {
    const other = await startPostgres(`create schema "A b";
      create table "A b".log (id int8 generated always as identity (start 9007199254740993), kind text, size int generated always as (length(kind)) stored) partition by list (kind);
      create table "A b".rest partition of "A b".log default;
      insert into "A b".log (kind) values ('é')`);
    const append = (letter) => [`update "A b".log set kind = kind || '${letter}'`];
    const outcomes = await outcomesOf(other, [append("a"), append("b")]);
    expect(outcomes.map(({ db }) => db["A b.log"])).toEqual(
      ["éab", "éba"].map((kind) => [{ id: "9007199254740993", kind, size: 3 }]),
    );
  });

  it("can be one of two", async () => {
    const second = await startPostgres(
      "create table account (id int, balance int); insert into account values (1, 50)",
    );
    const onSecond = ({ script }) => script(["begin", debit(1), "commit"], { connectionString: second.url });
    const outcomes = await outcomesOf(db, [["begin", debit(1), "commit"], onSecond], { stores: { db, second } });
    expect(outcomes.map((world) => [world.db.account[0].balance, world.second.account[0].balance])).toEqual([[90, 40]]);
  });
});

describe("a pool", () => {
  it("starves if a transaction needs a second connection", async () => {
    function app({ createPool }) {
      const pool = createPool({ max: 2 });
      return Promise.all(
        [1, 2].map(async (id) => {
          await (await pool.connect()).query("begin");
          await pool.query(debit(id));
        }),
      );
    }
    expect((await counterexampleOf(systemOf(db, [app]))).violation.kind).toBe("deadlock");
  });

  it("does not keep the clock running with its idle timer", async () => {
    const app = async ({ createPool }) => void (await createPool().query(debit(1)));
    await explore(systemOf(db, [app], { atEnd: () => expect(performance.now()).toBe(0) }));
  });
});

it.each([
  ["pg_sleep", ["select nap()"]],
  ["pg_backend_pid", ["do $$ begin perform pg_backend_pid(); exception when others then end $$"]],
  ["gen_salt", ["select gen_salt('bf')"]],
  ["COPY", ["/* x */ copy account from stdin"]],
  ["pg_stat_database", ["select count(*) from pg_stat_database"]],
  ["CREATE ROLE", ["create role other"]],
  ["idle_in_transaction_session_timeout", ["set idle_in_transaction_session_timeout = 10", "begin", 20, "commit"]],
  ["not deterministic", [`${debit(1)} returning xmin`]],
  ["connects to localhost:1", ({ script }) => script([], { connectionString: "postgres://localhost:1/x" })],
])("refuses %s by name", async (name, script) =>
  expect(await outcomeOf(systemOf(db, [script]))).toMatchObject({
    verdict: "error",
    message: expect.stringContaining(name),
  }),
);

it("loads the rows of a dump", async () => {
  const dumped = await startPostgres(
    "create table t (a text, b text);\nCOPY t FROM stdin;\n\\.\nCOPY t (a, b) FROM stdin;\ncurrent_date é'\t\\N\n\\.\n",
  );
  expect((await outcomesOf(dumped, [[]]))[0].db.t).toEqual([{ a: "current_date é'", b: null }]);
});

it("shows the fields of a JSON column that change", async () => {
  const store = await startPostgres(`create table t as select '{"same": 1, "n": 1, "old": 0}'::jsonb as doc`);
  const script = [`update t set doc = '{"same": 1, "n": 2}'`];
  const { steps } = await counterexampleOf(systemOf(store, [script], { atEnd: () => false }));
  expect(steps.flatMap(({ changes }) => changes)).toEqual([
    { path: "t[].doc.n", before: "1", after: "2" },
    { path: "t[].doc.old", before: "0" },
  ]);
});

it("says that a reset connection needs a listener, if the query's error is caught", async () => {
  const app = async ({ createPool }) => void (await (await createPool().connect()).query("select 1").catch(() => {}));
  const { violation } = await counterexampleOf(systemOf(db, [app], { faults: { fail: 1 } }));
  expect(violation.message).toContain('client.on("error"');
});

it("shows only the changed rows of a large table", async () => {
  const store = await startPostgres("create table t as select generate_series(1, 50) as n");
  const report = await reportOf(systemOf(store, [["update t set n = 0 where n = 7"]], { atEnd: () => false }));
  expect(report).toMatch(/t \(changed, of 50 rows\)"?: \[\{ n: 0 \}\]/);
});

it("lists the same types after DDL has replaced the database", async () => {
  const script = [
    "select max(oid) from pg_type where typtype = 'b'",
    "create function pg_temp.f() returns int return 1",
  ];
  expect(await reportOf(systemOf(db, [script]))).toBe("holds");
});

describe("merging keeps the outcomes of", () => {
  const tables = "create table t as select 0 as v; create table flag (j jsonb); create table doc (j jsonb)";
  const setFlag = "insert into flag values ('null')";
  it.each([
    ["a chained commit", "", [["begin", "update t set v = 1", "end work and chain", "rollback"]]],
    [
      "a built-in trigger that skips a locked row",
      "create trigger skip before update on t for each row execute function suppress_redundant_updates_trigger()",
      [
        ["begin", "update t set v = 0 where exists (table flag)", 20],
        [setFlag, 10, "select v from t for update skip locked"],
      ],
    ],
    [
      "the two nulls of a JSON column",
      "",
      [["begin", "insert into doc select (table flag)", 20, "select j is null from doc"], [setFlag]],
    ],
    [
      "a function that reads a table in one branch",
      "create function f() returns void language plpgsql as $$ begin if exists (table flag) then perform from t; end if; end $$",
      [
        ["begin", "select f()", 20],
        [setFlag, 10, "begin; lock t nowait; commit"],
      ],
    ],
  ])("%s", async (_, setup, scripts) => {
    const store = await startPostgres(`${tables}; ${setup}`);
    expect(await outcomesOf(store, scripts, { reduce: true })).toEqual(
      await outcomesOf(store, scripts, { reduce: false }),
    );
  });
});
