/**
 * Runs a three-phase commit cluster, whose nodes detect failures through their connections and continue without the
 * failed node.
 */
import { afterEach, expect, it } from "vitest";
import threePhaseCommit from "../../../../src/protocols/three-phase-commit/index.ts";
import { RunningSystem } from "../../../unit/conformance/cluster/running-system.ts";

let running: RunningSystem | undefined;
afterEach(() => running?.remove());

/** Disables retransmission, so that the coordinator's sequence of effects is deterministic. */
const patient = { ...threePhaseCommit, waits: { repeat: [600_000, 600_000] } } as const;
const ends = [
  [15, 'Committed" balances={"ann":5}'], // only the coordinator has committed
  [9, 'Aborted" balances={}'], // only the coordinator is prepared
] as const;

it.each(ends)("decides when the coordinator dies after %i effects", async (done, end) => {
  const system = await RunningSystem.start(patient, "models/three-phase-commit.spec", { s1: done });
  running = system;
  await system.ask("write account=ann balance=5 s3");
  await system.ask("begin s1");
  await expect.poll(() => system.ask("outcome s3")).toMatch(/Committed|Aborted/);
  expect(system.isRunning("s1")).toBe(false);
  await system.kill("s3");
  await system.begin("s3");
  expect(await system.ask("outcome s3")).toContain(end);
  expect(await system.verdict()).toBe("accepted");
});
