/** Tests `overlap` and `unknown` on systems that wait for turns of the event loop, so that no result depends on a clock. */
import { setImmediate, setTimeout } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import { lockstep, simulate } from "../../../../src/index.ts";
import { definitionOf, failureOf, rejectionOf, toured } from "./systems.ts";

const model = `param Max = 3
state n: 0..Max = 0
ghost seen: 0..Max = 0
action incr bound n < Max { n += 1; seen := n }
action read { seen := n }
action clear { n := 0 }`;

const later = (work) => (s, args) => setImmediate().then(() => work(s, args));
const racyIncr = (s) => later((_, read) => (s.n = read + 1))(s, s.n);
const counter = (actions = {}, others = {}) => ({
  start: () => ({ n: 0 }),
  actions: { incr: later((s) => ++s.n), read: later((s) => s.n), clear: later((s) => (s.n = 0)), ...actions },
  shows: ({ n }) => ({ n }),
  ...{ answers: ["seen"], randomCalls: 300, ...others },
});
const timedOut = () => Promise.reject(new Error("timed out"));
const unknown = ({ message }) => message === "timed out";
const replayed = (text, system, ...replay) => lockstep(definitionOf(text, system), {}, { replay });
const reasons = ({ notChecked }) => notChecked.map(({ name, reason }) => `${name}: ${reason}`);

describe("a race", () => {
  it("is shrunk to its overlap, and shown with bars, orders and its rate", async () => {
    const { message, replay } = await failureOf(model, counter({ incr: racyIncr }, { overlap: ["incr"] }));
    expect(message).toMatch(/no order of incr and incr explains what the system did +1 step/);
    expect(message).toMatch(/1 +system +a ├───┤ +incr .*answers 1\n +1 +system +b {3}├───┤ incr .*answers 1/);
    expect(message).toMatch(/order +a, b: b would answer 2, not 1\n +order +b, a: a would answer 2, not 1/);
    expect(message).toMatch(/race +the failure repeated in \d+ of \d+ further runs/);
    expect(message).not.toContain("flaky");
    expect(replay).toEqual([
      "incr {}",
      expect.stringMatching(/^\+[\d.]+ms incr/),
      expect.stringMatching(/^\d+ times$/),
    ]);
    await expect(replayed(model, counter({ incr: racyIncr }), ...replay)).rejects.toThrow("no order of");
    expect((await replayed(model, counter(), ...replay)).system.runs).toBe(Number.parseInt(replay[2], 10));
  });

  it("is found by walks, whose `again` repeats the campaign", async () => {
    const { text } = await rejectionOf(simulate(definitionOf(model, counter({ incr: racyIncr })), { seeds: 30 }));
    expect(text).toMatch(/no order of .* simulate\(…, \{ ?seeds: 30 ?\}\)/);
  });

  it("names the variable that an order would leave", async () => {
    const text = "state n: 0..3 = 0\naction incr bound n < 3 { n += 1 }";
    const system = { ...counter(), actions: { incr: racyIncr }, answers: [] };
    expect((await rejectionOf(replayed(text, system, "incr {}", "+0ms incr {}"))).text).toContain(
      "a, b: n would be 2, not 1",
    );
  });

  it("is no race if it also fails one call at a time", async () => {
    const system = counter({ incr: later((s) => (s.n = 1)) });
    const { text } = await rejectionOf(simulate(definitionOf(model, system)));
    expect(text).toMatch(/wrong answer to incr 2 steps/);
    expect(text).not.toContain("race");
  });

  it("shows only the end of a run that does not repeat", async () => {
    let [running, losses] = [0, 0];
    const incr = async (s) => {
      const isLost = running++ > 0 && s.n === 1 && losses++ === 0;
      await setImmediate();
      running--;
      return isLost ? s.n : ++s.n;
    };
    // On a busy machine, many delays are too long for an overlap. The check ends at the first one that is not.
    const { message, text } = await failureOf(model, counter({ incr }, { overlap: ["incr"], randomCalls: 30_000 }));
    expect(text).toMatch(/before after step \d+, n = \d .* did not repeat in 20 further runs/);
    expect(message.match(/^ +\d+ +system/gm).length).toBeLessThan(4);
  });

  it("respects real time, except with `settle`", async () => {
    const read = later((s) => s.copy);
    const system = counter({ read }, { shows: (s) => ({ n: Object.assign(s, { copy: s.n }).n }) });
    const calls = ["incr {}", "+after read {}"];
    expect((await rejectionOf(replayed(model, system, ...calls))).text).toContain(
      "b, a: a had returned before b started",
    );
    expect((await replayed(model, { ...system, settle: 1 }, ...calls)).system.calls).toBe(10);
  });

  it("blames the call that throws", async () => {
    const { text } = await rejectionOf(replayed(model, counter({ read: timedOut }), "incr {}", "+0ms read {}"));
    expect(text).toMatch(/the handler of read threw Error: timed out.* retry in the handler/);
    expect(text).not.toContain("`unknown`");
  });
});

