/** Tests that the arguments of a request are compared with its action, or that a warning says that they are not. */
import { describe, expect, it } from "vitest";
import { logOf, runConform } from "./command-run.ts";

const model = `model Shop
type Bill = { cents: 1..3 }
process Server as shop {
  durable paid: 0..3 = 0
  durable shipped: Bool = False
  durable billed: 0..3 = 0
  durable holder: Option<Client> = None
  action pay(amount in 1..3) when paid = 0 { paid := amount }
  action payFor(id in 1..2, amount in 1..3) when paid = 0 and not shipped { paid := amount }
  action settle(id in 1..2, bill in Bill) { billed := bill.cents }
  action ship when paid > 0 and not shipped { shipped := True }
  action grant(client in Client) when holder = None { holder := Some(client) }
}
process Client as c[1..2] { durable idle: Bool = True }
`;

function check(event: object, header: object = {}) {
  const logged = { variables: ["paid", "shipped", "holder"], msg: true, steps: true };
  const log = logOf("Shop", ["shop", "c1", "c2"], [{ node: "shop", action: null, ...event }], logged);
  const [first, ...rest] = log.split("\n");
  return runConform(model, [JSON.stringify({ ...JSON.parse(first!), ...header }), ...rest].join("\n"));
}

describe.each([
  ["pay", { payload: { amount: 1 } }],
  ["PAY", { amount: 1 }],
  ["checkout", { amount: 1 }],
])("a declared sequence for %s with %j", (input, args) => {
  const requests = { shop: [input, "payFor", "ship"] };
  const [both, alone] = [["pay", "ship"], ["pay"]].map((items) => [`${input}:`, ...items]);
  const paying = (paid: number, sequences: readonly unknown[]) =>
    check({ input, args, set: { paid, shipped: true } }, { requests, sequences });

  it("compares the arguments", async () => {
    expect((await paying(1, [both])).code).toBe(0);
    const { code, text } = await paying(3, [both]);
    expect(code).toBe(12);
    expect(text).toContain("pay is taken with another `amount`");
    expect(text).toContain(`sequences: [["${input}:", "pay"]]`);
  });

  it("allows other arguments if the action is also declared alone", async () => {
    expect((await paying(3, [both, alone])).code).toBe(0);
  });
});

it.each([
  ["a process under another name", "grant", { clientId: "c1" }, { holder: "c2" }, 3],
  ["a process as the payload", "grant", { payload: "c1" }, { holder: "c2" }, 3],
  ["an argument inside an object", "payFor", { id: 1, body: { amount: 1 } }, { paid: 3 }, 3],
  ["an argument named `to`", "pay", { to: 1 }, { paid: 3 }, 3],
  ["an argument named `from`", "pay", { from: 1 }, { paid: 3 }, 3],
  ["a process as the sender", "grant", { type: "grant", from: "c1" }, { holder: "c2" }, 3],
  ["the addresses of a whole input", "pay", { type: "pay", from: "client", to: "shop" }, { paid: 3 }, 0],
  ["a record under another name", "settle", { id: 1, value: { cents: 1 } }, { billed: 3 }, 3],
  ["an object that is not the record", "settle", { id: 1, value: { note: 1 } }, { billed: 3 }, 0],
  ["a field that names no process", "grant", { reason: "idle" }, { holder: "c2" }, 0],
  ["an object without the argument", "payFor", { id: 1, body: { note: 1 } }, { paid: 3 }, 0],
])("is undecided only if a field may hold a missing argument: %s", async (_name, input, args, set, code) => {
  expect((await check({ input, args, set })).code).toBe(code);
});
