/**
 * Tests Byzantine nodes, which run a second, faulty implementation: in simulated runs, as processes, and in the traces
 * of both.
 */
import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import type { Process, Protocol } from "../../../../src/index.ts";
import { RunningSystem } from "../../../unit/conformance/cluster/running-system.ts";
import { reader, server } from "../../../unit/conformance/compare/rumour.ts";
import { firstViolationOf, runs, simulatorOf } from "../../../unit/conformance/simulation/simulators.ts";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

const byzantineServer: Process = {
  recover: () => ({ value: 0 }),
  step(state, { type, from, seed }) {
    if (type === "start") return { state: { ...state, times: 1 + (seed % 2) } };
    return { send: Array(state.times).fill({ type: "Value", value: 0, to: from }) };
  },
};

const file = "test/unit/conformance/compare/rumour.spec";
const model = readFileSync(file, "utf8");
const rumour = (enough: number): Protocol => ({
  model: "../../../unit/conformance/compare/rumour.spec",
  processes: { Server: server, Reader: reader(enough) },
  byzantine: { Server: byzantineServer },
  contract: { "servers know the truth": ({ after }) => (after.value === 0 ? "it does not" : undefined) },
  properties: () => ({
    NoLie: (states) => [...states].find(([, { believed, value }]) => believed === 0 || value === 0)?.[0],
  }),
});

function traceOf(protocol: Protocol, seed: number): string {
  const lines: string[] = [];
  simulatorOf(protocol).run(seed, (line) => lines.push(`${line}\n`));
  return lines.join("");
}
const traces = Array.from({ length: 12 }, (_, seed) => traceOf(rumour(2), seed));
const withS1 = traces.find((trace) => trace.includes('"byzantine":["s1"]'))!;

it("checks the rules only for honest nodes", () => expect(firstViolationOf(rumour(2), 20)).toBe("nothing was found"));

it("finds a reader that trusts a Byzantine node, and names that node", async () => {
  const { failure } = await runs(rumour(1), 20);
  expect(failure?.violation).toMatchObject({ rule: "NoLie", why: "reader" });
  expect(JSON.stringify(failure?.explanation)).toMatch(/Byzantine behaviour of s\d/);
});

it("tries every set of Byzantine nodes that the model allows, and the model accepts the traces", () => {
  const liars = traces.map((trace) => /"byzantine":\[(.*?)\]/.exec(trace)?.[1]);
  expect(new Set(liars)).toEqual(new Set(["", '"s1"', '"s2"', '"s3"']));
  for (const trace of traces) expect(verdictOf(checkLog(model, trace))).toBe("accepted");
});

it("accepts forged messages only from the nodes that the header lists, if it has a list", () => {
  const naming = (text: string) => verdictOf(checkLog(model, withS1.replace(',"byzantine":["s1"]', text)));
  expect(naming("")).toBe("accepted");
  expect(naming(',"byzantine":[]')).toBe("rejected");
  expect(naming(',"byzantine":["s1","s2"]')).toContain("the header declares {s1, s2} as byzantine");
});

it("does not enumerate all messages that a Byzantine node could have sent", () => {
  const wide = model.replace("Value { value: 0..1 }", "Value { value: 0..1000000000 }");
  expect(verdictOf(checkLog(wide, withS1))).toBe("accepted");
});

it("rejects a Byzantine implementation for an unknown process type", () => {
  expect(() => simulatorOf({ ...rumour(2), byzantine: { Sever: byzantineServer } })).toThrow(
    "`byzantine` has an entry for Sever",
  );
});

it("runs a Byzantine node as a real process", async () => {
  const running = await RunningSystem.start(rumour(2), file, {}, ["s2"]);
  onTestFinished(() => running.remove());
  await running.ask("ask reader");
  await expect
    .poll(() => readFileSync(`${running.folder}/reader.jsonl`, "utf8"), { timeout: 60_000 })
    .toContain('"s2":0');
  expect(await running.verdict()).toBe("accepted");
});
