/** Tests a follower that lags further than the lock-step searches reach: its leader goes back quickly, and sends batches. */
// @module-tag slow
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

it("a new Raft leader brings an empty follower up to date as the model allows", async () => {
  const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-catch-up-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const script = "kill s3; put kept yes; load 80 4; kill s1; kill s2; start s2; start s3; get kept";
  const { answers } = await runProgram(["cluster", "raft", "--trace-dir", "run", "--do", script], { cwd });
  expect(answers).toContain("yes");
  const trace = readFileSync(path.join(cwd, "run/s3.jsonl"), "utf8");
  const probed = new Set(trace.match(/"prevLogIndex":\d+/g));
  expect(probed).toContain('"prevLogIndex":64');
  expect(probed.size).toBeLessThan(60);
  const { exit, output } = await runProgram(["conform", path.resolve("models/raft.spec"), "run/trace.jsonl"], { cwd });
  expect(exit, output).toBe(0);
});
