/** The kinds of assumptions and warnings survive the summary of `operations`. */
import { expect, it } from "vitest";
import { outcomeOf } from "../../unit/explore/outcomes.ts";

const read = ({ db }) => db.has("key");
const wait = () => new Promise((resolve) => setTimeout(resolve, 1));
const stores = { db: new Set() };

it("warns of a fault only if no case has reached it", async () => {
  const outcome = await outcomeOf({ stores, operations: { read, wait }, faults: { fail: 1, outage: 1 } });
  const message = expect.stringContaining("`faults.outage` had no effect");
  expect(outcome).toMatchObject({ warnings: [message], unreached: [{ kind: "fault", message }] });
  expect(outcome.operations.cases.flatMap((found) => found.outcome.warnings).join()).toContain("`faults.fail`");
});

it("lists a standard assumption in both fields", async () => {
  const outcome = await outcomeOf({ stores, prepare: read, operations: { read } });
  const assumptions = [expect.stringContaining("before the first operation")];
  expect(outcome).toMatchObject({ assumptions, standardAssumptions: assumptions });
});

it("marks a case whose `prepare` has failed", async () => {
  const { operations } = await outcomeOf({
    stores,
    prepare: () => Promise.reject(new Error("no")),
    operations: { read },
  });
  expect(operations.cases[0]).toMatchObject({ hasPrepareFailed: true, outcome: { verdict: "error" } });
});
