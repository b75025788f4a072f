/** Tests what the check of a `system` finds without any setting, and the line that turns each default off. */
import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { createRandom } from "../../../../src/conformance/simulation/index.ts";
import { lockstep, simulate } from "../../../../src/index.ts";
import { definitionOf, failureOf, rejectionOf, toured } from "./systems.ts";

const model = `state n: 0..3 = 0
ghost seen: 0..3 = 0
action incr bound n < 3 { n += 1; seen := n }
action clear { n := 0 }`;

const counter = (incr, others = {}) => ({
  start: () => ({ n: 0 }),
  actions: { incr, clear: (s) => (s.n = 0) },
  shows: ({ n }) => ({ n }),
  ...{ answers: ["seen"], randomCalls: 200, ...others },
});
const racy = (wait) => async (s) => {
  const read = s.n;
  await wait();
  s.n = read + 1;
  return s.n;
};
const checks = [
  ["compare", (definition, options = {}) => lockstep(definition, {}, options)],
  ["simulate", (definition, options = {}) => simulate(definition, { seeds: 7, ...options })],
];
/** The lines about defaults, if they end the report of the failing run. */
const optOutsIn = ({ message }) => message.match(/(?<=^ +option .*)`[^`]*`$/gm) ?? [];

describe.each(checks)("%s", (_, check) => {
  it.each([
    ["a turn of the event loop", setImmediate],
    ["a promise that is already resolved", () => Promise.resolve()],
  ])("finds a race across %s", async (_, wait) => {
    const failure = await rejectionOf(check(definitionOf(model, counter(racy(wait)))));
    expect(failure.text).toContain("no order of");
    expect(optOutsIn(failure)).toEqual(["`overlap: false`"]);
    await check(definitionOf(model, counter(racy(wait), { overlap: false })));
  });

  it("passes a system that never waits, without overlaps", async () => {
    const result = await check(
      definitionOf(
        model,
        counter(async (s) => ++s.n),
      ),
    );
    expect(JSON.stringify(result.notChecked)).toContain("no handler waited");
  });

  it("names no default for a failure that needs none", async () => {
    const incr = (s) => setImmediate().then(() => (s.n === 2 ? 2 : ++s.n));
    expect(optOutsIn(await rejectionOf(check(definitionOf(model, counter(incr)))))).toEqual([]);
  });

  it("asks for `skipShows: false` if `shows` completes the calls", async () => {
    const late = (others) => ({
      ...counter((s) => (s.queued = s.n + 1), others),
      shows: (s) => ({ n: Object.assign(s, { n: s.queued ?? s.n, queued: undefined }).n }),
    });
    expect(optOutsIn(await rejectionOf(check(definitionOf(model, late({})))))).toEqual(["`skipShows: false`"]);
    await check(definitionOf(model, late({ skipShows: false })));
  });
});

it("finds a race in a handler that waits only on its first call, unless `shows` comes before it", async () => {
  const open = (s, isFixed) => {
    if (!isFixed || !s.loading) s.loading = setImmediate().then(() => (s.data = { n: 0 }));
    return s.loading;
  };
  const whenOpen = (isFixed, work) => (s) => (s.data ? work(s.data) : open(s, isFixed).then(work));
  const lazy = (isFixed) => ({
    ...counter(undefined, { start: () => ({}), randomCalls: 1000 }),
    actions: { incr: whenOpen(isFixed, (data) => ++data.n), clear: whenOpen(isFixed, (data) => (data.n = 0)) },
    shows: whenOpen(isFixed, ({ n }) => ({ n })),
  });
  const failure = await failureOf(model, lazy(false));
  expect(failure.text).toContain("`shows` is not called after `start`");
  expect(optOutsIn(failure)).toEqual(["`skipShows: false`", "`overlap: false`"]);
  const replayed = (isFixed, replay) => lockstep(definitionOf(model, lazy(isFixed)), {}, { replay });
  expect(failure.replay[0]).toBe("~start");
  expect(optOutsIn(await rejectionOf(replayed(false, failure.replay)))).toEqual([]);
  await replayed(false, failure.replay.slice(1));
  await replayed(true, failure.replay);
});

it("blames `start` for a wrong initial state, whether or not a walk skips the first `shows`", async () => {
  const system = counter((s) => ++s.n, { start: () => ({ n: 1 }) });
  const text = "state n: 0..9 = 0\nghost seen: 0..9 = 0\naction incr bound n < 9 { n += 1; seen := n }";
  for (const seed of [1, 2, 3, 4]) {
    const definition = definitionOf(text, { ...system, actions: { incr: system.actions.incr } });
    expect((await rejectionOf(simulate(definition, { seed, seeds: 1 }))).text).toContain(
      "does not start in an initial",
    );
  }
});

it("reports the difference that a skipped `shows` has hidden, and not the error that it leads to", async () => {
  const incr = (s) => (s.n < 0 ? JSON.parse("") : ++s.n);
  const system = { ...counter(incr), actions: { incr, clear: (s) => (s.n = -1) } };
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const failure = await rejectionOf(simulate(definitionOf(model, system), { seed, seeds: 1 }));
    expect([failure.text, optOutsIn(failure)]).toEqual([expect.stringContaining("after clear"), []]);
  }
});

it("makes the overlaps although the tours do not finish", async () => {
  const large = model.replaceAll("3", "1000");
  expect((await failureOf(large, counter(racy(setImmediate)), { maxStates: 5 })).text).toContain("no order of");
});

it("calls `shows` at the end of each run", async () => {
  const lastEvents = new Set();
  const logged = (name, work) => (s) => work(Object.assign(s, { last: name }));
  const { actions, shows } = counter((s) => ++s.n);
  await toured(model, {
    ...counter(undefined, { stop: ({ last }) => lastEvents.add(last), randomCalls: 500 }),
    actions: { incr: logged("call", actions.incr), clear: logged("call", actions.clear) },
    shows: logged("shows", shows),
  });
  expect([...lastEvents]).toEqual(["shows"]);
});

describe("an unknown outcome without a fault", () => {
  const timedOut = () => Promise.reject(new Error("timed out"));
  const unknown = ({ message }) => message === "timed out";
  /** A call that meets another is never served. */
  const stuck = async (s) => {
    if (s.isBusy) return timedOut();
    s.isBusy = true;
    await setImmediate();
    s.isBusy = false;
    return ++s.n;
  };
  const accept = ["unknown-outcome"];

  it.each(checks)("fails %s if it repeats, unless that is accepted", async (_, check) => {
    const system = counter(stuck, { unknown, overlap: ["incr"] });
    const failure = await rejectionOf(check(definitionOf(model, system, { accept: ["first-model"] })));
    expect(failure.text).toContain("the outcome of incr is repeatedly unknown, without any fault");
    expect(failure.text).toContain('write `accept: ["first-model", "unknown-outcome"]`');
    await check(definitionOf(model, system, { accept }));
    await check(definitionOf(model, system), { accept });
  });

  it("fails a saved test only if that was its failure", async () => {
    const { replay } = await failureOf(model, counter(stuck, { unknown }));
    const replayed = (incr, calls) => lockstep(definitionOf(model, counter(incr, { unknown })), {}, { replay: calls });
    await expect(replayed(stuck, replay)).rejects.toThrow("repeatedly unknown");
    await replayed((s) => setImmediate().then(() => ++s.n), replay);
    await replayed(
      stuck,
      replay.filter((text) => text !== "no unknown outcome"),
    );
  });

  it("passes if one reply in 20 is lost at random", async () => {
    const random = createRandom(1);
    const lossy = (work) => (s) =>
      setImmediate()
        .then(() => work(s))
        .then((answer) => (random.chance(0.05) ? timedOut() : answer));
    const actions = { incr: lossy((s) => ++s.n), clear: lossy((s) => (s.n = 0)) };
    const { system } = await toured(model, { ...counter(undefined, { unknown, randomCalls: 1000 }), actions });
    expect(system.unknown.calls).toBeGreaterThan(50);
  });

  it("says where `accept` belongs", async () => {
    expect((await failureOf(model, counter(stuck, { unknown, accept }))).text).toContain("belongs beside `system`");
  });

  it.each([37, 100])("passes if every %ith request is lost", async (period) => {
    let calls = 0;
    const lossy = (work) => (s) => (++calls % period === 0 ? timedOut() : work(s));
    const actions = { incr: lossy((s) => ++s.n), clear: lossy((s) => (s.n = 0)) };
    const large = model.replaceAll("3", "15");
    const { system } = await toured(large, { ...counter(undefined, { unknown, overlap: false }), actions });
    expect(system.unknown.calls).toBeGreaterThan(1);
  });
});

describe("an unknown outcome after a fault", () => {
  const text = (fault) => `process Server as server[1..2] { action write { n := 1 - n } }
    state n: 0..1 = 0
    fault ${fault} { total: 1 }`;
  /** The next `lost` writes after a fault time out. */
  const system = (actions) => ({
    start: () => ({ n: 0, lost: 0 }),
    actions: {
      write: (s) => (s.lost-- > 0 ? Promise.reject(new Error("timed out")) : Object.assign(s, { n: 1 - s.n })),
      ...actions,
    },
    shows: ({ n }) => ({ n }),
    ...{ unknown: () => true, timeout: 300, overlap: false },
  });
  const losing = (count) => (s) => (s.lost = count);

  it("fails if the system never answers again, also in a saved test", async () => {
    const stale = system({ restart: losing(Infinity) });
    const { text: report, replay } = await failureOf(text("restart"), stale);
    expect(report).toContain("the outcome of write stays unknown, although every fault is over");
    await expect(lockstep(definitionOf(text("restart"), stale), {}, { replay })).rejects.toThrow("stays unknown");
    await toured(text("restart"), stale, { accept: ["unknown-outcome"] });
  });

  it("passes if the system recovers, or if the fault lasts", async () => {
    const recovering = await toured(text("restart"), system({ restart: losing(4) }));
    const down = await toured(text("crash"), system({ crash: losing(Infinity), restart: losing(0) }));
    for (const { system } of [recovering, down]) expect(system.unknown.calls).toBeGreaterThan(0);
  });
});

it.each([1, 2, 3])(
  "overlaps a conflict that occurs once in a run after each kind of start, on seed %i",
  async (seed) => {
    const text = `state kind: 0..3 = 0
    state free: 0..12 = 12
    action create(k in 1..3) when kind = 0 { kind := k }
    action book when kind > 0 and free > 0 { free -= 1 }`;
    const kinds = new Set();
    async function book(s) {
      if (s.running++ > 0 && s.free === 1) kinds.add(s.kind);
      await setImmediate();
      s.running--;
      if (s.kind > 0 && s.free > 0) s.free--;
    }
    const system = {
      start: () => ({ kind: 0, free: 12, running: 0 }),
      actions: { create: (s, { k }) => (s.kind ||= k), book },
      shows: ({ kind, free }) => ({ kind, free }),
      randomCalls: 600,
    };
    await lockstep(definitionOf(text, system), {}, { seed });
    expect([...kinds].sort()).toEqual([1, 2, 3]);
  },
);

it.each([1, 2, 3])("finds a race between the first two reads, on seed %i", async (seed) => {
  async function read(s) {
    if (!s.isOpen) {
      s.isOpen = true;
      await setImmediate();
      s.reader = () => s.n;
    }
    return s.reader();
  }
  const { actions, ...others } = counter((s) => setImmediate().then(() => ++s.n));
  const definition = definitionOf(`${model}\naction read { seen := n }`, { ...others, actions: { ...actions, read } });
  expect((await rejectionOf(lockstep(definition, {}, { seed }))).text).toContain("s.reader is not a function");
});

describe.each(checks)("%s of overlaps with many explanations", (_, check) => {
  const text = "state n: 0..1 = 0\nghost id: 0..8 = 0\naction issue { pick x in 1..8; id := x; n := 1 - n }";
  const system = {
    start: () => ({ n: 0 }),
    actions: { issue: (s) => setImmediate().then(() => Object.assign(s, { n: 1 - s.n }).n + 1) },
    shows: ({ n }) => ({ n }),
    ...{ answers: ["id"], randomCalls: 60 },
  };

  it("makes two calls if three are too many", async () => {
    await check(definitionOf(text, system, { maxMatchStates: 200 }));
  });

  it("is undecided if two are too many, and ends with `overlap: false`", async () => {
    const { checks } = await rejectionOf(check(definitionOf(text, system, { maxMatchStates: 50 })));
    expect(checks[0]).toMatchObject({ verdict: "undecided", reason: expect.stringMatching(/`overlap: false`$/) });
    await check(definitionOf(text, { ...system, overlap: false }, { maxMatchStates: 50 }));
  });
});

describe("a failure that an overlap meets first, but does not need", () => {
  const waiting = (work) => (s) => setImmediate().then(() => work(s));

  it.each([1, 2, 3])("is no race if a read repairs the system, on seed %i", async (seed) => {
    const system = {
      ...counter(undefined),
      start: () => ({ n: 0, cached: 0 }),
      actions: { incr: waiting((s) => (s.n = ++s.cached)), clear: waiting((s) => (s.n = 0)) },
      shows: (s) => ({ n: Object.assign(s, { cached: s.n }).n }),
    };
    const failure = await rejectionOf(lockstep(definitionOf(model, system), {}, { seed }));
    expect([failure.text.includes(" race "), optOutsIn(failure)]).toEqual([false, ["`skipShows: false`"]]);
  });

  it("is no race if a hang has cut shrinking short", { tags: "slow" }, async () => {
    // The second `incr` leaks a lock. With this `timeout`, shrinking has two runs that hang.
    const incr = waiting((s) =>
      s.isLocked ? new Promise(() => {}) : Object.assign(s, { isLocked: s.n === 1, n: s.n + 1 }).n,
    );
    const system = counter(incr, { timeout: 10_000, skipShows: false });
    const failure = await rejectionOf(simulate(definitionOf(model, system), { seeds: 7 }));
    expect([failure.text.includes(" race "), optOutsIn(failure)]).toEqual([false, []]);
  });
});

describe("`answers`", () => {
  const system = (others) => ({ ...counter((s) => ++s.n), answers: undefined, ...others });

  it("may leave out a ghost, which the result then names", async () => {
    const text = `${model.replace("{ n := 0 }", "{ n := 0; done := True }")}\nghost done: Bool = False`;
    const names = async (answers) => (await toured(text, system({ answers }))).notChecked.map(({ name }) => name);
    expect(await names(["seen"])).toContain("answers in done");
    expect((await names([])).join()).not.toContain("answers in");
  });

  it.each([
    ["another action reads", 'seen := n; other := n }\naction clear { assert other < 9, "small"; n := 0 }'],
    ["the same action assigns", "seen := n; other := n }\naction clear { n := 0 }"],
  ])("is suggested without a ghost that %s", async (_, rest) => {
    const text = `${model.slice(0, model.indexOf("seen := n"))}${rest}\nghost other: 0..3 = 0`;
    expect((await failureOf(text, system({}))).text).toContain('write `answers: ["seen"]`');
    await toured(text, system({ answers: ["seen"] }));
  });
});

it("recommends `unknown` for an error during a fault", async () => {
  const text = `process Server as server {
      durable n: 0..1 = 0
      action write { n := 1 }
    }
    fault restart { total: 1 }`;
  const write = (s) =>
    setImmediate().then(() => (s.isReset ? Promise.reject(new Error("reset")) : Object.assign(s, { n: 1 })));
  const system = {
    start: () => ({ n: 0 }),
    actions: { write, restart: (s) => (s.isReset = true) },
    shows: ({ n }) => ({ n }),
  };
  const replay = ["server.write {}", "+0ms server.restart {}"];
  expect((await rejectionOf(lockstep(definitionOf(text, system), {}, { replay }))).text).toContain(
    "accept the error in `unknown`",
  );
});