describe("a pass", () => {
  it("counts the overlaps, and names what they leave out", async () => {
    const result = await toured(model, counter({}, { overlap: ["incr", "read"] }));
    expect(result.system.overlaps).toMatchObject({ withFault: 0, omitted: ["clear"], never: [] });
    expect(result.system.overlaps.total).toBeGreaterThan(10);
    expect(reasons(result)).toEqual([
      "every timing of an overlap: timings are sampled",
      "races of clear: not listed in `overlap`",
    ]);
  });

  it("names `overlap` if it is false", async () => {
    expect(reasons(await toured(model, counter({}, { overlap: false })))).toEqual(["races: `overlap` is false"]);
  });

  it.each([
    ["return no promise", (work) => work],
    ["are async, but never wait", (work) => async (s) => work(s)],
  ])("is inconclusive with a list in `overlap` if the handlers %s", async (_, wrap) => {
    const actions = { incr: wrap((s) => ++s.n), read: wrap((s) => s.n), clear: wrap((s) => (s.n = 0)) };
    const { checks } = await failureOf(model, counter(actions, { overlap: Object.keys(actions) }));
    expect(checks[0]).toMatchObject({
      verdict: "undecided",
      reason: expect.stringContaining("no two calls overlapped"),
    });
  });

  it("counts the overlaps in which the later call came first", async () => {
    const slow = later(later((s) => s.n));
    const { system } = await replayed(model, counter({ read: slow }), "read {}", "+0ms incr {}", "20 times");
    expect(system.overlaps.reversed).toBeGreaterThan(0);
    expect((await replayed(model, counter(), "read {}", "+0ms incr {}", "20 times")).system.overlaps.reversed).toBe(0);
  });

  it("makes the same calls after the overlaps as without them", async () => {
    const callsWith = async (overlap) => {
      const calls = [];
      const logged = Object.entries(counter().actions).map(([name, work]) => [
        name,
        (s) => calls.push(name) && work(s),
      ]);
      await toured(model, counter(Object.fromEntries(logged), { overlap }));
      return calls;
    };
    const [alone, both] = [await callsWith(false), await callsWith(undefined)];
    expect(both.length).toBeGreaterThanOrEqual(alone.length + 300);
    expect(both.slice(-300)).toEqual(alone.slice(-300));
  });

  it("does not overlap calls of which one order meets a bound, or breaks `assumeValid`", async () => {
    const text = "state n: 0..2 = 0\naction incr bound n < 2 { n += 1 }\naction take when n > 0 { n -= 1 }";
    const take = later((s) => expect(s.n--).toBeGreaterThan(0));
    const actions = { incr: later((s) => expect(s.n++).toBeLessThan(2)), take };
    const { system } = await toured(text, { ...counter(), actions, answers: [], assumeValid: ["take"] });
    expect(system.overlaps.never).toEqual([]);
  });
});

