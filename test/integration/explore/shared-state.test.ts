/** State that nodes share through the variables of a test never gives a silent pass. */
// @module-tag node

import { createRequire } from "node:module";
import { promisify } from "node:util";
import { Mutex } from "async-mutex";
import { expect, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import { Log, outcomeOf } from "../../unit/explore/outcomes.ts";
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

class Quota {
  used = 0;
  inc() {
    if (++this.used > 1e6) throw new Error("over quota");
  }
}

const format = (text: string) => `[app] ${text}`;

class RecentLines {
  lines = [];
  info(text: string) {
    this.lines.push(format(text));
    if (this.lines.length > 100) this.lines.shift();
  }
}

class Metrics {
  counts = new Map();
  inc(name: string) {
    const old = this.counts.get(name) ?? 0;
    this.counts.set(name, old + 1);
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
    "a property of one of Node's functions",
    (state = promisify((done) => done())) =>
      ({ log }) => {
        state.calls = (state.calls ?? 0) + 1;
        return log.add(state.calls);
      },
  ],
  [
    "a cache on one of Node's functions",
    (state = Object.assign(promisify(format), { cache: new Map() })) =>
      ({ log }) =>
        log.add(state.cache.set("k", 1).get("k")),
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
    "a counter behind two arrow functions",
    (state = 0, next = () => ++state, id = () => next()) =>
      ({ log }) =>
        log.add(id() > 1e6),
  ],
  [
    "a counter behind an alias and `call`",
    (state = 0, next = () => ++state) =>
      ({ log }) => {
        const alias = next;
        return log.add(alias.call(null) > 1e6);
      },
  ],
  [
    "a counter in a callback of `then`",
    (state = 0) =>
      async ({ log }) =>
        log.add((await Promise.resolve().then(() => ++state)) > 1e6),
  ],
  [
    "a counter in an option",
    (state = 0, run = ({ nextId }) => nextId() > 1e6) =>
      ({ log }) =>
        log.add(run({ nextId: () => ++state })),
  ],
  [
    "a counter behind a wrapper",
    (state = 0, wrap = (fn) => Object.freeze(fn)) =>
      ({ log }) =>
        log.add(wrap(() => ++state)() > 1e6),
  ],
  [
    "a counter in a mock",
    (state = 0, next = vi.fn(() => ++state)) =>
      ({ log }) =>
        log.add(next() > 1e6),
  ],
  [
    "a counter that a helper reads by a computed key",
    (state = { calls: 0 }, key = "calls", read = (stats) => stats[key]) =>
      ({ log }) => {
        state.calls++;
        return log.add(read(state) > 1e6);
      },
  ],
  [
    "a method that is named like a write but reads",
    (state = new Quota()) =>
      ({ log }) => {
        state.inc();
        return log.add(1);
      },
  ],
  [
    "the value of a promise",
    (state = Promise.resolve(new Set())) =>
      async ({ log }) =>
        log.add((await state).add(1).size),
  ],
  [
    "a list of callbacks that background work drains",
    (state = []) => {
      void new Promise(() => {}).then(() => state.pop()());
      return ({ log }) => {
        state.push(() => log.add(2));
        return log.add(1);
      };
    },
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
    "a counter in a listener",
    (
      _calls = 0,
      run = async (log, onDone) => {
        await onDone(await log.add(1));
      },
    ) =>
      ({ log }) =>
        run(log, () => _calls++),
  ],
  [
    "a list behind two arrow functions",
    (events = [], note = (event) => events.push(event), done = () => note("done")) =>
      async ({ log }) => {
        await log.add(1).then(done);
      },
  ],
  [
    "a fake whose result is returned and then dropped",
    (sent = [], send = async (mail) => sent.push(mail)) =>
      async ({ log }) => {
        function notify() {
          return send("done");
        }
        await notify();
        await log.add(1);
      },
  ],
  [
    "a logger that calls a helper before it reads its lines",
    (logger = new RecentLines()) =>
      ({ log }) => {
        logger.info("started");
        return log.add(1);
      },
  ],
  [
    "a class of metrics",
    (metrics = new Metrics()) =>
      ({ log }) => {
        metrics.inc("calls");
        return log.add(1);
      },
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
])("%s does not change the verdict", { tags: "slow" }, async (_, create) => {
  const outcome = await outcomeWith(create());
  expect(outcome.reason ?? outcome.message ?? outcome.verdict).toBe("holds");
});

it.each([
  [
    "share and change `state`",
    (state = 0, sources = [() => ++state]) =>
      () =>
        sources[0]() > 1e6,
  ],
  [
    "share `ids`, whose state cannot be inspected",
    (ids = [1, 2].values()) =>
      () =>
        ids.next(),
  ],
  [
    "share and change `cleanups`",
    (cleanups = []) => {
      onTestFinished(async () => {
        while (cleanups.length > 0) await cleanups.pop()();
      });
      return () => void cleanups.push(() => {});
    },
  ],
  ["`beforeExit`", () => () => process.once("beforeExit", () => {})],
  ["`PerformanceObserver`", () => () => new PerformanceObserver(() => {}).observe({ entryTypes: ["gc"] })],
])("names what a pass assumes: %s", { tags: "slow" }, async (text, create) => {
  const run = create();
  const { assumptions } = await outcomeWith(({ log }) => {
    run();
    return log.add(1);
  });
  expect(assumptions).toEqual([expect.stringContaining(text)]);
});

it.each([
  ["`MessagePort`", () => new MessageChannel().port1.on("close", () => {})],
  ["`PerformanceObserver`", () => new PerformanceObserver(() => {}).observe({ type: "mark" })],
])("refuses a listener on a %s", async (name, listen) => {
  expect((await outcomeWith(() => void listen())).message).toContain(name);
});

it("watches a property of `process`, whether it is new or not", async () => {
  onTestFinished(() => void delete process.sessions);
  for (const user of ["ann", "bob"]) {
    const outcome = await outcomeWith(({ log }) => {
      process.sessions ??= new Set();
      return log.add(process.sessions.add(user).size);
    });
    expect(outcome.reason).toContain("`sessions`");
  }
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
