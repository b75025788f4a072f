/** Tests `asyncProcess`: unchanged async services in lock-step, simulation and clusters. */
// @module-tag slow
import path from "node:path";
import { describe, expect, it } from "vitest";
import { type AsyncProcessOptions, asyncProcess, lockstep, type Protocol, simulate } from "../../../../src/index.ts";
import { RunningSystem } from "../../../unit/conformance/cluster/running-system.ts";

const model = path.resolve("test/unit/conformance/compare/lock.spec");
const example = path.resolve("examples/async-lock/server.mjs");

const lockWith = (file: string, options?: AsyncProcessOptions): Protocol => ({
  model,
  processes: { Server: asyncProcess(file, options) },
});

const errorOf = (promise: Promise<unknown>) =>
  promise.then(
    () => expect.unreachable("nothing was found"),
    (error: Error & { replay: string[] }) => error,
  );

describe("the lock service", () => {
  it("conforms with a mutex, under a named assumption", async () => {
    const result = await lockstep(lockWith(example));
    expect(result).toMatchObject({ pairs: 265, cut: 0, never: [] });
    expect(result.merged).toMatchObject([{ process: "Server", assumption: expect.stringContaining("idle states") }]);
    expect((await lockstep(lockWith(example), {}, { engine: "interpreter" })).pairs).toBe(result.pairs);
  });

  it("is rejected without one, and the trace replays in a new process", async () => {
    const { message, replay } = await errorOf(lockstep(lockWith(example, { export: "racy" })));
    expect(message).toContain("lock-service.mjs:20");
    expect(replay.slice(2)).toEqual([
      "server: Request from c1",
      "server: Request from c2",
      'server: disk.put("holder", "c1") completes',
      'server: disk.put("holder", "c2") completes',
    ]);
    await expect(lockstep(lockWith(example, { export: "racy" }), {}, { replay })).rejects.toThrow("server→c2 Grant");
  });

  it("keeps the holder over a kill in a cluster, whose trace the model accepts", async () => {
    const commands: Protocol["commands"] = {
      try: {
        usage: "try",
        help: "ask for the lock",
        *run() {
          return (yield { to: "server", request: { type: "Request" }, within: 200_000 })?.type;
        },
      },
    };
    const system = await RunningSystem.start({ ...lockWith(example), commands }, model);
    try {
      expect(await system.ask("c1: try")).toContain("Grant");
      await system.kill("server");
      await system.begin("server");
      expect(await system.ask("c2: try")).toContain("Refuse");
      expect(await system.verdict()).toBe("accepted");
    } finally {
      await system.remove();
    }
  });

  it("shows its race in simulation", async () => {
    await expect(simulate(lockWith(example, { export: "racy" }), { seeds: 20 })).rejects.toThrow("does not allow");
  });

  it("is explored up to `maxHistory` inputs if nothing is merged", async () => {
    const result = await lockstep(lockWith(example, { mergeIdle: false, maxHistory: 3 }));
    expect(result.merged).toBeUndefined();
    expect(JSON.stringify(result.cutBy)).toContain("maxHistory: 3");
  });

  it("conforms with a mailbox and reads, which two clients can keep busy forever", async () => {
    const result = await lockstep(lockWith("./services.mjs", { export: "mailbox", maxHistory: 3 }));
    expect(result.never).toEqual([]);
    expect(JSON.stringify(result.cutBy)).toContain("maxHistory: 3");
  });
});

it.each([
  ["stuck", "server holds Request from c1 forever"],
  ["throwing", /RangeError: no such lock\s+\(.*services\.mjs:30\)/s],
  ["misusingDisk", "the disk has no method `load`"],
  ["misspelt", /did\s+you\s+mean\s+`receive`/],
  ["absent", "the module has no export `absent`"],
])("reports the service %s", async (name, message) => {
  await expect(lockstep(lockWith("./services.mjs", { export: name }))).rejects.toThrow(message);
});

it("rejects a missing module and invalid options at once", () => {
  expect(() => asyncProcess("./absent.mjs")).toThrow("cannot find the service's module");
  expect(() => asyncProcess({ start() {} } as never)).toThrow("takes the path of a module");
  expect(() => asyncProcess(example, { maxHistroy: 3 } as never)).toThrow("did you mean `maxHistory`?");
  expect(() => asyncProcess(example, { maxHistory: 0 })).toThrow("`maxHistory` is 0; expected a whole number");
});
