/** Tests the rule that a real system must follow, and the errors in its definition. */
import { describe, expect, it } from "vitest";
import { lockstep, simulate } from "../../../../src/index.ts";
import { counter, counterModel, definitionOf, failureOf, rejectionOf, toured } from "./systems.ts";

it("states what a pass covers", async () => {
  const result = await toured(counterModel, counter());
  expect(result.system?.tours).toMatchObject({ positions: 3, enabled: 5, disabled: 1, untried: 0 });
  expect(JSON.stringify(result.notChecked)).toContain("no handler waited");
});

it.each([
  ["ignores a call", () => {}, 1, "`n += 1` (line 4)"],
  ["takes an action twice", (s) => (s.n = 2), 1, "n 2 1"],
  ["takes a disabled action", (s) => s.n++, 3, "n < Max is false (line 4)"],
  ["shows a value of another type", (s) => (s.n = "1"), 1, "expects an integer"],
  ["throws", (s) => (s.n < 2 ? s.n++ : JSON.parse("")), 3, "`assumeValid`"],
])("shrinks the failure of a system that %s", async (_what, add, length, words) => {
  const { checks, replay, text } = await failureOf(counterModel, counter({ add }));
  expect(checks[0]).toMatchObject({ verdict: "violated", rule: "rejected-code" });
  expect(replay).toEqual(Array(length).fill("add {}"));
  expect(text).toContain(words);
});

it("offers the arguments that a domain excludes, unless they are assumed valid", async () => {
  const model =
    "state paid: Set<1..2> = {1}\nstate n: 0..1 = 0\naction refund(id in paid) { remove id from paid; n := 1 }";
  const system = { ...counter(), actions: { refund: (s) => (s.n = 1) }, uncompared: ["paid"] };
  expect((await failureOf(model, system)).replay).toEqual(['refund {"id":2}']);
  expect(await toured(model, { ...system, assumeValid: ["refund"] })).toMatchObject({ assumedValid: ["refund"] });
});

it("lets the system choose, and holds it to a hidden choice", async () => {
  const model = "state side: 1..2 in 1..2\nstate n: 0..2 = 0\naction add { n := side }\naction clear { n := 0 }";
  const hidden = { uncompared: ["side"] };
  expect((await toured(model, counter({ add: (s) => (s.n = 2) }, hidden))).system?.tours?.unseenOutcomes).toBe(1);
  const fickle = counter({ add: (s) => (s.n = s.last = s.last === 1 ? 2 : 1) }, hidden);
  expect((await failureOf(model, fickle)).replay).toHaveLength(2);
});

it("takes urgent actions without a handler to their end", async () => {
  const model = `${counterModel}\nurgent action fill when n = 1 { n := 2 }`;
  expect((await toured(model, counter({ add: (s) => (s.n = 2) }))).never).toEqual([]);
  expect((await failureOf(model, counter())).text).toContain("fill sets n");
});

describe.each(["ghost", "state"])("an answer in a `%s` variable", (storage) => {
  const model = `${counterModel}\n${storage} got: Option<0..Max> = None\naction read when n > 0 { if n > 1 { got := Some(n) } }`;
  const reading = (read) => counter({ read }, { answers: ["got"] });

  it("adds no positions", async () => {
    const { system } = await toured(
      model,
      reading(({ n }) => (n > 1 ? n : null)),
    );
    expect(system).toMatchObject({ answered: ["read"], tours: { positions: 3 } });
  });

  it.each([
    ["stale", ({ n }) => (n > 1 ? 1 : null)],
    ["missing", () => {}],
    ["given when disabled", ({ n }) => (n === 1 ? null : n)],
    ["given where the model skips it", ({ n }) => n || null],
  ])("fails if it is %s", async (_what, read) => {
    expect((await failureOf(model, reading(read))).text).toContain("wrong answer to read");
  });
});

it("tours the values of a ghost that an answer reads", async () => {
  const model = "ghost g: 0..3 = 0\nghost got: 0..3 = 0\naction add { g := min(3, g + 1) }\naction read { got := g }";
  const actions = { add: (s) => s.n++, read: (s) => Math.min(3, s.n) };
  expect((await toured(model, { start: () => ({ n: 0 }), actions, answers: ["got"] })).pairs).toBe(4);
});

describe("faults and time", () => {
  const model = "process S as s[1..2] { durable n: 0..1 = 0\n action add { n := 1 } }\nfault crash { total: 1 }";
  const servers = (recover) => ({
    start: () => ({ live: { s1: { n: 0 }, s2: { n: 0 } } }),
    actions: {
      add: (s, { self }) => (s.live[self].n = 1),
      crash: (s, { self }) => ([s.disk, s.live[self]] = [s.live[self], undefined]),
      restart: (s, { self }) => (s.live[self] = recover(s.disk)),
    },
    shows: (s) => s.live,
  });

  it("neither calls nor reads a process that is down", async () => {
    expect(
      (
        await toured(
          model,
          servers((disk) => disk),
        )
      ).never,
    ).toEqual([]);
    expect(
      (
        await failureOf(
          model,
          servers(() => ({ n: 0 })),
        )
      ).replay,
    ).toHaveLength(3);
  });

  it("keeps the handlers of a fault without a budget", async () => {
    expect((await toured(model, servers(Object), { set: { "crash.total": 0 } })).pairs).toBe(4);
  });

  it("lets time pass after a timer is stopped", async () => {
    const timed = `process P as p { volatile timer t: 0..1\n volatile n: 0..1 = 0
      action add { start t at 1 }\n action clear { stop t }\n urgent action ring when expired(t) { stop t; n := 1 } }`;
    const alarm = (clear) => counter({ add: (s) => (s.set = 1), clear, tick: (s) => (s.n ||= s.set ?? 0) });
    await toured(
      timed,
      alarm((s) => (s.set = 0)),
    );
    expect((await failureOf(timed, alarm(Object))).replay).toEqual(["p.add {}", "p.clear {}", "tick {}"]);
  });
});

