/** Tests `asyncProcess` on services with timers, clocks and concurrent disk calls, and on two services together. */
import path from "node:path";
import { describe, expect, it } from "vitest";
import { asyncProcess, lockstep, type Protocol, simulate } from "../../../../../src/index.ts";
import { includesSlow, isFull } from "../../../../sample.ts";

const mirror = (backup: string): Protocol => ({
  model: "mirror.spec",
  runs: { Versions: 8 },
  processes: {
    Primary: asyncProcess("./mirror.ts", { export: "primary" }),
    Backup: asyncProcess("./mirror.ts", { export: backup }),
  },
  goal: {
    missing: (states) =>
      states.get("primary").acked < states.get("primary").version ? "an acknowledgement" : undefined,
  },
});

describe.runIf(isFull)("a primary with an interval timer, and a backup with p-queue", () => {
  it("conform and reach their goal", async () => {
    const set = includesSlow ? {} : { Versions: 1, "loss.total": 0 };
    expect((await lockstep(mirror("backup"), {}, { set })).never).toEqual([]);
  });

  it("pass simulated runs, whose logs the model accepts", async () => {
    const { sizes } = await simulate(mirror("backup"), { seeds: 4, validate: "all", sizes: [] });
    expect(sizes![0]!.validated).toHaveLength(4);
  });

  it.runIf(includesSlow)("lose a version if the backup's jobs overlap", async () => {
    await expect(lockstep(mirror("racyBackup"), {}, { set: { "loss.total": 0 } })).rejects.toThrow("does not allow");
  });
});

const service = (name: string, options = {}) => ({
  Server: asyncProcess("./services.mjs", { export: name, ...options }),
});

it("matches a timer with the model's by its delay", async () => {
  expect(await lockstep("lease.spec", service("lease"))).toMatchObject({ cut: 0, never: [] });
  if (isFull) await expect(lockstep("lease.spec", service("endlessLease"))).rejects.toThrow("server.lease");
});

it.runIf(isFull)("gives the service the model's clock", async () => {
  const time = { clock: "now", unit: 1000 };
  const { reachable } = await lockstep("limiter.spec", service("limiter", { time }));
  expect(reachable?.reached).toEqual(["Later"]);
});

it.runIf(isFull)("completes disk calls in any order, unless the disk is ordered", async () => {
  const [model, set] = [path.resolve("examples/lock/lock.spec"), { Clients: 1 }];
  expect((await lockstep(model, service("ordered"), { set })).never).toEqual([]);
  await expect(lockstep(model, service("unordered"), { set })).rejects.toThrow("server.holder on disk");
});
