/** Tests what a `system` does late: effects after a call has returned, a first wait, errors, and answers after a fault. */
import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { lockstep, simulate } from "../../../../src/index.ts";
import { definitionOf, failureOf, rejectionOf, toured } from "./systems.ts";

const actions = `ghost ok: Bool = False
action book when n < 2 { n += 1; ok := True }
action cancel when n > 0 { n -= 1; ok := True }`;
const model = `state n: 0..2 = 0\n${actions}`;

/** `change(s, n)` sets the count of a call that is allowed. */
const seats = (change, others = {}, more = {}) => {
  const by = (step) => (s) => (s.n + step < 0 || s.n + step > 2 ? false : change(s, s.n + step));
  return {
    start: () => ({ n: 0 }),
    actions: { book: by(1), cancel: by(-1), ...more },
    shows: ({ n }) => ({ n }),
    ...{ answers: ["ok"], randomCalls: 200, ...others },
  };
};
const set = (s, n) => Boolean(Object.assign(s, { n }));
const checks = [
  ["compare", (definition) => lockstep(definition)],
  ["simulate", (definition) => simulate(definition, { seeds: 8 })],
];

describe.each(checks)("%s", (_, check) => {
  it.each([
    ["a turn of the event loop", setImmediate],
    ["two microtasks", () => Promise.resolve().then()],
  ])("finds a write that comes %s after its call", async (_, wait) => {
    const behind = (s, n) => Boolean(wait().then(() => (s.n = n)));
    const { text, replay } = await rejectionOf(check(definitionOf(model, seats(behind, { overlap: false }))));
    expect(text).toContain("in direct succession");
    expect([text.includes("`skipShows: false`"), /`overlap: false`| race /.test(text)]).toEqual([true, false]);
    const replayed = (change) => lockstep(definitionOf(model, seats(change, { overlap: false })), {}, { replay });
    await expect(replayed(behind)).rejects.toThrow("in direct succession");
    const awaiting = (s, n) => wait().then(() => set(s, n));
    await replayed(awaiting);
    await check(definitionOf(model, seats(awaiting, { overlap: false })));
    await check(definitionOf(model, seats(behind, { skipShows: false })));
  });

  it.each([
    ["`stop` throws", (s) => (s.isBroken = true)],
    ["an error is unhandled in a later run", (s, late) => (late.cause ??= s)],
  ])("names `overlap: false` if after an overlap %s", { timeout: 60_000 }, async (_, damage) => {
    const late = {};
    const listeners = process.rawListeners("uncaughtException");
    process.removeAllListeners("uncaughtException");
    const alone = (handler) => async (s) => {
      if (late.cause && late.cause !== s) {
        late.cause = undefined;
        process.emit("uncaughtException", new Error("busy"));
      }
      if (s.isBusy) damage(s, late);
      s.isBusy = true;
      await setImmediate();
      s.isBusy = false;
      return handler(s);
    };
    const plain = seats((s, n) => set(s, n));
    const system = {
      ...plain,
      actions: { book: alone(plain.actions.book), cancel: alone(plain.actions.cancel) },
      stop: (s) => s.isBroken && JSON.parse(""),
    };
    try {
      const { text } = await rejectionOf(check(definitionOf(model, system)));
      expect(text).toContain("`overlap: false`");
      late.cause = undefined;
      await check(definitionOf(model, { ...system, overlap: false }));
    } finally {
      for (const listener of listeners) process.on("uncaughtException", listener);
    }
  });
});

it.each([1, 2])("overlaps a handler that first waits long after another, on seed %i", async (seed) => {
  const text = `state n: 0..40 = 0\nghost ok: Bool = False\nghost count: 0..40 = 0
    action book when n < 40 { n += 1; ok := True }\naction reset { n := 0 }\naction peek { count := n }`;
  const definition = (isRacy) => {
    async function book(s) {
      const before = s.n;
      if (before === 39) await setImmediate();
      if ((isRacy ? before : s.n) === 40) return false;
      s.n = Math.min(s.n + 1, 40);
      return true;
    }
    const system = {
      start: () => ({ n: 0 }),
      actions: { book, reset: (s) => (s.n = 0), peek: (s) => setImmediate().then(() => s.n) },
      shows: ({ n }) => ({ n }),
      ...{ answers: ["ok", "count"], randomCalls: 500 },
    };
    return definitionOf(text, system);
  };
  for (const check of [(one) => lockstep(one, {}, { seed }), (one) => simulate(one, { seed, seeds: 30 })]) {
    expect((await rejectionOf(check(definition(true)))).text).toMatch(/no order of book(,| and) book/);
    await check(definition(false));
  }
});

describe("after a restart, writes take effect without an answer", () => {
  const text = `process Store as store {\ndurable n: 0..2 = 0\n${actions}\n}\nfault restart { total: 1 }`;
  const losing = (lost, others = {}) =>
    seats(
      (s, n) => (Object.assign(s, { n }).lost-- > 0 ? Promise.reject(new Error("timed out")) : true),
      { unknown: () => true, timeout: 300, overlap: false, ...others },
      { restart: (s) => (s.lost = lost) },
    );

  it.each([
    ["shown", {}],
    ["hidden", { shows: undefined, uncompared: ["n"] }],
  ])("fails although refusals are answered, if the state is %s", async (_, others) => {
    const system = losing(Infinity, others);
    const { text: report, replay } = await failureOf(text, system);
    expect(report).toContain("stays unknown, although every fault is over");
    await expect(lockstep(definitionOf(text, system), {}, { replay })).rejects.toThrow("stays unknown");
  });

  it("passes if that ends", async () => {
    expect((await toured(text, losing(4, { randomCalls: 40 }))).system.unknown.calls).toBeGreaterThan(0);
  });
});
