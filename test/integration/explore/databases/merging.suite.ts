/** Merging the states of PostgreSQL must neither lose an outcome nor add one. The reference runs every order. */
import { beforeAll, expect, it } from "vitest";
import { sfc32 } from "../../../../src/base/random/index.ts";
import type { Sample } from "../../../sample.ts";
import { slowIf } from "../../../tiers.ts";
import { outcomesOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const setup = `
  create table item (id int primary key, value int);
  insert into item values (1, 0), (2, 0);
  create table note (id serial primary key, item int references item);
  create function claim() returns int language sql as 'select id from item order by id limit 1 for update skip locked'`;

/** Many of these hide what they have locked or written from their answer. */
const statementsOn = (id: number) => [
  `select value from item where id = ${id}`,
  `select value from item where id = ${id} for update`,
  `select value from item where id = ${id} for share`,
  `select 1 from item where id = ${id} for update nowait`,
  "select 1 from item order by value, id limit 1 for update",
  "select sum(value)::int from item",
  "select id from item",
  "select item from note",
  `update item set value = value + 1 where id = ${id}`,
  `update item set value = value + 1 where id = ${id}`,
  `update item set value = value where id = ${id}`,
  `update item set value = 1 - value where value = ${id - 1}`,
  `update item set value = (select sum(value) + 1 from item) where id = ${id}`,
  `delete from item where id = ${id} and value = 0`,
  `insert into item values (3, ${id})`,
  `insert into item values (${id + 2}, 0) on conflict do nothing`,
  `insert into item values (${id + 1}, 0) on conflict (id) do update set value = item.value + 1`,
  `insert into note (item) values (${id})`,
  "update item set value = value + 2 where id = (select id from item order by id limit 1 for update skip locked)",
  "select claim() is null",
  `update item set value = 5 where id = ${id} and value = 0`,
  `select pg_try_advisory_xact_lock(${id})`,
];

const levels = ["read committed", "repeatable read", "serializable"];
/** The number of statements in each transaction. */
const shapes = [
  { sizes: [2, 2] },
  { sizes: [3, 2] },
  { sizes: [2, 2], hasSavepoint: true },
  { sizes: [1, 1, 1] },
  { sizes: [2, 2], faults: { fail: 1 } },
  { sizes: [2, 1], faults: { fail: 1 } },
  { sizes: [1, 1], faults: { crash: 1 } },
];

/** Its reference takes as long as all the others together. */
const largeShape = { sizes: [2, 1, 1] };

const outageShape = { sizes: [1, 1], faults: { outage: 1 } };

function caseOf(seed: number) {
  const next = sfc32([seed, 1, 2], 12);
  const pick = (items) => items[next() % items.length];
  const usualShape = seed % 9 === 8 ? outageShape : shapes[seed % shapes.length];
  const { sizes, faults, hasSavepoint } = seed % 25 === 0 ? largeShape : usualShape;
  // A small pool makes conflicts and symmetric states likely.
  const pool = Array.from({ length: 4 }, () => pick(statementsOn(pick([1, 2]))));
  const scripts = sizes.map((size, at) => {
    const lines = Array.from({ length: size }, () => pick(pool));
    if (hasSavepoint && at === 0) lines.splice(0, 1, `savepoint s; ${lines[0]}`, "rollback to s");
    const level = levels[seed % 4] ?? pick(levels);
    const end = `${pick(["commit", "commit", "commit", "rollback"])}${pick(["", "; select id from item"])}`;
    if (size === 2 && !faults && sizes.length === 2 && at === 1)
      return [[`begin isolation level ${level}`, ...lines, end]];
    // A separate BEGIN would multiply the orders of the reference.
    return [
      [`begin; ${lines[0]}`, ...lines.slice(1), end],
      { options: `-c default_transaction_isolation=${level.replace(" ", "\\ ")}` },
    ];
  });
  return { scripts, faults };
}

/** Requests outside a transaction, which pause. Some have two statements, or go on after a COMMIT. */
const autocommitShapes = [
  { sizes: [2, 2] },
  { sizes: [1, 1], faults: { crash: 1 } },
  { sizes: [2, 1], faults: { fail: 1 } },
  { sizes: [1, 1], overlap: "rows" },
];

function autocommitCaseOf(seed: number) {
  const next = sfc32([seed, 3, 4], 12);
  const pick = (items) => items[next() % items.length];
  const { sizes, faults, overlap } =
    seed % 25 === 0 ? { sizes: [1, 1, 1] } : autocommitShapes[seed % autocommitShapes.length];
  const writes = () => statementsOn(pick([1, 2])).filter((sql) => !sql.startsWith("select"));
  const pool = [pick(writes()), pick(writes()), pick(statementsOn(pick([1, 2])))];
  const request = () => {
    const [first, second] = [pick(pool), pick(pool)];
    const isSingle = overlap || sizes.length > 2 || faults?.crash;
    return isSingle ? first : pick([first, first, `${first}; ${second}`, `begin; ${first}; commit; ${second}`]);
  };
  const scripts = sizes.map((size) => [
    Array.from({ length: size }, request),
    { options: `-c default_transaction_isolation=${pick(levels).replace(" ", "\\ ")}` },
  ]);
  return { scripts, faults, overlap };
}

const connectionError = /ECONNREFUSED|ECONNRESET|57P03|terminated unexpectedly/;

export function mergingTests(sample: Sample): void {
  const stores = {};
  beforeAll(async () => {
    for (const overlap of ["commits", "rows"])
      stores[overlap] = [await startPostgres(setup, { overlap }), await startPostgres(setup, { overlap, exact: true })];
  });
  async function compare({ scripts, faults, overlap = "commits" }) {
    const [merged, exact] = stores[overlap];
    const nodes = scripts.map(
      (given) =>
        ({ script }) =>
          script(...given).catch((error) =>
            connectionError.test(`${error.code} ${error.message}`) ? "refused" : Promise.reject(error),
          ),
    );
    const expected = await outcomesOf(exact, nodes, { faults });
    expect(await outcomesOf(merged, nodes, { faults }), JSON.stringify(scripts)).toEqual(expected);
    expect(await outcomesOf(merged, nodes, { faults, delays: 1_000_000 }), "unlimited delays").toEqual(expected);
  }
  for (const [at, seed] of sample.seeds(sample.isExtended ? 252 : 8).entries())
    it(`case ${at + 1} has the same outcomes with and without merging`, slowIf(at > 0), () => compare(caseOf(seed)));
  it.each(sample.seeds(sample.isExtended ? 100 : 4))(
    "autocommit case %$ has the same outcomes with and without merging",
    { tags: "slow" },
    (seed) => compare(autocommitCaseOf(seed)),
  );
}
