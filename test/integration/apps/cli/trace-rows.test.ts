/** Tests how the rows of a counterexample show picks and redelivered messages. */
import { expect, it } from "vitest";
import { runLine } from "./option-effects.ts";

const model = (network: string, handler: string) => `model Orders
message Order from Client to Shop
network ${network}
process Client as c { durable sent_: 0..2 = 0
  action order when sent_ < 2 { sent_ += 1; send Order to shop } }
process Shop as shop { durable taken: 0..2 = 0
  on Order { ${handler} } }
terminal when True
invariant Once: shop.taken < 2
`;
const report = async (text: string) => (await runLine("m.spec --engine interpreter", { "m.spec": text })).output;

it.each(["taken += 1", 'assert taken = 0, "twice"; taken += 1'])(
  "says why `%s` gets one message twice",
  async (body) => {
    const notes = (await report(model("set", body))).replace(/\s+/g, " ").match(/as in step .*?\)/g);
    expect(notes).toEqual(["as in step 2 (a network set keeps messages)"]);
  },
);

it("does not take two equal messages of another network for one", async () => {
  const output = await report(model("unordered capacity 2", "taken += 1"));
  expect(output).toContain("4 steps");
  expect(output).not.toContain("as in step");
});

it("shows a pick beside the changes, and not in the action", async () => {
  expect(await report(model("set", "pick amount in 1..2; taken := amount"))).toMatch(/on Order {2,}picks amount = 2/);
});
