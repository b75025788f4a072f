/** `operations` starts a service only as often as its results need, and shares serial runs between pairs. */
import { randomBytes, randomUUID } from "node:crypto";
import { describe, expect, it } from "vitest";
import { outcomeOf } from "../../unit/explore/outcomes.ts";

const service = ({ db }) => ({
  async log(kind: string) {
    await db.set(kind, { id: randomUUID(), at: Date.now() });
  },
  async setToken(by: string, token = randomBytes(12).toString("base64url")) {
    await db.set("token", token);
    await db.set("changed", { by, at: Date.now() });
  },
  async claim(name: string) {
    if (await db.has("owner")) return 200;
    await db.set("owner", name);
    return (await db.get("owner")) === name ? 200 : 409;
  },
});
const systemOf = (operations) => ({ stores: { db: new Map() }, nodes: { app: service }, operations, delays: 0 });
const log = ({ app }, name: string) => app.log(name);
const logging = { a: log, b: log };

const startsOf = ({ operations }) =>
  Object.fromEntries(operations.cases.map(({ name, outcome }) => [name, outcome.statistics.starts]));
const resultOf = ({ outcome: { verdict, statistics }, race }) => ({ verdict, schedules: statistics.schedules, race });

describe("the statistics", () => {
  it("count every start of the services, in serial runs and replays too", { tags: "slow" }, async () => {
    const started: number[] = [];
    const app = (handles) => started.push(1) && service(handles);
    const outcome = await outcomeOf({ ...systemOf(logging), nodes: { app } });
    expect(outcome.statistics.starts).toBe(started.length);
  });

  it("have no starts without a service", async () => {
    const outcome = await outcomeOf({ stores: { db: new Map() }, operations: { read: ({ db }) => db.get("n") } });
    expect(outcome.statistics).not.toHaveProperty("starts");
  });
});

describe("a pair", () => {
  it("does not start the service again if `prepare` has failed", async () => {
    const outcome = await outcomeOf({ ...systemOf(logging), prepare: () => Promise.reject(new Error("no login")) });
    expect(outcome.operations.cases.map((found) => found.outcome.verdict)).toEqual(["error", "error", "error"]);
    expect(startsOf(outcome)).toMatchObject({ "b + b": 0, "a + b": 0 });
  });

  it("repeats one serial order if that explains its outcomes, and none if earlier pairs do", {
    tags: "slow",
  }, async () => {
    // Two serial runs, three schedules, and one replay that tests for nondeterminism.
    const least = 6;
    // The schedule that calls for the repetition is run again.
    const repeating = least + 2;
    expect(startsOf(await outcomeOf({ ...systemOf(logging), case: ["a", "b"] }))).toEqual({ "a + b": repeating });
    expect(startsOf(await outcomeOf(systemOf(logging)))).toEqual({
      "a + a": repeating,
      "b + b": repeating,
      "a + b": least,
    });
  });

  it.each([
    ["generated values", logging, "holds"],
    [
      "a constant in the place of a random value",
      {
        revoke: ({ app }) => app.setToken("revoke", "revoked"),
        renew: ({ app }) => app.setToken("renew"),
      },
      "violated",
    ],
    [
      "a constant in the form of a random value",
      {
        renew: ({ app }) => app.setToken("renew"),
        pin: ({ app }) => app.setToken("pin", "a-fixed-token-16"),
      },
      "violated",
    ],
    ["conflicts", { ann: ({ app }) => app.claim("ann"), bob: ({ app }) => app.claim("bob") }, "holds"],
  ])("has the same result alone and after other pairs: %s", async (_, operations, verdict) => {
    const system = { ...systemOf(operations), delays: 1 };
    const { cases } = (await outcomeOf(system)).operations;
    expect(cases.at(-1).outcome.verdict).toBe(verdict);
    for (const found of cases) {
      const [alone] = (await outcomeOf({ ...system, case: found.operations })).operations.cases;
      expect(resultOf(alone)).toEqual(resultOf(found));
    }
  });
});
