/** State that nodes share through the variables of a test never gives a silent pass. */

import { createRequire } from "node:module";
import { promisify } from "node:util";
import { Mutex } from "async-mutex";
import { expect, it, vi } from "vitest";
import { z } from "zod";
import { Log, outcomeOf } from "./outcomes.ts";
import { project } from "./project.ts";

const outcomeWith = (node: unknown) =>
  outcomeOf({ stores: { log: new Log() }, nodes: { a: node, b: node }, faults: { crash: 1 } });

class Cell {
  #value = "";
  set(value: string) {
    this.#value = value;
  }
  get() {
    return this.#value;
  }
}

it.each([
  [
    "a cache",
    (state = new Map()) =>
      ({ log }) =>
        log.add(state.set("k", 1).get("k")),
  ],
  [
    "a lazy id",
    (state) =>
      ({ log }) => {
        state ??= crypto.randomUUID();
        return log.add(state);
      },
  ],
  [
    "a counter whose value is used",
    (state = 0) =>
      ({ log }) =>
        log.add(state++),
  ],
  [
    "a flag that is reset",
    (state = false) =>
      async ({ log }) => {
        if (state) return;
        state = true;
        await log.add(1);
        state = false;
      },
  ],
  [
    "a nested field",
    (state = { users: { ann: [] } }) =>
      ({ log }) => {
        state.users.ann[0] = "in";
        return log.add(state.users.ann[0]);
      },
  ],
  [
    "a private field",
    (state = new Cell()) =>
      ({ log }) => {
        state.set("x");
        return log.add(state.get());
      },
  ],
  [
    "a mutex from a package",
    (state = new Mutex()) =>
      ({ log }) =>
        state.runExclusive(() => log.add(1)),
  ],
  [
    "a date",
    (state = new Date(0)) =>
      ({ log }) =>
        log.add(state.setTime(1)),
  ],
  [
    "a WeakMap",
    (state = new WeakMap(), key = {}) =>
      ({ log }) =>
        log.add(state.set(key, 1).get(key)),
  ],
  [
    "a field under a symbol",
    (key = Symbol(), state = { [key]: new Set() }) =>
      ({ log }) =>
        log.add(state[key].add(1).size),
  ],
  [
    "a counter that is read by a computed key",
    (state = { calls: 0 }, key = "calls") =>
      ({ log }) => {
        state.calls++;
        return log.add(state[key] > 1e6);
      },
  ],
  [
    "a counter that a helper returns",
    (state = 0, next = () => state++) =>
      ({ log }) =>
        log.add(next() > 1e6),
  ],
  [
    "a set behind `promisify`",
    (state = new Set(), add = promisify((done) => done(null, state.add(1).size))) =>
      async ({ log }) =>
        log.add(await add()),
  ],
  [
    "a set behind a module that is used as a value",
    (state = new Set(), module = { __esModule: true, remember: () => state.add(1).size }) =>
      ({ log }) =>
        log.add(Object.values(module)[1]()),
  ],
])("%s makes the result inconclusive, also in a second search", async (_, create) => {
  const node = create();
  for (const outcome of [await outcomeWith(node), await outcomeWith(node)])
    expect(outcome).toMatchObject({
      verdict: "inconclusive",
      cause: "sharedState",
      reason: expect.stringContaining("`state`"),
      advice: expect.stringContaining("`load`"),
    });
});

function count(metrics) {
  metrics.calls += metrics.step;
}

it.each([
  [
    "a counter",
    (_calls = 0) =>
      ({ log }) => {
        _calls++;
        return log.add(1);
      },
  ],
  [
    "a maximum",
    (most = 0) =>
      async ({ log }) => {
        most = Math.max(most, await log.add(1));
      },
  ],
  [
    "a list of events",
    (events = []) =>
      async ({ log }) => {
        events.push(await log.add(1));
      },
  ],
  [
    "a counter in an object that is passed on",
    (stats = { calls: 0, step: 1 }) =>
      ({ log }) =>
        log.add(count(stats)),
  ],
  [
    "a mock function",
    (spy = vi.fn()) =>
      ({ log }) =>
        log.add(spy()),
  ],
  [
    "a schema that compiles itself on first use",
    (schema = z.object({ n: z.number() })) =>
      ({ log }) =>
        log.add(schema.parse({ n: 1 })),
  ],
])("%s does not change the verdict", async (_, create) => {
  const outcome = await outcomeWith(create());
  expect(outcome.reason ?? outcome.message ?? outcome.verdict).toBe("holds");
});

it("does not pass if arrow functions write and read an instance that nothing else leads to", async () => {
  class Slot {
    set = (value) => {
      this.value = value;
    };
    get = () => this.value;
  }
  const { set, get } = new Slot();
  expect((await outcomeWith(({ log }) => log.add(set(1) ?? get()))).cause).toBe("sharedState");
});

it("watches a file that a node requires by a computed name", async () => {
  const require = createRequire(project({ "a.cjs": "const seen = new Set(); exports.add = () => seen.add(1).size" }));
  const name = "./a.cjs";
  expect((await outcomeWith(({ log }) => log.add(require(name).add()))).cause).toBe("sharedState");
});
