/** Tests that a waiting duplicate takes no room, so that it neither hides a bug nor fails a correct model. */
import { describe, expect, it } from "vitest";
import { load } from "../../../../src/index.ts";
import { createSession } from "../../../e2e/docs/session.ts";
import { check, deadlocks, expectOutcome, holds, modelError, notLive, run, violated } from "./check.ts";

const chargedOnce = "invariant Once: billing.charges ≤ 1";

/** The shop does not recognize a repeated order. Its two messages fill the network. */
const shop = (
  overflow: string,
  total = "",
  claim = chargedOnce,
  charge = "charges := min(charges + 1, 2)",
) => `model Shop
message Order from Client to Shop
message Charge from Shop to Billing
message Ship from Shop to Billing
network unordered capacity 2 ${overflow}
fault duplication { of: Order ${total} }
process Client as client { durable asked: Bool = False  action order when ¬asked { asked := True; send Order to shop } }
process Shop as shop { on Order { send Ship to billing; send Charge to billing } }
process Billing as billing { durable charges: 0..2 = 0  on Charge { ${charge} }  on Ship { } }
${claim}
terminal when client.asked
`;

/** Only the capacity keeps the items in order. */
const reliedOn = "// lockstep-ignore size-dependent: the capacity is part of the design";
const window = (claim: string, consume = "") => `
message Item { number: 1..2 } from Producer to Consumer
${reliedOn}
network unordered capacity 1 overflow block carries Item
process Producer as producer { durable next: 1..3 = 1  action put when next ≤ 2 { send Item { number: next } to consumer; next += 1 } }
process Consumer as consumer { durable latest: 0..2 = 0  on Item { ${consume}\nlatest := msg.number } }
${claim}`;
const inOrder = "step invariant InOrder: consumer.latest ≥ old(consumer.latest)";
const beside = (model: string, other: string) => model.replace("of: Order", "of: {Order, Item}") + other;

describe.each(["block", "drop", "bound"])("overflow %s", (overflow) => {
  it.each([", total: 1", ", total: 2", ""])("does not hide a double charge%s", async (total) => {
    expectOutcome(await check(shop(`overflow ${overflow}`, total)), violated);
    expectOutcome(await run(shop(`overflow ${overflow}`, total, chargedOnce, "charges := 1")), holds);
  });
});

it.each([
  ["an assertion", "", 'assert charges = 0, "charged twice"; charges := 1', 14],
  ["a value out of range", "", "charges += 2", modelError],
  ["a temporal property", "property Once: ◇ □ billing.charges ≤ 1", undefined, notLive],
])("finds the double charge through %s", async (_, claim, charge, exit) => {
  expectOutcome(await check(shop("overflow block", ", total: 1", claim, charge)), exit);
});

it("finds a deadlock that a late duplicate causes", async () => {
  const text = `model Reopened
message Order from Client to Shop
message Pay from Client to Shop
network unordered capacity 1 overflow block
process Client as client { task buy { step order { send Order to shop }  step pay { send Pay to shop } } }
process Shop as shop { durable isPaid: Bool = False  on Order { isPaid := False }  on Pay { isPaid := True } }
fault duplication { total: 1, of: Order }
terminal when shop.isPaid`;
  expectOutcome(await check(text), deadlocks);
  expectOutcome(await check(text, "duplication.total=0"), holds);
});

it("shows a duplicate like its original", async () => {
  const session = createSession();
  session.files.set("m.spec", shop("overflow block", ", total: 1", "invariant Single: copies(Order) ≤ 1"));
  expectOutcome(await session.run(["m.spec", "--trace-out", "m.itf.json"]), violated, "client ─Order→ shop × 2");
  const { states } = JSON.parse(String(session.files.get("m.itf.json")));
  const [[message]] = states[1].network["#map"];
  expect(states[2].network["#map"]).toEqual([[message, { "#bigint": "2" }]]);
});

