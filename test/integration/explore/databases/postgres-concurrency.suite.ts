/**
 * Runs generated programs many times at once on an ordinary server. Each outcome seen there must be one that `explore`
 * finds, or fall under an omission that its verdict names. Timing decides only how many outcomes are compared.
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { sfc32 } from "../../../../src/base/random/index.ts";
import { explore } from "../../../../src/index.ts";
import type { Sample } from "../../../sample.ts";
import { runAtOnce, startOrdinaryPostgres } from "./ordinary-postgres.ts";
import { systemOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const schema = `
  create table item (id int primary key, value int);
  create table member (name text);
  create table seat (name text);
  create table room (name text);
  create table post (name text, at timestamptz default now());
  create table event (id serial primary key, name text);
  create function take(n int) returns bool language plpgsql as $$ begin
    if (select value from item where id = n) < 1 then return false; end if;
    update item set value = value - 1 where id = n; return true; end $$;
  create function transfer(x int, y int) returns int language plpgsql as $$ begin
    update item set value = value - 1 where id = x; update item set value = value + 1 where id = y; return x; end $$;
  create function total() returns int language plpgsql as $$ declare x int; begin
    select value into x from item where id = 1; return x + (select value from item where id = 2); end $$;
  create function capacity() returns trigger language plpgsql as $$ declare taken int; begin
    execute 'select count(*) from ' || tg_table_name into taken;
    if taken > tg_argv[0]::int then raise 'full'; end if; return new; end $$;
  create trigger capacity before insert on seat for each row execute function capacity(0);
  create constraint trigger capacity after insert on room initially deferred for each row execute function capacity(1);`;
const rows = "insert into item values (1, 1), (2, 1)";
const tables = ["item", "member", "seat", "room", "post", "event"];

/** Groups of statements that conflict with each other. `ME` stands for the name of the client. */
const topics = {
  statements: (id: number) => [
    "insert into member select ME where not exists (select from member)",
    "insert into item select max(id) + 1, 0 from item",
    `update item set value = (select sum(value) from item) where id = ${id}`,
    `delete from item where id = ${id} and (select count(*) from item) > 1`,
    `update item set value = value * 2 + ${id} where id = ${id} returning value`,
  ],
  ctes: (id: number) => [
    `with seen as (select value from item where id = ${id}) update item set value = seen.value + 1 from seen where id = 1`,
    "with made as (insert into item values (3, 0) on conflict do nothing returning id) select id from made union all select id from item where id = 3",
    `with gone as (delete from item where id = ${id} returning id) insert into member select ME from gone`,
    "select sum(value)::int from item",
  ],
  functions: (id: number) => [
    `select take(${id})`,
    "select take(1)",
    `select transfer(${id}, ${3 - id})`,
    "select total()",
  ],
  triggers: () => ["insert into seat values (ME)", "insert into room values (ME)"],
  timestamps: () => [
    "insert into post values (ME)",
    "insert into post values (ME, clock_timestamp())",
    "select name from post order by at desc, name limit 1",
  ],
  sequences: () => ["insert into event (name) values (ME) returning id", "select id from event order by id"],
  locks: (id: number) => [
    "update item set value = 0 where id = (select id from item where value = 1 order by id limit 1 for update skip locked) returning id",
    `select value from item where id = ${id} for update`,
    `insert into item values (${id}, 0), (${3 - id}, 0) on conflict (id) do update set value = item.value + 1`,
    `update item set value = value - 1 where id = ${id} and value > 0 returning value`,
  ],
};
const levels = ["read committed", "repeatable read", "read committed", "serializable"];

interface Program {
  readonly level: string;
  readonly scripts: readonly (readonly string[])[];
}

function programOf(seed: number): Program {
  const next = sfc32([seed, 5, 6], 12);
  const pick = (items) => items[next() % items.length];
  const topic = Object.values(topics)[seed % Object.keys(topics).length];
  const pool = Array.from({ length: 3 }, () => pick(topic(pick([1, 2]))));
  const sizes = pick([
    [1, 1],
    [2, 1],
    [2, 2],
    [1, 1, 1],
  ]);
  const scripts = sizes.map((size, at) => {
    const lines = Array.from({ length: size }, () => pick(pool).replace("ME", `'${"abc"[at]}'`));
    return sizes.length > 2 ? lines : pick([lines, lines, ["begin", ...lines, "commit"], [lines.join("; ")]]);
  });
  return { level: levels[seed % levels.length], scripts };
}

