/** Tests the shell command `verify`, and the snapshots of states that it reads. */
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { stateOfText, textOfState } from "../../../../src/conformance/protocol/runtime/index.ts";
import { persistentMap } from "../../../../src/index.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

it("preserves the collections and values that JSON would lose", () => {
  const state = {
    lists: [[], ["array"], [undefined, null]],
    set: new Set([1, "a"]),
    map: new Map([[1, { large: 2n ** 70n }]]),
    store: persistentMap([["x", Number.POSITIVE_INFINITY]]),
    words: Object.fromEntries([["__proto__", 1]]),
  };
  expect(stateOfText(textOfState(state))).toStrictEqual(state);
});

/** The node forgets its count in a crash. Its state takes several frames. */
const definition = `export default {
  model: "count.spec",
  runs: { Nodes: 1 },
  processes: { Node: {
    recover: ({ count = 0 }) => ({ count, asked: new Set(), padding: "é\\n".repeat(100000) }),
    step: (state, { type, from }) => type === "up"
      ? { state: { ...state, count: 1, asked: new Set([from]) }, store: { count: 1 }, send: { type: "ok", to: from } }
      : undefined,
  } },
  goal: { missing: (states) => (states.get("n1").count === 1 ? undefined : "n1 has not counted") },
  output: {
    "is complete": ({ states, requests, hasAllMessages }) =>
      states.get("n1").padding.length === 200000 && requests[0].type === "up" && hasAllMessages ? undefined : "it is not",
    "remembers its client": ({ states, responses }) => (states.get("n1").asked.has(responses[0].to) ? undefined : "n1 forgot"),
  },
};`;

it("is undecided before the goal, and then passes or fails each check", { tags: "slow" }, async () => {
  const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-verify-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  copyFileSync(
    path.join(import.meta.dirname, "../../../unit/conformance/simulation/count.spec"),
    path.join(cwd, "count.spec"),
  );
  writeFileSync(path.join(cwd, "count.mjs"), definition);
  const script = "verify; up n1; verify; kill n1; start n1; verify";
  const { exit, output } = await runProgram(["cluster", "count.mjs", "--answer-timeout", "3", "--do", script], { cwd });
  expect(output.split("\n").filter((line) => line.includes("final output"))).toEqual([
    "the final output is undecided, because the run has not finished: n1 has not counted",
    "✓ final output: is complete",
    "✓ final output: remembers its client",
    "✓ final output: is complete",
    "✗ final output: remembers its client: n1 forgot",
  ]);
  expect(exit).toBe(12);
});

it("is undecided before the workload has run, and names the nodes that are down", async () => {
  const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-verify-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  writeFileSync(path.join(cwd, "pair.spec"), "model Pair\nprocess Node as n[1..2] { volatile isOn: Bool = False }\n");
  writeFileSync(
    path.join(cwd, "pair.mjs"),
    `export default {
      model: "pair.spec",
      processes: { Node: {
        recover: () => ({}),
        step: (_, { type, from }) => (type === "ping" ? { send: { type: "pong", to: from } } : undefined),
      } },
      *workload() { return (yield { to: "n1", request: { type: "ping" }, within: 50000 })?.type; },
      output: { "is right": () => undefined },
    };`,
  );
  const script = "verify; run; kill n2; verify";
  const { exit, output } = await runProgram(["cluster", "pair.mjs", "--answer-timeout", "3", "--do", script], { cwd });
  expect(output.split("\n").filter((line) => /final output|not checked/.test(line))).toEqual([
    "the final output is undecided, because the run has not finished: the workload has not run",
    "✓ final output: is right",
    "not checked: the state of n2: not running",
  ]);
  expect(exit).toBe(3);
});

/** Runs a server that sends a wrong result to `to`, and then confirms the job. */
function runJobs(to: string | null, ...options: string[]) {
  const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-verify-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  writeFileSync(path.join(cwd, "jobs.spec"), "model Jobs\nprocess Server as server { volatile isOn: Bool = False }\n");
  writeFileSync(
    path.join(cwd, "jobs.mjs"),
    `export default {
      model: "jobs.spec",
      processes: { Server: {
        recover: () => ({}),
        step: (_, { type, from }) => type === "job"
          ? { send: [{ type: "result", n: 7, to: ${JSON.stringify(to)} }, { type: "ok", to: from }] }
          : undefined,
      } },
      requests: () => ({ Server: { job: {} } }),
      *workload() { return (yield { to: "server", request: { type: "job" }, within: 50000 })?.type; },
      output: { "is right": ({ responses }) => (responses.some(({ n }) => n === 7) ? "it is 7" : undefined) },
    };`,
  );
  return runProgram(["cluster", "jobs.mjs", "--answer-timeout", "3", ...options], { cwd });
}

it("is undecided before the workload has run in a new data folder", async () => {
  const { exit, output } = await runJobs("sink", "--data", "data", "--do", "verify");
  expect(output).toContain("the workload has not run");
  expect(exit).toBe(3);
});

it("checks the messages to a client that has sent nothing", async () => {
  const { exit, output } = await runJobs("sink", "--do", "run; verify");
  expect(output).toContain("✗ final output: is right: it is 7");
  expect(exit).toBe(12);
});

it("does not pass a run in which a new node sent a message to no name", async () => {
  const { exit, output } = await runJobs(null, "--do", "run; verify");
  expect(output).toContain("sends result to null, which is not a node name");
  expect(exit).toBe(3);
});
