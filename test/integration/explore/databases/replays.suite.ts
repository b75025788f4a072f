/** A replay must leave PostgreSQL's rows where the first run has left them, whatever else has read the pages. */
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { sfc32 } from "../../../../src/base/random/index.ts";
import { stopServers } from "../../../../src/explore/databases/core/private-server.ts";
import type { Machine } from "../../../../src/explore/databases/core/server.ts";
import { ServerStates } from "../../../../src/explore/databases/core/server-states.ts";
import { createPostgresMachine } from "../../../../src/explore/databases/postgres/machine.ts";
import { message } from "../../../../src/explore/databases/postgres/messages.ts";
import { postgresProtocol } from "../../../../src/explore/databases/postgres/protocol.ts";
import { WorkingCopy } from "../../../../src/explore/databases/postgres/working-copy.ts";
import type { Sample } from "../../../sample.ts";

const now = Date.UTC(2030, 0);
const tables = ["plain", "keyed", "indexed", "sparse", "empty"];
const setup = `
  create table plain (id int, edits int, body text);
  create table keyed (id int primary key, edits int, body text);
  create table indexed (like keyed including all);
  create index on indexed (edits);
  create table sparse (like keyed including all) with (fillfactor = 50);
  create table empty (like keyed including all);
  create function filler(length int) returns text language sql
    as $$ select left(string_agg(md5(n::text), ''), length) from generate_series(0, length / 32) n $$;
  ${tables
    .slice(0, -1)
    .map((name) => `insert into ${name} select n, 0, filler(1100) from generate_series(1, 5) n;`)
    .join("")}
  create view keyed_versions as select xmin as id from keyed;
  create table large (id int primary key);
  insert into large select generate_series(2000, 1, -1);
  analyze keyed, large;
  create function above(low int) returns setof int language plpgsql
    as $$ begin return query select id from large where id > low; end $$`;

/** Statements of two sessions that fill the pages of one table. The longest values go to its TOAST table. */
function historyOf(seed: number) {
  const next = sfc32([seed, 5, 6], 12);
  const pick = (items) => items[next() % items.length];
  const table = tables[seed % tables.length];
  const history = Array.from({ length: 40 }, (_, at) => {
    // Each session has its own rows, so that none waits.
    const session = pick([0, 0, 1]);
    const row = `(select ${pick(["min", "max"])}(id) from ${table} where id % 2 = ${session})`;
    const body = `filler(${pick([10, 400, 1100, 1100, 1900, 1900, 5000])})`;
    const insert = `insert into ${table} values (${10 + 2 * at + session}, 0, ${body})`;
    const update = `update ${table} set edits = edits + 1 where id = ${pick([row, 2 + session])}`;
    const sql = pick([
      ...[insert, insert, update, update, update, update],
      `update ${table} set body = ${body} where id = ${row}`,
      `delete from ${table} where id = ${row}`,
      `savepoint s; ${pick([insert, update])}; rollback to s`,
      `begin; ${pick([insert, update])}; rollback`,
      pick(["begin", "begin isolation level repeatable read"]),
      pick(["commit", "commit", "rollback"]),
      `select id from ${table} order by edits limit 1`,
      `select id from ${table}`,
    ]);
    return [session, sql];
  });
  return { table, history };
}

