/** A well-formed request takes effect or is refused, whatever data it meets. */
import { describe, expect, it } from "vitest";
import { MemoryCluster, systemOfBundled } from "./memory-cluster.ts";

async function clusterOf(name: string, maxData?: number): Promise<MemoryCluster> {
  const { protocol, system } = await systemOfBundled(name);
  return new MemoryCluster(protocol, system, maxData);
}

describe("optimistic-transactions", () => {
  const large = "€".repeat(8000);
  // The keys of each list are on one page.
  const few = ["a", "g", "m"];
  const many = Array.from({ length: 2000 }, (_, at) => String.fromCodePoint(0x4e00 + 6 * at));
  const all = (keys: string[], value: unknown) => Object.fromEntries(keys.map((key) => [key, value]));
  const fractions = [0, 1000].map((at) => all(many.slice(at, at + 1000), 0.1234567890123456));

  it.each([
    ["do not fit in a reply", [{ a: large }], { get: Array(5000).fill("a") }, { get: Array(10).fill("a") }],
    ["the values of its keys", few.map((key) => ({ [key]: large })), { add: all(few, 1) }, { get: ["a", "g"] }],
    ["its writes", fractions, { add: all(many, 1), put: { z: large.slice(4000) } }, { add: all(many, 1) }],
    ["the sum for `n`", [{ n: 1e308 }], { add: { n: 1e308 } }, { add: { n: -1e308 } }],
    ["the sum for `n`", [{ n: "-Infinity" }], { add: { n: 1 } }, { expect: { n: 0 }, add: { n: 1 } }],
  ])("refuses a transaction for good, and serves the next: %s", async (reason, puts, refused, control) => {
    const cluster = await clusterOf("optimistic-transactions", 2 ** 14);
    const transact = (from: string, sequence: number, fields: object) =>
      cluster.ask("c1", { type: "transact", from, sequence, ...fields });
    for (const [at, put] of puts.entries()) expect(transact("ann", at, { put })).toMatchObject({ met: true });
    const transaction = { put: { z: 1 }, ...refused };
    const refusal = { type: "refused", values: [], reason: expect.stringContaining(reason) };
    expect(transact("bob", 1, transaction)).toMatchObject(refusal);
    expect(transact("eve", 1, control)).toMatchObject({ type: "done" });
    cluster.restart();
    expect(transact("bob", 1, transaction)).toMatchObject(refusal);
    expect(transact("bob", 2, { get: ["z"] })).toMatchObject({ type: "done", values: [null] });
    expect([...cluster.problems]).toEqual([]);
  });
});

describe("lease-lock", () => {
  it("applies every write without a sequence number, and still detects a retry", async () => {
    const cluster = await clusterOf("lease-lock");
    cluster.ask("c1", { type: "acquire", from: "a" });
    cluster.run(100);
    const write = (value: number, sequence?: number) =>
      cluster.ask("c1", { type: "access", from: "a", token: 1, value, sequence });
    expect([write(5), write(6, 1), write(7), write(6, 1)]).toMatchObject([5, 6, 7, 7].map((value) => ({ value })));
  });

  it("refuses a sum that overflows", async () => {
    const cluster = await clusterOf("lease-lock");
    const add = { kind: "add", value: 1e308 };
    expect([add, add, { kind: "read" }].map((one) => cluster.perform(one))).toEqual([true, false, 1e308]);
  });
});

it("multi-primary applies every write without a sequence number", async () => {
  const cluster = await clusterOf("multi-primary");
  for (const [value, to] of ["p1", "p2", "p1"].entries())
    cluster.request({ to, message: { type: "request", from: "a", kind: "put", key: `k${value}`, value } });
  cluster.run(2000);
  expect(["k0", "k1", "k2"].map((key) => cluster.perform({ kind: "get", key }))).toEqual([0, 1, 2]);
});
