/** Regression tests for bugs that were found while comparing the generators with the language reference. */
import { expect, it } from "vitest";
import { runScenario } from "../../../src/checker/counterexample/index.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { check, summary } from "../../unit/checker/search/liveness/check.ts";
import { jobIn } from "./examine.ts";

it.each([
  [
    "fair delivery is a single condition, even if several process types receive the message",
    `model M message Ping network set
    process A as a { durable x: Bool = False action ping { send Ping to a; send Ping to b } on Ping { x := ¬x } }
    process B as b { durable got: Bool = False on Ping { got := True } }
    fair weak ping, deliver Ping property P: ◇ b.got`,
    "P: violated 1+2",
  ],
  [
    "the union of a bag and a set is a bag, even on the right of `in`",
    "model M state bag: Bag<0..2, 3> = {} invariant P: 1 ∈ bag ∪ {1}",
    "P: holds",
  ],
  [
    "a bag can have more items than its item type has values",
    `model M state bag: Bag<Bool, 3> = {True, True, True} state n: 0..2 = 0
    action tally { n := count(b in bag where b) }`,
    "error",
  ],
  [
    "a fairness group covers every parameter value of any of its actions",
    `model M state x: 0..2 = 0 action low(to_ in 0..1) when False { } action high(to_ in 2..2) { x := to_ }
    fair weak (low | high) as Any for each to_ property P: ◇ x = 2`,
    "P: holds",
  ],
  [
    "a process is `at done` only when all of its tasks are",
    `model M process W as w { task one { step a { } } task other { step b when False { } } } reachable P: w at done`,
    "P: unreached",
  ],
  [
    "a round handler replaced in a variant keeps its position in the handler order",
    `model Base network synchronous rounds 1 process W as w { durable x: 0..2 = 0 on round 0 { } on round { x := 2 } }
    model M from Base process W { replace on round 0 { x := 1 } } invariant P: w.x ≠ 1`,
    "P: holds",
  ],
  [
    "a small set of integers beyond 32 bits has a minimum and a maximum",
    `model M state s: Set<5000000000..5000000003> = {5000000001, 5000000002}
    invariant P: min(s) = 5000000001 ∧ max(s) = 5000000002 ∧ max(-n for n in s) = -5000000001`,
    "P: holds",
  ],
])("%s", async (_name, text, wanted) => {
  expect(summary(await check(jobIn(text, "M").model))).toBe(wanted);
});

it.each(["lose", "duplicate"])("`%s` in a scenario affects only the named type of message", (fault) => {
  const { model } = jobIn(
    `model M message A message B network unordered capacity 3 fault loss fault duplication { total: 1 }
    process P as p { action a { send A to p } action b { send B to p } on A { } on B { } }
    run absent { p.a; ${fault} B }
    run other { p.a; expect disabled ${fault} B; p.b; ${fault} B; deliver A; expect not inFlight(A) }`,
    "M",
  );
  const failures = model.runs.map((run) => runScenario(createMachine(model), run).failure?.message);
  expect(failures).toEqual([expect.stringContaining("no B is in flight"), undefined]);
});

it.each(["compiled", "interpreter"] as const)("a constraint that fails initially cuts no step: %s", async (engine) => {
  const { verdict } = await check("model M state x: 0..1 = 0 constraint 1 div x = 1", { engine });
  expect(verdict).toMatchObject({ findings: [{ kind: "error" }], statistics: { transitions: 1, cut: 0 } });
});
