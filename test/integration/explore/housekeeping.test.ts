/** Timers that never stop neither prevent a verdict of `operations`, nor hide a race, nor invent one. */
import { lookup } from "node:dns";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { Runtime } from "../../../src/explore/runtime/runtime.ts";
import { slowIf } from "../../tiers.ts";
import { outcomeOf, partialOutcomeOf } from "../../unit/explore/outcomes.ts";

class Database {
  data = { count: 0, beats: 0, seen: 0 };
  sessions: { expires: number }[] = [];
  jobs: { at: number; value: number }[] = [];
  get(key) {
    return this.data[key];
  }
  set(key, value) {
    this.data[key] = value;
  }
  add(key) {
    return ++this.data[key];
  }
  insert(table, row) {
    this[table].push(row);
  }
  size(table) {
    return this[table].length;
  }
  insertOnce(table, row) {
    if (this[table].length === 0) this[table].push(row);
  }
  sweep(now) {
    this.sessions = this.sessions.filter(({ expires }) => expires > now);
  }
  work(now) {
    if (this.jobs[0]?.at <= now) this.data.count = Math.max(this.data.count, this.jobs.shift()!.value);
  }
}

const sleep = (ms: number) => new Promise((resume) => setTimeout(resume, ms));
const loop = (ms: () => number, round: () => unknown) =>
  void setTimeout(async () => {
    await round();
    loop(ms, round);
  }, ms());
/** The next number, which two requests can share unless it is fixed. */
async function draw(db, isFixed: boolean) {
  if (isFixed) return db.add("seen");
  const value = (await db.get("seen")) + 1;
  await db.set("seen", value);
  return value;
}

const timers: Record<string, (db) => unknown> = {
  "counts in memory": (_, ticks = 0) => setInterval(() => ticks++, 60_000),
  "sets itself again, with jitter": (db) =>
    loop(
      () => 500 + Math.random() * 1000,
      () => db.get("beats"),
    ),
  "has several periods": (db) => [100, 7000, 86_400_000].map((ms) => setInterval(() => db.get("beats"), ms)),
  "leaves timeouts behind": (db) => setInterval(() => Promise.race([db.get("beats"), sleep(5000)]), 1000),
  "writes the time": (db) => setInterval(() => db.set("beats", Date.now()), 1000),
  "counts in the store": (db) => setInterval(() => db.add("beats"), 1000),
  "deletes what has expired": (db) => setInterval(() => db.sweep(Date.now()), 5000),
};

/** Each returns the handler of a request. Its race shows only after a timer has done the rest of the work. */
const deferrals: Record<string, (db, next: () => Promise<number>) => () => Promise<unknown>> = {
  "a flush": (db, next, last = 0) => {
    setInterval(() => last && db.set("count", last), 5000);
    return async () => {
      last = await next();
    };
  },
  "a flush that the first request starts": (db, next, last = 0, timer = undefined) => {
    return async () => {
      last = await next();
      timer ??= setInterval(() => db.set("count", last), 5000);
    };
  },
  "a flush in every round": (db, next, last = 0) => {
    setInterval(() => db.insert("sessions", { last }), 5000);
    return async () => {
      last = await next();
    };
  },
  "a cron job that ticks each second": (db, next, last = 0) => {
    setInterval(() => Math.floor(Date.now() / 1000) % 300 === 0 && db.set("count", last), 1000);
    return async () => {
      last = await next();
    };
  },
  "a cron job at minute 7": (db, next, last = 0) => {
    setInterval(() => Math.floor(Date.now() / 1000) % 3600 === 420 && db.set("count", last), 1000);
    return async () => {
      last = await next();
    };
  },
  "a debounce beside a heartbeat": (db, next, timer = undefined) => {
    setInterval(() => db.add("beats"), 1000);
    return async () => {
      const value = await next();
      clearTimeout(timer);
      timer = setTimeout(() => db.set("count", value), 3000);
    };
  },
  "a counted retry beside a sweep": (db, next) => {
    setInterval(() => {}, 60_000);
    const retry = async (value) => {
      for (let attempt = 0; attempt < 30; attempt++) await sleep(200);
      await db.insert("sessions", { value });
    };
    return async () => void retry(await next());
  },
  "a worker with delayed jobs": (db, next) => {
    setInterval(() => db.work(Date.now()), 100);
    return async () => db.insert("jobs", { at: Date.now() + 600_000, value: await next() });
  },
};

const call = ({ app }) => app.handle();
const search = (app, options = {}) =>
  partialOutcomeOf({
    stores: { db: () => new Database() },
    nodes: { app },
    operations: { call },
    delays: 0,
    accept: ["one sequence of Math.random"],
    ...options,
  });

