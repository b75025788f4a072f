// Systems with PostgreSQL and Redis. Each has a bug.
import { setTimeout as sleep } from "node:timers/promises";
import { postgres, redis } from "lockstep";

const db = await postgres({ setup: "create table account (id int primary key, balance int); insert into account values (1, 100)" });
const cache = await redis({ setup: "set visits 0" });

const onPostgres = { stores: { db }, env: { DATABASE_URL: db.url } };
const withdraw = ({ load }) => load("./bank.mjs").withdraw(15);
const post = async () => (await fetch("http://shop/withdraw", { method: "POST" })).status;
const chargesOnce = (client, faults) => ({
  ...onPostgres,
  nodes: { client: ({ load }) => client(load("./bank.mjs").charge) },
  faults,
  always: ({ db }) => db.account[0].balance >= 90,
});

export const postgresRace = { ...onPostgres, nodes: { a: withdraw, b: withdraw }, atEnd: ({ db }) => db.account[0].balance === 70 };
export const postgresHttp = { ...postgresRace, nodes: { shop: ({ load }) => load("./bank.mjs").serve(), a: post, b: post } };
export const postgresCrash = chargesOnce((charge) => charge(), { crash: 1 });
export const postgresFail = chargesOnce((charge) => charge().catch(charge), { fail: 1 });
export const postgresLate = chargesOnce(async (charge) => (await Promise.race([charge(), sleep(100, true)])) && charge(), { late: 1 });

const onRedis = { stores: { cache }, env: { REDIS_URL: cache.url } };
const visit = ({ load }) => load("./visits.mjs").readAndWrite();

export const redisRace = { ...onRedis, nodes: { a: visit, b: visit }, atEnd: ({ cache }) => Number(cache.visits) === 2 };
export const redisFail = {
  ...onRedis,
  nodes: { client: ({ load }) => load("./visits.mjs").increment() },
  faults: { fail: 1 },
  always: ({ cache }) => Number(cache.visits) <= 1,
};
