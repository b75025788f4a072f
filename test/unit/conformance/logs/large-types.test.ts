/**
 * Tests logs of implementation steps against a model whose parameters and quantifiers have far too many values to
 * enumerate.
 */
import { expect, it } from "vitest";
import { isFull } from "../../../sample.ts";
import { checkLog, verdictOf } from "./logs.ts";

const model = `model Plans
type Plan = Map<1..40, Option<Bool>>
message Planned { plan: Plan } from Planner to Planner
network set
process Planner as planner {
  durable seen: Bool = False
  action publish(plan in Plan) when plan[1] = None { send Planned { plan } to self }
  action see when ∃ plan ∈ Plan: sent(Planned { plan } from self) ∧ plan[7] = Some(True) { seen := True }
}
`;

it.each([
  [{ 7: true }, "accepted"],
  [{ 7: false }, "rejected"],
  [{ 1: true, 7: true }, "rejected"],
])("takes the values from the messages: %j is %s", (plan, verdict) => {
  const node = "planner";
  const logged = { variables: ["seen"], args: false, msg: true, pre: false, faults: true, steps: true };
  const lines = [
    { trace: "lockstep/1", model: "Plans", constants: {}, nodes: [node], logged, order: ["lines"] },
    { node, i: 1, action: null, msg: { sent: [{ message: "Planned", from: node, to: node, fields: { plan } }] } },
    { node, i: 2, action: null, set: { seen: true } },
    { end: { planner: 2 } },
  ];
  expect(verdictOf(checkLog(model, lines.map((line) => `${JSON.stringify(line)}\n`).join("")))).toBe(verdict);
});

it.runIf(isFull)("abandons a property that is too expensive for one state, and still checks the others", () => {
  const claims =
    "invariant Endless: ∀ a, b, c ∈ 1..2000: a + b + c > 2 ∨ planner.seen\ninvariant Cheap: ¬planner.seen\n";
  const logged = { variables: [], args: false, msg: false, pre: false, faults: true };
  const header = { trace: "lockstep/1", model: "Plans", constants: {}, nodes: ["planner"], logged, order: ["lines"] };
  const outcome = checkLog(model + claims, `${JSON.stringify(header)}\n{"end":{"planner":0}}\n`);
  const invariants = [
    { property: { name: "Endless" }, states: 0, ending: { kind: "given up" } },
    { property: { name: "Cheap" }, states: 1 },
  ];
  expect(outcome).toMatchObject({ conformance: { path: { invariants } } });
});
