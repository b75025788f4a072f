/** Checks which loops of updates are proved to be order-independent. `loops.suite.ts` combines them at random. */
import { expect, it } from "vitest";
import { createMachine, type State } from "../../../src/checker/interpreter/index.ts";
import { namedOrders, symmetryOf } from "../../../src/language/ir/index.ts";
import { compareReduced } from "../../unit/checker/engine/symmetry/comparison.ts";
import { modelIn } from "../soundness/examine.ts";
import { judgements } from "./judgements.ts";
import { commuting, modelWithUpdates, orderDependent } from "./updates.ts";

it.each(commuting.flat())("keeps the symmetry of six members for %s", (body) => {
  expect(symmetryOf(modelIn(modelWithUpdates(6, body))).refused).toEqual([]);
  expect(judgements(modelWithUpdates(2, body), 18).filter((one) => one.true)).toEqual([]);
});

it("proves each group as a whole", () => {
  for (const group of commuting) expect(namedOrders(modelIn(modelWithUpdates(6, group.join("\n"))))).toEqual([]);
});

it("reports the failure of the trace's last state if two statements can fail", { tags: "slow" }, async () => {
  const model = modelIn(modelWithUpdates(6, "insert p.x into s  g := max(g, p.x + 1)"));
  expect((await compareReduced(model, 1e5)).differences).toEqual([]);
});

it.each(orderDependent)("reports that the order matters for %s", (body) => {
  const machine = createMachine(modelIn(modelWithUpdates(3, body)));
  const isReported = (state: State) => machine.expand(state).failures.some(({ failure }) => failure.rule === "order");
  expect(machine.initialStates().states.some(isReported)).toBe(true);
});
