/** What `explore` decides: the order of calls, faults, time, and the checks. */
// @module-tag node
import assert from "node:assert";
import { describe, expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";
import { Bank, Checkout } from "./checkout.mjs";

const log = { stores: { log: new Log() } };
const entries = ({ log }) => log.entries.join("");
const kindsOf = ({ steps }) => steps.map(({ event }) => event.kind);

describe("the checkout", () => {
  const options = (keyOf?: (order: string) => string) => ({
    stores: { db: new Map(), bank: new Bank() },
    nodes: { shop: ({ db, bank }) => new Checkout(db, bank, keyOf).pay("o1").catch(() => {}) },
    faults: { crash: 1, fail: 1 },
    always: ({ bank }) => {
      expect(Object.keys(bank.charges).length).toBeLessThan(2);
    },
  });

  it("pays twice after a crash, in a shortest trace with source lines", async () => {
    const given = options();
    const error = await explore(given).catch((error) => error);
    const { violation, steps, isShortest, finalState } = error.result.counterexample;
    expect(error.verdict).toBe("violated");
    expect(error.cause.name).toBe("AssertionError");
    expect(violation).toMatchObject({ kind: "always", message: "expected 2 to be less than 2" });
    expect(violation.source.file).toMatch(/explore\.test\.ts$/);
    expect([steps.length, isShortest]).toEqual([9, true]);
    expect(steps.at(-1)).toMatchObject({
      actor: "bank",
      event: { kind: "arrive", call: { from: "shop", method: "charge", source: { line: 13 } } },
      changes: [{ path: expect.stringMatching(/^bank\.charges\["[-\da-f]{36}"\]$/), after: "5" }],
    });
    expect(finalState.db).toBe("Map {}");
    expect(given.stores).toEqual({ db: new Map(), bank: new Bank() });
  });

  it("passes with a key that survives the crash", async () => {
    const { statistics, warnings, checks } = await explore(options((order) => order));
    expect(statistics.states).toBeGreaterThan(100);
    expect(warnings).toEqual([]);
    expect(checks.length).toBeGreaterThan(0);
  });
});

describe("calls", () => {
  const both = { ...log, nodes: { app: ({ log }) => Promise.all([log.add("a"), log.add("b")]) } };

  it("arrive in any order, unless connections are ordered", async () => {
    expect(await endsOf(both, entries)).toEqual(['"ab"', '"ba"']);
    expect(await endsOf({ ...both, ordered: true }, entries)).toEqual(['"ab"']);
  });

  it("fail before or after their effect, and may arrive after the next call", async () => {
    const app = async ({ log }) => {
      const code = await log.add("a").catch((error) => error.code);
      await log.add("b").catch(() => {});
      return code;
    };
    const ends = await endsOf(
      { ...log, nodes: { app }, faults: { fail: 1 } },
      (world) => `${world.app} ${entries(world)}`,
    );
    expect(ends.map((end) => JSON.parse(end))).toEqual([
      "1 a",
      "1 ab",
      "ECONNRESET ab",
      "ECONNRESET b",
      "ECONNRESET ba",
    ]);
  });

  it("of a crashed node still arrive", async () => {
    const app = async ({ log }) => log.add(await log.add("a"));
    expect(await endsOf({ ...log, nodes: { app }, faults: { crash: 1 } }, entries)).toContain('"aa21"');
  });

  it("reach the methods of other nodes, and fail if those crash", async () => {
    const nodes = {
      server: () => ({ double: (n: number) => sleep(5).then(() => 2 * n) }),
      client: ({ server }) => server.double(21).catch((error) => error.code),
    };
    expect(await endsOf({ nodes, faults: { crash: 1 } }, ({ client }) => client)).toEqual(['"ECONNRESET"', "42"]);
  });
});

describe("time", () => {
  const app = ({ log }) => Promise.race([log.add("a"), sleep(100).then(() => "timeout")]);

  it("passes a pending call only if it may be late", async () => {
    expect(await endsOf({ ...log, nodes: { app }, faults: { late: 0 } }, ({ app }) => app)).toEqual(["1"]);
    expect(await endsOf({ ...log, nodes: { app }, faults: { late: 1 } }, ({ app }) => app)).toEqual(['"timeout"', "1"]);
  });

  it("jumps by a stall, also for stores and checks", async () => {
    const stores = { clock: { now: () => performance.now() } };
    const options = { stores, nodes: { app: ({ clock }) => clock.now() }, faults: { late: 1 }, stalls: [1000] };
    expect(await endsOf(options, ({ app }) => [app, performance.now()])).toEqual(["[0,0]", "[0,1000]", "[1000,1000]"]);
  });

  it("stops at `until`, and is not kept going by an unref'ed timer", async () => {
    const beat = ({ log }) => setInterval(() => log.add("."), 10);
    const options = { ...log, always: ({ log }) => log.entries.length <= 3 };
    const { statistics } = await explore({ ...options, nodes: { app: (world) => void beat(world) }, until: 35 });
    expect(statistics).toMatchObject({ cut: 1, ends: 0 });
    const app = async (world) => {
      beat(world).unref();
      await sleep(25);
    };
    expect(await endsOf({ ...log, nodes: { app } }, entries)).toEqual(['".."']);
  });
});

describe("random values", () => {
  const nodes = { app: ({ log }) => log.add(Math.random() < 0.001 ? "rare" : "usual") };

  it("follow one sequence, which must be accepted", async () => {
    const options = { ...log, nodes, always: (world) => entries(world) !== "rare" };
    await expect(explore(options)).rejects.toThrow('accept: ["one sequence of Math.random"]');
    const { assumptions } = await explore({ ...options, accept: ["one sequence of Math.random"] });
    expect(assumptions).toEqual([expect.stringContaining("Math.random returns one fixed sequence in app")]);
  });

  it("are noticed in a store, and behind a built-in function", async () => {
    class Dice {
      roll() {
        return Math.random();
      }
    }
    const inStore = { stores: { dice: new Dice() }, nodes: { a: ({ dice }) => dice.roll() }, random: [0, 0.999] };
    await expect(explore(inStore)).rejects.toThrow("a store calls Math.random");
    await explore({ ...inStore, accept: ["one sequence of Math.random"] });
    const a = ({ log }) => log.add(Array.from({ length: 1 }, Math.random)[0]);
    await expect(explore({ ...log, nodes: { a } })).rejects.toThrow("your code calls Math.random");
  });

  it("branch over `random`", async () => {
    const options = { ...log, nodes, random: [0.5, 0], always: (world) => entries(world) !== "rare" };
    const { steps, replay } = await counterexampleOf(options);
    expect(steps[0].effects[0]).toEqual({ kind: "random", values: [0] });
    expect((await counterexampleOf({ ...options, replay })).steps).toEqual(steps);
  });
});

describe("violations", () => {
  const failing = { ...log, faults: { fail: 1 } };

  it("include exceptions and unhandled rejections", async () => {
    const thrown = await counterexampleOf({ ...failing, nodes: { app: ({ log }) => log.add(1) } });
    expect(thrown.violation).toMatchObject({ kind: "exception", node: "app" });
    expect(kindsOf(thrown)).toEqual(["start", "fail"]);
    const dropped = await counterexampleOf({ ...failing, nodes: { app: ({ log }) => void log.add(1) } });
    expect(dropped.violation.kind).toBe("unhandledRejection");
  });

  it("include a node that waits forever, with its call", async () => {
    const nodes = { lock: () => ({ take: () => new Promise(() => {}) }), app: ({ lock }) => lock.take("x") };
    const { violation } = await counterexampleOf({ nodes });
    expect(violation).toMatchObject({ kind: "deadlock", message: 'app waits for the answer to lock.take("x")' });
  });

  it("include a failed assertion in a store or a service, even if the caller catches it", async () => {
    const app = ({ guard }) => guard.check(2).catch(() => {});
    const guard = { check: (n: number) => void expect(n).toBe(1) };
    expect((await counterexampleOf({ stores: { guard }, nodes: { app } })).violation.node).toBe("guard");
    const nodes = { app, guard: () => ({ check: (n: number) => assert.equal(n, 1) }) };
    expect((await counterexampleOf({ nodes })).violation).toMatchObject({ kind: "exception", node: "guard" });
  });

  it("come from async checks too", async () => {
    const options = { ...log, nodes: { app: ({ log }) => log.add(1) } };
    const atEnd = ({ log }) => Promise.resolve().then(() => log.entries.length === 0);
    expect((await counterexampleOf({ ...options, atEnd })).violation.kind).toBe("atEnd");
  });

  it("are found in what `shows` makes of a node", async () => {
    const counter = () => {
      let count = 0;
      return { add: () => ++count, count: () => count };
    };
    const nodes = { counter, app: async ({ counter }) => [await counter.add(), await counter.add()] };
    const shows = { counter: (counter) => ({ count: counter.count() }) };
    const { steps } = await counterexampleOf({ nodes, shows, always: ({ counter }) => counter?.count !== 2 });
    expect(steps.at(-1).changes).toEqual([{ path: "counter.count", before: "1", after: "2" }]);
  });
});

describe("a search that decides nothing is inconclusive", () => {
  const nodes = { app: ({ log }) => log.add(1) };

  it("if nothing happens", async () => {
    expect((await outcomeOf({ ...log, nodes: { app: () => ({ serve() {} }) } })).cause).toBe("nothingHappened");
  });

  it("if no run ends", async () => {
    const app = ({ log }) => void setInterval(() => log.add(1), 10);
    expect((await outcomeOf({ ...log, nodes: { app }, until: 20, atEnd: () => false })).cause).toBe("noEnd");
  });

  it("if a check reads the original store instead of its argument", async () => {
    const always = () => log.stores.log.entries.length === 0;
    expect((await outcomeOf({ ...log, nodes, always })).cause).toBe("checkReadsNothing");
  });
});

it("refuses a check that reads a variable which a node changes", async () => {
  let finished = 0;
  const app = async ({ log }) => {
    await log.add(1);
    finished++;
  };
  const outcome = await outcomeOf({ ...log, nodes: { app }, always: ({ log }) => finished <= log.entries.length });
  expect(outcome).toMatchObject({
    verdict: "error",
    message: expect.stringContaining("share the variable `finished`"),
  });
});

describe("limits", () => {
  const app = async ({ log }) => {
    for (;;) await log.add("x".repeat(1000));
  };
  const endless = { ...log, nodes: { app } };

  it.each([
    ["maxStates", 20],
    ["maxDepth", 20],
    ["maxTime", 0],
    ["maxMemory", 2 ** 20],
  ])("%s ends an endless search as inconclusive", { tags: "slow" }, async (limit, value) => {
    const error = await explore({ ...endless, [limit]: value }).catch((error) => error);
    expect([error.verdict, error.result.cause]).toEqual(["inconclusive", limit]);
    expect(error.message).toContain(limit);
  });

  it("that a search just meets leave it complete", async () => {
    const options = { ...log, nodes: { app: ({ log }) => log.add(1) } };
    expect((await explore({ ...options, maxStates: 4, maxDepth: 3 })).statistics).toMatchObject({
      states: 4,
      depth: 3,
    });
    expect((await outcomeOf({ ...options, maxDepth: 2 })).cause).toBe("maxDepth");
  });

  it("include a signal", async () => {
    const controller = new AbortController();
    const exploring = explore({ ...endless, signal: controller.signal });
    controller.abort(new Error("enough"));
    await expect(exploring).rejects.toThrow("enough");
  });
});

describe("`mergeIdle`", () => {
  const toggle = () => {
    let isOn = false;
    return { flip: () => (isOn = !isOn) };
  };
  const client = ({ toggle }) => Promise.all([toggle.flip(), toggle.flip()]).catch(() => {});

  it("shrinks the search, and the result names its assumption", async () => {
    const options = {
      nodes: { toggle: () => ({ set() {} }), app: ({ toggle }) => Promise.all([1, 2, 3].map(toggle.set)) },
    };
    const [exact, merged] = [await explore(options), await explore({ ...options, mergeIdle: true })];
    expect(merged.statistics.states).toBeLessThan(exact.statistics.states);
    expect([exact.assumptions, merged.assumptions]).toEqual([[], [expect.stringContaining("idle states of toggle")]]);
  });

  it("finds the counterexample of the exact search", async () => {
    const options = { nodes: { toggle, a: client, b: client }, atEnd: ({ a }) => a[0] !== a[1] };
    const exact = await counterexampleOf(options);
    expect((await counterexampleOf({ ...options, mergeIdle: true })).replay).toEqual(exact.replay);
  });
});

describe("a model", () => {
  const text = `model Pay
state charged: 0..1 = 0
state paid: Bool = False
action charge when charged = 0 { charged := 1 }
action record when charged = 1 { paid := True }
terminal when True`;
  const options = (shop: unknown) => ({
    stores: { db: new Map(), bank: new Bank() },
    nodes: { shop },
    faults: { crash: 1 },
    model: { file: "pay.spec", text },
    as: ({ db, bank }) => ({ charged: Object.keys(bank.charges).length, paid: db.has("o1") }),
  });
  const right = ({ db, bank }) => new Checkout(db, bank, (order) => order).pay("o1");

  it("accepts code that follows it", async () => {
    expect(await outcomeOf(options(right))).toMatchObject({
      verdict: "holds",
      checked: expect.arrayContaining(["model"]),
    });
  });

  it("rejects a change that it cannot make", async () => {
    const early = ({ db, bank }) => Promise.all([bank.charge("o1", 5), db.set("o1", "paid")]);
    const { violation, steps } = await counterexampleOf(options(early));
    expect(violation.message).toContain("from { charged: 0, paid: false } to { charged: 0, paid: true }");
    expect(steps.length).toBe(2);
  });

  it("refuses an unknown variable", async () => {
    const { message } = await outcomeOf({ ...options(right), as: ({ db }) => ({ payd: db.has("o1") }) });
    expect(message).toContain("did you mean `paid`?");
  });
});

it.each([
  [undefined, "the options are undefined"],
  [{}, "`nodes` is missing or empty"],
  [{ nodes: { a: {} } }, "`nodes.a` is {}; expected a function"],
  [{ allways() {} }, "unknown option `allways`; did you mean `always`?"],
  [{ same: "rest" }, "did you mean `mergeIdle`?"],
  [{ crash: 1 }, "write `faults: { crash: 1 }`"],
  [{ faults: { loss: 1 } }, "unknown fault `loss`; the faults are crash, fail, late"],
  [{ faults: { crash: true } }, "`faults.crash` is true"],
  [{ stores: { db: 1 } }, "`stores.db` is 1"],
  [{ stores: { app: {} } }, "`app` is both a store and a node"],
  [{ stores: { log: Log } }, "`() => new Log()`"],
  [{ stalls: [100] }, "`stalls` needs `faults: { late: 1 }`"],
  [{ seeds: 0 }, "`seeds` is 0"],
  [{ random: [1] }, "`random` is [1]"],
  [{ shows: { apq() {} } }, "did you mean `app`?"],
  [{ model: "pay.spec" }, "`model` needs `as`"],
  [{ model: "missing.spec", as() {} }, "cannot find the model `missing.spec`"],
  [{ now: "soon" }, '`now` is "soon"'],
  [{ env: { PORT: 80 } }, "`env.PORT` is 80"],
  [{ signal: 1 }, "`signal` is 1"],
])("refuses invalid options (%#)", async (options, message) => {
  const given = options && Object.keys(options).length > 0 ? { nodes: { app() {} }, ...options } : options;
  await expect(explore(given as never)).rejects.toThrow(message);
});

it("names its assumption if the nodes reach too many functions to inspect", async () => {
  const assumptionsWith = async (count: number) => {
    const library = Array.from({ length: count }, (_none, at) => new Function(`return ${at}`));
    const nodes = { app: ({ db }) => db.add(library[0]()) };
    return (await explore({ stores: { db: new Set() }, nodes, atEnd: ({ db }) => db.has(0) })).assumptions;
  };
  expect(await assumptionsWith(10)).toEqual([]);
  expect(await assumptionsWith(6000)).toEqual([expect.stringContaining("too many functions")]);
});
