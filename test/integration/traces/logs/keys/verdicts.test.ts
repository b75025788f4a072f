/** The verdict of each key: order, repeated and missing lines, limits, and the features of a model. */
import { describe, expect, it } from "vitest";
import { conformWithOfferedGrow } from "../../../../conform-result.ts";
import { bucketOf, runSeed } from "../../../../sample.ts";
import {
  checkModel,
  checkOrders,
  eventsOf,
  linesOf,
  orderModel,
  outcomes,
  read,
} from "../../../../unit/traces/logs/keys/order-logs.ts";

const account = `param Max = 3
  state balance: 0..Max = 0
  action deposit(cents in 1..Max) { balance += cents }`;
const withdraw = "action withdraw(cents in 1..Max) { balance -= cents }";
/** The events of a key, each with the balance after it. */
const withBalances = (key: string, text: string, ...balances: number[]) =>
  eventsOf(key, text).map((event, at) => ({ ...event, set: at in balances ? { balance: balances[at] } : {} }));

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
    const result = await conformWithOfferedGrow(orderModel, { lines }, { mapping: { read: ({ all }) => all, lag: 9 } });
    expect(outcomes(result)).toEqual({ b: "rejected" });
  });

  it("is found exactly if trying all permutations finds one", { tags: "slow" }, async () => {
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
    const result = await checkModel(model, keys.flat(), { lag, repeats: true });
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
    const result = await checkOrders(keys, { lag: 5, repeats: true });
    expect(outcomes(result)).toEqual({ later: "rejected", bare: "rejected" });
    expect(result.report).toContain("ignored 1 repeated event");
    expect(result.report).toContain("only if repeated lines are copies: 1 key, timed");
  });

  it("may be a second event, unless it is a second change with one version", async () => {
    const twice = { a: "create:5@0 pay:5@1 refund:1@2 refund:1@2", b: "create:5#1 pay:5#2 refund:1#3 refund:2#3" };
    expect(await checkOrders(twice, { lag: 0, repeats: true })).toMatchObject({
      assumedCopies: [],
      failures: [{ keys: ["b"] }],
    });
  });

  it("is listed as a copy if it can be a second event only after a reordering", async () => {
    const lock = `state held: Bool = False
      action acquire when not held { held := True }
      action release when held { held := False }`;
    const lines = linesOf({ twice: "acquire@0 acquire@0 release@50", again: "acquire@0 release@0 acquire@0" });
    expect(await checkModel(lock, lines, { lag: 100, repeats: true })).toMatchObject({ assumedCopies: ["twice"] });
  });

  it("is not another event of its own line with the next version", async () => {
    const twice = () => [2, 3].map((version) => ({ key: "a", id: "x", version, action: "close" }));
    const door = "state open: Bool = True\naction close when open { open := False }";
    expect(outcomes(await checkModel(door, [{}], { read: twice, repeats: true }))).toEqual({ a: "rejected" });
  });

  it("is recognised by its id, and never without `repeats`", async () => {
    expect(
      (
        await checkOrders(keys, {
          lag: 5,
          grow: ["MaxCents"],
          repeats: true,
          read: (line) => ({ ...line, id: line.action }),
        })
      ).report,
    ).toBe("");
    expect((await checkOrders(keys, { lag: 5 })).keys?.failing).toBe(4);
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

  it("checks a key that began earlier against what its own events show", async () => {
    const early = { good: "pay:5#2 ship#3 refund:5#4", twice: "ship#3 ship#4", paid: "pay:5#2 cancel#3" };
    expect(outcomes(await checkOrders(early, { window: 0 }))).toEqual({
      good: "began earlier",
      twice: "rejected",
      paid: "rejected",
    });
    const lines = [
      withBalances("good", "deposit:5 withdraw:900", 1000, 100),
      withBalances("wrong", "deposit:5 withdraw:900", 1000, 101),
      withBalances("overdrawn", "deposit:5 withdraw:1001", 1000),
      withBalances("rich", "deposit:5 deposit:9000", 1000),
    ].flat();
    const result = await checkModel(`${account} ${withdraw} invariant Low: balance < 5000`, lines, { window: 0 });
    expect(outcomes(result)).toEqual({
      good: "began earlier",
      wrong: "rejected",
      overdrawn: "rejected",
      rich: "invariant",
    });
  });

  it("does not excuse a key that shows its beginning, or has the version of one", async () => {
    const keys = { good: "create:5#0", created: "create:5#1 ship#2", first: "ship#0" };
    expect(outcomes(await checkOrders(keys, { window: 0 }))).toEqual({ created: "rejected", first: "rejected" });
  });

  it.each([{}, { silent: { expire: "a timer" } }])("fails no part of a correct run: %j", async (mapping) => {
    const model = `param Max = 3
      state isHeld: Bool = False
      state token: 0..Max = 0
      state used: Set<0..Max> = {}
      action acquire when not isHeld { isHeld := True; let next = token + 1; token := next }
      action write(cents in 0..Max) { require isHeld and cents = token; insert cents into used }
      action release when isHeld and token in used { isHeld := False; if token > 2 { used := {} } }
      action expire when isHeld { isHeld := False }
      invariant Issued: forall one in used: one <= token
      step invariant Rises: token >= old(token)`;
    const run = [1, 2, 3, 4].flatMap((token) => [
      { action: "acquire", set: token === 3 ? { token } : {} },
      { action: "write", args: { cents: token } },
      ...(token % 2 === 0 ? [{ action: "release" }] : mapping.silent ? [] : [{ action: "expire" }]),
    ]);
    const lines = run.flatMap((_, key) => run.slice(key).map((event) => ({ ...event, key })));
    const stale = [...run.slice(3), ...eventsOf("", "acquire write:4")].map((event) => ({ ...event, key: "stale" }));
    const { failures, undecided } = await checkModel(model, [...lines, ...stale], { ...mapping, window: 0 });
    expect([failures.flatMap(({ keys }) => keys), undecided]).toEqual([["stale"], []]);
  });

  it("sees a beginning despite a conditional assignment, and learns from a guard", async () => {
    const model = `state status: New | Open | Spent = New
      state spent: 0..9 = 0
      action issue when status = New { status := Open }
      action spend(cents in 1..9) when status = Open and spent + cents <= 5 {
        spent += cents
        if spent = 5 { status := Spent }
      }
      action archive when status = Spent { }`;
    const lines = linesOf({ good: "spend:1 archive", over: "issue spend:3 spend:3", late: "archive spend:1" });
    const result = await checkModel(model, lines, { window: 0 });
    expect(outcomes(result)).toEqual({ good: "began earlier", over: "rejected", late: "rejected" });
  });

  it.each<Record<string, string>>([
    { a: "release@50 acquire@51 release@90", b: "acquire@20 acquire@30", c: "acquire@0 release@200" },
    { a: "release#7", b: "acquire#7 acquire#8" },
  ])("does not take a return to the initial state for a beginning: $a", async (keys) => {
    const model = `state isHeld: Bool = False
      action acquire when not isHeld { isHeld := True }
      action release when isHeld { isHeld := False }`;
    const lines = linesOf(keys);
    expect(outcomes(await checkModel(model, lines, { window: 100, lag: 5 }))).toEqual({
      a: "began earlier",
      b: "rejected",
    });
  });

  it("allows for a first event that recurs only beyond the model's types", async () => {
    const model = `param Max = 2
      state isOpen: Bool = False
      state misses: 0..Max = 0
      action open when not isOpen { isOpen := True }
      action miss when isOpen bound misses < Max { misses += 1; if misses >= 5 { isOpen := False } }
      action ban when misses >= 5 { }`;
    expect(outcomes(await checkModel(model, linesOf({ a: "open ban" }), { window: 0 }))).toEqual({
      a: "began earlier",
    });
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

  it.each(["deposit:100 deposit:70", "deposit:100#1 deposit:70#3"])("may have any amount in %s", async (text) => {
    const lines = [...withBalances("more", text, 100, 50_000), ...withBalances("less", text, 100, 90)];
    expect(outcomes(await checkModel(account, lines, { lost: 1 }))).toEqual({ more: "lost lines", less: "rejected" });
  });

  it("is located by versions, and the events after it are checked", async () => {
    const keys = { a: "create:4999#1 ship#3", b: "create:4999#1 ship#2", c: "create:4999#1 ship#3 cancel#4" };
    expect(outcomes(await checkOrders(keys))).toEqual({ a: "undecided", b: "rejected", c: "rejected" });
    expect(outcomes(await checkOrders(keys, { lost: 9 }))).toEqual({ a: "lost lines", b: "rejected", c: "rejected" });
  });

  it.each(['{"key":"a","action":"pa', '{"key":"a",', '{"key":"a","args":'])("may be the torn line %s", async (torn) => {
    const lines = [...eventsOf("a", "create:5"), torn, "restarted", ...linesOf({ a: "ship", b: "create:1" })];
    const check = (lost: number) =>
      conformWithOfferedGrow(orderModel, { lines }, { mapping: { read, lost, required: false, grow: ["MaxCents"] } });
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

it("decides a long key whose neighbouring events may be swapped", { tags: "slow" }, async () => {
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
      linesOf({ a: "call call", b: "up reset", c: "up audit", d: "reset up up up" }),
    );
    expect(outcomes(result)).toEqual({ a: "invariant", b: "invariant", c: "assertion" });
    expect(result.verdict).toBe("violated");
    expect(result.report).toContain("calls = 2 (was 1)");
  });

  it("keeps the lower end of `0..Max`", async () => {
    const lines = linesOf({ a: "deposit:500 withdraw:500", b: "deposit:500 withdraw:501" });
    expect(outcomes(await checkModel(`${account} ${withdraw}`, lines))).toEqual({ b: "rejected" });
  });

  it("is compared with logged variables", async () => {
    const lines = [4999, 5000].map((total) => ({
      key: total,
      action: "create",
      args: { cents: 4999 },
      set: { total },
    }));
    expect(outcomes(await conformWithOfferedGrow(orderModel, { lines }, { mapping: { read } }))).toEqual({
      5000: "rejected",
    });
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

it("says that a logged argument is outside its domain, and not that it is missing", async () => {
  const model = "state total: 0..3 = 0\naction add(amount in 1..3) when total = 0 { total := amount }";
  const { failures } = await checkModel(model, [{ action: "add", args: { amount: -1 } }]);
  expect(failures).toMatchObject([{ cause: "`add` is not enabled: amount is outside its declared domain" }]);
});
