/** Runs Raft as operating system processes for a long time, with all kinds of fault. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { checkRun } from "../../../integration/conformance/cluster/raft-history.ts";
import { runRaft } from "../../../integration/conformance/cluster/raft-run.ts";
import { bundleProgram, type Program } from "../../../unit/conformance/cluster/program.ts";

let program: Program;
beforeAll(async () => {
  program = await bundleProgram();
});
afterAll(() => program.remove());

describe("three servers", () => {
  it("lose nothing in 10,000 operations with all kinds of fault", async () => {
    const run = await runRaft({
      program: program.file,
      seed: 2,
      operations: 10_000,
      clients: 16,
      faults: ["kill", "cut", "pause", "silence", "power failure", "kill"],
      every: 0.1,
      traced: false,
    });
    checkRun(run, 10_000);
    expect(run.history.length).toBeGreaterThan(20_000);
    expect(run.injectedFaults.length).toBeGreaterThanOrEqual(6);
    run.remove();
  });
});