describe("an unknown outcome", () => {
  /** The first `incr` of a run times out. It takes effect during each of these reads. */
  const late = (...reads) =>
    counter(
      {
        incr: timedOut,
        read(s) {
          s.reads++;
          s.n += reads.filter((at) => at === s.reads).length;
          return s.n;
        },
      },
      { start: () => ({ n: 0, reads: 0 }), unknown },
    );
  const calls = ["incr {}", "read {}", "read {}", "read {}"];
  const accept = ["unknown-outcome"];

  it.each([[[]], [[1]], [[3]]])("may take effect later, or never: %j", async (reads) => {
    expect((await replayed(model, late(...reads), ...calls)).system.unknown.calls).toBe(5);
  });

  it("takes effect at most once", async () => {
    const { text } = await rejectionOf(replayed(model, late(1, 3), ...calls));
    expect(text).toMatch(/unknown outcome: Error: timed out.* the pending incr takes effect/);
    const both = await rejectionOf(replayed(model, late(2, 2), ...calls));
    expect(both.text).toMatch(
      /order read: read would answer 0, not 2 order the pending incr, read: read would answer 1, not 2/,
    );
  });

  it("may take effect while its process is down, and during `shows`", async () => {
    const cluster = `state n: 0..1 = 0
      process Node as m[1..2] { action write { n := 1 }\n action idle { } }
      fault crash { total: 1 }`;
    const idle = (s) => (s.values = [7, 1]);
    const system = {
      start: () => ({ values: [0] }),
      actions: { write: timedOut, idle, crash: Object, restart: Object },
      shows: ({ values }) => ({ n: values.length > 1 ? values.shift() : values[0] }),
      unknown,
    };
    expect((await replayed(cluster, system, "m1.write {}", "m1.crash {}", "m2.idle {}")).system.calls).toBe(15);
  });

  it("is tried again by the tours, which count the pairs that they give up", async () => {
    let calls = 0;
    const sometimes = (work) => (s) => (++calls % 5 === 0 ? timedOut() : work(s));
    const others = { unknown, overlap: false, randomCalls: 0 };
    const plain = (await toured(model, counter({}, others))).system;
    const retried = (
      await toured(model, counter({ incr: sometimes((s) => ++s.n), read: sometimes((s) => s.n) }, others), { accept })
    ).system;
    expect(retried).toMatchObject({ tours: plain.tours, unknown: { pairs: 0 } });
    expect(retried.unknown.calls).toBeGreaterThan(0);
    const result = await toured(model, counter({ read: (s) => (s.n === 2 ? timedOut() : s.n) }, others), { accept });
    expect(reasons(result)).toContain("1 pair: the outcome of the call stayed unknown");
  });

  it("does not pass an action that never had a known one", async () => {
    const { checks } = await failureOf(model, counter({ read: timedOut }, { unknown }), { accept });
    expect(checks[0]).toMatchObject({
      verdict: "undecided",
      reason: "every enabled call of read had an unknown outcome",
    });
  });

  it("does not pass an action that answers only when it is disabled", async () => {
    const text = "state n: 0..1 = 0\naction put(k in 0..1) when k > 0 { n := k }\naction idle { }";
    const actions = { put: (_, { k }) => k > 0 && timedOut(), idle: Object };
    const { checks } = await failureOf(
      text,
      { ...counter({}, { unknown, overlap: false }), actions, answers: [] },
      { accept },
    );
    expect(checks[0].reason).toBe("every enabled call of put had an unknown outcome");
  });

  it("does not lead a tour astray if the system shows its effect", async () => {
    let calls = 0;
    const incr = (s) => (++s.n && ++calls % 5 === 0 ? timedOut() : s.n);
    const others = { unknown, overlap: false, randomCalls: 0 };
    const { tours } = (await toured(model, counter({}, others))).system;
    expect((await toured(model, counter({ incr }, others), { accept })).system.tours).toEqual(tours);
  });

  it("is named if it may have reached the next run", async () => {
    const shared = { n: 0, runs: 0 };
    const start = () => Object.assign(shared, { n: ++shared.runs === 2 ? 1 : 0 });
    const { text } = await failureOf(model, counter({ incr: timedOut }, { start, unknown, overlap: false }), {
      accept,
    });
    expect(text).toContain("the previous run ended with a call of unknown outcome");
  });
});

it("lets a fault strike during a write, and finds half of it", async () => {
  const text = `process Server as server {
      durable a: 0..9 = 0
      durable b: 0..9 = 0
      action write bound a < 9 { a += 1; b += 1 }
    }
    fault restart { total: 3 }`;
  const system = (isAtomic) => ({
    start: () => ({ a: 0, b: 0, epoch: 0 }),
    actions: {
      async write(s) {
        const { epoch } = s;
        if (!isAtomic) s.a++;
        for (let turn = 0; turn < 20; turn++) await setImmediate();
        if (s.epoch !== epoch) return timedOut();
        Object.assign(s, { a: s.b + 1, b: s.b + 1 });
      },
      restart: (s) => s.epoch++,
    },
    shows: ({ a, b }) => ({ a, b }),
    ...{ unknown, randomCalls: 400 },
  });
  expect((await failureOf(text, system(false))).message).toMatch(/a ├─+\? write .*unknown outcome.*b +├─┤ +restart/s);
  expect((await toured(text, system(true))).system.overlaps.withFault).toBeGreaterThan(0);
});

