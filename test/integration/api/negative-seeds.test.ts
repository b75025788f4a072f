/** Tests that a negative seed is a bad value for every kind of run. */
import { expect, it } from "vitest";
import { seedJobSchema } from "../../../src/apps/cli/jobs/protocol-jobs.ts";
import { main } from "../../../src/apps/cli/main.ts";
import { explore, simulate } from "../../../src/index.ts";
import paxos from "../../../src/protocols/paxos/index.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";

it.each([
  ["simulate", "paxos"],
  ["explore", "racy.mjs"],
])("is a usage error of `%s`", async (...command) => {
  const host = createFakeHost(new Map(), { columns: 200 });
  expect(await main([...command, "--seed", "-1"], host)).toBe(151);
  expect(host.written.map(({ text }) => text).join("")).toContain("a whole number of at least 0");
});

it("is rejected by the library", async () => {
  await expect(simulate(paxos, { seed: -1 })).rejects.toThrow("a whole number of at least 0");
  await expect(explore({ nodes: { app: async () => {} }, seeds: [1, -3] })).rejects.toThrow("seeds of 0 or more");
});

it("is rejected in a job of the queue", () => {
  expect(seedJobSchema.safeParse({ size: 0, from: 1, to: 3 }).success).toBe(true);
  expect(seedJobSchema.safeParse({ size: 0, from: -1, to: -3 }).success).toBe(false);
});
