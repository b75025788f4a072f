/** The verdict of each key: order, repeated and missing lines, limits, and the features of a model. */
import { describe, expect, it } from "vitest";
import { conform, type Mapping } from "../../../../../src/index.ts";
import { bucketOf, runSeed } from "../../../../sample.ts";
import { checkOrders, eventsOf, linesOf, orderModel, outcomes, read } from "./order-logs.ts";

const checkModel = (text: string, lines: object[], mapping: Mapping = {}) =>
  conform({ file: "m.spec", text: `model M\n${text}` }, { lines }, { mapping: { read, ...mapping } });

describe("the order of events", () => {
  it("may differ from their times by exactly the lag", async () => {
    const keys = { a: "create:5@0 ship@200 pay:5@300", b: "create:5@0 ship@200 pay:5@301" };
    const result = await checkOrders(keys, { lag: 100 });
    expect(outcomes(result)).toEqual({ b: "rejected" });
    expect(result.report).toContain("With `lag: 101`");
    expect(result.report).toContain("1 key needed reordering, by up to 100 ms");
  });

  it("follows versions, whatever the times", async () => {
    const keys = {
      a: "ship@0#3 pay:5@500#2 create:5@900#1",
      b: "create:5@0#1 pay:5@1#3 ship@2#2",
      c: "create:5@0 pay:5@1#3 ship@2#2",
    };
    expect(outcomes(await checkOrders(keys, { lag: 100 }))).toEqual({ b: "rejected", c: "rejected" });
  });

  it("is fixed within a line", async () => {
    const lines = [eventsOf("a", "create:5@0 pay:5@0"), eventsOf("b", "pay:5@0 create:5@0")].map((all) => ({ all }));
    const result = await conform(orderModel, { lines }, { mapping: { read: ({ all }) => all, lag: 9 } });
    expect(outcomes(result)).toEqual({ b: "rejected" });
  });

  it("is found exactly if trying all permutations finds one", async () => {
    const model = `state n: 0..20 = 0
      action up { n += 1 }
      action down when n > 0 { n -= 1 }
      action double { n := 2 * n }
      invariant Small: n < 3`;
    const effects = { up: (n: number) => n + 1, down: (n: number) => n - 1, double: (n: number) => 2 * n };
    type Event = { key: string; action: keyof typeof effects; time: number; isCopy?: boolean };
    const lag = 2;
    const isPossible = (n: number, rest: readonly Event[]): boolean =>
      rest.length === 0 ||
      rest.some((event, at) => {
        const [next, others] = [effects[event.action](n), rest.toSpliced(at, 1)];
        if (others.some(({ time }) => time < event.time - lag)) return false;
        return (next >= 0 && next < 3 && isPossible(next, others)) || (event.isCopy && isPossible(n, others));
      });
    let draws = 0;
    const below = (limit: number) => bucketOf(`${runSeed} ${draws++}`, limit);
    const keys = Array.from({ length: 600 }, (_, key) =>
      Array.from(
        { length: 1 + below(7) },
        () => ({ key: `${key}`, action: Object.keys(effects)[below(3)], time: below(9) }) as Event,
      ),
    );
    const marked = (events: Event[]) =>
      events.map((one, at) => ({
        ...one,
        isCopy: events.findIndex(({ action, time }) => action === one.action && time === one.time) < at,
      }));
    const impossible = keys.filter((events) => !isPossible(0, marked(events))).map(([first]) => first!.key);
    const result = await checkModel(model, keys.flat(), { lag });
    expect(Object.keys(outcomes(result))).toEqual(impossible);
    expect(result.keys?.undecided).toBe(0);
    expect(Math.min(result.keys!.failing, result.keys!.conforming)).toBeGreaterThan(100);
  });
});

