/** Tests slow clocks and paused nodes, in simulated runs and in their traces. */
import type { Process, Protocol } from "lockstep";
import { expect, it } from "vitest";
import { checkLog, simulated, textOf, verdictOf } from "../../traces/logs/logs.ts";
import { firstViolationOf, modelPathOf, simulatorOf } from "./simulators.ts";

const alarm = (after: number): Process => ({
  matching: "inferred",
  recover: () => ({ phase: "Unset" }),
  inputs: () => [],
  step: (_state, { type }) =>
    type === "start" ? { state: { phase: "Waiting" }, later: { type: "alarm", after } } : { state: { phase: "Rung" } },
});
const alarms: Protocol = { model: "alarm.spec", processes: { Early: alarm(100), Late: alarm(200) }, contract: {} };
const properties: Protocol["properties"] = () => ({
  order: (states) =>
    states.get("late")?.phase === "Rung" && states.get("early").phase !== "Rung" ? "late" : undefined,
});

it.each([
  [1.1, 1, "order: late"],
  [0.9, 1, "nothing was found"],
  [1.1, 0, "nothing was found"],
])("with a clockDrift of %d and %d ticks of drift in the model: %s", (clockDrift, total, found) => {
  expect(firstViolationOf({ ...alarms, properties, clockDrift, runs: { "drift.total": total } }, 20)).toBe(found);
});

it("reports that drift is not simulated if `clockDrift` is not set", () => {
  expect(simulatorOf(alarms).missing).toEqual(["fault drift"]);
});

const slow = { faults: [], drift: { early: 2 } };
const paused = { faults: [{ kind: "pause", at: 50, lasts: 300, whom: ["early"] }] } as const;

it.each([
  ["a slow clock that the model allows", "accepted", slow, 1],
  ["a slow clock that the model does not allow", "rejected", slow, 0],
  ["a pause", "accepted", paused, 0],
])("the trace of %s is %s", (_what, verdict, plan, total) => {
  const trace = textOf(simulated(alarms, 1, plan));
  expect(verdictOf(checkLog(modelPathOf(alarms), trace, { settings: `drift.total = ${total}` }))).toBe(verdict);
});
