/** How `operations` compares Redis keys that have a time to live. */
import { expect, it } from "vitest";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";
import { clientFile, startRedis } from "./servers.ts";

const file = clientFile("operations/keys.js");
const call =
  (name: string) =>
  ({ load, prepared = undefined }) =>
    load(file)[name](prepared);

let server: ReturnType<typeof startRedis> | undefined;

async function outcomeOn(names: readonly string[], { stores = {}, ...options } = {}) {
  server ??= startRedis("set owner a EX 100");
  const kv = await server;
  const operations = Object.fromEntries(names.map((name) => [name, call(name)]));
  const system = { stores: { kv, ...stores }, env: { REDIS_URL: kv.url }, operations, case: names, ...options };
  return outcomeOf(system);
}
const verdictOf = async (names: readonly string[], options = {}) => (await outcomeOn(names, options)).verdict;

it("takes such a key for a cache entry only if there is data of which it can be a copy", async () => {
  expect(await verdictOf(["release", "takeOver"])).toBe("violated");
  expect(await verdictOf(["release", "takeOver"], { stores: { db: new Map() } })).toBe("holds");
});

it("tolerates the expiry of a key whose name `prepare` has generated, but not a lost extension", async () => {
  expect(await verdictOf(["touch", "touch"], { prepare: call("create") })).toBe("holds");
  expect(await verdictOf(["extend", "extend"], { prepare: call("create") })).toBe("violated");
});

it.each(["late", "pause"])("does not explain a race without faults by a serial run with %s", async (fault) => {
  expect(await verdictOf(["hit", "hit"], { faults: { [fault]: 1 } })).toBe("violated");
});

it("compares a key that expires while only a leftover timer runs", async () => {
  expect(await verdictOf(["hitWithTimeout", "hitWithTimeout"])).toBe("violated");
});

it("says so if a key has expired before the last command", { tags: "slow" }, async () => {
  const nodes = { worker: call("poll") };
  const { verdict, assumptions } = await outcomeOn(["hit", "hit"], { nodes, until: 3000 });
  expect([verdict, assumptions.join()]).toEqual(["holds", expect.stringContaining("left in kv expired before")]);
  expect(await verdictOf(["hit", "hit"], { nodes, until: 500 })).toBe("violated");
});