function expectNamedPass({ verdict, omissions, statistics }) {
  expect(verdict).toBe("holds");
  expect(omissions.find(({ kind }) => kind === "endlessTimer").message).toMatch(/housekeeping\.test\.ts:\d+.*`until`/);
  expect(statistics.depth).toBeLessThan(300);
}

describe.each(Object.entries(timers))("a timer that %s", { tags: "slow" }, (_, start) => {
  const logIn =
    (isFixed: boolean) =>
    ({ db }) => {
      start(db);
      const session = () => ({ expires: Date.now() + 2000 });
      return {
        async handle() {
          if (isFixed) await db.insertOnce("sessions", session());
          else if ((await db.size("sessions")) === 0) await db.insert("sessions", session());
        },
      };
    };

  it("leaves a race visible, and lets its fix pass", async () => {
    const { operations } = await search(logIn(false));
    expect(operations.cases[0].race.differences[0].path).toBe("db.sessions");
    expectNamedPass(await search(logIn(true)));
  });

  it("lets the fix pass with `prepare`, `finalRead` and a retry", async () => {
    const options = { prepare: () => sleep(1500), finalRead: ({ db }) => db.size("sessions"), idempotent: ["call"] };
    expectNamedPass(await search(logIn(true), options));
  });
});

for (const [name, start] of Object.entries(deferrals))
  it(`a race is found after ${name}, and replays`, { tags: "slow" }, async () => {
    const app =
      (isFixed: boolean) =>
      ({ db }) => ({ handle: start(db, () => draw(db, isFixed)) });
    const options = { ignore: ["db.data.seen"] };
    const { counterexample, operations } = await search(app(false), options);
    expect(operations.cases[0].race.differences[0].path).toMatch(/^db\.(?:data\.count|sessions)/);
    const replayed = await search(app(false), { ...options, replay: counterexample.replay, delays: undefined });
    expect(replayed.verdict).toBe("violated");
    expectNamedPass(await search(app(true), options));
  });

it("gets more time, and finds the race, if running ahead has used half of a turn", { tags: "slow" }, async () => {
  const { turn } = Runtime.prototype;
  const timeouts = new Set();
  const spy = vi.spyOn(Runtime.prototype, "turn").mockImplementation(function (work) {
    timeouts.add(this.turnTimeout);
    return turn.call(this, () => {
      this.turnStart -= 6000;
      return work();
    });
  });
  onTestFinished(() => spy.mockRestore());
  const app = ({ db }) => ({ handle: deferrals["a flush"](db, () => draw(db, false)) });
  const { operations } = await search(app, { ignore: ["db.data.seen"] });
  expect(operations.cases[0].race.differences[0].path).toBe("db.data.count");
  expect([...timeouts]).toEqual([10_000, 80_000]);
});

it("checks its time at each step of a long round", async () => {
  const spy = vi.spyOn(Runtime.prototype, "requireTime");
  onTestFinished(() => spy.mockRestore());
  const app = ({ db }) => {
    setInterval(async () => {
      for (let read = 0; read < 50; read++) await db.get("beats");
    }, 3_600_000);
    return { handle: () => draw(db, false) };
  };
  expect((await search(app)).verdict).toBe("violated");
  expect(spy.mock.calls.length).toBeGreaterThan(500);
});

/** Each starts timers, and may return what a request does after its update. */
type Timers = Record<string, (db, every: (ms: number, round: () => unknown) => void, after) => unknown>;

const erasers: Timers = {
  "an hourly reset": (db, every) => every(3_600_000, () => db.set("seen", 0)),
  "a refill": (db, every) => every(1000, async () => db.set("seen", Math.max(0, (await db.get("seen")) - 1))),
  "a sweep that logs": (db, every) =>
    every(300_000, async () => (await db.get("seen")) && Promise.all([db.set("seen", 0), db.set("count", 1)])),
  "a request's timeout of a day": (db, _, after) => () => after(86_400_000, () => db.set("seen", 0)),
};

/** These fail, or record that they have, only if a timer is late. */
const watchers: Timers = {
  "a reaper": (db, every) => {
    db.set("beats", Date.now());
    every(7000, () => db.set("beats", Date.now()));
    every(45_000, async () => expect(Date.now() - (await db.get("beats"))).toBeLessThan(30_000));
  },
  "a watchdog": (_, every) => {
    let last = Date.now();
    every(1000, () => {
      if (Date.now() - last > 5000) throw new Error("blocked");
      last = Date.now();
    });
  },
  "a lease": (db, every) => {
    let end = Date.now() + 30_000;
    every(10_000, () => {
      if (Date.now() > end) db.add("count");
      end = Date.now() + 30_000;
    });
  },
};

