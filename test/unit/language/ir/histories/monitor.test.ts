/**
 * Tests that `linearizable(ops)` agrees with `check history`, that both evaluators agree on it, and that the comparison
 * detects bugs planted in the monitor.
 */

import { describe, expect, it } from "vitest";
import type * as ir from "../../../../../src/language/ir/index.ts";
import { plantIn } from "../../../../plant-bug.ts";
import { isFull, isSampled } from "../../../../sample.ts";
import { compare } from "../../../checker/engine/differential.ts";
import { compareReduced } from "../../../checker/engine/symmetry/comparison.ts";
import { freeClients, modelFrom, subjects } from "./free-clients.ts";
import { HistoryComparison } from "./history-comparison.ts";

describe.each(subjects.filter((_, at) => isSampled(at, 2)))("$object", (subject) => {
  const seeds = isFull ? (subject.file.startsWith("spec") ? 1000 : 200) : 3;
  it(`agrees with \`check history\` on ${seeds} random histories`, () => {
    const judges = new HistoryComparison(subject);
    let right = 0;
    for (let seed = 1; seed <= seeds; seed++) if (judges.judge(seed, seed % 50 === 1)) right++;
    // The comparison is meaningful only if both verdicts are common.
    if (isFull) expect(Math.min(right, seeds - right)).toBeGreaterThan(seeds / 8);
  });

  it.runIf(isFull || subject.object === "Register")("gives the same results in the engine", () => {
    // Use small ranges and capacities, so that they are exceeded.
    const text = freeClients(subject, 2, "type Count = 0..2 type Token = 0..1").replace(/\b8\b/g, "1");
    const small =
      subject.object === "Registers" ? text.replace("Length = 2", "Length = 1").replace(", 2>", ", 1>") : text;
    expect(compare(modelFrom(small), 300).difference).toBeUndefined();
  });
});

it.runIf(isFull)("the engine agrees when there are too many candidates to enumerate", () => {
  const text = `use "lockstep/objects/register" model Wide
    history ops: Register by Client with { Value = 0..999 }
    process Client as c[1..4] {
      action write(new in 1..2) when idle(ops, self) { invoke ops.write(new) }
      action read when idle(ops, self) { invoke ops.read() }
      action end when not idle(ops, self) { respond ops with Some(1) } }
    invariant Linear: linearizable(ops)`;
  expect(compare(modelFrom(text), 300).difference).toBeUndefined();
});

it.runIf(isFull)("symmetry reduction permutes the clients and values in the monitor", async () => {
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

const plantedBugs: readonly (readonly [what: string, file: string, replace: string, by: string])[] = [
  ["one call too few takes effect", "monitor", "length: cardinality(clients)", "length: cardinality(clients) - 1"],
  ["a call takes effect twice", "monitor", "terms.is(effectIn(one, anyClient), 0)", "literalOf(true, span)"],
  ["a call can return without taking effect", "monitor", "caseIndex > 0", "true"],
  ["any result is accepted", "monitor", 'comparison("=", result, response, span)', "literalOf(true, span)"],
  ["an effect persists after its response", "monitor", "client, notYet)", "client, effectIn(one, client))"],
  ["a call stays pending after its response", "monitor", "assignFor(open, client, closed, location),", ""],
  ["a call changes nothing", "monitor", 'terms.field(after, "holds")', 'terms.field(one, "holds")'],
  ["pending calls must take effect", "monitor", 'terms.sets("union", name, deeper)', "deeper"],
  ["candidates are dropped although no remaining one implies them", "monitor", "next(all)", "next(closure)"],
  ["execution continues after `return`", "perform", "return this.#done(values);", "return rest(values);"],
  ["`require` is ignored", "perform", "rest(values), this.#impossible)", "rest(values), rest(values))"],
  [
    "leaving a range is a model error",
    "perform",
    'if (value.kind !== "checked") return rest(value);',
    "return rest(value);",
  ],
  ["a loop skips its last iteration", "perform", "iteration > max", "iteration >= max"],
  [
    "an iteration discards the changes of the previous one",
    "perform",
    "from(iteration + 1, changed)",
    "from(iteration + 1, values)",
  ],
  [
    "the branches of an `if` are swapped",
    "perform",
    "{ condition, then, otherwise }",
    "{ condition, then: otherwise, otherwise: then }",
  ],
];

describe.runIf(isFull)("random histories detect the planted bug", () => {
  it.each(plantedBugs)("%s", async (_what, file, replace, by) => {
    const irModule = await plantIn<typeof ir>("language/ir", { file: `histories/${file}.ts`, replace, by });
    const all = subjects
      .filter(({ object }) => ["Register", "Counter", "Bank"].includes(object))
      .map((subject) => new HistoryComparison(subject, irModule));
    expect(() => {
      for (let seed = 1; seed <= 200; seed++) for (const judges of all) judges.judge(seed);
    }).toThrow(/^seed/);
  });
});
