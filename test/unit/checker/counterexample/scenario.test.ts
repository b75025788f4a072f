/** Tests that a line of a scenario matches every step that it names, since `expect disabled` passes if none matches. */
import { expect, test } from "vitest";
import { runScenario } from "../../../../src/checker/counterexample/index.ts";
import { machineOf, modelOf, scenarioOf } from "./fixtures.ts";

const model = `model Lines
message Ask { n: 1..2 } from Client to Server
network unordered capacity 1 overflow bound
process Server as server { on Ask { } }
process Client as c[1..2] {
  durable last: Option<1..2> = None
  durable count: 0..3 = 0
  action ask(n in 1..2) { send Ask { n } to server }
  action note { pick n in 1..2; last := Some(n) }
  action more when count < 2 bound count < 1 { pick n in 1..2; count += n }
  action post { pick n in 1..2; require n = 1; send Ask { n } to server }
  action twice { pick n in 1..2; send Ask { n } to server; pick k in 1..2; last := Some(k) }
}
fault partition { total: 1 }
fault disconnect { total: 1 }
terminal when True`;

const textOf = (lines: string): string => `${model}\nrun story { ${lines} }`;
const outcomeOf = (lines: string): string => scenarioOf(machineOf(textOf(lines)), "story");

test.each(["{server}", "{c1, c2}", "{c1}", "{server, c2}"])("`partition %s` names a side", (side) => {
  expect(outcomeOf(`expect disabled partition ${side}`)).toContain("is enabled here");
  expect(outcomeOf(`partition ${side}; expect partitioned(server, c1)`)).toBe("passes");
});

test("no partition has all processes on one side", () => {
  expect(outcomeOf("expect disabled partition {server, c1, c2}")).toBe("passes");
});

test.each([
  "expect disabled c1.ask(c1.last.value)",
  "expect disabled c1.note with { n: c1.last.value }",
  "c1.ask(1); expect disabled deliver Ask { n: c1.last.value }",
  "c1.ask(1); expect disabled deliver Ask from (choose c in Client where c.count = 1)",
  "c1.note; c1.ask(1 div (c1.last.value - 1))",
])("a model error in a value fails the scenario: %s", (lines) => {
  expect(outcomeOf(lines)).toContain("this value cannot be evaluated");
});

const failing = `model Failing
message Ask from Node to Node
state x: 0..2000000000 = 0
process Node as n[1..2] {
  durable last: Option<1..2> = None
  on Ask when last.value = 1 { }
}
action wide { pick n in 0..2000000000; x := n }
action pair(a in 0..2000000000, b in 0..2000000000) { x := a }
action early(a in 0..1) { require a = 0; assert x > 0, "positive"; pick n in 0..1; x := n }
action late { pick n in 0..2; require n < 2; assert n = 1, "one"; pick k in 0..1; x := k }`;

const failingOutcomeOf = (lines: string): string =>
  scenarioOf(machineOf(`${failing}\nrun story { ${lines} }`), "story");

test.each([
  "wide with { n: 5 }",
  "pair(5)",
  "early(0) with { n: 1 }",
  "late with { n: 0, k: 1 }",
  "deliver Ask from n2 to n1",
])("`expect disabled %s` fails, because the step fails before that choice", (step) => {
  expect(failingOutcomeOf(`expect disabled ${step}`)).toContain("this step fails");
});

test.each([
  "expect disabled early(1) with { n: 1 }",
  "expect disabled late with { n: 2, k: 1 }",
  "late with { n: 1, k: 1 }",
])("a failure after another choice does not count: %s", (lines) => expect(failingOutcomeOf(lines)).toBe("passes"));

function cutOutcomeOf(lines: string) {
  const machine = machineOf(textOf(lines));
  const { failure, isCut } = runScenario(machine, machine.model.runs[0]!);
  return isCut ? "cut" : (failure?.message ?? "passed");
}

test.each([
  "c1.more with { n: 1 }; expect disabled c1.more",
  "c1.more with { n: 1 }; expect disabled c1.more with { n: 2 }",
  "c1.ask(1); expect disabled c2.ask(2)",
  "c1.ask(1); expect disabled c2.post with { n: 1 }",
  "c1.ask(1); expect disabled c2.twice with { n: 1, k: 2 }",
])("`expect disabled` is inconclusive for a cut step: %s", (lines) => {
  expect(cutOutcomeOf(lines)).toBe("cut");
});

test.each(["c1.more with { n: 2 }; expect disabled c1.more", "c1.ask(1); expect disabled c2.post with { n: 2 }"])(
  "a false guard or `require` disables a step beyond a bound: %s",
  (lines) => expect(cutOutcomeOf(lines)).toBe("passed"),
);

test("`disconnect` gets a warning unless it names two processes", () => {
  const rulesOf = (ends: string) =>
    modelOf(textOf(`expect disabled disconnect ${ends}`)).warnings.map(({ rule }) => rule);
  expect(["{server}", "{server, c1}", "{server, c1, c2}"].map(rulesOf)).toEqual([["no-effect"], [], ["no-effect"]]);
});