describe.each(["ref", "unref"] as const)("with %sed timers", (mode) => {
  const appOf =
    (start: Timers[string], isFixed: boolean) =>
    ({ db }) => {
      const finish = start(
        db,
        (ms, round) => void setInterval(round, ms)[mode](),
        (ms, round) => void setTimeout(round, ms)[mode](),
      );
      return { handle: () => draw(db, isFixed).then(finish as () => void) };
    };

  it.each(Object.entries(erasers))("%s does not erase a race", async (_, start) => {
    const options = { finalRead: ({ db }) => db.get("seen") };
    const { counterexample, operations } = await search(appOf(start, false), options);
    expect(operations.cases[0].race.differences.map(({ path }) => path)).toEqual(["db.data.seen", "finalRead.body"]);
    expect(counterexample.violation.message.includes("a timer later removes")).toBe(mode === "ref");
    const replayed = await search(appOf(start, false), {
      ...options,
      replay: counterexample.replay,
      delays: undefined,
    });
    expect(replayed.verdict).toBe("violated");
    const { verdict, parts } = await search(appOf(start, true), options);
    expect([verdict, parts.some(({ hint }) => hint?.includes("unref'ed"))]).toEqual(["holds", mode === "unref"]);
  });

  it.each(Object.entries(watchers))("%s sees no late timer", { tags: "slow" }, async (_, start) => {
    const { verdict } = await search(appOf(start, true), { atEnd: ({ db }) => db.data.count === 0 });
    expect(verdict).toBe("holds");
  });
});

it("an error that needs no postponement is found after one", async () => {
  const app = (_, end = Date.now() + 50_000) => {
    setInterval(() => expect(Date.now()).toBeLessThan(end), 1000);
    return { handle() {} };
  };
  expect((await search((world) => app(world))).verdict).toBe("violated");
});

it.each([
  [86_400_000, "holds"],
  [1000, "error"],
])("real I/O after %i ms: %s", async (ms, expected) => {
  const app = () => {
    setInterval(() => lookup("localhost", () => {}), ms);
    return { handle() {} };
  };
  const { verdict, omissions = [] } = await search(app);
  expect([verdict, omissions.some(({ kind }) => kind === "refusedTimer")]).toEqual([expected, expected === "holds"]);
});

it.each([
  ["key", "account:2", "gold"],
  ["field", "account:1", "energy"],
])("a %s that keeps changing hides no other", async (_, key, field) => {
  class Accounts {
    rows = { "account:1": { gold: 0, energy: 0 }, "account:2": { gold: 0 } };
    add(key, field, amount = 1) {
      this.rows[key][field] += amount;
      return this.rows[key][field];
    }
    setGold(gold) {
      this.rows["account:1"].gold = gold;
    }
  }
  const run = (isFixed: boolean) => {
    const app = ({ db }) => {
      setInterval(() => db.add(key, field), 1000);
      return {
        async handle() {
          const gold = await db.add("account:1", "gold", 0);
          await sleep(1500);
          await (isFixed ? db.add("account:1", "gold") : db.setGold(gold + 1));
        },
      };
    };
    return search(app, { stores: { db: () => new Accounts() } });
  };
  expect((await run(false)).operations.cases[0].race.differences).toMatchObject([{ actual: "1", serial: "2" }]);
  expectNamedPass(await run(true));
});

it.each([
  [/the 250 ms timer at \S+ keeps firing/, () => new Promise(() => setInterval(() => {}, 250))],
  [/it waits for the answer of app/, () => new Promise(() => {})],
])("an operation that never returns is named: %s", async (wait, handle) => {
  const app = ({ db }) => {
    setInterval(() => db.get("beats"), 100);
    return { handle };
  };
  const { advice } = await search(app, { maxDepth: 300 });
  expect(advice).toMatch(/^the operation call has not returned/);
  expect(advice).toMatch(wait);
});

it("a heartbeat is no race if only the concurrent run backs off", { tags: "slow" }, async () => {
  const app = ({ db }, isBusy = false) => {
    setInterval(() => db.add("beats"), 100);
    return {
      async handle() {
        while (isBusy) await sleep(1000);
        isBusy = true;
        await db.add("count");
        isBusy = false;
      },
    };
  };
  const outcome = await search((world) => app(world));
  expectNamedPass(outcome);
  expect(outcome.assumptions).toContainEqual(expect.stringMatching(/^db\.data\.beats is not compared/));
});

it("`finalRead` sees a stale cache before its sweep", async () => {
  const app = ({ db }) => {
    let cache: number | undefined;
    setInterval(() => {
      cache = undefined;
    }, 1000);
    return {
      async handle() {
        const before = await db.get("count");
        await db.add("count");
        cache = before + 1;
      },
      read: () => cache ?? db.get("count"),
    };
  };
  const { operations } = await search(app, { finalRead: ({ app }) => app.read() });
  expect(operations.cases[0].race.differences[0]).toMatchObject({ actual: "1", serial: "2" });
});