it.each([
  ["\naction reset { n := 0 }", counter(), "no handler for `reset`"],
  ["", counter({ ad: Object }), "did you mean `add`?"],
  ["", counter({ restart: Object }), "no such action"],
  ["", counter({}, { uncompared: ["x"] }), "no such variable"],
  ["", counter({}, { uncompared: ["n"] }), "nothing would be compared"],
  ["", counter({}, { shows: () => ({}) }), "returned no `n`"],
  ["", counter({}, { shows: (s) => s }), "unknown name `max`"],
  ["\nghost g: Bool = False", counter({}, { shows: ({ n }) => ({ n, g: true }) }), "a ghost"],
  ["", counter({}, { answers: ["n"] }), "the model reads it"],
  ["\nghost g: Bool = False", counter({}, { answers: ["g"] }), "no action assigns it"],
  ["", counter({}, { setle: 1 } as object), "did you mean `settle`?"],
  ["\nurgent action spin { }", counter(), "never ends"],
  ["\nmessage Hi from P to P\nprocess P as p { on Hi { } }", counter(), "m.spec:6"],
])("refuses a definition (%#)", async (more, system, words) => {
  expect((await failureOf(counterModel + more, system)).text).toContain(words);
});

it("refuses the properties that it would ignore", async () => {
  expect((await failureOf(counterModel, counter(), { contract: {} })).text).toContain("does not apply to `system`");
  expect((await failureOf(counterModel, counter(), { settle: 5 })).text).toContain("belongs in `system`");
});

it.each([
  ["the limit on positions", counterModel, { maxStates: 1 }],
  ["no effect", counterModel, { set: { Max: 0 } }],
  ["an action that is always cut", counterModel.replace("clear", "clear bound n > Max"), {}],
])("is inconclusive with %s", async (_what, model, others) => {
  expect((await failureOf(model, counter(), others)).checks[0].verdict).toBe("undecided");
});

it("reports an error of the model, and checks the design", async () => {
  const { checks } = await failureOf(counterModel.replace("when n < Max", ""), counter());
  expect(checks[0].rule).toBe("model-error");
  const { text } = await failureOf(`${counterModel}\ninvariant Low: n < 2`, counter());
  expect(text).toContain("the design of the system is broken");
});

describe("walks", () => {
  it("find a bug and a false invariant beyond the toured size", async () => {
    const definition = definitionOf(counterModel, counter({ add: (s) => s.n < Math.min(4, s.max) && s.n++ }), {
      runs: { Max: 4 },
    });
    await lockstep(definition);
    expect(await simulate(definition, { seeds: 3 })).toMatchObject({ runs: 3 });
    const { text } = await rejectionOf(simulate(definition, { seeds: 5, sizes: [{ Max: 5 }] }));
    expect(text).toMatch(/5 steps.*Max: 5/);
    const broken = definitionOf(`${counterModel}\ninvariant Low: n < 3`, counter(), { runs: { Max: 3 } });
    expect((await rejectionOf(simulate(broken))).checks[0].rule).toBe("safety");
  });

  it("sample a range that tours refuse", async () => {
    const model = "state n: 0..1000000000 = 0\naction add(to1 in 0..1000000000) { n := to1 }\naction clear { n := 0 }";
    const definition = definitionOf(model, counter({ add: (s, { to1 }) => (s.n = to1 % 1e9) }));
    expect((await rejectionOf(lockstep(definition))).text).toContain("too many calls");
    expect((await rejectionOf(simulate(definition))).text).toContain("add(1000000000)");
  });
});

it("does not pass a saved call that the model lacks", async () => {
  const { checks } = await rejectionOf(lockstep(definitionOf(counterModel, counter()), {}, { replay: ["gone {}"] }));
  expect(checks[0].verdict).toBe("undecided");
});

it("does not take a list with a repeated item for a set", async () => {
  const system = { start: () => [], actions: { add: (all) => all.push(1) }, shows: (all) => ({ all }) };
  expect((await failureOf("state all: Set<1..2> = {}\naction add { insert 1 into all }", system)).text).toContain(
    "all [1,1] {1}",
  );
});

it("does not take a crash for an effect of the handlers", async () => {
  const model = "process S as s { durable n: 0..1 = 0\n action add { }\n action clear { } }\nfault crash";
  const { checks } = await failureOf(model, counter({ add: Object, crash: Object, restart: Object }));
  expect(checks[0].verdict).toBe("undecided");
});

it("refuses `grow`, which has no effect", async () => {
  const [definition, options] = [definitionOf(counterModel, counter()), { grow: ["Max"] }];
  await expect(lockstep(definition, {}, options)).rejects.toThrow("`grow`");
  await expect(simulate(definition, { ...options, seeds: 1 })).rejects.toThrow("`grow`");
});
