/** Tests initial values and guards that read the state indirectly: through `enabled`, `sent` or `byzantine.who`. */
import { describe, expect, it } from "vitest";
import { hasUnhashedCorrection } from "../../../../src/checker/driver/resume/corrected-constructs.ts";
import { check, summary } from "../../../unit/checker/search/liveness/check.ts";
import { diagnose, modelOf } from "../../../unit/language/ir/program.ts";

const model = (declarations: string): string => `model M
message Hi
network set
${declarations}
state isOpen: Bool = True
state slots: Map<1..2, Bool> = { i: False for i in 1..2 }
action enter when isOpen { }
action fill { slots[1] := True }
process Node as n[1..2] ordered { durable timer lease: 0..1  on Hi { start lease } }`;

describe.each(["compiled", "interpreter"] as const)("an initializer waits for what it reads (%s)", (engine) => {
  it.each([
    ["fault byzantine { who: if isOpen then {n1} else {} }", "correct(Node) = {n2}"],
    ["state bad: Node in Node  fault byzantine { who: {bad} }", "correct(Node) = Node minus {bad}"],
    ["ghost good: Set<Node> = correct(Node)  state bad: Node = n1  fault byzantine { who: {bad} }", "good = {n2}"],
    ["state could: Bool = enabled(enter)  state copy: Bool = could", "could and copy"],
    ["state could: Bool in {enabled(fill)}", "could"],
    ["define ticks = enabled(tick)  state could: Bool = ticks", "not could"],
  ])("%s", async (declarations, fact) => {
    const text = model(`${declarations}\ninvariant Fact: ${fact}\ninvariant Opposite: not (${fact})`);
    expect(summary(await check(text, { engine }))).toBe("Fact: holds, Opposite: violated");
  });
});

it("distrusts an earlier checkpoint only if an initializer waits", () => {
  expect(hasUnhashedCorrection(modelOf(model("state could: Bool = enabled(enter)")))).toBe(true);
  expect(hasUnhashedCorrection(modelOf(model("ghost could: Bool = enabled(enter)")))).toBe(false);
});

it.each([
  ["state x: Bool = enabled(a)  action a when x { }", "the initial value of `x` depends on itself"],
  [
    "state x: Bool = enabled(a)  state y: Bool = x  action a when y { }",
    "the initial value of `x` depends on itself, through `y`",
  ],
  ["fault byzantine { who: if sent(Hi) then {n1} else {} }", "`byzantine.who` depends on itself"],
  ["urgent action a when enabled(tick) { }", "whether this action is enabled depends on itself"],
  [
    "property P: eventually taken(Node[if (always isOpen) then 1 else 2].on Hi)",
    "a temporal formula cannot select the process of an action",
  ],
])("rejects `%s`", (declarations, message) => {
  expect(diagnose(model(declarations))).toMatchObject([{ message }]);
});