it("stops the system after a hang, starts no further call, and names the call that is left", async () => {
  const [stop, read] = [vi.fn(), vi.fn()];
  let finish = Object;
  const clear = () => new Promise((resolve) => (finish = resolve));
  const calls = ["incr {}", "+0ms clear {}", "+after read {}"];
  const { text } = await rejectionOf(replayed(model, counter({ clear, read }, { stop, timeout: 1000 }), ...calls));
  expect(text).toMatch(/the handler of clear did not finish.*clear had not returned after `stop`.*does not return/);
  finish();
  await setImmediate();
  expect([stop.mock.calls.length, read.mock.calls.length]).toEqual([1, 0]);
});

it("does not let a call take its step on variables that a crash has erased", async () => {
  const text = `process Server as server {
      durable disk: 0..3 = 0
      volatile cache: 0..3 = 0
      action incr bound disk < 3 { assert cache = disk, "loaded"; cache += 1; disk := cache }
      on restart { cache := disk }
    }
    fault crash { total: 1 }`;
  const system = (isLost) => ({
    start: () => ({ disk: 0, cache: 0 }),
    actions: {
      incr: (s) =>
        later((_, read) => Object.assign(s, { disk: (isLost ? s.cache : read) + 1, cache: read + 1 }))(s, s.cache),
      crash: (s) => (s.cache = 0),
      restart: (s) => (s.cache = s.disk),
    },
    shows: ({ disk }) => ({ disk }),
    uncompared: ["cache"],
  });
  const calls = ["server.incr {}", "server.incr {}", "+0ms server.crash {}", "server.restart {}", "20 times"];
  expect((await replayed(text, system(false), ...calls)).system.overlaps.withFault).toBeGreaterThan(0);
  expect((await rejectionOf(replayed(text, system(true), ...calls))).text).toContain("disk 1 2");
});

it("lets a call that starts during a restart take effect only after it", async () => {
  const text = `process Server as server {
      durable held: Bool = False
      action take { held := True }
      on restart { held := False }
    }
    fault crash { total: 1 }`;
  const system = (restart) => ({
    start: () => ({ held: false }),
    actions: { take: (s) => Object.assign(s, { held: true }), crash: Object, restart },
    shows: ({ held }) => ({ held }),
  });
  const recover = (s) => Object.assign(s, { held: false });
  const calls = ["server.crash {}", "server.restart {}", "+0ms server.take {}", "20 times"];
  expect((await replayed(text, system(recover), ...calls)).system.calls).toBe(60);
  expect((await rejectionOf(replayed(text, system(later(recover)), ...calls))).text).toContain("held would be True");
  const early = ["server.crash {}", "server.take {}", "+0ms server.restart {}"];
  expect((await rejectionOf(replayed(text, system(recover), ...early))).text).toContain("no longer allows");
});

it("lets an answer that is live data show an overlapping call", async () => {
  const text =
    "state s: Set<1..1> = {1}\nghost all: Set<1..1> = {}\naction list { all := s }\naction clear { s := {} }";
  const actions = { list: async (s) => s, clear: async (s) => s.clear() };
  const system = {
    start: () => new Set([1]),
    actions,
    shows: (s) => ({ s }),
    answers: ["all"],
    overlap: ["list", "clear"],
  };
  expect((await replayed(text, system, "list {}", "+0ms clear {}", "20 times")).system.overlaps.total).toBe(0);
});

it("gives each call of an overlap its own time limit", { tags: "slow" }, async () => {
  const taking = (milliseconds) => (s) => setTimeout(milliseconds).then(() => s.n);
  const calls = ["clear {}", "+0ms read {}", "+after read {}", "1 times"];
  const systemWith = (first) => counter({ clear: taking(first), read: taking(1500) }, { timeout: 2500 });
  expect((await replayed(model, systemWith(1), ...calls)).system.calls).toBe(3);
  expect((await rejectionOf(replayed(model, systemWith(3500), ...calls))).text).toContain("did not finish");
});

it("names a `stop` that fails while a failure is shrunk", async () => {
  let stops = 0;
  const stop = () => (++stops === 2 ? timedOut() : undefined);
  const system = counter({ incr: (s) => (s.n = 1) }, { stop, overlap: false });
  expect((await failureOf(model, system)).text).toMatch(/also `stop` threw/);
});

it.each([
  [{ overlap: ["inc"] }, "did you mean `incr`?"],
  [{ overlap: "incr" }, "`false`, or a list of actions and faults"],
  [{ overlap: true }, "`false`, or a list of actions and faults"],
  [{ unknown: async () => true }, "`unknown` returned a promise"],
  [{ unknown: (error) => error.cause.code }, "`unknown` threw TypeError"],
])("refuses %o", async (others, words) => {
  expect((await failureOf(model, counter({ read: timedOut }, others))).text).toContain(words);
});
