/** Tests that the room which duplicates take in a network neither hides a bug nor fails a correct model. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { checkResult as checkFile } from "../../../check-result.ts";
import { createSession } from "../../../e2e/docs/session.ts";
import { check, deadlocks, expectOutcome, holds, modelError, notLive, run, violated } from "./check.ts";

const chargedOnce = "invariant Once: billing.charges ≤ 1";

/** The shop does not recognize a repeated order. Its two messages fit only if no copy of the order waits. */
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
const window = (claim: string, consume = "") => `
message Item { number: 1..2 } from Producer to Consumer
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

it("says that a property which holds beside a violation has had only the first search", async () => {
  const text = shop("overflow block", ", total: 1", `${chargedOnce}\ninvariant Never: billing.charges = 0`);
  expectOutcome(await run(text, "--continue"), violated, "not checked: runs in which a waiting duplicate");
});

it("finds an order that is handled twice, although any message may be duplicated", async () => {
  const text = shop("overflow block", ", total: 1", "invariant Once: shop.orders ≤ 1")
    .replace("of: Order ,", "")
    .replace("as shop { on Order {", "as shop { durable orders: 0..2 = 0  on Order { orders += 1;");
  expectOutcome(await check(text), violated, "Once violated");
});

it("meets the `expect` clause of a configuration, and runs its scenarios at the declared capacity", async () => {
  const scenario = "run waits { client.order\nduplicate Order\nexpect disabled deliver Order }";
  const text = `${shop("overflow block")}${scenario}\ncheck default { } expect violates Once`;
  expectOutcome(await run(text, "--all"), holds, "1 scenario passed");
});

it.each(["", "overflow block", "overflow drop"])(
  "replays the trace, and runs it as a scenario: %s",
  async (overflow) => {
    const session = createSession();
    session.files.set("m.spec", shop(overflow));
    const { output } = await session.run(["m.spec", "--as-run"]);
    await session.run(["m.spec", "--trace-out", "m.itf.json"]);
    expectOutcome(await session.run(["--replay", "m.itf.json"]), holds, "still a counterexample");
    session.files.set("m.spec", shop(overflow) + output);
    expectOutcome(await session.run(["m.spec", "--scenario", "violatesOnce"]), holds);
    session.files.set("m.spec", shop(overflow, "", chargedOnce, "charges := 1") + output);
    expectOutcome(await session.run(["m.spec", "--scenario", "violatesOnce"]), 1, "billing.charges = 2");
    expectOutcome(await session.run(["--replay", "m.itf.json"]), 1, "billing.charges is 1");
  },
);

describe("a model that relies on its capacity", () => {
  const fixed = shop("overflow block", ", total: 1", chargedOnce, "charges := 1");

  it("passes, and names what was left out", async () => {
    const omission = "runs in which a waiting duplicate";
    expectOutcome(await run(beside(fixed, window(inOrder)), "--strict"), holds, `not checked: InOrder in ${omission}`);
    expectOutcome(await run(beside(fixed, window(inOrder)), "--json"), holds, `InOrder in ${omission}`);
    expectOutcome(
      await check(beside(fixed, window("", 'assert msg.number ≥ latest, "out of order"'))),
      holds,
      "not checked: assertions and model errors in runs",
    );
  });

  it("gets no more room for messages that cannot be duplicates", async () => {
    const disk = `model Pressure
message Job from Client to Server
message Write from Server to Disk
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

  it.each([
    ["an invariant", window(inOrder)],
    ["an assertion", window("", 'assert msg.number ≥ latest, "out of order"')],
  ])("still has its other properties checked beside %s", async (_, other) => {
    expectOutcome(await check(beside(shop("overflow block", ", total: 1"), other)), violated, "Once violated");
  });

  it.each(["block", "drop"])(
    "passes if only a duplicate on another network starts its sends: overflow %s",
    async (overflow) => {
      const text = beside(fixed, window(inOrder))
        .replace("overflow block carries", `overflow ${overflow} carries`)
        .replace(
          "process Shop as shop { on Order {",
          "process Shop as shop { shared orders: 0..2 = 0  on Order { orders += 1;",
        )
        .replace("put when next ≤ 2", "put when next ≤ 2 ∧ shop.orders = 2")
        .replace("capacity 2", "capacity 4");
      expectOutcome(await check(text), holds, "not checked: InOrder");
    },
  );

  it("gives a scenario no room beside a message that was not duplicated", async () => {
    const scenario = (copy) =>
      `${beside(fixed, window(""))}run full { client.order\nproducer.put\nduplicate ${copy}\ndeliver Item\nproducer.put }`;
    expectOutcome(await run(scenario("Item"), "--scenario", "full"), holds);
    expectOutcome(await run(scenario("Order").replace("deliver Item\n", ""), "--scenario", "full"), 1, "no room");
  });

  it("names what was left out at a larger size", { tags: "slow" }, async () => {
    const text = beside(fixed, window(inOrder)).replace("total: 1", "total: 0");
    const { exit, notChecked } = JSON.parse((await run(text, "--grow", "duplication.total", "--json")).text);
    expect([exit, notChecked[0].name]).toEqual([
      0,
      expect.stringMatching(/^InOrder in runs .* for duplication.total=1$/),
    ]);
  });
});

it("is inconclusive if the further search stops at a limit, and resumes it", { tags: "slow" }, async () => {
  const disk = mkdtempSync(join(tmpdir(), "lockstep-duplicates-"));
  onTestFinished(() => rmSync(disk, { recursive: true, force: true }));
  const source = { file: "m.spec", text: shop("overflow block") };
  // The first search has 8 states.
  expect(await checkFile(source, { disk, maxStates: 9 })).toMatchObject({ verdict: "inconclusive", limit: "states" });
  expect(await checkFile(source, { disk, resume: true })).toMatchObject({ verdict: "violated" });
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

  it.each([ends, "invariant CanEnd: canReach(client.phase = 2)"])("passes a strict check of %s", async (claim) => {
    expectOutcome(await run(relay("", claim + mayStop), "--strict"), holds, "more than 2 duplicates");
    expectOutcome(await check(relay("", claim + mayStop, "send Audit to client")), claim === ends ? notLive : violated);
  });

  it("is told to remove `overflow block` if duplicates make it wait", async () => {
    const hint = "unlimited duplicates fill any capacity";
    expectOutcome(await check(relay("overflow block", "terminal when client.phase = 2")), deadlocks, hint);
    expectOutcome(await check(relay("overflow block", ends + mayStop)), notLive, hint);
    expectOutcome(
      await check(relay("overflow block", "terminal when client.phase = 2"), "duplication.total=1"),
      deadlocks,
      "duplicates have filled",
    );
    const stuckAlone = await run(relay("overflow block", "", "reply Ack; reply Ack"));
    expect(stuckAlone).toMatchObject({ code: deadlocks, text: expect.not.stringContaining("remove `overflow") });
  });

  it("keeps the warning for a bound of its own", async () => {
    const bounded = relay("", ends + mayStop).replace("on Ack {", "on Ack bound phase = 0 {");
    expectOutcome(await run(bounded, "--strict"), 15, "held-up");
  });

  it("still passes with a comment that accepts the warning", async () => {
    const text = relay("", `// lockstep-ignore held-up: duplicates fill the network\n${ends}${mayStop}`);
    expectOutcome(await run(text, "--all", "--strict"), holds);
  });
});
