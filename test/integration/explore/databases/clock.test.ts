/** The clock and the transaction ids of PostgreSQL: how they advance, and that merging keeps what they can show. */
import { describe, expect, it } from "vitest";
import { serverOf } from "../../../../src/explore/databases/index.ts";
import { message } from "../../../../src/explore/databases/postgres/messages.ts";
import { explore } from "../../../../src/index.ts";
import { slowIf } from "../../../tiers.ts";
import { counterexampleOf } from "../../../unit/explore/outcomes.ts";
import { outcomesOf, systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const db = await startPostgres(`
  create table post (id serial primary key, at timestamptz default now());
  create table seeded as select now() as at;
  create table event (name text, writer xid8 default pg_current_xact_id())`);

const post = "insert into post default values";
const resultsOf = async (scripts, node = "a") =>
  [...new Set((await outcomesOf(db, scripts)).map((world) => world[node].join()))].sort();

describe("now()", () => {
  it("increases from one transaction to the next, and stands still within one", async () => {
    const ranks = "select dense_rank() over (order by at) from post order by id";
    const script = [
      post,
      post,
      "begin",
      post,
      post,
      `commit; begin; ${post}`,
      post,
      "commit and chain",
      post,
      "commit",
    ];
    expect(await resultsOf([[...script, ranks]])).toEqual(["1,2,3,3,4,4,5"]);
  });

  it("increases after each COMMIT in a procedure", async () => {
    const block = `do $$ begin ${post}; commit; ${post}; ${post}; commit; ${post}; end $$`;
    const ranks = "select dense_rank() over (order by at) from post order by id";
    expect(await resultsOf([[block, post, ranks]])).toEqual(["1,2,2,3,4"]);
  });

  it.each([
    "now()::text",
    "extract(epoch from now())",
    "extract(microseconds from localtime)",
    "md5(now()::text)",
    "(now() - at)::text from seeded",
    "extract(epoch from age(now(), at)) * 1000 from seeded",
    "(extract(epoch from now() - at) * 1e6)::int from seeded",
  ])("never repeats in `select %s`", async (expression) => {
    const [{ a }] = await outcomesOf(db, [Array(12).fill(`select ${expression}`)]);
    expect(new Set(a).size).toBe(12);
  });

  it("is before the times of later statements and calls", async () => {
    const ordered = "select now() < statement_timestamp() a, statement_timestamp() < clock_timestamp() b";
    const distinct = "select count(distinct clock_timestamp()) from generate_series(1, 5)";
    expect(await resultsOf([["begin read only", ordered, distinct]])).toEqual(["true,true,5"]);
  });

  it("has passed a deadline after a timer of the same length", async () =>
    expect(await resultsOf([[post, post, 1000, "select bool_and(at + '1s' < now()) from post"]])).toEqual(["true"]));

  it.each(["post", "seeded"])("loses its microseconds in a Date, in the table %s", async (table) => {
    const node = async ({ script }) =>
      script([{ text: `select at > $1 from ${table}`, values: await script([post, `select at from ${table}`]) }]);
    expect(await resultsOf([node])).toEqual(["true"]);
  });

  it("is the time of BEGIN, so a lock does not order it", { tags: "slow" }, async () => {
    const script = ["begin", `select from seeded for update; ${post}; commit`];
    expect(await resultsOf([[10, "select id from post order by at"], script, script])).toEqual(["1,2", "2,1"]);
  });

  it("of `setup` is before the client's time, also in a replay that names no start time", {
    tags: "slow",
  }, async () => {
    const node = ({ script }) => script([{ text: "select at <= $1 from seeded", values: [new Date()] }]);
    const options = systemOf(db, [node], { atEnd: ({ a }) => !a[0] });
    const { replay, steps } = await counterexampleOf(options);
    expect((await counterexampleOf({ ...options, replay: { ...replay, now: undefined } })).steps).toEqual(steps);
  });

  it("of a long `setup` is before the client's time", { tags: "slow" }, async () => {
    const large = await startPostgres(
      "create table seeded as select clock_timestamp() as at from generate_series(1, 2000)",
    );
    const node = ({ script }) => script([{ text: "select max(at) <= $1 from seeded", values: [new Date()] }]);
    expect((await outcomesOf(large, [node])).map(({ a }) => a)).toEqual([[true]]);
  });

  const postAndCompare =
    (timeOf) =>
    async ({ script }) => {
      await script([post]);
      return script([{ text: "select at <= $1 from post", values: [timeOf(new Date())] }]);
    };

  for (const mode of [{}, { delays: 0 }, { seeds: 1 }])
    it(`of a request is before or after a later Date, with ${JSON.stringify(mode)}`, slowIf(!mode.seeds), async () => {
      for (const isDue of [false, true]) {
        const options = systemOf(db, [postAndCompare((date) => date)], { atEnd: ({ a }) => a.at(-1) !== isDue });
        const { result: outcome, replay } = await explore({ ...options, ...mode }).catch((error) => error);
        expect(outcome.warnings.join().includes("without microseconds")).toBe(!isDue);
        expect((await counterexampleOf({ ...options, replay })).steps).toEqual(outcome.counterexample.steps);
      }
    });

  it("gives a warning if no run reaches `atEnd` when requests take 1 ms", async () => {
    const node = async ({ script }) => {
      const results = await postAndCompare((date) => date)({ script });
      return results.at(-1) ? script([1000]) : results;
    };
    const { warnings } = await explore(systemOf(db, [node], { until: 100, atEnd: ({ a }) => a !== null }));
    expect(warnings).toEqual([expect.stringContaining("take 1 ms, no run came to an end")]);
  });

  it("of a request is before or after a later time that has no fraction", async () =>
    expect(await resultsOf([postAndCompare((date) => date.toISOString().replace(".000", ""))])).toEqual([
      "false",
      "true",
    ]));

  it.each([
    ["post", "$1", 1000, ["false", "true"]],
    ["post", "to_timestamp($1)", 0, ["false", "true"]],
    ["seeded", "$1", 1000, ["true"]],
  ])("in %s can be before the cutoff %s, which is %i ms ago", async (table, cutoff, age, expected) => {
    const node = async ({ script }) => {
      await script(age ? [post, age] : [post]);
      const value = cutoff === "$1" ? new Date(Date.now() - age) : Date.now() / 1000;
      return script([{ text: `select at <= ${cutoff} from ${table}`, values: [value] }]);
    };
    expect(await resultsOf([node])).toEqual(expected);
  });

  it("is virtual in an EXECUTE that has a FROM clause", async () => {
    const block = `do $$ begin
      execute string_agg('insert into post (at) values (current_date)', ';') from generate_series(1, 2);
    end $$`;
    expect(await resultsOf([[block, "select at::date::text from post"]])).toEqual(["2030-01-01,2030-01-01"]);
  });

  it("is virtual in the dynamic SQL of a function that dynamic SQL has created", async () => {
    const body = "declare day text; begin execute 'select current_' || 'date' into day; return day; end";
    const store = await startPostgres(
      `do $$ begin execute format('create function today() returns text language plpgsql as %L', $b$${body}$b$); end $$`,
    );
    expect((await outcomesOf(store, [["select today()"]])).map(({ a }) => a)).toEqual([["2030-01-01"]]);
  });

  it("of a request is after an earlier Date, and the verdict names the comparison", { tags: "slow" }, async () => {
    const node = ({ script }) => script([post, { text: "select at <= $1 from post", values: [new Date()] }]);
    const options = systemOf(db, [node], { atEnd: ({ a }) => !a[0] });
    expect((await explore(options)).omissions.map(({ kind }) => kind)).toEqual(["clientTime"]);
    // A release whose clock had whole milliseconds saved this failure.
    const replay = {
      format: "lockstep/explore/2",
      steps: [
        "start a",
        "arrive a > db.send #1",
        "answer a > db.send #1",
        "arrive a > db.send #2",
        "answer a > db.send #2",
        "arrive a > db.close #1",
      ],
    };
    expect((await counterexampleOf({ ...options, replay })).violation.kind).toBe("atEnd");
  });

  it("leaves the state as it was in a poll that writes nothing", async () => {
    const { thread, port } = serverOf(db);
    let now = Date.UTC(2031, 0);
    let { merged: state } = await thread.call("begin", port, now);
    const initial = state.id;
    const settings = `user\0postgres\0database\0${db.database}\0`;
    const claim = "update seeded set at = now() where at > current_timestamp returning *";
    const polls = ["select count(*) from seeded where at < 'now'", "select 9.99, at from seeded where at < now()"];
    for (const sql of [claim, ...polls, "begin", claim, "commit"]) {
      const request = { kind: "send", session: 0, settings, bytes: message("Q", `${sql}\0`), now: now++, seed: 0 };
      ({ state } = await thread.call("step", port, state.id, { ...request, tracked: ["clock", "transactionIds"] }));
    }
    await thread.call("end", port);
    expect(state.id).toBe(initial);
  });
});

describe("transaction ids", () => {
  const append = (name) => `insert into event values ('${name}')`;
  const settled = "select name from event where writer < pg_snapshot_xmin(pg_current_snapshot()) order by writer";

  it("are assigned on demand, and increase", async () => {
    const script = [
      "begin",
      "select txid_current_if_assigned()",
      "select txid_current()",
      "select pg_current_xact_id()",
    ];
    const [{ a }] = await outcomesOf(db, [[...script, "commit", post, "select txid_current()"]]);
    expect(a.map((id) => id && id - a[1])).toEqual([null, 0, 0, 2]);
  });

  it("date from the first write, which holds back the snapshots of others", { tags: "slow" }, async () => {
    const [slow, quick] = [
      ["begin", post, 30, append("slow"), "commit"],
      [10, append("quick")],
    ];
    expect(await resultsOf([[20, settled, "select '|'", 20, settled], slow, quick])).toEqual(["|,slow,quick"]);
  });

  it.each([
    [
      [
        ["begin", post, "commit"],
        [post, "select now()::text"],
      ],
    ],
    [
      [
        ["begin", "select count(*) from post where at < now()"],
        ["begin", post, "commit"],
      ],
    ],
    [[["begin isolation level repeatable read", settled, "select pg_current_snapshot()"], [append("b")]]],
    [
      [
        [append("a"), settled],
        ["begin", append("b"), "rollback"],
      ],
    ],
  ])("and times are the same with and without merging in %j", { tags: "slow" }, async (scripts) =>
    expect(await outcomesOf(db, scripts, { reduce: true })).toEqual(await outcomesOf(db, scripts, { reduce: false })),
  );
});