it("keeps the marks of the library's states, whose data does not show them", async () => {
  const model = await load({ file: "m.spec", text: shop("overflow block", ", total: 1") });
  const after = (state, action) => model.steps(state).find((step) => step.action === action)!.next;
  const doubled = after(after(model.start()[0], "order"), "duplicate");
  expect(doubled.messages).toEqual([doubled.messages[0], doubled.messages[0]]);
  expect(after(doubled, "on Order").messages.map(({ message }) => message)).toEqual(["Order", "Charge", "Ship"]);
});

it("finds an order that is handled twice, although any message may be duplicated", async () => {
  const text = shop("overflow block", ", total: 1", "invariant Once: shop.orders ≤ 1")
    .replace("of: Order ,", "")
    .replace("as shop { on Order {", "as shop { durable orders: 0..2 = 0  on Order { orders += 1;");
  expectOutcome(await check(text), violated, "Once violated");
});

it("meets the `expect` clause of a configuration, and runs its scenarios at the declared capacity", async () => {
  const scenario = "run waits { client.order\nduplicate Order\ndeliver Order\nexpect disabled deliver Order }";
  const text = `${shop("overflow block")}${scenario}\ncheck default { } expect violates Once`;
  expectOutcome(await run(text, "--all"), holds, "checked   1 scenario");
});

it.each(["", "overflow block", "overflow drop"])(
  "replays the trace, and runs it as a scenario: %s",
  async (overflow) => {
    const session = createSession();
    session.files.set("m.spec", shop(overflow));
    const { output } = await session.run(["m.spec", "--as-run"]);
    await session.run(["m.spec", "--trace-out", "m.itf.json"]);
    expectOutcome(await session.run(["--replay", "m.itf.json"]), violated, "still a counterexample");
    session.files.set("m.spec", shop(overflow) + output);
    expectOutcome(await session.run(["m.spec", "--scenario", "violatesOnce"]), holds);
    session.files.set("m.spec", shop(overflow, "", chargedOnce, "charges := 1") + output);
    expectOutcome(await session.run(["m.spec", "--scenario", "violatesOnce"]), 1, "billing.charges = 2");
    expectOutcome(await session.run(["--replay", "m.itf.json"]), holds, "all steps are possible, and violate nothing");
  },
);

describe("a model that relies on its capacity", () => {
  const fixed = shop("overflow block", ", total: 1", chargedOnce, "charges := 1");

  it("passes beside a duplicate of another message, and fails once its own can be duplicated", async () => {
    expectOutcome(await check(fixed + window(inOrder)), holds);
    expectOutcome(await check(beside(fixed, window(inOrder))), violated, "InOrder violated");
  });

  it("gets no more room in the step that receives a duplicate", async () => {
    const text = `model Session
message Tick from Server to Client
message Begin from Client to Server
message End from Client to Server
${reliedOn}
network unordered capacity 1 overflow block
process Server as server {
  durable hasBegun: Bool = False
  task once { step nudge { send Tick to client } }
  on Begin { hasBegun := True }
  on End { assert hasBegun, "out of order" }
}
process Client as client {
  durable stage: 0..3 = 0
  action begin when stage = 1 { stage := 2; send Begin to server }
  on Tick { if stage = 0 { stage := 1 } else if stage = 2 { stage := 3; send End to server } }
}
fault duplication { total: 1, of: Tick }
terminal when True`;
    expectOutcome(await check(text), holds);
  });

  it("gets no more room for messages that cannot be duplicates", async () => {
    const disk = `model Pressure
message Job from Client to Server
message Write from Server to Disk
${reliedOn}
network fifo capacity 1 each overflow block
fault duplication { of: Job, total: 1 }
process Client as client { durable done: Bool = False  action submit when ¬done { done := True; send Job to server } }
process Server as server { shared pending: 0..2 = 0  on Job { send Write to disk; pending += 1 } }
process Disk as disk { on Write { server.pending -= 1 } }
invariant OneAtATime: server.pending ≤ 1
terminal when client.done`;
    expectOutcome(await check(disk), holds);
  });

  it("has its double charge found beside messages that rely on the capacity and cannot be duplicates", async () => {
    const logger = `message Log from App to Logger
process App as app { shared pending: 0..2 = 0  action log { send Log to logger; pending += 1 } }
process Logger as logger { on Log { app.pending -= 1 } }`;
    expectOutcome(await check(shop("overflow block", ", total: 1") + logger), violated);
  });

  it("gives a scenario no room beside a message that was not duplicated", async () => {
    const scenario = (copy) =>
      `${beside(fixed, window(""))}run full { client.order\nproducer.put\nduplicate ${copy}\ndeliver Item\nproducer.put }`;
    expectOutcome(await run(scenario("Item"), "--scenario", "full"), holds);
    expectOutcome(await run(scenario("Order").replace("deliver Item\n", ""), "--scenario", "full"), 1, "no room");
  });
});

