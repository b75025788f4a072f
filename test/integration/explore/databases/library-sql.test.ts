/** The SQL that migration tools and job queues send by themselves, and what a verdict says about sorting. */
import { describe, expect, it } from "vitest";
import { explore } from "../../../../src/index.ts";
import { outcomesOf, systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const setup = `create table item (id serial primary key, name text unique, rank int, size int);
  insert into item (name, rank, size) values ('apple', 1, 1), ('Pear', 1, 2);
  create table part (id serial primary key, item_id int, label text);
  insert into part (item_id, label) values (1, 'core'), (1, 'skin')`;
const db = await startPostgres(setup);

const resultsOf = async (scripts, store = db) => (await outcomesOf(store, scripts)).map(({ a }) => a);
const omissionsOf = async (script, store = db) =>
  ((await explore(systemOf(store, [script]))).omissions ?? []).map(({ kind }) => kind);

describe("set_config", () => {
  it.each([
    [1000, ["", 1000]],
    [9000, ["55P03", 2001]],
  ])(
    "limits the wait of its own statement for a lock that is held for %i ms",
    { tags: "slow" },
    async (held, expected) => {
      const text = "with t as (select set_config($1, $2, true)) select pg_advisory_lock(1) from t";
      const waiter = async ({ script }) => [
        ...(await script([1, { text, values: ["lock_timeout", 2000] }])),
        performance.now(),
      ];
      expect(await resultsOf([waiter, ["select pg_advisory_lock(1)", held]])).toEqual([expected]);
    },
  );

  it("validates a timeout, and keeps it for the session or the transaction", async () => {
    const set = (value, isLocal) => `select set_config('lock_timeout', '${value}', ${isLocal})`;
    const script = [set(2000, false), set(5, true), set("soon", true), "select current_setting('lock_' || 'timeout')"];
    expect(await resultsOf([script])).toEqual([["2s", "5ms", "22023", "2s"]]);
  });
});

it("shows the locks and transactions of clients in the statistics, and no counts", { tags: "slow" }, async () => {
  const script = [
    "select count(*) from pg_locks where locktype = 'advisory'",
    "select state, xact_start = now() from pg_stat_activity where pid <> pg_backend_pid()",
    "select relname, n_dead_tup, last_vacuum from pg_stat_user_tables where relname = 'item'",
  ];
  const other = ["begin; select pg_advisory_xact_lock(1); delete from item", 20];
  expect(await resultsOf([[10, ...script], other])).toEqual([["1", "idle in transaction", true, "item", "0", null]]);
  expect(await omissionsOf(script)).toEqual(["statistics"]);
});

it("hides Lockstep's objects from introspection", async () => {
  const isUsers = "not in ('pg_catalog', 'information_schema', 'pg_toast')";
  const script = [
    `select table_name from information_schema.tables where table_schema ${isUsers} order by 1`,
    `select tablename from pg_tables where schemaname ${isUsers} order by 1`,
    "select trigger_name from information_schema.triggers",
  ];
  expect(await resultsOf([script])).toEqual([["item", "part", "item", "part"]]);
});

describe("sorting", { tags: "slow" }, () => {
  const byName = "select name from item order by name";

  it("follows the option `collation`", async () => {
    const english = await startPostgres(setup, { collation: "en_US.UTF-8" });
    expect(await resultsOf([[byName]])).toEqual([["Pear", "apple"]]);
    expect(await resultsOf([[byName, "select date 'today'::text"]], english)).toEqual([
      ["apple", "Pear", "2030-01-01"],
    ]);
    expect(await omissionsOf([byName], english)).toEqual([]);
    await expect(startPostgres(setup, { collation: "it's" })).rejects.toThrow("no collation `it's`");
  });

  it.each([
    [[byName], ["collation"]],
    [["update item set name = lower(name)", byName], []],
    [['select id from item i order by i."rank" desc nulls last limit 1'], ["tie"]],
    [["select id from item order by size / 10"], ["tie"]],
    [["begin; update item set size = 1", "select id from item order by size"], ["tie"]],
    [["select id from item order by rank, id", "select 'order by rank' from item order by size"], []],
    [["select label from item i join part p on p.item_id = i.id order by i.id limit 1"], ["tie"]],
    [["select label from public.item, part where item_id = item.id order by item.id"], ["tie"]],
    [["select a.id from item a join item b using (rank) order by a.id"], ["tie"]],
    [["select label from item i join part p on p.item_id = i.id order by i.id, p.id"], []],
    [["select name from part left join item as i on i.id = part.item_id order by part.id"], []],
    [["select i.id, count(*) from item i join part p on p.item_id = i.id group by i.id order by i.id"], []],
    [["select id from item where id in (select item_id from part) order by id"], []],
    [["do $$ begin perform from item order by rank; end $$"], ["tie"]],
    [["do $$ begin execute 'select from item order ' || 'by rank'; end $$"], ["tie"]],
    [["do $$ begin execute 'select from item order ' || 'by id'; end $$"], []],
    [["select max(name) from item"], ["collation"]],
    [["select from item i where 'b' <= i.name"], ["collation"]],
    [[{ text: "select from part where label > $1", values: ["Peel"] }], ["collation"]],
    [[{ text: "select from part where label > $1", values: ["peel"] }], []],
    [["select max(size) from item where name <> 'b' and size > 1"], []],
  ])("in %j leaves out %j", async (script, kinds) => expect(await omissionsOf(script)).toEqual(kinds));
});

it("refuses in a few lines after a long run", { tags: "slow" }, async () => {
  const script = [...Array(100).fill("select 1"), "select pg_sleep(1)"];
  const { message } = await explore(systemOf(db, [script])).catch((error) => error);
  expect(message).toContain("pg_sleep");
  expect(message.split("\n").length).toBeLessThan(15);
});

it("refreshes a materialized view concurrently, also twice in a transaction", { tags: "slow" }, async () => {
  const view = "create materialized view names as select name from item; create unique index on names (name)";
  const refresh = "refresh materialized view concurrently names";
  const script = [`${refresh}; delete from item where id = 1; ${refresh}; table names`];
  expect(await resultsOf([script], await startPostgres(`${setup}; ${view}`))).toEqual([["Pear"]]);
});

it("gives only a connection's own notifications its process id", async () => {
  const listener = ({ withClient, script }) =>
    withClient(async (client) => {
      const isOwn = {};
      client.on("notification", ({ payload, processId }) => (isOwn[payload] = processId === client.processID));
      for (const text of ["listen news", "notify news, 'a'", "begin", "select pg_notify('news', 'b')"])
        await client.query(text);
      await script(["notify news, 'c'"]);
      await client.query("commit");
      return isOwn;
    });
  expect(await resultsOf([listener])).toEqual([{ a: true, b: true, c: false }]);
});
