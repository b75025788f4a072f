// Uses the functions and types that this release added.
import assert from "node:assert/strict";
import { explore, type Load, type NodeWorld, pageOf, type PostgresData, postgres, type RedisData, redis, type Search, type ServerOptions, type ServerStore } from "lockstep";

const options: ServerOptions = { setup: async (url: string) => void url, exact: true, now: new Date(0), bin: "bin" };
export const start = (): [Promise<ServerStore<PostgresData>>, Promise<ServerStore<RedisData>>] => [postgres(options), redis()];
export const partsOf = ({ url, host, port, user, password, database, close }: ServerStore<unknown>) => [url, host, port, user, password, database, close];
export const search: Search = { config: "small", set: { Clients: 2 }, maxStates: 10 };

const exportsOf = (load: Load) => Object.keys(load<object>("./counter.mjs")).length;
const client = ({ db, load }: NodeWorld<{ db: Map<string, number> }>) => db.set(process.env.KEY ?? "", exportsOf(load));
const { verdict } = await explore({
  stores: { db: new Map<string, number>() },
  nodes: { client },
  atEnd: ({ db }) => db.get("n") === 3,
  env: { KEY: "n" },
  now: "2031-01-01T00:00:00Z",
  share: [],
  strict: true,
  reduce: false,
});
assert.equal(verdict, "holds");
assert.deepEqual(pageOf([1, 2, 3], 1), [2, 3]);
console.log("done");
