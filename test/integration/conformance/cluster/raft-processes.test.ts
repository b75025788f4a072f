/**
 * Runs Raft as operating system processes that are killed under load, paused, partitioned, and restarted with only
 * their synced data. No acknowledged operation may be lost, and the histories must be linearizable.
 */

import { spawnSync } from "node:child_process";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { EventLine } from "../../../../src/base/log/index.ts";
import { isFailure } from "../../../../src/conformance/cluster/index.ts";
import { mergeTraces } from "../../../unit/conformance/cluster/merge-files.ts";
import { bundleProgram, type Program } from "../../../unit/conformance/cluster/program.ts";
import {
  committedLog,
  historyViolations,
  readTrace,
  storedLog,
  tracedValue,
} from "../../../unit/conformance/cluster/witness.ts";
import { checkRun } from "./raft-history.ts";
import { nodes, type RaftRun, runRaft } from "./raft-run.ts";

const model = path.resolve("models/raft.spec");
let program: Program;
beforeAll(async () => {
  program = await bundleProgram();
});
afterAll(() => program.remove());

describe("three servers", () => {
  it("lose nothing when one is killed and the power fails", async () => {
    const run = await runRaft({
      program: program.file,
      seed: 1,
      operations: 1000,
      clients: 10,
      faults: ["kill", "power failure"],
      every: 0.3,
      traced: true,
    });
    checkRun(run, 1000);
    await checkTraces(run);
    run.remove();
  });
});

it("the traces conform to the model with all kinds of fault", { tags: "slow" }, async () => {
  const run = await runRaft({
    program: program.file,
    seed: 4,
    operations: 150,
    clients: 3,
    faults: ["kill", "cut", "power failure", "pause"],
    every: 0.2,
    traced: true,
  });
  checkRun(run, 150);
  await checkTraces(run);
  const whole = path.join(run.folder, "trace.jsonl");
  const { status, stdout } = spawnSync(process.execPath, [program.file, "conform", model, whole], {
    encoding: "utf8",
  });
  expect(status, stdout).toBe(0);
  run.remove();
});

describe("the test detects the planted bug that", { tags: "slow" }, () => {
  it("nothing is synced", async () => {
    const mutant = await bundleProgram({
      file: "conformance/cluster/node/durable-data.ts",
      replace: "log.sync();",
      by: "",
    });
    const run = await runRaft({
      program: mutant.file,
      seed: 3,
      operations: 120,
      clients: 4,
      faults: ["power failure"],
      every: 0.5,
      traced: false,
    });
    expect(historyViolations(committedLog(run.folder, nodes), run.history).join("\n")).toMatch(
      /was acknowledged and is lost/,
    );
    mutant.remove();
    run.remove();
  });
});

/** Checks that each node's trace agrees with its disk, and that the traces merge in causal order. */
async function checkTraces({ folder }: RaftRun): Promise<void> {
  for (const node of nodes) {
    const lines = readTrace(path.join(folder, `${node}.jsonl`));
    const numbers = lines.filter((line) => "action" in line).map((line) => line.i);
    expect(numbers, node).toEqual(numbers.map((_, at) => at + 1));
    expect(tracedValue(lines, node, "log"), node).toEqual(JSON.parse(JSON.stringify(storedLog(folder, node, nodes))));
    expect(lines.filter((line) => "fault" in line && line.fault === "restart").length, node).toBeGreaterThan(0);
    expect(lines.at(-1)).toEqual({ end: { [node]: numbers.length } });
  }
  const whole = path.join(folder, "trace.jsonl");
  const merged = await mergeTraces(
    nodes.map((node) => path.join(folder, `${node}.jsonl`)),
    whole,
  );
  expect(isFailure(merged)).toBe(false);
  const seen = new Set<string>();
  for (const line of readTrace(whole)) if ("action" in line) expectAfterItsCauses(line, seen);
}

function expectAfterItsCauses({ node, i, vc = {} }: EventLine, seen: Set<string>): void {
  seen.add(`${node} ${i}`);
  for (const [other, count] of Object.entries(vc))
    if (!seen.has(`${other} ${count}`)) expect([node, i, vc]).toEqual([]);
}
