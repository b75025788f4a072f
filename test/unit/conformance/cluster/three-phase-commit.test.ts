/** Nodes that are told of failures by their connections, and go on without who has failed. */
import { afterEach, expect, it } from "vitest";
import threePhaseCommit from "../../../../src/protocols/three-phase-commit/index.ts";
import { isSampled } from "../../../sample.ts";
import { RunningSystem } from "./running-system.ts";

let running: RunningSystem | undefined;
afterEach(() => running?.remove());

/** Nothing is repeated, so that the things that the coordinator does are always the same. */
const patient = { ...threePhaseCommit, waits: { repeat: [600_000, 600_000] } } as const;
const ends = [
  [15, 'Committed" balances={"ann":5}'], // it alone has committed
  [9, 'Aborted" balances={}'], // it alone is prepared
] as const;

it.each(ends.filter((_, at) => isSampled(at, 2)))(
  "decide when the coordinator dies after %i things",
  async (done, end) => {
    const system = await RunningSystem.start(patient, "models/three-phase-commit.spec", { s1: done });
    running = system;
    await system.ask("write account=ann balance=5 s3");
    await system.ask("begin s1");
    await expect.poll(() => system.ask("outcome s3"), { timeout: 60_000 }).toMatch(/Committed|Aborted/);
    expect(system.isRunning("s1")).toBe(false);
    await system.kill("s3");
    await system.begin("s3");
    expect(await system.ask("outcome s3")).toContain(end);
    expect(await system.verdict()).toBe("accepted");
  },
);