describe("a repeated line", () => {
  const keys = {
    timed: "create:5@0 cancel@1 cancel@1",
    versioned: "create:5#1 cancel#2 create:5#1",
    later: "create:5@0 cancel@1 cancel@2",
    bare: "create:5 cancel cancel",
  };

  it("is a copy only if its time or version is repeated too", async () => {
    const result = await checkOrders(keys, { lag: 5 });
    expect(outcomes(result)).toEqual({ later: "rejected", bare: "rejected" });
    expect(result.report).toContain("ignored 1 repeated event");
    expect(result.report).toContain("only if repeated lines are copies: 1 key, timed");
  });

  it("gets no warning if it may be a second event, unlike a repeated version", async () => {
    const twice = { a: "create:5@0 pay:5@1 refund:1@2 refund:1@2", b: "create:5#1 pay:5#2 refund:1#3 refund:2#3" };
    expect(await checkOrders(twice, { lag: 0 })).toMatchObject({ assumedCopies: [], sharedVersions: ["b"] });
  });

  it("is recognised by its id, and never with `repeats: false`", async () => {
    expect((await checkOrders(keys, { lag: 5, read: (line) => ({ ...line, id: line.action }) })).report).toBe("");
    expect((await checkOrders(keys, { lag: 5, repeats: false })).keys?.failing).toBe(4);
  });
});

describe("an excerpt", () => {
  const keys = {
    early: "pay:5@0 ship@20",
    late: "ship@500",
    bad: "create:5@50 ship@60",
    open: "create:5@900",
    last: "create:5@800 ship@1000",
  };

  it("excuses only the keys at its edges", async () => {
    const result = await checkOrders(keys, { lag: 10, window: 100 });
    expect(outcomes(result)).toEqual({ early: "began earlier", late: "rejected", bad: "rejected", last: "cut off" });
    expect(result.unfinished).toEqual(["open"]);
  });

  it("must be declared", async () => {
    const result = await checkOrders(keys, { lag: 10 });
    expect(result.keys?.failing).toBe(4);
    expect(result.report).toContain("set `window`");
  });

  it("excuses a key whose first event need not be its beginning, unless an event is impossible by itself", async () => {
    const model = `state balance: 0..99 = 0
      action deposit { balance += 1 }
      action withdraw(cents in 0..99) when cents > 0 and cents <= balance { balance -= cents }`;
    const result = await checkModel(model, linesOf({ a: "deposit withdraw:50", b: "withdraw:0" }), {
      window: Infinity,
    });
    expect(outcomes(result)).toEqual({ a: "began earlier", b: "rejected" });
  });

  it("is undecided if no key can be checked", async () => {
    expect((await checkOrders({ a: "ship#3" }, { window: Infinity })).verdict).toBe("unknown");
  });
});

describe("a lost line", () => {
  it("excuses keys only if the declared number suffices for all", async () => {
    const keys = { a: "create:4999 ship", b: "pay:1250 ship", c: "create:7 pay:7 cancel" };
    expect(outcomes(await checkOrders(keys, { lost: 2 }))).toEqual({ a: "lost lines", b: "lost lines", c: "rejected" });
    expect((await checkOrders(keys, { lost: 1 })).keys?.failing).toBe(3);
  });

  it("is located by versions, and the events after it are checked", async () => {
    const keys = { a: "create:4999#1 ship#3", b: "create:4999#1 ship#2", c: "create:4999#1 ship#3 cancel#4" };
    expect(outcomes(await checkOrders(keys))).toEqual({ a: "undecided", b: "rejected", c: "rejected" });
    expect(outcomes(await checkOrders(keys, { lost: 9 }))).toEqual({ a: "lost lines", b: "rejected", c: "rejected" });
  });

  it.each(['{"key":"a","action":"pa', '{"key":"a",', '{"key":"a","args":'])("may be the torn line %s", async (torn) => {
    const lines = [...eventsOf("a", "create:5"), torn, "restarted", ...linesOf({ a: "ship", b: "create:1" })];
    const check = (lost: number) => conform(orderModel, { lines }, { mapping: { read, lost } });
    expect(await check(0)).toMatchObject({ verdict: "unknown", events: 3, undecided: [{ keys: ["a"] }] });
    expect(await check(1)).toMatchObject({ verdict: "accepted", unchecked: [{ keys: ["a"] }] });
  });
});