describe("`--mutate`", () => {
  const editsOf = async (model: string) => JSON.parse((await run(model, "--mutate", "--json")).text).mutations[0].edits;
  const guardOf = (edits: { message: string }[]) =>
    edits.find(({ message }) => message.includes("`¬seen` always true"));
  const guarded = (overflow: string, claim: string) =>
    shop(overflow, "", claim).replace(
      /on Order \{(.*)\} \}/,
      "durable seen: Bool = False  on Order { if ¬seen {$1}; seen := True } }",
    );

  it.for(["", "overflow block"])(
    "sees what a guard against duplicates does: %s",
    { tags: "slow" },
    async (overflow) => {
      expect(guardOf(await editsOf(guarded(overflow, chargedOnce)))).not.toHaveProperty("effect");
      expect(
        guardOf(await editsOf(guarded(overflow, "invariant Asked: billing.charges > 0 → client.asked"))),
      ).toMatchObject({ effect: "new-step" });
    },
  );
});

describe("an at-least-once service", () => {
  const relay = (overflow: string, claim: string, answer = "reply Ack") => `model Relay
message Order from Client to Shop
message Ack from Shop to Client
message Audit from Shop to Client
network unordered capacity 2 ${overflow}
fault duplication
process Client as client {
  durable phase: 0..2 = 0
  action order when phase = 0 { phase := 1; send Order to shop }
  on Ack { phase := 2 }
  on Audit { }
}
process Shop as shop { on Order { ${answer}; send Audit to client } }
fair weak Client, deliver
${claim}`;
  const [ends, mayStop] = ["property Ends: ◇ client.phase = 2", "\nterminal when True"];

  it.each([ends, "invariant CanEnd: canReach(client.phase = 2)"])("passes a check of %s", async (claim) => {
    expectOutcome(await run(relay("", claim + mayStop)), holds);
    expectOutcome(await check(relay("", claim + mayStop, "send Audit to client")), claim === ends ? notLive : violated);
  });

  it("is told to remove `overflow block` if the answers to a duplicate make it wait", async () => {
    const waiting = relay("overflow block", "terminal when ¬inFlight(Order)").replace(
      "on Audit {",
      "on Audit when phase = 0 {",
    );
    expectOutcome(await check(relay("overflow block", "terminal when client.phase = 2")), holds);
    expectOutcome(await check(waiting), deadlocks, "remove `overflow block`");
    const stuckAlone = await run(relay("overflow block", "", "reply Ack; reply Ack"));
    expect(stuckAlone).toMatchObject({ code: deadlocks, text: expect.not.stringContaining("remove `overflow") });
  });

  it("keeps the warning for a bound of its own", async () => {
    const bounded = relay("", ends + mayStop).replace("on Ack {", "on Ack bound phase = 0 {");
    expectOutcome(await run(bounded), 15, "held-up");
  });
});
