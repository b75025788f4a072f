/** Tests duplication without a `total`, and the room that a network without an `overflow` clause gets for duplicates. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";
import { agreedVerdict } from "../../checker/engine/verdicts.ts";
import { check, expectOutcome, holds, modelError, run, violated } from "./check.ts";

const declarations = (network: string, answer = "reply Done { n: msg.n }", orders = 1): string => `
  message Order { n: 1..2 } from Client to Server
  message Done { n: 1..2 } from Server to Client
  network ${network}
  process Client as client {
    durable asked: 0..2 = 0
    durable answered: 0..2 = 0
    action ask when asked = answered and asked < ${orders} { asked += 1; send Order { n: asked } to server }
    on Done { answered := max(answered, msg.n) }
  }
  process Server as server {
    durable handled: 0..3 = 0
    on Order { handled := min(3, handled + 1); ${answer} }
  }
  fault duplication
  invariant Handled: client.answered <= server.handled`;

const model = (network: string, answer?: string, orders = 1): string =>
  `model M ${declarations(network, answer, orders)}\nterminal when client.answered = ${orders}`;
const once = "\ninvariant Once: server.handled <= client.asked";
const twoReplies = "reply Done { n: msg.n }; reply Done { n: 1 }";

describe.each(["unordered capacity 1", "fifo capacity 2", "unordered capacity 2 each", "fifo capacity 1 each"])(
  "network %s",
  (network) => {
    it.each(["", "overflow block", "overflow drop", "overflow bound"])("answers every copy: %s", async (clause) => {
      const text = model(`${network} ${clause}`);
      expectOutcome(await check(text), holds);
      expectOutcome(await check(text + once), violated);
    });
  },
);

it.each(["block", "drop", "bound"])("the engines take the same steps with `overflow %s`", async (overflow) => {
  const resets = `${declarations(`fifo capacity 2 overflow ${overflow}`, twoReplies)}\nfault disconnect { total: 1 }`;
  expect(await agreedVerdict(resets.replace("on Done", "on disconnect { }\non Done"))).toBe("holds");
  const loop = `message Tick from P to P
    network fifo capacity 1 each overflow ${overflow}
    process P as p { task begin { step first { send Tick to self } }\non Tick { send Tick to self } }
    fault duplication
    invariant Few: copies(Tick) <= 3`;
  expect(await agreedVerdict(loop)).toBe("holds");
});

it("cuts no step if each reply replaces its request, and refuses a duplicate once the replies pile up", async () => {
  const { code, text } = await run(model("unordered capacity 3"), "--verbose");
  expect(code, text).toBe(holds);
  expect(text).toMatch(/full network: `network unordered capacity 3` \(line 4\) \(refused a duplicate\)/);
});

it.each([
  ["two replies", model("unordered capacity 2", twoReplies)],
  ["a later request", model("unordered capacity 1", undefined, 2)],
  ["another network", model("fifo capacity 1 carries Done\nnetwork fifo capacity 1")],
  ["one capacity for each channel", model("fifo capacity 1 each")],
])("has room for what duplicates cause, and finds a repeated request: %s", async (_, text) => {
  expectOutcome(await check(text), holds, "at most 2 waiting");
  expectOutcome(await check(text, "duplication.total=1"), holds);
  expectOutcome(await check(text + once), violated);
});

it("duplicates a message of a model that exceeds its capacity by itself", async () => {
  const text = `model M
    message Pay from Client to Server
    message Bye from Client to Server
    network fifo capacity 1
    process Client as client { task once { step ask { send Pay to server; send Bye to server } } }
    process Server as server { durable paid: 0..2 = 0  on Pay { paid := min(paid + 1, 2) }  on Bye { } }
    fault duplication { of: Pay }
    invariant Once: server.paid <= 1
    terminal when True`;
  expectOutcome(await check(text), violated);
});

it("lets a scenario and its saved trace have more waiting duplicates than a search makes", async () => {
  const session = createSession();
  // The two answers are beyond the capacity.
  const answered = "client.ask\nduplicate Order\nduplicate Order\ndeliver Order\ndeliver Order";
  const steps = `${answered}\n${"duplicate Order\n".repeat(4)}expect copies(Order) = 5`;
  session.files.set("m.spec", `${model("fifo capacity 1 each")}\nrun storm { ${steps} }`);
  expectOutcome(await session.run(["m.spec", "--scenario", "storm"]), holds);
  session.files.set(
    "m.spec",
    `${model("fifo capacity 1 each")}\ninvariant Few: copies(Order) < 5\nrun storm { ${steps} }`,
  );
  expectOutcome(await session.run(["m.spec", "--max-states", "1", "--trace-out", "m.itf.json"]), violated);
  expectOutcome(await session.run(["--replay", "m.itf.json"]), violated, "still a counterexample");
});

it.each([
  ["an overflow of the extra room", model("unordered capacity 1", twoReplies), modelError],
  ["a violation after a send into the extra room", model("unordered capacity 2", twoReplies) + once, violated],
])("finds and replays %s", async (_, text, exit) => {
  const session = createSession();
  session.files.set("m.spec", text);
  expectOutcome(await session.run(["m.spec", "--trace-out", "m.itf.json"]), exit);
  expectOutcome(await session.run(["--replay", "m.itf.json"]), exit, "still a counterexample");
});

it("has an incarnation for each message in flight, and a new one", async () => {
  const text = `model M
    message Ask from Client to Server
    message Answer from Server to Client
    message Wake from Server to Client
    network unordered capacity 1 overflow block
    process Client as client { on Wake { send Ask to server }\non Answer { } }
    process Server as server { task begin { step wake { send Wake to client } }\non Ask { reply Answer } }
    fault duplication
    fault restart { of: Client, dropsReplies: {Answer} }
    terminal when True`;
  expectOutcome(await check(text), holds);
});

it("has room for the only step that shows the effect of a duplicate", async () => {
  const batch = (capacity: number, count: string) => `model M
    message Pay from Client to Server
    message Charge from Server to Replica
    network unordered capacity ${capacity}
    process Client as client { task once { step ask { send Pay to server } } }
    process Server as server {
      durable pending: 0..2 = 0
      on Pay { pending := min(pending + 1, 2) }
      task batch { step settle when pending > 0 { for i in 1..${count} { send Charge to Replica } } }
    }
    process Replica as r[1..2] { durable charges: 0..2 = 0  on Charge { charges += 1 } }
    fault duplication { of: Pay }
    invariant Once: forall p in Replica: p.charges <= 1
    terminal when True`;
  expectOutcome(await check(batch(2, "pending")), violated);
  expectOutcome(await check(batch(2, "1")), holds);
});
