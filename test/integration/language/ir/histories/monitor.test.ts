/**
 * Tests that `linearizable(ops)` agrees with `check history`, that both evaluators agree on it, and that the comparison
 * detects bugs planted in the monitor.
 */

import { describe, expect, it } from "vitest";
import { standardSample } from "../../../../sample.ts";
import { compare } from "../../../../unit/checker/engine/differential.ts";
import { compareReduced } from "../../../../unit/checker/engine/symmetry/comparison.ts";
import { freeClients, modelFrom, subjects } from "../../../../unit/language/ir/histories/free-clients.ts";
import { monitorTests } from "./monitor.suite.ts";

describe.each(subjects)("$object", (subject) => {
  it("gives the same results in the engine", () => {
    // Use small ranges and capacities, so that they are exceeded.
    const text = freeClients(subject, 2, "type Count = 0..2 type Token = 0..1").replace(/\b8\b/g, "1");
    const small =
      subject.object === "Registers" ? text.replace("Length = 2", "Length = 1").replace(", 2>", ", 1>") : text;
    expect(compare(modelFrom(small), 300).difference).toBeUndefined();
  });
});

it("the engine agrees when there are too many candidates to enumerate", { tags: "slow" }, () => {
  const text = `use "lockstep/objects/register" model Wide
    history ops: Register by Client with { Value = 0..999 }
    process Client as c[1..4] {
      action write(new in 1..2) when idle(ops, self) { invoke ops.write(new) }
      action read when idle(ops, self) { invoke ops.read() }
      action end when not idle(ops, self) { respond ops with Some(1) } }
    invariant Linear: linearizable(ops)`;
  expect(compare(modelFrom(text), 300).difference).toBeUndefined();
});

it("symmetry reduction permutes the clients and values in the monitor", async () => {
  const text = `use "lockstep/objects/queue" model Atomic
    type Value = symmetric v[1..2]
    history ops: Queue by Client with { Capacity = 2 }
    state items: Seq<Value, 2> = []
    process Client as c[1..2] {
      durable got: Option<Value> = None
      action give(v in Value) when idle(ops, self) and len(items) < 2 { invoke ops.enqueue(v); append v to items }
      action take when idle(ops, self) and items != [] { invoke ops.dequeue(); got := Some(head(items)); items := tail(items) }
      action end when not idle(ops, self) { respond ops with got; got := None } }
    invariant Linear: linearizable(ops)`;
  const { differences, verdict, orbits, states } = await compareReduced(modelFrom(text), 6000);
  expect({ differences, verdict }).toEqual({ differences: [], verdict: "holds" });
  expect(orbits).toBeLessThan(states / 3);
});

monitorTests(standardSample);
