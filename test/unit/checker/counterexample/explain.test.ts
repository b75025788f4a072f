/** Tests the explanation of a false formula: the sub-expression at fault, with its values substituted. */
import { describe, expect, test } from "vitest";
import { explain, lastState, stateBeforeLast } from "../../../../src/checker/counterexample/index.ts";
import { abbreviate } from "../../../../src/checker/counterexample/text/abbreviate.ts";
import { machineOf, walk } from "./fixtures.ts";

const model = (formula: string) => `model Explained
type Vote = Working | Committed | Aborted
type Entry = { term: 0..3, vote: Vote }
state total: 0..9 = 0
state log: Seq<Entry, 4> = []
state chosen: Option<P> = None
process P as p[1..3] ordered {
  durable vote: Vote = Working
  durable seen: Set<P> = {}
  define settled = vote ≠ Working
  action commit { vote := Committed; total += 2; append { term: 1, vote: Committed } to log; chosen := Some(self) }
  action abort { vote := Aborted; insert self into seen }
}
define agree(a: P, b: P) = ¬(a.vote = Committed ∧ b.vote = Aborted)
${formula}`;

const why = (formula: string, ...steps: readonly string[]) => {
  const machine = machineOf(model(formula));
  const trace = walk(machine, ...steps);
  const property = machine.model.properties[0];
  if (!property) throw new Error("no property");
  const reason = explain(
    machine,
    property.formula,
    lastState(trace),
    property.kind === "step invariant" ? stateBeforeLast(trace) : undefined,
  );
  return [reason?.facts.join(" & "), reason?.bindings.join(", "), reason?.values.join(", ")];
};

describe("finding the sub-expression at fault", () => {
  test("reports the values of quantified variables", () => {
    expect(why("invariant I: ∀ p, q ∈ P: ¬(p.vote = Committed ∧ q.vote = Aborted)", "p2.commit", "p1.abort")).toEqual([
      "p2.vote = Committed & p1.vote = Aborted",
      "p = p2, q = p1",
      "",
    ]);
  });
  test.each(["{ p.vote for p in P where total > 0 } = {}", "match chosen { Some(p): len(p.seen), None: 0 } = total"])(
    "does not evaluate a name that is bound inside %s",
    (formula) => {
      expect(why(`invariant I: ${formula}`, "p1.commit")[2]).toContain("total = 2");
    },
  );
  test("expands definitions with their arguments", () => {
    expect(why("invariant I: forall a, b in P: agree(a, b)", "p1.commit", "p3.abort")[0]).toBe(
      "p1.vote = Committed & p3.vote = Aborted",
    );
  });
  test("qualifies the fields that a process definition reads", () => {
    expect(why("invariant I: forall a in P: not a.settled", "p2.commit")).toEqual([
      "p2.vote ≠ Working",
      "a = p2",
      "p2.vote = Committed",
    ]);
  });
  test("selects the false conjunct", () => {
    expect(why("invariant I:\n  ∧ total < 5   // small\n  ∧ p1.vote ≠ Aborted\n  ∧ total ≥ 0", "p1.abort")).toEqual([
      "p1.vote = Aborted",
      "",
      "",
    ]);
  });
  test("shows the true premise and the false conclusion of an implication", () => {
    expect(why("invariant I: ∀ a ∈ P: a.vote = Committed → total > 2", "p1.commit")).toEqual([
      "p1.vote = Committed & total ≤ 2",
      "a = p1",
      "total = 2",
    ]);
  });
  test("shows every operand of a disjunction", () => {
    expect(why("invariant I: total = 0 ∨ p1.vote = Aborted", "p1.commit")).toEqual([
      "total ≠ 0 & p1.vote ≠ Aborted",
      "",
      "total = 2, p1.vote = Committed",
    ]);
  });
  test("negates an existential that has no witness", () => {
    expect(why("invariant I: ∃ a ∈ P: a.vote = Working", "p1.commit", "p2.commit", "p3.commit")[0]).toBe(
      "¬(∃ a ∈ P: a.vote = Working)",
    );
  });
  test("follows the matching arm of a match", () => {
    expect(why("invariant I: match chosen { None: True, Some(a): a.vote = Aborted }", "p3.commit")).toEqual([
      "p3.vote ≠ Aborted & chosen = Some(p3)",
      "",
      "p3.vote = Committed",
    ]);
  });
  test("handles sequence items, aggregates and sets", () => {
    expect(why("invariant I: ∀ i ∈ 1..len(log): log[i].term ≠ 1", "p1.commit")).toEqual([
      "log[1].term = 1",
      "i = 1",
      "",
    ]);
    expect(why("invariant I: count(a in P where a.vote = Committed) < 2", "p1.commit", "p2.commit")[2]).toBe(
      "count(a in P where …) = 2 (p1, p2)",
    );
    expect(why("invariant I: forall a in P: a notin a.seen", "p2.abort")).toEqual([
      "p2 ∈ p2.seen",
      "a = p2",
      "p2.seen = {p2}",
    ]);
  });
  test("shows the previous value in a step invariant", () => {
    expect(why("step invariant I: total = old(total)", "p1.commit", "p2.commit")).toEqual([
      "total ≠ old(total)",
      "",
      "total = 4, old(total) = 2",
    ]);
  });
});

