/** Defects that came to light while the generators were held against the language, each as a small model. */
import { expect, it } from "vitest";
import { check, summary } from "../../unit/checker/explore/liveness/check.ts";
import { jobIn } from "./examine.ts";

it.each([
  [
    "delivery is one condition, however many kinds of processes receive",
    `model M message Ping network set
    process A as a { durable x: Bool = False action ping { send Ping to a; send Ping to b } on Ping { x := ¬x } }
    process B as b { durable got: Bool = False on Ping { got := True } }
    fair weak ping, deliver Ping property P: ◇ b.got`,
    "P: violated 1+2",
  ],
  [
    "what is added to a bag is one, also right of `in`",
    "model M state bag: Bag<0..2, 3> = {} invariant P: 1 ∈ bag ∪ {1}",
    "P: holds",
  ],
  [
    "a bag may have more items than their type has values",
    `model M state bag: Bag<Bool, 3> = {True, True, True} state n: 0..2 = 0
    action tally { n := count(b in bag where b) }`,
    "error",
  ],
  [
    "a group is fair to each value that any of its actions takes",
    `model M state x: 0..2 = 0 action low(to_ in 0..1) when False { } action high(to_ in 2..2) { x := to_ }
    fair weak (low | high) as Any for each to_ property P: ◇ x = 2`,
    "P: holds",
  ],
  [
    "a process is at done when all its tasks are",
    `model M process W as w { task one { step a { } } task other { step b when False { } } } reachable P: w at done`,
    "P: unreached",
  ],
  [
    "a handler that a variant replaces keeps its turn in a round",
    `model Base network synchronous rounds 1 process W as w { durable x: 0..2 = 0 on round 0 { } on round { x := 2 } }
    model M from Base process W { replace on round 0 { x := 1 } } invariant P: w.x ≠ 1`,
    "P: holds",
  ],
])("%s", async (_name, text, wanted) => {
  expect(summary(await check(jobIn(text, "M").model))).toBe(wanted);
});
