/** Validates a log against a property that uses up the whole work limit of a state. */
import { expect, it } from "vitest";
import { model } from "../../../unit/traces/logs/large-types.ts";
import { checkLog } from "../../../unit/traces/logs/logs.ts";

it("abandons a property that is too expensive for one state, and still checks the others", () => {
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
