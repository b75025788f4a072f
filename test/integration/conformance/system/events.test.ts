/** Tests `events`, `skipShows`, and the verdicts about systems that refuse or rarely choose. */
import { setImmediate } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import { lockstep, simulate } from "../../../../src/index.ts";
import { counter, counterModel, definitionOf, failureOf, rejectionOf, toured } from "./systems.ts";

const alarm = (
  type = "Seq<Event, 2> = []",
  both = "[Stopped, Armed]",
  one = "[#]",
) => `type Event = Armed | Stopped | Rang
ghost fired: ${type}
process Alarm as alarm {
  durable timer wait: 0..2
  action arm { fired := if wait = None then ${one.replace("#", "Armed")} else ${both}; start wait }
  action snooze { }
  urgent action ring when expired(wait) { fired := ${one.replace("#", "Rang")}; stop wait }
}`;
const asSet = alarm("Set<Event> = {}", "{Stopped, Armed}", "{#}");

/** `send` gets the events of each call. */
const alarmWith = (send = (events, emit) => events.forEach(emit), others = {}) => ({
  start: (_, emit) => ({ emit, left: 0 }),
  actions: {
    arm(s) {
      const events = s.left > 0 ? ["Stopped", "Armed"] : ["Armed"];
      s.left = 2;
      return send(events, s.emit);
    },
    snooze: Object,
    tick: (s) => s.left > 0 && --s.left === 0 && send(["Rang"], s.emit),
  },
  ...{ events: "fired", ...others },
});
const changed = (change) => alarmWith((events, emit) => change(events).forEach(emit));

describe("events", () => {
  it("are compared for calls, timers and urgent actions, and shown in each row", async () => {
    expect((await toured(alarm(), alarmWith())).system.events).toBeGreaterThan(5);
    const { text } = await failureOf(
      alarm(),
      changed((events) => events.filter((one) => one !== "Rang")),
    );
    expect(text).toMatch(/at tick, the system emits other events.* fired \[\] \[Rang\] .* arm emits \[Armed\]/);
  });

  it("count in their order for a sequence, and with their repetitions for a set too", async () => {
    const reversed = changed((events) => events.toReversed());
    expect((await failureOf(alarm(), reversed)).text).toContain("fired [Armed, Stopped] [Stopped, Armed]");
    expect((await toured(asSet, reversed)).system.events).toBeGreaterThan(0);
    expect(
      (
        await failureOf(
          asSet,
          changed((events) => [...events, events[0]]),
        )
      ).text,
    ).toContain("fired [Armed, Armed] [Armed]");
  });

  it("must not come from a call that assigns none, nor be of another type", async () => {
    const system = alarmWith();
    const noisy = { ...system, actions: { ...system.actions, snooze: (s) => s.emit("Rang") } };
    expect((await failureOf(alarm(), noisy)).text).toContain("no step of the model assigns fired here");
    expect(
      (
        await failureOf(
          alarm(),
          changed(() => ["Boom"]),
        )
      ).text,
    ).toContain('["Boom"]');
  });

  it("may come late with `settle`, but not without", async () => {
    // Three turns of the event loop are after the first poll, and before the second, however slow the machine is.
    const late = (events, emit) =>
      void setImmediate()
        .then(setImmediate)
        .then(setImmediate)
        .then(() => events.forEach(emit));
    expect((await failureOf(alarm(), alarmWith(late))).text).toContain("other events");
    expect((await toured(alarm(), alarmWith(late, { settle: 1 }))).system.events).toBeGreaterThan(5);
  });

  it("must fit an order of calls that overlap", async () => {
    const prompt = (events, emit) => setImmediate(events.forEach(emit));
    expect((await toured(alarm(), alarmWith(prompt, { randomCalls: 100 }))).system.overlaps.total).toBeGreaterThan(0);
    const torn = ([first, ...rest], emit) => setImmediate(emit(first)).then(() => rest.forEach(emit));
    const { text } = await failureOf(alarm(), alarmWith(torn, { randomCalls: 100 }));
    expect(text).toContain(
      "the events would be [Stopped, Armed, Stopped, Armed], not [Stopped, Stopped, Armed, Armed]",
    );
  });

  it("may be built by `append`, and read by a property", async () => {
    const text = `state n: 0..2 = 0\nghost fired: Seq<0..2, 2> = []\naction idle { }
      action add when n < 2 { n += 1; fired := []; append n to fired }
      invariant Kept: n > 0 => fired = [n]`;
    const actions = { idle: Object, add: (s) => s.n < 2 && s.emit(++s.n) };
    const system = { start: (_, emit) => ({ n: 0, emit }), actions, uncompared: ["n"], events: "fired" };
    expect((await simulate(definitionOf(text, system), { seeds: 3 })).system.events).toBe(6);
  });

  it("give `start` no second argument unless they are declared", async () => {
    const start = vi.fn(counter().start);
    await toured(counterModel, counter({}, { start }));
    expect(start.mock.calls[0]).toHaveLength(1);
  });

  it.each([
    ["state fired: Set<Bool> = {}\naction a { fired := {True} }", "not a top-level ghost"],
    ["ghost fired: Bool = False\naction a { fired := True }", "not a top-level ghost"],
    ["ghost fired: Set<Bool> = {True}\naction a { fired := {} }", "does not start empty"],
    ["ghost fired: Set<Bool> = {}\naction a { }", "no action assigns it"],
    [
      "ghost fired: Set<Bool> = {}\nghost old_: Set<Bool> = {}\naction a { old_ := fired; fired := {True} }",
      "the model reads it",
    ],
    ["ghost fired: Set<Bool> = {}\naction a { }\nurgent action b { fired := {True} }", "`b` never ends"],
  ])("are refused for %j", async (text, words) => {
    expect((await failureOf(text, { start: Object, actions: { a: Object }, events: "fired" })).text).toContain(words);
  });
});

