/** Tests `asyncProcess` on services with timers, clocks and concurrent disk calls, and on two services together. */
// @module-tag slow
import path from "node:path";
import { describe, expect, it } from "vitest";
import { asyncProcess, lockstep, simulate } from "../../../../src/index.ts";
import { standardSample } from "../../../sample.ts";
import { mirror, replicatedServiceTests } from "./timed-services.suite.ts";

describe("a primary with an interval timer, and a backup with p-queue", () => {
  it("pass simulated runs, whose logs the model accepts", async () => {
    const { sizes } = await simulate(mirror("backup"), { seeds: 4, validate: "all", sizes: [] });
    expect(sizes![0]!.validated).toHaveLength(4);
  });
});

const service = (name: string, options = {}) => ({
  Server: asyncProcess("./services.mjs", { export: name, ...options }),
});

it("matches a timer with the model's by its delay", async () => {
  expect(await lockstep("lease.spec", service("lease"))).toMatchObject({ cut: 0, never: [] });
  await expect(lockstep("lease.spec", service("endlessLease"))).rejects.toThrow("server.lease");
});

it("gives the service the model's clock", async () => {
  const time = { clock: "now", unit: 1000 };
  const { reachable } = await lockstep("limiter.spec", service("limiter", { time }));
  expect(reachable?.reached).toEqual(["Later"]);
});

it("completes disk calls in any order, unless the disk is ordered", async () => {
  const [model, set] = [path.resolve("test/unit/conformance/compare/lock.spec"), { Clients: 1 }];
  expect((await lockstep(model, service("ordered"), { set })).never).toEqual([]);
  await expect(lockstep(model, service("unordered"), { set })).rejects.toThrow("server.holder on disk");
});

replicatedServiceTests(standardSample);
