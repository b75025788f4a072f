/**
 * The formats synced/1 and started-nodes/1 keep their meaning, and a loss is detected in folders that lack them. A build
 * between fca27e01 and 9312cc89 wrote the fixture with
 * `cluster two-phase-commit --nodes 1 --wait patience=600000 --do "prepare r1; run"`.
 */
import { readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { refusalOfCluster } from "../../src/conformance/cluster/index.ts";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";
import { copyOfFixture } from "./fixtures.ts";

function copyOf(fixture: string) {
  const folder = copyOfFixture(fixture);
  const nodes = readdirSync(folder, { withFileTypes: true }).flatMap((one) => (one.isDirectory() ? [one.name] : []));
  return { folder, nodes, log: join(folder, nodes[0]!, "log") };
}

it("a folder with a sync marker opens", { tags: "slow" }, async () => {
  const args = [
    "cluster",
    "two-phase-commit",
    "--nodes",
    "1",
    "--data",
    ".",
    "--do",
    "outcome coordinator; outcome r1",
  ];
  const ended = await runProgram(args, { cwd: copyOf("9312cc89/sync-markers/data").folder });
  // The manager's journal ends with its vote, and the question races with the decision. Without it, r1 would be Working.
  const ofManager = expect.stringMatching(/^r1: outcome outcome="(Prepared|Committed)"$/);
  expect(ended).toMatchObject({ exit: 0, answers: ['coordinator: outcome outcome="Committed"', ofManager] });
});

it("it is refused without its last byte, and without all its nodes", () => {
  const copy = copyOf("9312cc89/sync-markers/data");
  truncateSync(copy.log, readFileSync(copy.log).length - 1);
  expect(refusalOfCluster(copy)?.failure).toContain("is truncated");
  for (const node of copy.nodes) rmSync(join(copy.folder, node), { recursive: true });
  expect(refusalOfCluster(copy)?.failure).toContain("is missing");
});

it.each([
  "0f38c42/data/commit",
  "7ab3765/data/commit",
  "e7064343/stores/sharded-store",
  "39a60717/clusters/raft",
  "fca27e01/clusters/primary-backup",
  "9312cc89/clusters/raft",
])("`%s` is refused once a node has lost its journal", (fixture) => {
  const copy = copyOf(fixture);
  const { log } = copy;
  expect(refusalOfCluster(copy)).toBeUndefined();
  for (const lose of [
    () => truncateSync(log, readFileSync(log).indexOf("boot")),
    () => writeFileSync(log, Buffer.alloc(500)),
    () => truncateSync(log),
    () => rmSync(log),
    () => rmSync(join(log, ".."), { recursive: true }),
  ]) {
    lose();
    expect(refusalOfCluster(copy)?.failure).toContain(log);
  }
});
