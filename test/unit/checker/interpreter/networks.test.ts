/** Tests networks: delivery order, capacity and overflow, on models small enough to count their states manually. */
import { expect, test } from "vitest";
import { compare, modelOfText } from "../engine/differential.ts";
import { explore, verdict } from "./spec.ts";

/** A sender that sends 0, 1, … and a receiver that stores the last number it received. */
const line = (
  network: string,
  { items = 2, handler = "on Item { last := Some(msg.number) }", more = "" } = {},
) => `model M
  message Item { number: 0..3 } from A to B
  ${network}
  process A as a { shared made: 0..3 = 0 action send when made < ${items} { made += 1 send Item { number: made - 1 } to b } }
  process B as b { shared last: Option<0..3> = None ${handler} }
  terminal when True ${more}`;

test("unordered: delivers in-flight messages in any order, each once", async () => {
  // sent 0: 1 · sent 1: 0 in flight, or received · sent 2: both, {1} after 0, {0} after 1, none after either order
  expect(await verdict(line("network unordered"))).toBe("8 states, 9 transitions, depth 5");
});

test("fifo: delivers in sending order", async () => {
  expect(await verdict(line("network fifo"))).toBe("6 states, 7 transitions, depth 5");
});

test("set: delivers a sent message any number of times", async () => {
  // 0 sent: last ∈ {None, 0} · both sent: last ∈ {None, 0, 1}
  expect(await verdict(line("network set"))).toBe("6 states, 12 transitions, depth 4");
});

test("an unordered network counts equal messages, but a set does not", async () => {
  const twice = (network: string) => line(network).replace("number: made - 1", "number: 0");
  expect(await verdict(twice("network unordered"))).toBe("6 states, 7 transitions, depth 5");
  expect(await verdict(twice("network set"))).toBe("5 states, 8 transitions, depth 4");
});

test("a fifo queues equal messages separately", async () => {
  const twice = line("network fifo").replace("number: made - 1", "number: 0");
  expect(await verdict(`${twice} reachable Both: a.made = 2 and b.last = None`)).toBe(
    "6 states, 7 transitions, depth 5",
  );
});

test("the number of equal in-flight messages is part of the state", async () => {
  const text = `model M message X from A to B network unordered capacity 2 overflow block
    process A as a { action go { send X to b } } process B as b { on X { } }`;
  expect(await verdict(text)).toBe("3 states, 5 transitions, depth 3");
});

test("a disabled handler leaves the message in flight, which blocks a fifo", async () => {
  const odd = { handler: "on Item when msg.number = 1 { last := Some(msg.number) }" };
  expect(await verdict(line("network unordered", odd))).toBe("4 states, 4 transitions, depth 4");
  expect(await verdict(line("network fifo", odd))).toBe("3 states, 3 transitions, depth 3");
});

test("fifo order is per sender and receiver, across message types", async () => {
  const text = `model M message X from A to B message Y from A to B network fifo
    process A as a[1..2] ordered { shared step: 0..2 = 0
      action x when step = 0 { step := 1 send X to b } action y when step = 1 { step := 2 send Y to b } }
    process B as b { shared got: Set<(A, 0..1)> = {} on X from s { insert (s, 0) into got } on Y from s { insert (s, 1) into got } }
    invariant InOrder: forall s in A: (s, 1) in b.got => (s, 0) in b.got
    reachable Independent: (a1, 1) in b.got and (a2, 0) notin b.got and a2.step = 2
    terminal when True`;
  expect(await verdict(text)).toBe("36 states, 73 transitions, depth 9");
  expect(await verdict(text.replace("network fifo", "network unordered"))).toBe("InOrder violated at depth 4");
});

test("overflow is an error, or cuts the step, blocks it or drops a message", async () => {
  const full = (overflow: string) => line(`network unordered capacity 1 overflow ${overflow}`);
  expect(await verdict(line("network unordered capacity 1"))).toBe(
    "overflow at depth 3: the network is full: no room for Item (capacity 1)",
  );
  expect(await verdict(full("bound"))).toBe("5 states, 5 transitions, depth 5, 1 cut");
  expect(await verdict(full("block"))).toBe("5 states, 5 transitions, depth 5");
  // sent 1 → {0} · or drop 1: {0} with sent 2, last None → 0 received
  expect(await verdict(full("drop"))).toBe("7 states, 7 transitions, depth 5");
  expect(await verdict(line("network unordered"))).not.toContain("overflow");
});

test("a blocked sender can deadlock, but a cut step cannot", async () => {
  const never = { handler: "on Item when False { }" };
  const text = (overflow: string) =>
    line(`network unordered capacity 1 overflow ${overflow}`, never).replace("terminal when True", "");
  expect(await verdict(text("block"))).toBe("deadlock at depth 2");
  expect(await verdict(text("bound"))).toBe("2 states, 2 transitions, depth 2, 1 cut");
});

