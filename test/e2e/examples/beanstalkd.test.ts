/** Runs examples/beanstalkd on real servers. The test of its README runs the default size. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import getPort from "get-port";
import { lockstep, type RunningServer, simulate } from "lockstep";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { clientOf } from "../../../examples/beanstalkd/client.mjs";
import example from "../../../examples/beanstalkd/index.mjs";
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

it("passes if a second start gives the id of a deleted job to a new one", async () => {
  const restart = ({ queue }: { queue: RunningServer }) => queue.restart().then(queue.restart);
  const system = { ...example.system, actions: { ...example.system.actions, restart } };
  const replay = [
    'server.put {"job":1}',
    'server.delete {"worker":1,"job":1}',
    "server.restart {}",
    'server.put {"job":2}',
    "1 times",
  ];
  const saved = { replayFormat: "lockstep/calls/2", replay };
  expect((await lockstep({ ...example, system }, {}, saved)).system).toMatchObject({ calls: 4 });
});

it("fails if a restart loses the log", async () => {
  const restart = async ({ queue }: { queue: RunningServer }): Promise<void> => {
    await queue.kill();
    for (const name of readdirSync(queue.folder)) rmSync(join(queue.folder, name));
    await queue.restart();
  };
  const system = { ...small.system, actions: { ...small.system.actions, restart } };
  await expect(lockstep({ ...small, system })).rejects.toThrow(/after restart.* 2 steps.*\{1: Absent\} +\{1: Ready\}/s);
});

it("finds that a restart reorders buried jobs", { tags: "slow" }, async () => {
  const ordered = { ...example, set: { KeepsOrder: true, Workers: 1 } };
  await expect(lockstep(ordered, {}, { seed: 2 })).rejects.toThrow(/after kick.*bury.*bury.*restart.*kick/s);
});

/** Starts beanstalkd on the log in `folder`. */
async function start() {
  const port = await getPort({ host: "127.0.0.1" });
  const child = spawn("beanstalkd", ["-l", "127.0.0.1", "-p", `${port}`, "-b", folder, "-s", "262144", "-F"]);
  const closed = once(child, "close");
  onTestFinished(() => void child.kill("SIGKILL"));
  const client = await vi.waitFor(() => clientOf({ port }), { timeout: 20_000, interval: 5 });
  return { ...client, kill: () => child.kill("SIGKILL") && closed };
}

it.each([
  { restarts: false, kicked: "2" },
  { restarts: true, kicked: "1" },
])("without Lockstep, kicks job $kicked if restarts is $restarts", async ({ restarts, kicked }) => {
  let server = await start();
  try {
    const put = "put 0 0 60 1\r\nx";
    for (const command of [put, put, "reserve", "reserve", "bury 2 0", "bury 1 0"]) await server.send(1, command);
    if (restarts) {
      await server.kill();
      server = await start();
    }
    await server.send(1, "kick 1");
    expect(await server.send(1, "reserve")).toMatchObject({ word: "RESERVED", value: kicked });
  } finally {
    await server.kill();
    for (const name of readdirSync(folder)) rmSync(join(folder, name));
  }
});

it("says what to install if the program is missing", async () => {
  vi.stubEnv("PATH", folder);
  await expect(lockstep(small)).rejects.toThrow(/`beanstalkd`\s+is\s+not\s+installed/);
});
