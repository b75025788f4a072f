/** Tests `simulate` as users call it from their tests. */
import { describe, expect, it } from "vitest";
import { type Protocol, simulate } from "../../../src/index.ts";
import { lease } from "../conformance/simulation/lease.ts";

const lock: Protocol = { ...lease, model: new URL("../conformance/simulation/lease.spec", import.meta.url) };
/** A client can lose this lock without noticing, so the history is not linearizable. */
const careless: Protocol = {
  ...lock,
  object: "lock",
  *workload({ kind }) {
    const answer = yield { request: { type: kind === "acquire" ? "Request" : "Release" }, within: 100 };
    return answer && answer.type === "Grant";
  },
};

describe("simulate", () => {
  it("returns statistics", async () => {
    const { runs, steps, operations } = await simulate(lock, { seeds: 3, validate: "none" });
    expect(runs).toBe(3);
    expect(steps).toBeGreaterThan(operations);
    expect(operations).toBeGreaterThan(0);
  });

  it("rejects with the first failing run, and shows how to reproduce it", async () => {
    const failure = (await simulate(careless).catch((error: unknown) => error)) as Error;
    expect(failure.message).toContain("✗ the client history is not linearizable as a lock");
    const [, seed] = /repeat it: simulate\(…, \{ seed: (\d+), seeds: 1 \}\)/.exec(failure.message) ?? [];
    await expect(simulate(careless, { seed: Number(seed), seeds: 1 })).rejects.toThrow(
      "✗ the client history is not linearizable as a lock",
    );
  });

  it("rejects invalid arguments, and stops on an abort signal", async () => {
    await expect(simulate(lock, { sed: 1 } as object)).rejects.toThrow("unknown option `sed`");
    await expect(simulate({ model: "lease.spec" } as Protocol)).rejects.toThrow("invalid protocol definition");
    await expect(simulate({ ...lock, model: "none.spec" })).rejects.toThrow("cannot find the model none.spec");
    await expect(simulate(lock, { signal: AbortSignal.abort("enough") })).rejects.toBe("enough");
  });
});