export function replayTests(sample: Sample): void {
  let machine: Machine;
  beforeAll(async () => {
    const bin = process.env.LOCKSTEP_SERVERS;
    machine = await createPostgresMachine({ bin, env: process.env, now, overlap: "none" });
    await machine.runScript(setup);
    await machine.begin(now);
  });
  afterAll(stopServers);

  /** Takes the steps of a history, and returns the replies. Each step is a session's number and a statement. */
  async function run(history, isExact = true) {
    const states = new ServerStates(machine, postgresProtocol);
    const settings = `user\0postgres\0database\0${machine.urlAt(1).split("/").at(-1)}\0`;
    let { id, view } = await states.initial(isExact);
    let owners = [];
    const replies = [];
    for (const [owner, sql] of history) {
      const request = { kind: "send", settings, bytes: message("Q", `${sql}\0`), now, seed: 1 };
      const { state, reply, origins } = await states.step(id, { ...request, session: owners.indexOf(owner) });
      owners = origins.map((at) => owners[at] ?? owner);
      ({ id, view } = state);
      replies.push(reply);
    }
    return { replies, entries: states.views[view], verify: () => states.verify() };
  }
  const inOneSession = (statements: string[]) => statements.map((sql) => [0, sql]);

  it.each(sample.seeds(sample.isExtended ? 200 : 10))("history %$ leaves each row in the same place", async (seed) => {
    const { table, history } = historyOf(seed);
    // Only an exact search may read `ctid`. The last write makes the state a new one, which `verify` then repeats.
    const isExact = seed % 2 === 0;
    const end = ["commit", `select id${isExact ? ", ctid" : ""} from ${table}`, `insert into ${table} values (0)`];
    const { replies, verify } = await run([...history, ...inOneSession(end)], isExact);
    expect(replies.filter(({ isBlocked }) => isBlocked)).toEqual([]);
    expect(replies.at(-2).isError).toBe(false);
    await verify();
  });

  if (sample.isExtended) return;

  const edit = (id: number) => `update keyed set edits = edits + 1 where id = ${id}`;
  const rewrite = (id: number) => `update plain set edits = edits + 1 where id = ${id}`;
  /** The page is nearly full before the insert, which takes a freed place if a query has pruned the page. */
  const fillsPage = [rewrite(1), rewrite(2), "insert into plain values (6, 0, 'x')", "select id, ctid from plain"];
  it.each([
    "select",
    "vacuum keyed",
    "analyze plain",
    "create index on plain (edits)",
    "create index concurrently on keyed (edits)",
    "reindex (concurrently) table keyed",
  ])("keeps the order of rows after `%s`", { tags: "slow" }, async (sql) => {
    const { replies, verify } = await run(inOneSession([edit(1), sql, ...fillsPage]));
    expect(replies.filter(({ isBlocked, isError }) => isBlocked || isError)).toEqual([]);
    await verify();
  });

  it.each(["create index on plain ((1 / (id - 1)))", 'alter table "plain" add exclude ((1 / (id - 1)) with =)'])(
    "does not show a deleted row to `%s`",
    { tags: "slow" },
    async (sql) => {
      const { replies, verify } = await run(inOneSession(["delete from plain where id = 1 or id > 2", sql]));
      expect(replies.filter(({ isError }) => isError)).toEqual([]);
      await verify();
    },
  );

  it("gives the next search, in the same working copy, the same order", async () => {
    const history = inOneSession([...fillsPage, "select tablename from pg_tables where schemaname = 'public'"]);
    const copies = vi.spyOn(WorkingCopy, "of");
    const { replies } = await run(history);
    copies.mockClear();
    await machine.end(true);
    await machine.begin(now);
    expect((await run(history)).replies).toEqual(replies);
    expect(copies).not.toHaveBeenCalled();
    copies.mockRestore();
  });

  it("keeps the order of a function's rows, however often its backend has called it", async () => {
    const { replies, verify } = await run(inOneSession(Array(7).fill("select above(0)")));
    expect(new Set(replies.map(({ bytes }) => bytes)).size).toBe(1);
    await verify();
  });

  it.each([
    "select string_agg(relname, ' ') from pg_class where relkind = 'r' and relnamespace = 'public'::regnamespace",
    "select tablename from pg_tables where schemaname = 'public'",
    "select table_name from information_schema.tables where table_schema = 'public'",
  ])("lists the tables in one order, whichever an earlier run has written: %s", async (sql) => {
    const lists = new Set();
    for (const table of tables) {
      const { replies, verify } = await run(inOneSession([sql, `delete from ${table}`]));
      await verify();
      lists.add(replies[0].bytes);
    }
    expect(lists.size).toBe(1);
  });

  it.each([
    ["select id, body, xmin from keyed", /time, row 1 has xmin: \d+\n.*has xmin: \d+\nIt reads `xmin`/],
    ["select body || xmin as long from keyed", /time, row 1 has long: …\w{31,40}'\n/],
    ["update plain set body = xmin", /time, write 1 has plain\[\]\.body: "\d+"\n/],
    ["do $$ begin raise 'at %', (select xmin from keyed limit 1); end $$", /time, the error has message: at \d+\n/],
    ["select id from keyed_versions", /time, row 1 has id: \d+\nCheck whether/],
  ])("shows the difference of `%s`", async (sql, expected) => {
    const { verify } = await run(inOneSession([edit(1), sql]));
    await expect(verify()).rejects.toThrow(expected);
  });

  it("reads a table again only if its rows may have changed", async () => {
    const query = vi.spyOn(WorkingCopy.prototype, "query");
    await run(inOneSession([edit(1), ...Array(10).fill(edit(0))]), false);
    expect(query.mock.calls.filter(([sql]) => sql.includes("from public.keyed"))).toHaveLength(1);
    query.mockRestore();
  });

  it.each([
    [["delete from keyed"]],
    [["begin", "delete from keyed", "select", "commit"]],
    [["truncate keyed"]],
    [["do $$ begin execute 'trun' || 'cate keyed'; end $$"]],
    [["begin; delete from keyed; commit; select 1 / 0"]],
    [["alter table keyed disable trigger all", "delete from keyed"]],
  ])("sees the rows that are left after %j", async (statements) => {
    const { entries } = await run(inOneSession([edit(1), ...statements]));
    expect(entries.find(({ name }) => name === "keyed").json).toBe("[]");
  });

  it("asks for locks only while another session may hold one", async () => {
    const query = vi.spyOn(WorkingCopy.prototype, "query");
    const slow = "select count(*) from generate_series(1, 100000)";
    const pollsIn = async (history) => {
      query.mockClear();
      const { replies } = await run(history);
      return { polls: query.mock.calls.filter(([sql]) => sql.includes("pg_blocking_pids")).length, replies };
    };
    // A session that is alone is still checked every 250 ms, which a busy machine can take for each statement.
    const start = performance.now();
    const alone = await pollsIn(inOneSession(Array(10).fill(slow)));
    expect(alone.polls).toBeLessThan((performance.now() - start) / 200);
    for (const sql of [`begin; ${edit(1)}`, "select pg_advisory_lock(1)"]) {
      const { polls, replies } = await pollsIn([0, 1].map((session) => [session, sql]));
      expect([polls > 0, replies[1].isBlocked]).toEqual([true, true]);
    }
    query.mockRestore();
  });
}
