/** Runs examples/etcd-cluster on real members, with forced timings. The extended tier samples them. */
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { lockstep, type RunningServer } from "lockstep";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { network, retry } from "../../../examples/etcd-cluster/cluster.mjs";
import { definitionOf } from "../../../examples/etcd-cluster/index.mjs";
import { requireProgram } from "../../programs.ts";
import { expectNoLeftovers } from "./leftovers.ts";

type Handler = (run: Pick<RunningServer, "members">, args: { self: string }) => Promise<unknown>;

const set = { Faults: 1 };
const saved = (...replay: string[]) => ({ replayFormat: "lockstep/calls/2", replay: [...replay, "1 times"] });
/** A busy machine may make any request time out. */
const patient =
  (handler: Handler): Handler =>
  (...args) =>
    retry(() => handler(...args));

/** The leader would take seconds to end by SIGTERM, since it tries to hand over to members that are ending too. */
const killAll = ({ members }: Parameters<Handler>[0]) => Promise.all(Object.values(members).map((one) => one.kill()));

let folder: string;
beforeEach(() => {
  requireProgram("etcd");
  folder = mkdtempSync(join(tmpdir(), "lockstep-etcd-"));
  vi.stubEnv("TMPDIR", folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
  const left = readdirSync(folder);
  rmSync(folder, { recursive: true });
  expect(left).toEqual([]);
});

/** Writes while m3 is paused, and then reads from m3. The messages of its peers are held until the run ends. */
function readAfterPause(serializable: boolean) {
  const { system, ...example } = definitionOf({ serializable });
  const [{ lag }, { read, write }] = [network, system.actions];
  let release: () => void;
  const held = new Promise<void>((resolve) => (release = resolve));
  const actions = {
    ...system.actions,
    pause(...[{ members }, { self }]: Parameters<Handler>) {
      network.lag = () => held;
      members[self]!.pause();
    },
    write: patient(write),
    read: serializable ? patient(read) : read,
  };
  const stop: typeof killAll = (run) => {
    network.lag = lag;
    release();
    return killAll(run);
  };
  const calls = saved("m3.pause {}", 'm1.write {"next":1}', "m3.resume {}", "m3.read {}");
  return lockstep({ ...example, set, system: { ...system, actions, stop } }, {}, calls);
}

it("finds a stale serializable read", async () => {
  await expect(readAfterPause(true)).rejects.toThrow(/wrong answer to read.*seen +0 +1.*m3 +read +read +answers 0/s);
});

it("passes the same calls with a linearizable read, which times out instead", async () => {
  expect((await readAfterPause(false)).system).toMatchObject({ calls: 4, unknown: { calls: 1, always: ["read"] } });
});

it("passes if the leader is killed during a write, and the others go on", async () => {
  const { system, ...example } = definitionOf({ serializable: false });
  const { read, write } = system.actions;
  const actions = {
    ...system.actions,
    // The leader cannot answer before it is killed.
    write(...args: Parameters<Handler>) {
      args[0].members.m1!.pause();
      return write(...args);
    },
    read: patient(read),
  };
  const calls = saved('m1.write {"next":1}', "+0ms m1.crash {}", "m2.read {}", "m1.restart {}", "m1.read {}");
  expect(
    (await lockstep({ ...example, set, system: { ...system, actions, stop: killAll } }, {}, calls)).system,
  ).toMatchObject({
    calls: 5,
    overlaps: { withFault: 1 },
    unknown: { calls: 1 },
  });
});

it.each(["SIGINT", "SIGKILL"] as const)("leaves nothing behind after %s", { tags: "slow" }, (signal) => {
  vi.unstubAllEnvs();
  return expectNoLeftovers("examples/etcd-cluster/index.mjs", /[^\s=]*lockstep-server-\w+/, signal);
});

it("says what to install if the program is missing", async () => {
  vi.stubEnv("PATH", folder);
  const definition = definitionOf({ serializable: false });
  await expect(lockstep(definition)).rejects.toThrow(/`etcd`\s+is\s+not\s+installed/);
});