describe("`skipShows`", () => {
  const model = `state alive: Bool = False\nghost found: Bool = False
    action login { alive := True }
    action expire { alive := False }
    action touch when alive { found := True }`;
  /** Only a read removes an expired session. */
  const lazy = (others = {}) => ({
    start: () => ({}),
    actions: {
      login: async (s) => Object.assign(await s, { stored: true, isExpired: false }),
      expire: async (s) => Object.assign(await s, { isExpired: true }),
      touch: async (s) => (await s).stored === true,
    },
    shows: (s) => ({ alive: Object.assign(s, { stored: s.stored === true && !s.isExpired }).stored }),
    ...{ answers: ["found"], randomCalls: 200, ...others },
  });

  it("finds what reading repairs, and saves which read to skip", async () => {
    expect((await toured(model, lazy({ skipShows: false, overlap: false }))).system.calls).toBeGreaterThan(200);
    const { text, replay } = await failureOf(model, lazy({ overlap: false }));
    expect(text).toContain("expire `shows` is not called alive: True → False (model)");
    expect(replay).toEqual(["login {}", "~expire {}", "touch {}"]);
    await expect(lockstep(definitionOf(model, lazy()), {}, { replay })).rejects.toThrow("wrong answer to touch");
  });

  it.each([{ settle: 1, randomCalls: 100 }, { overlap: false }, {}])("works in walks with %o", async (others) => {
    const { text } = await rejectionOf(simulate(definitionOf(model, lazy(others))));
    expect(text).toContain("touch");
  });

  it("still reads if only that shows the system's choice", async () => {
    const text =
      "state n: 0..2 = 0\nghost seen: 0..2 = 0\naction roll { pick k in 0..2 { n := k } }\naction read { seen := n }";
    let rolls = 0;
    const actions = { roll: (s) => Object.assign(s, { n: rolls++ % 3 }), read: ({ n }) => n };
    const system = { ...counter(), actions, answers: ["seen"], randomCalls: 200 };
    expect((await toured(text, system)).system.calls).toBeGreaterThan(200);
  });
});

it("does not pass a system that refuses every call", async () => {
  const text =
    "state paid: Bool = False\nghost ok: Bool = False\naction pay { pick works in Bool; if works { paid := True; ok := True } }";
  const system = { start: Object, actions: { pay: () => false }, shows: () => ({ paid: false }), answers: ["ok"] };
  expect((await failureOf(text, system)).checks[0]).toMatchObject({ verdict: "undecided" });
});

it("passes a system that refuses every call because the model does", async () => {
  const text =
    "param Room = 0\nstate n: 0..1 = 0\nghost ok: Bool = False\naction add when n < Room { n += 1; ok := True }";
  expect((await toured(text, { ...counter(), actions: { add: () => false }, answers: ["ok"] })).system.calls).toBe(2);
});

it("accepts a long chain of urgent actions that emit", async () => {
  const text = `state n: 0..600 = 0\nghost fired: Seq<Bool, 1> = []
    action fill bound n = 0 { n := 600 }\nurgent action drop when n > 0 { n -= 1; fired := [True] }`;
  const actions = {
    fill: (emit) =>
      Array(600)
        .fill(true)
        .forEach((one) => void emit(one)),
  };
  const system = { start: (_, emit) => emit, actions, uncompared: ["n"], events: "fired" };
  expect((await toured(text, system)).system.events).toBe(1200);
});

it("says how to empty the ghost of events if appending overflows it", async () => {
  const text = "ghost fired: Seq<Bool, 1> = []\naction ring { append True to fired }";
  const { text: report } = await failureOf(text, {
    start: (_, emit) => emit,
    actions: { ring: (emit) => emit(true) },
    events: "fired",
  });
  expect(report).toContain("begin with `fired := []`");
  expect(report).not.toContain("pending");
});

it("accepts a timer in `uncompared`", async () => {
  const { notChecked } = await toured(alarm(), alarmWith(undefined, { uncompared: ["wait"] }));
  expect(notChecked).toContainEqual(expect.objectContaining({ reason: "timers are never compared" }));
});
