/** Checks that `cluster` does not exit with 0 after a node has failed outside its `step`. */
// @module-tag clock
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-failures-"));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
writeFileSync(path.join(cwd, "pair.spec"), "model Pair\nprocess Node as n[1..2] { volatile isOn: Bool = False }\n");

function cluster(fields: string, script: string) {
  const node = `{ recover: () => ({}), step() {}, ${fields} }`;
  writeFileSync(path.join(cwd, "pair.mjs"), `export default { model: "pair.spec", processes: { Node: ${node} } };`);
  return runProgram(["cluster", "pair.mjs", "--do", script], { cwd });
}

it("exits with 3 if a node crashes after it was asked to stop", async () => {
  const recover = `recover() { process.prependListener("SIGTERM", () => { throw new Error("boom"); }); return {}; }`;
  const { exit, output } = await cluster(recover, "nodes");
  expect([exit, output]).toEqual([3, expect.stringContaining("n1 has ended")]);
});

it("exits with 3 if a `detector` throws", async () => {
  // `heal` waits until the nodes are connected.
  const { exit, output } = await cluster(`detector() { throw new Error("boom"); }`, "heal; cut n1 n2");
  expect([exit, output]).toEqual([3, expect.stringContaining("n1 `detector` throws Error: boom")]);
});
