/** Models in which a rare order of steps, or a rare form of code, decides the result of partial-order reduction. */
import { expect, it } from "vitest";
import { trendOf } from "../../../src/checker/partial-order/trends.ts";
import { compareSearches } from "../../fuzz/partial-order/compare.ts";
import { modelIn } from "../../fuzz/soundness/examine.ts";

/** `risky` fails only if `y` is raised before `x`. */
const race = `state x: 0..1 = 0
state y: 0..1 = 0
action raiseX when x = 0 { x := 1 }
action raiseY when y = 0 { y := 1 }
define risky = 1 div (1 + x - y) ≥ 0`;

const scan = (declaration: string, statement: string) => `type Key = symmetric key[1..2]
state first: Key in Key
${declaration}
process P as p {
  durable isSet: Bool = False
  durable isScanned: Bool = False
  action prepare when ¬isSet { isSet := True; ${statement} }
  action scan when ¬isScanned { isScanned := True; for key in Key { if key = first { return }; ${statement} } }
}`;

const theory = (axiom: string, range: string) => `${race}
satisfies Bounded for (t in ${range}) with { isOn = t = 1, value = x }
theory Bounded
state isOn: Bool
state value: 0..1
define fits(k: 0..1): Bool = if k = 1 then fits(0) else (isOn → value ≤ 1)
axiom Fits: ${axiom}`;

it.each([
  ["the guard of a handler that gets no message", `${race}\nmessage M\nprocess P as p { on M when risky { } }`],
  [
    "the guard of a handshake's handler",
    `${race}\nmessage M\nnetwork fifo capacity 0
process P as p { action tell when x + y = 2 { send M to q } }\nprocess Q as q { on M when risky { } }`,
  ],
  [
    "a guard that another step repairs",
    `${race}\nstate slot: Option<0..1> = None
action fill when slot = None { slot := Some(1) }
state isReady: Bool = False
action prepare when x + y = 2 ∧ ¬isReady { isReady := True }
action take when isReady ∧ slot.value = 1 { }`,
  ],
  [
    "a message that overtakes another",
    `message M { k: 1..2 }\nnetwork unordered capacity 2 each overflow block
process P as p { durable last: 0..2 = 0  on M { assert msg.k > last, "in order"; last := msg.k } }
process Q as q { durable k: 0..2 = 0  action tell when k < 2 { k += 1; send M { k } to p } }`,
  ],
  ["the domain of a parameter", `${race}\naction never(i in 0..(if risky then 0 else 1)) when i > 1 { }`],
  ["a loop that assigns in some orders", scan("state flag: Bool = False", "flag := True")],
  ["a loop that inserts in some orders", scan("state pool: Set<0..1> = {}", "insert 1 into pool")],
  ["a loop that sends in some orders", scan("message M\nnetwork set", "send M to p")],
])("finds the error in %s", async (_name, text) => {
  expect(await compareSearches(modelIn(`model Test\n${text}`), false)).toMatchObject({ isDecided: true, holds: false });
});

it.each([
  ["a theory with a recursive definition", theory("fits(1)", "1..2")],
  ["a theory for a changing range", theory("isOn → value ≤ 1", "0..y")],
])("decides %s", async (_name, text) => {
  expect(await compareSearches(modelIn(`model Test\n${text}`), false)).toMatchObject({ isDecided: true, holds: true });
});

it("leaves a model to the full search if only a step that was put off could make an antecedent true", async () => {
  // The conclusion demands a change, so stuttering does not cover the antecedent.
  const text = `model Test\n${race}\nstep invariant Resets: old(x + y = 2) → x = 0`;
  expect(await compareSearches(modelIn(text), false)).toMatchObject({ isDecided: false });
});

it.each([
  ["-n < 0", "rises"],
  ["-n >= 0", "falls"],
  ["{1} ⊆ S", "rises"],
  ["S ⊆ {0}", "falls"],
  ["1 ∈ S ∪ {0}", "rises"],
  ["len(S ∩ {1}) > 0", "rises"],
  ["1 ∈ {0, 1} minus S", "falls"],
  ["S ⊆ S ∩ {0}", "unknown"],
])("the guard `%s` has the trend `%s`, and is seen in both orders", async (guard, trend) => {
  const grown = guard.includes("S") ? "S" : "n";
  const text = (formula: string) => `model Test
state n: 0..1 = 0
state S: Set<0..1> = {}
state isGrown: Bool = False
state isReady: Bool = False
action grow when ¬isGrown { isGrown := True; ${grown === "S" ? "insert 1 into S" : "n += 1"} }
action prepare when ¬isReady { isReady := True }
action fail when isReady ∧ (${formula}) { assert False, "reached" }
invariant Guard: True ∨ (${formula})`;
  const { variables, properties } = modelIn(text(guard));
  expect(trendOf(properties[0]!.formula, variables.find(({ name }) => name === grown)!)).toBe(trend);
  for (const formula of [guard, `¬(${guard})`])
    expect(await compareSearches(modelIn(text(formula)), false)).toMatchObject({ isDecided: true, holds: false });
});
