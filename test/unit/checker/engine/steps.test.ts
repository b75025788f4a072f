/**
 * Tests that `step invariant P` means □[P]_vars: it constrains steps that change the state, and stuttering steps
 * satisfy it.
 */
import { expect, it } from "vitest";
import { check } from "../search/liveness/check.ts";

const requests = [{ engine: "interpreter" }, {}, { exact: true }, { workers: 2 }] as const;

async function verdicts(text: string): Promise<readonly string[]> {
  const found = await Promise.all(requests.map((request) => check(text, request)));
  return [
    ...new Set(
      found.map(({ verdict }) =>
        [
          ...verdict.properties.map(({ name, verdict: is }) => `${name}: ${is}`),
          ...verdict.findings.flatMap((item) => (item.kind === "error" ? [item.failure.rule] : [])),
        ].join(", "),
      ),
    ),
  ];
}

const model = (action: string, properties: string) => `model M
state x: 0..2 = 0
state y: 0..1 = 0
action ${action}
${properties}
terminal when True`;

it("a stuttering step satisfies every step invariant", async () => {
  expect(await verdicts(model("end { x := x }", "step invariant Less: x < old(x)"))).toEqual(["Less: holds"]);
  const down = model("down { x := if x = 0 then 0 else x - 1 }", "initially y = 0 step invariant Less: x < old(x)");
  expect(await verdicts(down.replace("x: 0..2 = 0", "x: 0..2 in 0..2"))).toEqual(["Less: holds"]);
});

it("a step that changes the state must satisfy it, even if the variables it mentions are unchanged", async () => {
  expect(await verdicts(model("turn { y := 1 - y }", "step invariant Less: x < old(x)"))).toEqual(["Less: violated"]);
  const sent = `model M
    message Hello from A to B
    network unordered capacity 1 overflow block
    process A as a { durable x: 0..1 = 0 action go { send Hello to b } }
    process B as b { on Hello { } }
    step invariant Moves: a.x ≠ old(a.x)
    terminal when True`;
  expect(await verdicts(sent)).toEqual(["Moves: violated"]);
});

it("a step invariant raises no error on a stuttering step", async () => {
  const text = model("stay when x = 0 { x := x }", "step invariant Next: [1, 2][x + 1] > old(x)");
  expect(await verdicts(text)).toEqual(["Next: holds"]);
  expect(await verdicts(text.replace("[x + 1]", "[x]"))).toEqual(["Next: holds"]);
  expect(await verdicts(text.replace("[x + 1]", "[x]").replace("x := x }", "y := 1 }"))).toEqual([
    "Next: unknown, missing",
  ]);
});

it("the same applies to a theory's step axioms and to symmetric processes", async () => {
  const text = `theory T type P state held: Set<P> step axiom Goes: held ≠ old(held)
    model M
    process Node as n[1..3] { shared has: Bool = False action take when ∀ p ∈ Node: ¬p.has { has := True } action keep when has { has := True } }
    satisfies T with { P = Node, held = { p for p in Node where p.has } }
    terminal when True`;
  expect(await verdicts(text)).toEqual([expect.stringMatching(/Goes: holds$/)]);
});
