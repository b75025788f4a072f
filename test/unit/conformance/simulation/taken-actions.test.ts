/** Tests that `simulate` lists the model's actions that no run took. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { simulate } from "lockstep";
import { afterAll, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "../../apps/cli/fake-host.ts";
import { ballot } from "./ballot.mjs";
import { door } from "./door.mjs";
import { simulatorOf } from "./simulators.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-taken-"));
afterAll(() => rmSync(home, { recursive: true }));

const neverTaken = async (protocol, options = {}) => (await simulate(protocol, { seeds: 3, ...options })).neverTaken;

it("lists the actions that the workload never triggers, and tells handlers apart by their guards", async () => {
  expect(await neverTaken(door(["ring"]))).toEqual(["Door.lock", "Door.unlock", "Door.on Ring when locked"]);
  expect(await neverTaken(door(["lock", "ring", "unlock", "ring"]), { validate: "all" })).toEqual([]);
});

it("has no list without validation", async () => {
  expect(await neverTaken(door(["ring"]), { validate: "none" })).toBeUndefined();
});

it("counts a step of an unvalidated run only if it has an effect, and its input has one action", () => {
  expect(simulatorOf(door(["unlock", "lock", "ring"])).run(1).taken).not.toContain("Door.on Ring 0");
  expect(simulatorOf(door(["unlock", "ring"])).run(1).taken).toEqual(["Bell.ring 0"]);
});

it("counts the actions that a step of an unvalidated run names", () => {
  const protocol = door(["push"]);
  const step = (state, { type }) =>
    type === "push" ? { state: { ...state, locked: true }, action: "lock" } : undefined;
  const processes = { ...protocol.processes, Door: { ...protocol.processes.Door, step } };
  expect(simulatorOf({ ...protocol, processes }).run(1).taken).toEqual(["Door.lock 0"]);
});

it("covers runs in which the model takes part", async () => {
  const { Voter } = ballot().processes;
  expect(simulatorOf(ballot({ properties: undefined })).isModelDriven).toBe(true);
  expect(await neverTaken(ballot({ properties: undefined, processes: { Voter } }), { sizes: [] })).toEqual([]);
  const { Door, Bell } = door([]).processes;
  const neverUnlocked = { Bell, Door: { ...Door, inputs: () => [{ type: "lock", from: "client" }] } };
  const walked = { ...door([]), processes: neverUnlocked, workload: undefined, properties: undefined };
  expect(await neverTaken(walked)).toEqual(["Door.unlock"]);
});

it("prints the list, and has it in the JSON report", async () => {
  const file = path.join(home, "door.mjs");
  const source = JSON.stringify(path.join(import.meta.dirname, "door.mjs"));
  writeFileSync(file, `import { door } from ${source};\nexport default door(["ring", "lock", "ring"]);\n`);
  const output = async (...flags: string[]) => {
    const host = { ...createFakeHost(new Map(), { columns: 400 }), ...disk };
    expect(await main(["simulate", file, "--seeds=3", ...flags], host)).toBe(0);
    return host.written.map(({ text }) => text).join("");
  };
  expect(await output()).toMatch(/never taken: Door.unlock\n.*use `--validate all`/);
  expect(await output("--validate=all")).toContain("never taken: Door.unlock\n");
  expect(JSON.parse(await output("--json")).simulated.neverTaken).toEqual(["Door.unlock"]);
});
