/** A node's steps and its table: effects, replays, nondeterminism, and loops that never wait. */
// @module-tag node

import { AsyncLocalStorage, AsyncResource, createHook } from "node:async_hooks";
import { describe, expect, it } from "vitest";
import { yieldToEventLoop } from "../../../../src/explore/runtime/globals/real-functions.ts";
import { decode, epoch, withRuntime } from "../../../../src/explore/runtime/index.ts";
import {
  answer,
  failure,
  line,
  request,
  resultOf,
  runToEnd,
  start,
  withTable,
} from "../../../unit/explore/runtime/drive.ts";

const file = "test/integration/explore/runtime/node-table.test.ts";

describe("a step", () => {
  it("runs through all microtasks and ticks, and reports calls with their lines", () => {
    const site = { file, line: line(4) };
    async function main({ db }) {
      for (let round = 0; round < 20; round++) await new Promise((resolve) => process.nextTick(resolve));
      await new Promise<void>(queueMicrotask);
      return (await db.get("n")) + 1;
    }
    return withTable(main, async ({ table, take }) => {
      const first = await take(table.initial(0), start);
      expect(first.effects).toEqual([{ kind: "call", call: 0, target: "db", method: "get", args: '["n"]', site }]);
      const second = await take(first.state, answer(0, 1));
      expect(second.effects).toEqual([{ kind: "return" }]);
      expect(table.view(second.state).value).toBe(2);
    });
  });

  it("serves overlapping requests", () => {
    const main = ({ db }) => ({ read: (key) => db.get(key) });
    return withTable(main, async ({ table, take }) => {
      let step = await take(table.initial(0), start);
      for (const key of ["a", "b"]) step = await take(step.state, request("read", key));
      expect(table.state(step.state)).toMatchObject({ hasMethods: true, requests: [0, 1], isIdle: false });
      step = await take(step.state, failure(1, Object.assign(new RangeError("gone"), { code: "E" })));
      expect(step.effects).toMatchObject([{ kind: "reply", request: 1, ok: false }]);
      expect(decode(step.effects[0].value)).toMatchObject({ name: "RangeError", message: "gone", code: "E" });
      await expect(take(step.state, request("write"))).rejects.toThrow("node app has no method `write`");
    });
  });

  const fail = () => {
    throw new TypeError("no");
  };
  const site = { file, line: line(-2) };
  it.each([
    ["main", "its function", fail],
    ["callback", "a timer", () => void setTimeout(fail, 5)],
    ["callback", "a tick", () => process.nextTick(fail)],
    ["callback", "a microtask", () => queueMicrotask(fail)],
    ["callback", "an event listener", () => void AbortSignal.timeout(5).addEventListener("abort", fail)],
    ["rejection", "a promise without a handler", () => void Promise.resolve().then(fail)],
  ])("reports an exception with the origin %s from %s", async (origin, _, main) => {
    expect((await runToEnd(main)).thrown).toMatchObject([{ origin, message: "TypeError: no", site }]);
  });

  it("blames an unhandled failure on the line of the call", async () => {
    const { thrown } = await runToEnd(({ db }) => void db.set(), { reply: () => failure(0, new Error("reset")) });
    expect(thrown).toMatchObject([{ origin: "rejection", site: { file, line: line(-1) } }]);
  });

  it("refuses arguments that cannot be copied", () =>
    expect(runToEnd(({ db }) => db.watch({ onChange() {} }))).rejects.toThrow(
      `node app passes to db.watch a function (in [0].onChange), which cannot be copied at ${file}:${line(-1)}.`,
    ));
});

