/** Requests to PostgreSQL overlap: a request that writes pauses before its commit, and optionally around each row. */
import { describe, expect, it } from "vitest";
import { explore } from "../../../../src/index.ts";
import { counterexampleOf, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { outcomesOf, systemOf } from "./scripts.ts";
import { startPostgres, startRedis } from "./servers.ts";

const setup = `
  create table member (email text);
  create table account (id int primary key, balance int);
  insert into account values (1, 100), (2, 100);
  create view rich as select * from account where balance > 50;
  create function total() returns int language plpgsql as $$ declare x int; begin
    select balance into x from account where id = 1; return x + (select balance from account where id = 2); end $$;
  create function balance_of(int) returns int language sql as 'select balance from account where id = $1';
  create table report (total int default total())`;
const db = await startPostgres(setup);
const rowDb = await startPostgres(setup, { overlap: "rows" });

const signUp = "insert into member select 'x' where not exists (select from member)";
const deposit = (id: number) => `update account set balance = balance + 1 where id = ${id}`;
const upsert = (first: number, second: number) =>
  `insert into account values (${first}, 0), (${second}, 0) on conflict (id) do update set balance = 0`;
const twice = (lines, options = {}, store = db) =>
  systemOf(store, [lines, lines], { atEnd: ({ db }) => db.member.length === 1, ...options });
const pausesIn = (steps) => steps.flatMap(({ event }) => (event.result?.isPaused ? event.result.text : []));

describe("a race before the commit is found", () => {
  it.each([
    ["a statement", [signUp]],
    ["a prepared statement", [{ name: "s", text: signUp.replace("'x'", "$1::text"), values: ["x"] }]],
    ["a whole transaction in one query", [`begin; ${signUp}; commit`]],
    ["a query that ends a transaction", ["begin", `${signUp}; commit`]],
    ["a query that goes on after a commit", [`begin; ${deposit(1)}; commit; ${signUp}`]],
    ["a block that commits", [`do $$ begin ${signUp}; commit; end $$`]],
    [
      "a block that has undone a write",
      [`do $$ begin begin ${deposit(1)}; raise 'no'; exception when others then end; ${signUp}; end $$`],
    ],
    [
      "a query with immediate constraints",
      [`set constraints all immediate; insert into account values (3 + random() * 1e6); ${signUp}`],
    ],
  ])("in %s", async (_, lines) => {
    const { steps } = await counterexampleOf(twice(lines, { delays: 1 }));
    expect(pausesIn(steps)).toContain("has not committed yet");
  });

  it("in a deferred trigger", { tags: "slow" }, async () => {
    const guarded = await startPostgres(`${setup};
      create function one() returns trigger language plpgsql as $$ begin
        if (select count(*) from member) > 1 then raise 'full'; end if; return null; end $$;
      create constraint trigger one after insert on member initially deferred for each row execute function one()`);
    const { steps } = await counterexampleOf(
      twice(["begin", "insert into member values ('x')", "commit"], {}, guarded),
    );
    expect(pausesIn(steps)).toHaveLength(1);
  });

  it("in DDL, also in a new schema", { tags: "slow" }, async () => {
    const create = "create table if not exists app.migration ()";
    const system = systemOf(
      db,
      [
        ["create schema app", 5, create],
        [5, create],
      ],
      { atEnd: ({ a, b }) => a.length + b.length === 0 },
    );
    expect(Object.values((await counterexampleOf(system)).finalState)).toContain('["23505"]');
  });

  it("between a write and DDL that needs a stronger lock", async () => {
    const lines = ["do $$ begin insert into member values ('x'); create index on member (email); end $$"];
    const { steps, finalState } = await counterexampleOf(twice(lines, { atEnd: ({ db }) => db.member.length === 2 }));
    expect(pausesIn(steps)).toContain("is about to change the schema");
    expect(Object.values(finalState)).toContain('["40P01"]');
  });

  it("by one delay, whichever statement of a request has it", { tags: "slow" }, async () => {
    const scripts = [
      [...Array(4).fill(deposit(1)), signUp],
      [signUp, deposit(2)],
    ];
    const system = { ...twice([]), ...systemOf(db, scripts) };
    expect((await outcomeOf({ ...system, delays: 0 })).verdict).toBe("holds");
    expect(pausesIn((await counterexampleOf({ ...system, delays: 1 })).steps)).toHaveLength(1);
  });

  it("by a seed, which repeats it", { tags: "slow" }, async () => {
    const { seed, replay } = await counterexampleOf(twice([signUp], { seeds: 20 }));
    expect((await counterexampleOf(twice([signUp], { seeds: [seed] }))).replay.steps).toEqual(replay.steps);
  });
});

it("adds no schedule for reads, writes of no rows, or explicit transactions", { tags: "slow" }, async () => {
  const lines = ["select * from account", deposit(9), "begin", deposit(1), "commit"];
  const stores = [db, await startPostgres(setup, { overlap: "none" })];
  const [paused, plain] = await Promise.all(
    stores.map((store) => explore(systemOf(store, [lines, lines], { delays: 1 }))),
  );
  expect(paused.statistics).toEqual(plain.statistics);
  expect(plain.assumptions.join()).toContain("which PostgreSQL does not guarantee");
});

it("lets a read-only transaction write a temporary table, or commit earlier writes", { tags: "slow" }, async () => {
  const lines = [
    "create temp table t (n int)",
    "begin read only; insert into t values (1); commit",
    `${signUp}; set transaction read only`,
  ];
  expect(await outcomesOf(db, [lines])).toMatchObject([{ a: [], db: { member: [{ email: "x" }] } }]);
});

it("lets the paused statement of a crashed node race with its retry", async () => {
  const outcomes = await outcomesOf(db, [[signUp]], { faults: { crash: 1 } });
  expect(outcomes.map(({ db }) => db.member.length).sort()).toEqual([1, 2]);
});

describe("a saved failure", () => {
  it("replays its pause, and passes if the fixed statement has none", { tags: "slow" }, async () => {
    const { replay, steps } = await counterexampleOf(twice([signUp]));
    expect(replay.format).toBe("lockstep/explore/5");
    expect(steps).toHaveLength(3);
    expect(await counterexampleOf(twice([signUp], { replay }))).toMatchObject({ replay, steps });
    const atEnd = ({ db }) => db.member.length < 2;
    expect((await outcomeOf(twice([`${signUp} and false`], { replay, atEnd }))).verdict).toBe("holds");
  });

  it("has no pause that the failure does not need, and neither has the trace", async () => {
    const { replay, steps } = await counterexampleOf(twice(["insert into member values ('x')"]));
    expect(replay.steps).not.toContainEqual(expect.stringMatching(/^pause /));
    expect(steps).toMatchObject(
      Array(2).fill({ event: { result: { isBlocked: false, isResumed: false } }, changes: { length: 1 } }),
    );
  });
});

describe("a verdict", () => {
  const copy = "update account set balance = (select balance + 5 from account where id = 2) where id = 1";
  const overtake = [deposit(2), "update account set balance = 0 where id = 1"];
  it.each([
    [["severalRows"], [[upsert(1, 2)], [upsert(2, 1)]]],
    [["oldSnapshot"], [[copy], overtake]],
    [["oldSnapshot"], Array(2).fill([`${signUp} and pg_try_advisory_xact_lock(1)`])],
    [["severalReads"], [["select total()"], [deposit(1)]]],
    [["severalReads"], [["select balance_of(1) + balance_of(2)"], [deposit(1)]]],
    [["severalReads"], [["select balance_of(n) from generate_series(1, 2) n"], [deposit(1)]]],
    [["severalReads"], [["insert into report default values"], [deposit(1)]]],
    [["queryLocks"], [["select from account where id = 1 for update"], [deposit(1)]]],
    [[], [[upsert(1, 2), "select total()"], ["select * from rich"]]],
    [[], [["select balance_of(1)"], [deposit(1)]]],
    [[], [[deposit(1), deposit(2)], [deposit(1)]]],
    [[], [["begin isolation level repeatable read", "select total()"], [deposit(1)]]],
  ])("names the omissions %j of %j", async (kinds, scripts) => {
    const { omissions = [] } = await explore(systemOf(db, scripts));
    expect(omissions.map(({ kind }) => kind)).toEqual(kinds);
  });

  it("with pauses at rows finds a deadlock between batches, unless they have one order", { tags: "slow" }, async () => {
    const atEnd = ({ a, b }) => a.length + b.length === 0;
    const { steps } = await counterexampleOf(systemOf(rowDb, [[upsert(1, 2)], [upsert(2, 1)]], { atEnd }));
    expect(pausesIn(steps).join()).toMatch(/has got as far as account\[id \d\]/);
    expect((await explore(twice([upsert(1, 2)], { atEnd }, rowDb))).omissions).toBeUndefined();
  });

  it("with pauses at rows finds a write from a snapshot that is two commits old", { tags: "slow" }, async () => {
    const outcomes = await outcomesOf(rowDb, [[copy], overtake]);
    expect(outcomes.map(({ db }) => db.account[0].balance)).toEqual([0, 105, 106]);
  });
});

it("rejects an unknown `overlap`, and any for Redis", async () => {
  await expect(startPostgres(setup, { overlap: "row" })).rejects.toThrow(/overlap.*rows/);
  await expect(startRedis("", { overlap: "rows" })).rejects.toThrow(/overlap/);
});
