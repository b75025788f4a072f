/**
 * Runs two-phase commit, killing a node before each of its effects in turn and restarting it with its synced data. In
 * every case all nodes must reach the same decision, and the trace must conform to the model.
 */
// @module-tag slow
import { afterEach, expect, it } from "vitest";
import type { Protocol } from "../../../../src/index.ts";
import twoPhaseCommit from "../../../../src/protocols/two-phase-commit/index.ts";
import { RunningSystem } from "../../../unit/conformance/cluster/running-system.ts";

let running: RunningSystem | undefined;
afterEach(() => running?.remove());

/** The coordinator's timeout is long enough never to expire. */
const patient: Protocol = {
  ...twoPhaseCommit,
  set: { Managers: 2 },
  waits: { patience: [60_000, 60_000], inquiry: [50, 60] },
};
const nodes = ["coordinator", "r1", "r2"];
const moments = ["coordinator", "r1"].flatMap((victim) =>
  Array.from({ length: victim === "r1" ? 9 : 7 }, (_, done) => [victim, done] as const),
);

it.each(moments)("%s dies after %i effects", async (victim, done) => {
  running = await RunningSystem.start(patient, "models/two-phase-commit.spec", { [victim]: done });
  const outcomes = new Map<string, string | undefined>();
  let hasDied = false;
  const isOpen = () => nodes.some((node) => !/^(Committed|Aborted)$/.test(outcomes.get(node) ?? ""));
  while (isOpen())
    for (const node of nodes) {
      if (!running.isRunning(node)) {
        hasDied = true;
        await running.begin(node);
      }
      const said = await running.ask(`${node === "coordinator" ? "outcome" : "prepare"} ${node}`);
      outcomes.set(node, /outcome="(\w+)"/.exec(said)?.[1]);
    }
  expect([hasDied, new Set(outcomes.values()).size]).toEqual([true, 1]);
  // No manager refuses, so only a crash of the coordinator can cause an abort.
  if (victim === "r1") expect(outcomes.get("r1")).toBe("Committed");
  expect(await running.verdict()).toBe("accepted");
});
