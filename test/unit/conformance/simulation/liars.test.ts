/** A byzantine node is a second core that lies: in simulated runs, as a process, and in the traces of both. */
import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import type { Process, Protocol } from "../../../../src/index.ts";
import { RunningSystem } from "../cluster/running-system.ts";
import { reader, server } from "../lockstep/rumour.ts";
import { hold, verdictOf } from "../logs/logs.ts";
import { broken, runs, simulatorIn } from "./simulators.ts";

const liar: Process = {
  recover: () => ({ value: 0 }),
  step(state, { type, from, seed }) {
    if (type === "start") return { state: { ...state, times: 1 + (seed % 2) } };
    return { send: Array(state.times).fill({ type: "Value", value: 0, to: from }) };
  },
};

const file = "test/unit/conformance/lockstep/rumour.spec";
const model = readFileSync(file, "utf8");
const rumour = (enough: number): Protocol => ({
  model: "../lockstep/rumour.spec",
  processes: { Server: server, Reader: reader(enough) },
  liars: { Server: liar },
  contract: { "servers know the truth": ({ after }) => (after.value === 0 ? "it does not" : undefined) },
  properties: () => ({
    NoLie: (states) => [...states].find(([, { believed, value }]) => believed === 0 || value === 0)?.[0],
  }),
});

function traceOf(protocol: Protocol, seed: number): string {
  const lines: string[] = [];
  simulatorIn(protocol).run(seed, (line) => lines.push(`${line}\n`));
  return lines.join("");
}
const traces = Array.from({ length: 12 }, (_, seed) => traceOf(rumour(2), seed));
const withS1 = traces.find((trace) => trace.includes('"byzantine":["s1"]'))!;

it("holds only honest nodes to the rules", () => expect(broken(rumour(2), 20)).toBe("nothing was found"));

it("finds a reader that believes a liar, and says who that is", async () => {
  const { failure } = await runs(rumour(1), 20);
  expect(failure?.violation).toMatchObject({ rule: "NoLie", why: "reader" });
  expect(JSON.stringify(failure?.explanation)).toMatch(/Byzantine behaviour of s\d/);
});

it("lets each lie whom the model allows, or nobody, and the model accepts the traces", () => {
  const liars = traces.map((trace) => /"byzantine":\[(.*?)\]/.exec(trace)?.[1]);
  expect(new Set(liars)).toEqual(new Set(["", '"s1"', '"s2"', '"s3"']));
  for (const trace of traces) expect(verdictOf(hold(model, trace))).toBe("accepted");
});

it("takes lies only of those whom the header names, if it names any", () => {
  const naming = (text: string) => verdictOf(hold(model, withS1.replace(',"byzantine":["s1"]', text)));
  expect(naming("")).toBe("accepted");
  expect(naming(',"byzantine":[]')).toBe("rejected");
  expect(naming(',"byzantine":["s1","s2"]')).toContain("the header declares {s1, s2} as byzantine");
});

it("does not try all that a liar might have said", () => {
  const wide = model.replace("Value { value: 0..1 }", "Value { value: 0..1000000000 }");
  expect(verdictOf(hold(wide, withS1))).toBe("accepted");
});

it("refuses a liar of a kind that has no code", () => {
  expect(() => simulatorIn({ ...rumour(2), liars: { Sever: liar } })).toThrow("`liars` has Sever");
});

it("runs a liar for real", async () => {
  const running = await RunningSystem.start(rumour(2), file, {}, ["s2"]);
  onTestFinished(() => running.remove());
  await running.ask("ask reader");
  await expect
    .poll(() => readFileSync(`${running.folder}/reader.jsonl`, "utf8"), { timeout: 60_000 })
    .toContain('"s2":0');
  expect(await running.verdict()).toBe("accepted");
});