it("leaves a hard key undecided, and decides the others", async () => {
  const refunds = Array.from({ length: 30 }, (_, at) => `refund:${at + 1}@1`).join(" ");
  const keys = { hard: `create:400@0 pay:400@0 ${refunds}`, bad: "ship@0", good: "create:1@0" };
  expect(outcomes(await checkOrders(keys, { lag: 5 }, { maxStates: 500 }))).toEqual({
    hard: "undecided",
    bad: "rejected",
  });
});

it("decides a long key whose neighbouring events may be swapped", async () => {
  const refunds = Array.from({ length: 3000 }, (_, at) => `refund:${at + 1}@${at}`).join(" ");
  const keys = { long: `create:9000000@0 pay:9000000@0 ${refunds} cancel@9000` };
  expect(outcomes(await checkOrders(keys, { lag: 1 }, { maxStates: 1 }))).toEqual({ long: "rejected" });
});

describe("the model of a key", () => {
  it("has its invariants, step invariants and assertions checked, ghosts included", async () => {
    const model = `state n: 0..3 = 0
      ghost calls: 0..3 = 0
      action up { n += 1 }
      action reset { n := 0 }
      action call { calls += 1 }
      action audit { assert n = 0, "unused" }
      invariant Once: calls < 2
      step invariant Rises: n >= old(n)`;
    const result = await checkModel(
      model,
      linesOf({ a: "call call", b: "up reset", c: "up audit", d: "reset up up up up up" }),
    );
    expect(outcomes(result)).toEqual({ a: "invariant", b: "invariant", c: "assertion" });
    expect(result.verdict).toBe("violated");
    expect(result.report).toContain("calls = 2 (was 1)");
  });

  it("is compared with logged variables", async () => {
    const lines = [4999, 5000].map((total) => ({
      key: total,
      action: "create",
      args: { cents: 4999 },
      set: { total },
    }));
    expect(outcomes(await conform(orderModel, { lines }, { mapping: { read } }))).toEqual({ 5000: "rejected" });
  });

  it("takes an omitted amount from a later event", async () => {
    const keys = { a: "create pay:4999 ship", b: "create:1250 pay refund:1250", c: "create pay:70 refund:71" };
    expect(outcomes(await checkOrders(keys))).toEqual({ c: "rejected" });
  });

  it("is not violated by a guess for an omitted amount", async () => {
    const model = `state n: 0..99999 = 0
      action put(cents in 1..99999) { n := cents }
      invariant Exact: n in {0, 4242}`;
    expect(outcomes(await checkModel(model, linesOf({ a: "put", b: "put:7" })))).toEqual({
      a: "undecided",
      b: "invariant",
    });
  });

  it("takes real ids for symmetric values, and reports them", async () => {
    const model = `type Worker = symmetric w[1..2]
      state owner: Option<Worker> = None
      action take(by in Worker) when owner = None { owner := Some(by) }
      action give(by in Worker) when owner = Some(by) { owner := None }`;
    const lines = [1, 2, 3, 4].flatMap((key) => [
      { key, action: "take", args: { by: `pod-${key}` } },
      { key, action: "give", args: { by: `pod-${key === 3 ? 9 : key}` } },
    ]);
    const result = await checkModel(model, lines);
    expect(outcomes(result)).toEqual({ 3: "rejected" });
    expect(result.report).toContain('w2 is "pod-9" in the log');
  });

  it("may have processes, and silent actions that can repeat forever", async () => {
    const model = `process Worker as w[1..2] {
        durable isReady: Bool = False
        durable isDone: Bool = False
        action toggle { isReady := not isReady }
        action finish when isReady and not isDone { isDone := True }
      }`;
    const named = eventsOf("same", "finish finish").map((event) => ({ ...event, node: "pod" }));
    const lines = [...linesOf({ two: "finish finish", three: "finish finish finish" }), ...named];
    const result = await checkModel(model, lines, { silent: { toggle: "internal" }, nodes: { pod: "w2" } });
    expect(outcomes(result)).toEqual({ three: "rejected", same: "rejected" });
  });
});
