/** Runs examples/beanstalkd on real servers. The test of its README runs the default size. */
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { lockstep, simulate } from "lockstep";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import example from "../../../examples/beanstalkd/index.mjs";
import { Server } from "../../../examples/beanstalkd/server.mjs";
import { requireProgram } from "../../programs.ts";

const small = { ...example, set: { Jobs: 1 }, system: { ...example.system, randomCalls: 0 } };

let folder: string;
beforeEach(() => {
  requireProgram("beanstalkd");
  folder = mkdtempSync(join(tmpdir(), "lockstep-beanstalkd-"));
  vi.stubEnv("TMPDIR", folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  const left = readdirSync(folder);
  rmSync(folder, { recursive: true });
  expect(left).toEqual([]);
});

it("passes with one job, and compares every answer", async () => {
  const answered = ["put", "reserve", "release", "bury", "kick", "delete"];
  expect((await lockstep(small)).system).toMatchObject({ answered, tours: { untried: 0 } });
});

it("passes walks at a larger size", { tags: "slow" }, async () => {
  expect(await simulate(example, { seeds: 10 })).toMatchObject({ runs: 10, neverTaken: [] });
});

it("fails if a restart loses the log", async () => {
  const restart = async ({ server }: { server: Server }): Promise<void> => {
    await server.kill();
    for (const name of readdirSync(server.folder)) rmSync(join(server.folder, name));
    await server.start();
  };
  const system = { ...small.system, actions: { ...small.system.actions, restart } };
  await expect(lockstep({ ...small, system })).rejects.toThrow(/after restart.* 2 steps.*\{1: Absent\} +\{1: Ready\}/s);
});

it("finds that a restart reorders buried jobs", { tags: "slow" }, async () => {
  const ordered = { ...example, set: { KeepsOrder: true, Workers: 1 } };
  await expect(lockstep(ordered, {}, { seed: 2 })).rejects.toThrow(/after kick.*bury.*bury.*restart.*kick/s);
});

it.each([
  { restarts: false, kicked: "2" },
  { restarts: true, kicked: "1" },
])("without Lockstep, kicks job $kicked if restarts is $restarts", async ({ restarts, kicked }) => {
  const server = await new Server().start();
  try {
    const put = "put 0 0 60 1\r\nx";
    for (const command of [put, put, "reserve", "reserve", "bury 2 0", "bury 1 0"]) await server.send(1, command);
    if (restarts) await example.system.actions.restart({ server });
    await server.send(1, "kick 1");
    expect(await server.send(1, "reserve")).toMatchObject({ word: "RESERVED", value: kicked });
  } finally {
    await server.remove();
  }
});

it("says what to install if the program is missing", async () => {
  vi.stubEnv("PATH", folder);
  await expect(lockstep(small)).rejects.toThrow(/apt-get\s+install\s+beanstalkd/);
});
