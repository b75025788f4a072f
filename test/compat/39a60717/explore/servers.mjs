// Systems with PostgreSQL and Redis, whose failures have the steps that format 3 added. Each has a bug.
import { postgres, redis } from "lockstep";

const db = await postgres({ setup: "create table item (id int)" });
const cache = await redis();
const twice = (work) => ({ nodes: { a: ({ load }) => work(load("./queries.mjs")), b: ({ load }) => work(load("./queries.mjs")) } });
const onPostgres = { stores: { db }, env: { DATABASE_URL: db.url } };

export const overlap = {
  ...onPostgres,
  ...twice(({ query }) => query("insert into item select 1 where not exists (table item)")),
  atEnd: ({ db }) => db.item.length === 1,
};
export const outage = {
  ...onPostgres,
  ...twice(({ query }) => query("select pg_try_advisory_lock(1) as held", 1000).then(({ held }) => held, () => false)),
  faults: { outage: 1 },
  atEnd: ({ a, b }) => !(a && b),
};
export const expiry = {
  stores: { cache },
  env: { REDIS_URL: cache.url },
  ...twice(({ lock }) => lock()),
  faults: { late: 1 },
  atEnd: ({ a, b }) => a !== b,
};