describe("the values behind the facts", () => {
  test.each([
    [
      "len(p3.seen ∪ { a for a in P where a.vote = Committed ∧ a.settled }) < 2",
      "len({p1, p2, p3}) = 3, p3.seen = {p3}, { a for a in P where …} = {p1, p2}",
    ],
    ["total + len(log) < Limit", "total + len(log) = 6, total = 4, len(log) = 2, log = LOG, Limit = 3"],
    [
      "sum(len(a.seen) for a in P where a ≠ p1) = 0",
      "sum(len(a.seen) for a in …) = 1, len(p2.seen) = 0, p2.seen = {}, len(p3.seen) = 1, p3.seen = {p3}",
    ],
    ["(total, len(p3.seen)) < (4, 1)", "total = 4, len(p3.seen) = 1, p3.seen = {p3}"],
    ["committed < 2", "committed = 2, count(a in P where …) = 2 (p1, p2)"],
    ["∃ a ∈ P: a.vote = Aborted ∧ a.seen = {}", "p1.vote = Committed, p2.vote = Committed, p3.seen = {p3}"],
    ["(∃ a ∈ P: a.seen ≠ {}) ⇔ total = 0", "p3.seen = {p3}, total = 4"],
    [
      "{ a for a in P where a.settled } ⊆ p3.seen",
      "{ a for a in P where a.settled } = {p1, p2, p3}, p3.seen = {p3}, only on the left: {p1, p2}",
    ],
    [
      "count(a in P where a.settled ∧ a.vote = Committed) = count(a in P where a.settled ∧ a.vote = Aborted)",
      "count(a in P where a.settled ∧ a.vote = Committed) = 2 (p1, p2), count(a in P where a.settled ∧ a.vote = Aborted) = 1 (p3)",
    ],
  ])("%s", (formula, values) => {
    const declarations = "param Limit = 3\ndefine committed = count(a in P where a.vote = Committed)";
    expect(why(`${declarations}\ninvariant I: ${formula}`, "p1.commit", "p2.commit", "p3.abort")[2]).toBe(
      values.replace("LOG", "[{term: 1, vote: Committed}, {term: 1, vote: Committed}]"),
    );
  });

  test("marks what an abbreviation leaves out after a bracket", () => {
    expect(why("invariant I: count(a in P where a.vote = Committed) + total < 3", "p1.commit")[2]).toContain(
      "count(a in P where …) + … = 3, ",
    );
    expect(abbreviate("{a: [1, 2, 3, 4, 5, 6, 7, 8], b: [9]}.b", 10)).toBe("{a: [1, 2, …], …} …");
  });

  test.each([
    ["atMost((total, 0), (old(total), 1))", "total = 2, old(total) = 0"],
    ["old((total, 0) < (1, 1)) → total = 0", "old(total) = 0, total = 2"],
    ["rose(total > 1) = False", "total = 2, old(total > 1) is False, old(total) = 0"],
  ])("of the step formula %s", (formula, values) => {
    const defines = "define atMost(a: (Int, Int), b: (Int, Int)) = a ≤ b\ndefine rose(b: Bool) = b ∧ ¬old(b)";
    expect(why(`${defines}\nstep invariant I: ${formula}`, "p1.commit")[2]).toBe(values);
  });

  test("cuts large values, and shows where they differ", () => {
    const values = why(
      "invariant I: [i for i in 1..99] = [if i = 77 then total else i for i in 1..99]",
      "p1.commit",
    )[2];
    expect(values).toMatch(/^\[i for i in 1..99\] = \[1, 2, [\d, ]{80,100}…\] \(99 items\), /);
    expect(values).toContain("first difference at [77]: 77 → 2");
  });
});

test("does not show the internal variables of a built-in", () => {
  const machine = machineOf(`model Split
process P as p[1..3] { durable x: 0..1 = 0 action up when x = 0 { x := 1 } }
fault partition { total: 1 }
invariant Whole: forall p, q in P: not (p.x = 1 and partitioned(p, q))`);
  const trace = walk(machine, "p1.up", "partition({p2})");
  const property = machine.model.properties[0];
  if (!property) throw new Error("no property");
  expect(explain(machine, property.formula, lastState(trace))?.values).toEqual([]);
});