test("a received message frees its slot before the reply is sent", async () => {
  const text = `model M message Ask from A to B message Tell from B to A network unordered capacity 1
    process A as a { shared n: 0..2 = 0 action ask when n = 0 { n := 1 send Ask to b } on Tell { n := 2 } }
    process B as b { on Ask { reply Tell } }
    terminal when a.n = 2`;
  expect(await verdict(text)).toBe("4 states, 4 transitions, depth 4");
});

test("`capacity … each` is per message type, sender and receiver", async () => {
  const text = (network: string) => `model M message X from A to B message Y from A to B ${network}
    process A as a { shared left: 0..3 = 3 action go when left > 0 { left -= 1 broadcast X if left < 2 { broadcast Y } } }
    process B as b[1..2] { on X { } on Y { } } terminal when True`;
  // Two receivers and two message types either share one capacity or have their own.
  expect(await verdict(text("network unordered capacity 4 each"))).not.toContain("overflow");
  expect(await verdict(text("network unordered capacity 1 each"))).toBe(
    "overflow at depth 3: the network is full: no room for X (capacity 1 for each message, sender and receiver)",
  );
  expect(await verdict(text("network unordered capacity 4"))).toBe(
    "overflow at depth 3: the network is full: no room for Y (capacity 4)",
  );
});

test("`capacity … each` on a fifo is per sender and receiver, across message types", async () => {
  const text = (network: string) => `model M message X from A to B message Y from A to B ${network}
    process A as a { shared step: 0..2 = 0
      action x when step = 0 { step := 1 send X to b } action y when step = 1 { step := 2 send Y to b } }
    process B as b { on X { } on Y { } } terminal when True`;
  expect(await verdict(text("network fifo capacity 1 each"))).toMatch(/^overflow at depth 3/);
  expect(await verdict(text("network unordered capacity 1 each"))).not.toMatch(/overflow/);
});

test("a broadcast goes to every receiver except the sender, and a full network may drop any copy", async () => {
  const text = (network: string) => `model M message X from P to P ${network}
    process P as p[1..3] { shared got: Bool = False shared ran: Bool = False
      action go when forall p in P: not p.ran { ran := True broadcast X }
      on X { got := True } }
    terminal when True
    invariant NotSelf: forall p in P: not (p.ran and p.got)`;
  expect(await verdict(text("network unordered"))).toBe("13 states, 16 transitions, depth 4");
  // Either copy can be dropped, so each first step has two branches.
  expect(await verdict(text("network unordered capacity 1 overflow drop"))).toBe("13 states, 13 transitions, depth 3");
  const outcome = await explore(
    `${text("network unordered capacity 1 overflow drop")} invariant Never: forall p in P: not p.got`,
  );
  expect(outcome).toMatchObject({
    violations: [{ path: { steps: [{ label: { picks: [{ name: "dropped" }] } }, {}] } }],
  });
});

test("a message that is already in a set needs no capacity when it is sent again", async () => {
  const text = (capacity: number) => `model M
    message Ping from A to P
    network set capacity ${capacity} overflow drop
    process A as a {
      shared stage: 0..2 = 0
      action one(p in P) when stage = 0 { stage := 1 send Ping to p }
      action everyone when stage = 1 { stage := 2 broadcast Ping }
    }
    process P as p[1..2] { on Ping { } }
    terminal when True
    invariant Complete: a.stage = 2 => forall q in P: sent(Ping to q)`;
  expect(await verdict(text(2))).toMatch(/^4 states/);
  expect(await verdict(text(1))).toBe("Complete violated at depth 3");
  for (const capacity of [1, 2]) expect(compare(modelOfText(text(capacity))).difference).toBeUndefined();
});

test("`sent` matches the given fields on a set network", async () => {
  const text = (formula: string) => `${line("network set", { items: 2 })} invariant I: ${formula}`;
  expect(await verdict(text("a.made >= 1 <=> sent(Item { number: 0 } from a to b)"))).not.toContain("violated");
  expect(await verdict(text("a.made >= 2 <=> sent(Item { number: 1 })"))).not.toContain("violated");
  expect(await verdict(text("a.made >= 1 <=> sent(Item)"))).not.toContain("violated");
  expect(await verdict(text("not sent(Item { number: 1 } from a)"))).toBe("I violated at depth 3");
});

test("fields of a message must fit their types", async () => {
  const text = line("network unordered", { items: 3 }).replace("number: 0..3", "number: 0..1");
  expect(await verdict(text)).toBe("range at depth 4: Item.number becomes 2, outside 0..1");
});
