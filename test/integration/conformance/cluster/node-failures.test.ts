/** Checks that `cluster` does not exit with 0 after a node has failed outside its `step`, or a script was stopped. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { Cluster } from "../../../../src/conformance/cluster/index.ts";
import { bundleProgram } from "../../../unit/conformance/cluster/program.ts";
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

it("says that it has itself killed a node that did not start in time", async () => {
  const program = path.join(cwd, "hangs.cjs");
  writeFileSync(program, "process.stdin.resume();");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const settings = {
    program,
    protocol: "pair.mjs",
    key: "key",
    folder: path.join(cwd, "slow"),
    nodes: ["n1"],
    onOutput() {},
  };
  const started = Cluster.start(settings, new Map([["n1", { host: "127.0.0.1", port: 1 }]]));
  vi.advanceTimersByTime(60_000);
  expect(await started).toMatchObject({
    failure: "n1 did not start: it was not listening after 60 s, so `cluster` killed it",
  });
});

it.for(["SIGTERM", "SIGINT"] as const)(
  "%s stops a `load` whose operations send no request",
  { tags: "slow" },
  async (signal) => {
    const workload = `function* workload() { if (!globalThis.said) console.log((globalThis.said = "loading")); return true; }`;
    const definition = `{ model: "pair.spec", processes: { Node: { recover: () => ({}), step() {} } }, workload, object: "register" }`;
    writeFileSync(path.join(cwd, "local.mjs"), `${workload}\nexport default ${definition};`);
    const words = [(await bundleProgram()).file, "cluster", "local.mjs", "--do", "load 1000000000000 10"];
    const child = spawn(process.execPath, words, { cwd });
    onTestFinished(() => void child.kill("SIGKILL"));
    child.stdout.on("data", (text) => String(text).includes("loading") && child.kill(signal));
    expect(await once(child, "close")).toEqual([130, null]);
  },
);
