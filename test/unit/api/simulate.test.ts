/** `simulate`, as tests of users call it. */
import { describe, expect, it } from "vitest";
import { type Protocol, simulate } from "../../../src/index.ts";
import { lease } from "../conformance/simulation/lease.ts";

const lock: Protocol = { ...lease, model: new URL("../conformance/simulation/lease.spec", import.meta.url) };
/** Who has the lock may lose it without knowing. */
const careless: Protocol = {
  ...lock,
  object: "lock",
  *workload({ kind }) {
    const answer = yield { request: { type: kind === "acquire" ? "Request" : "Release" }, within: 100 };
    return answer && answer.type === "Grant";
  },
};

describe("simulate", () => {
  it("says how much was run", async () => {
    const { runs, steps, operations } = await simulate(lock, { seeds: 3 });
    expect(runs).toBe(3);
    expect(steps).toBeGreaterThan(operations);
    expect(operations).toBeGreaterThan(0);
  });

  it("rejects with the first run that breaks a rule, and says how to have it again", async () => {
    const failure = (await simulate(careless).catch((error: unknown) => error)) as Error;
    expect(failure.message).toContain("✗ clients do not see one lock");
    const [, seed] = /again +simulate\(…, \{ seed: (\d+), seeds: 1 \}\)/.exec(failure.message) ?? [];
    await expect(simulate(careless, { seed: Number(seed), seeds: 1 })).rejects.toThrow("✗ clients do not see one lock");
  });

  it("refuses what it does not know, and stops when it is told to", async () => {
    await expect(simulate(lock, { sed: 1 } as object)).rejects.toThrow("there is no option `sed`");
    await expect(simulate({ model: "lease.spec" } as Protocol)).rejects.toThrow("this is no protocol");
    await expect(simulate({ ...lock, model: "none.spec" })).rejects.toThrow("there is no model none.spec");
    await expect(simulate(lock, { signal: AbortSignal.abort("enough") })).rejects.toBe("enough");
  });
});