it("a worker that never returns is no deadlock, also with faults", { tags: "slow" }, async () => {
  async function worker({ db }) {
    for (;;) await sleep(1000).then(() => db.get("beats").catch(() => {}));
  }
  const options = { operations: { add: ({ db }) => db.add("count") }, faults: { crash: 1, fail: 1 } };
  expectNamedPass(await search(worker, options));
});

describe.each([{}, { delays: 0 }, { seeds: 1 }])("a run without an end, searched with %j", (mode) => {
  const endless = (app) => outcomeOf({ stores: { db: new Map() }, nodes: { app }, maxDepth: 600, ...mode });

  it("shows the timer that repeats, and advises only `until`", async () => {
    const { repeating, advice } = await endless(() => {
      setTimeout(() => {}, 10);
      for (const ms of [101, 1009, 7919]) setInterval(() => {}, ms);
    });
    expect(repeating.steps[0].event).toMatchObject({ kind: "timer", ms: 101, source: { line: expect.any(Number) } });
    expect(advice).toMatch(/^stop the clock with `until`, because the 101 ms timer at \S+\.test\.ts:\d+ keeps firing$/);
  });

  it("advises `until` once at the limit on states", async () => {
    const app = () => {
      let beats = 0;
      setInterval(() => beats++, 101);
    };
    const outcome = await outcomeOf({ stores: {}, nodes: { app }, maxStates: 300, ...mode });
    expect(outcome.advice).toMatch(
      /stop the clock with `until`, because .* keeps firing; or raise `maxStates`, [^;]*$/,
    );
    expect(outcome).not.toHaveProperty("mayBeEndless");
  });

  it("does not begin with `until` if no time passes", async () => {
    const { advice } = await endless(async ({ db }) => {
      while (!(await db.has("key")));
    });
    expect(advice).toMatch(/^limit the loop at \S+\.test\.ts:\d+, .*raise `maxDepth`$/);
  });
});

it("a slow call beside a heartbeat has an end", async () => {
  const app = ({ db }) => void setInterval(() => db.get("beats"), 1000);
  const outcome = await search(app, { operations: { add: ({ db }) => db.add("count") }, faults: { late: 1 } });
  expectNamedPass(outcome);
  expect(outcome.assumptions).toContainEqual(expect.stringContaining("a slow call ends within 3,000 ms"));
});

it("a saved failure replays without its unref'ed timer", async () => {
  const system = (hasTimer: boolean) => ({
    nodes: {
      app({ db }) {
        if (hasTimer) setInterval(() => db.set("beats", 1), 1000).unref();
        return { handle: () => draw(db, false) };
      },
    },
    finalRead: ({ db }) => db.get("seen"),
  });
  const { replay } = (await search(undefined, system(false))).counterexample;
  const { operations } = await search(undefined, { ...system(true), replay, delays: undefined });
  expect(operations.cases[0].race.differences.map(({ path }) => path)).toEqual(["db.data.seen", "finalRead.body"]);
});

for (const [where, ticks, start] of [
  ["alone", 600, () => {}],
  ["beside a heartbeat", 120, () => void setInterval(() => {}, 2000)],
  ["on the line of a timer of the start", 30, () => void sleep(2000)],
])
  it(`follows a countdown to its end: ${where}`, slowIf(ticks > 30), async () => {
    const app = ({ db }) => {
      start();
      const countDown = async (value) => {
        for (let left = ticks; left > 0; left--) await sleep(1000);
        await db.insert("sessions", { value });
      };
      return { handle: async () => void countDown(await db.get("count")) };
    };
    const { counterexample } = await search(app, { atEnd: ({ db }) => db.sessions.length === 0 });
    expect(counterexample.violation.message).toContain("atEnd returned false");
  });

describe.each([
  ["writes the time", (db) => db.set("beats", Date.now())],
  ["counts", (db) => db.add("beats")],
])("a slow operation beside a reset and a heartbeat that %s", (_, beat) => {
  const app =
    (isFixed: boolean) =>
    ({ db }) => {
      beat(db);
      setInterval(() => beat(db), 1000);
      setInterval(() => db.set("seen", 0), 60_000);
      return { handle: () => sleep(600).then(() => void draw(db, isFixed)) };
    };

  it("has its race found", async () => {
    expect((await search(app(false))).operations.cases[0].race?.differences[0].path).toBe("db.data.seen");
  });

  it("passes with its fix", { tags: "slow" }, async () => {
    expect((await search(app(true))).verdict).toBe("holds");
  });
});
