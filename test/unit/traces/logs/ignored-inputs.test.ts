/** Tests that a mapping ignores a step of code by its input, as it ignores an event by its action. */
import { describe, expect, it } from "vitest";
import { conformResult } from "../../../conform-result.ts";
import { logOf } from "./command-run.ts";

const model = `model Bank
process Server as bank {
  durable total: 0..3 = 0
  action deposit(amount in 1..3) when total = 0 { total := amount }
}
`;
const mapping = { events: { ping: { ignore: "a health check" } } };
const deposit = { input: "deposit", args: { amount: 1 }, set: { total: 1 } };

async function verdictOf(...events: readonly object[]): Promise<string> {
  const lines = events.map((event) => ({ node: "bank", action: null, ...event }));
  const log = logOf("Bank", ["bank"], lines, { variables: ["total"], msg: true, steps: true });
  return (await conformResult({ file: "bank.spec", text: model }, { text: log }, { mapping })).verdict;
}

describe.each([{ input: "ping" }, { action: "ping" }])("the ignored step %j", (ping) => {
  it("is skipped if it changes nothing", async () => {
    expect(await verdictOf({ ...ping, args: { probe: 1 } }, deposit, ping)).toBe("accepted");
  });

  it("takes no action of the model", async () => {
    expect(await verdictOf({ ...ping, set: { total: 2 } })).toBe("rejected");
  });

  it("leaves a log without other events undecided", async () => {
    expect(await verdictOf(ping, ping)).toBe("unknown");
  });
});

it("takes the action that a step with an ignored input names", async () => {
  expect(await verdictOf({ input: "ping", action: "deposit", set: { total: 2 } })).toBe("accepted");
});