describe("the table", () => {
  it("replays a history to take another step from an old state", () => {
    const main = async ({ db }) => [await db.get("a"), await db.get("b")];
    return withTable(main, async ({ table, take }) => {
      const { state } = await take((await take(table.initial(0), start)).state, answer(0, "x"));
      for (const value of [1, 2, 3, 4])
        expect(table.view((await take(state, answer(0, value))).state).value).toEqual(["x", value]);
      expect(table.step(state, table.inputId(answer(0, 3)), 99)).toBe(await take(state, answer(0, 3)));
      expect(table.step(state, table.inputId(answer(0, 5)), 0)).toBeUndefined();
      expect(table.statistics.steps).toBe(6);
    });
  });

  it("replays a long history a number of times that grows only with its logarithm", () => {
    async function main({ db }) {
      for (;;) await db.get();
    }
    return withTable(main, async ({ runtime, table, take }) => {
      let { state } = await take(table.initial(0), start);
      await runtime.turn(() => {
        for (let round = 0; round < 1000; round++) state = table.computeSync(state, table.inputId(answer(0)), 0).state;
      });
      expect(table.statistics.replayedSteps).toBeLessThan(5000);
    });
  });

  it("has the time in the key only of a step that reads the clock", () => {
    const main = ({ db }) => db.get().then(Date.now);
    return withTable(main, async ({ table, take }) => {
      const first = await take(table.initial(0), start, 5);
      expect(await take(table.initial(0), start, 6)).toBe(first);
      for (const now of [7, 8])
        expect(table.view((await take(first.state, answer(0), now)).state).value).toBe(epoch + now);
    });
  });

  it("merges finished nodes with equal results, and nothing else", () => {
    const main = async ({ db }) => (await db.get()) + (await db.get());
    return withTable(main, async ({ table, take }) => {
      const stateAfter = async (...values) => {
        let step = await take(table.initial(0), start);
        for (const value of values) step = await take(step.state, answer(0, value));
        return step.state;
      };
      expect(await stateAfter(1, 2)).toBe(await stateAfter(2, 1));
      expect(
        new Set([await stateAfter(1), await stateAfter(2), await stateAfter(1, 1), await stateAfter(1, 2)]).size,
      ).toBe(4);
    });
  });

  it("shows the real object of each state, with its private fields", () => {
    class Counter {
      #count = 0;
      add = () => ++this.#count;
      get count() {
        return this.#count;
      }
    }
    return withTable(
      () => new Counter(),
      async ({ table, take, view }) => {
        const steps = [await take(table.initial(0), start)];
        const first = await view(steps[0].state);
        for (const _ of [1, 2]) steps.push(await take(steps.at(-1).state, request("add")));
        expect([(await view(steps[1].state)).value.count, first.value.count]).toEqual([1, 0]);
      },
    );
  });

  it("names the variable that makes a replay differ", async () => {
    let nextId = 0;
    const error = await runToEnd(({ db }) => db.set(nextId++)).catch((error) => error);
    expect(error.reason).toBe("nondeterminism");
    expect(error.message).toContain(`the first time, it calls db.set(0) at ${file}:${line(-2)}`);
    expect(error.message).toContain("the next time, it calls db.set(1)");
    expect(error.message).toContain("State outside the node has changed: `nextId`.");
  });

  it("notices an instance that continues the work of another", async () => {
    const waiting = [];
    async function main({ db }) {
      waiting.pop()?.();
      await new Promise((resolve) => waiting.push(resolve));
      await db.get();
    }
    await expect(runToEnd(main)).rejects.toThrow("node app continues the work of another instance of node app");
  });
});

describe("a loop that never waits", () => {
  const tick = () => process.nextTick(tick);
  async function spin({ db }) {
    await db.get();
    for (;;);
  }
  async function poll() {
    for (;;) await null;
  }
  it.each([
    ["synchronous", spin],
    ["of promises", poll],
    ["of ticks", tick],
  ])("is stopped if it is %s, and the next search works", async (_, main) => {
    await expect(runToEnd(main, { turnTimeout: 200 })).rejects.toMatchObject({ reason: "endless" });
    expect(await resultOf(async ({ db }) => db.get().then(() => 1))).toBe(1);
  });

  it("leaves async hooks working if it is stopped inside one", async () => {
    const hook = createHook({
      init(_, type) {
        while (type === "Spin");
      },
    }).enable();
    const stopped = runToEnd(() => new AsyncResource("Spin"), { turnTimeout: 200 });
    await expect(stopped).rejects.toMatchObject({ reason: "endless" });
    hook.disable();
    const context = new AsyncLocalStorage();
    expect(await context.run(1, () => Promise.resolve().then(() => context.getStore()))).toBe(1);
    context.disable();
  });

  it("is refused without a timeout if it makes calls", { tags: "slow" }, () =>
    expect(
      runToEnd(({ db }) => {
        for (;;) db.get();
      }),
    ).rejects.toThrow(`node app makes over 10000 calls and timers without waiting at ${file}:${line(-2)}`),
  );
});

describe("the runtime", () => {
  const globals = () => [Date, Date.now, Math.random, setTimeout, fetch, process.emit, console.log, performance.now];

  it("restores the globals after an error", async () => {
    // The first search of a process leaves a guard on `process.emit`.
    await withRuntime(async () => {});
    const before = globals();
    await expect(withRuntime(() => Promise.reject(new Error("failed")))).rejects.toThrow("failed");
    expect(globals()).toEqual(before);
  });

  it("runs concurrent searches one after the other", async () => {
    const order = [];
    const search = (name) =>
      withRuntime(async () => {
        order.push(name);
        await yieldToEventLoop();
        order.push(name);
      });
    await Promise.all([search("a"), search("b")]);
    expect(order).toEqual(["a", "a", "b", "b"]);
  });

  it("leaves the globals real while no node runs", () =>
    withRuntime(async () => {
      await new Promise((resolve) => setTimeout(resolve, 1));
      expect(Math.abs(Date.now() - performance.timeOrigin - performance.now())).toBeLessThan(3_600_000);
    }));

  it("calls synchronous code at a virtual time, without timers", () =>
    withRuntime(async (runtime) => {
      expect(runtime.atTime(5, () => Date.now())).toEqual({ ok: true, value: epoch + 5, readsClock: true });
      expect(() => runtime.atTime(5, () => setTimeout(() => {}), { who: "store db" })).toThrow("store db sets a timer");
    }));
});