const configOf = ({ level }: Program) => ({ options: `-c default_transaction_isolation=${level.replace(" ", "\\ ")}` });

/** The clients' results and the rows. Of timestamps, only the order counts. */
function outcomeText(results, data): string {
  const posts = data.post.map(({ at, name }) => `${at.replace(/[-+]\d\d:\d\d$/, "")} ${name}`).sort();
  const textsIn = (table: string) =>
    table === "post"
      ? posts.map((text) => text.split(" ")[1])
      : data[table].map((row) => Object.values(row).join(" ")).sort();
  return JSON.stringify([results, ...tables.map(textsIn)]);
}

/**
 * The bounds on delays that a search with pauses at rows tries in turn, until it has found the outcomes. States are
 * rarely merged under SERIALIZABLE, so an exhaustive search of three clients can take more than half an hour.
 */
const delayBoundsOf = ({ level, scripts }: Program) =>
  level === "serializable" && scripts.length > 2 ? [2, 3, 4, 5, "all"] : ["all"];

async function search(db, program: Program, delays) {
  const found = new Set<string>();
  const config = configOf(program);
  const nodes = program.scripts.map(
    (lines) =>
      ({ script }) =>
        script(lines, config),
  );
  const atEnd = ({ db, ...results }) => void found.add(outcomeText(Object.values(results), db));
  const { omissions = [] } = await explore(systemOf(db, nodes, { atEnd, delays }));
  return { found, names: (...kinds: string[]) => omissions.some(({ kind }) => kinds.includes(kind)) };
}

export function concurrencyTests(sample: Sample): void {
  describe("on an ordinary postgres server", () => {
    const stores = {};
    let [server, admin] = [];
    beforeAll(async () => {
      for (const overlap of ["none", "commits", "rows"])
        stores[overlap] = await startPostgres(schema + rows, { overlap });
      server = await startOrdinaryPostgres();
      admin = await server.connect();
      await admin.query(`set synchronous_commit = off; ${schema}`);
    });
    afterAll(async () => {
      await admin?.end();
      await server?.stop();
    });

    async function realOutcomes(program: Program, rounds: number): Promise<string[]> {
      const seen = new Set<string>();
      await admin.query(`truncate ${tables}`);
      const clients = await Promise.all(program.scripts.map(() => server.connect(configOf(program))));
      for (let round = 0; round < rounds; round++) {
        await admin.query(
          `${tables.map((table) => `delete from ${table};`).join("")} select setval('event_id_seq', 1, false); ${rows}`,
        );
        const results = await runAtOnce(clients, program.scripts, round);
        const data = await admin.query(
          `select ${tables.map((table) => `to_json(array(select t from ${table} t)) as ${table}`)}`,
        );
        seen.add(outcomeText(results, data.rows[0]));
      }
      await Promise.all(clients.map((client) => client.end()));
      return [...seen];
    }

    /** The outcomes that a search misses without saying so. If it suggests pauses at rows, those must find them. */
    async function unexplained(db, program: Program, outcomes: readonly string[], delays = "all") {
      const { found, names } = await search(db, program, delays);
      let missed = outcomes.filter((outcome) => !found.has(outcome));
      if (names("severalRows", "oldSnapshot")) {
        for (const bound of delayBoundsOf(program))
          if (missed.length > 0) missed = await unexplained(stores.rows, program, missed, bound);
        return missed;
      }
      return names("severalReads", "queryLocks")
        ? []
        : missed.filter((outcome) => !(names("repeatedConflict") && outcome.includes("40001")));
    }

    it.each(sample.seeds(sample.isExtended ? 280 : 8))(
      "program %$ has only outcomes that the search covers",
      async (seed) => {
        const program = programOf(seed);
        const outcomes = await realOutcomes(program, sample.isExtended ? 100 : 40);
        expect(await unexplained(stores.commits, program, outcomes), JSON.stringify(program)).toEqual([]);
      },
    );

    if (!sample.isExtended)
      it("the comparison fails if statements do not overlap", async () => {
        const program = {
          level: levels[0],
          scripts: Array(2).fill(["insert into item select max(id) + 1, 0 from item"]),
        };
        let missed = [];
        // About every second round has the race. The loop keeps the test independent of the machine's timing.
        while (missed.length === 0) missed = await unexplained(stores.none, program, await realOutcomes(program, 40));
        expect(missed.join()).toContain("23505");
        expect(await unexplained(stores.commits, program, missed)).toEqual([]);
      });
  });
}
