/** The option `operations`, with object stores and services in memory. */
import { randomBytes, randomUUID } from "node:crypto";
import { describe, expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { outcomeOf, sleep } from "../../unit/explore/outcomes.ts";

const increment = async ({ db }) => void (await db.set("n", ((await db.get("n")) ?? 0) + 1));
const counter = { stores: { db: new Map() }, operations: { increment, read: ({ db }) => db.get("n") } };

const verdictsOf = ({ operations }) =>
  Object.fromEntries(operations.cases.map(({ name, outcome }) => [name, outcome.verdict]));
const differencesOf = async (options) => (await outcomeOf(options)).operations.cases[0].race?.differences;
const errorOf = (options) =>
  explore(options).then(
    () => expect.unreachable(),
    (error) => error,
  );

class Table {
  rows: object[] = [];
  insert(row: object) {
    this.rows.push(row);
  }
  count() {
    return this.rows.length;
  }
}

describe("pairs", () => {
  it("are all explored, also after a race", async () => {
    const error = await errorOf(counter);
    expect(verdictsOf(error.result)).toEqual({
      "increment + increment": "violated",
      "read + read": "holds",
      "increment + read": "holds",
    });
    expect(error.result.operations.cases[0].race).toEqual({
      nearest: ["increment", "increment2"],
      differences: [{ path: "db.n", actual: "1", serial: "2", ignore: "db.n" }],
    });
    expect(error.checks.map(({ name, rule }) => [name, rule])[0]).toEqual(["increment + increment", "race"]);
    expect(error.message).toContain("fails in 1 of 3 pairs, with at most 1 delay");
    expect(error.message).toContain('explore({ …, case: ["increment", "increment"] })');
  });

  it.each([{ delays: "all" }, { seeds: 20 }, { delays: 2, faults: { fail: 1 } }])(
    "race with %j",
    { tags: "slow" },
    async (mode) => {
      expect((await differencesOf({ ...counter, ...mode }))[0].path).toBe("db.n");
    },
  );

  it("pass with the line that the report offers, which is then listed", { tags: "slow" }, async () => {
    const { message } = await errorOf(counter);
    expect(message.replace(/\s+/g, " ")).toContain('add ignore: ["db.n"], or add accept: [["increment", "increment"]]');
    const ignoring = await explore({ ...counter, ignore: ["db.n"] });
    expect(ignoring.operations.ignore).toEqual(["db.n"]);
    const accepting = await explore({ ...counter, accept: [["increment", "increment"]] });
    expect(accepting.checks[0]).toMatchObject({
      name: "increment + increment (accepted, so not compared)",
      verdict: "holds",
    });
    expect((await outcomeOf({ ...counter, ignore: ["db.m"] })).warnings).toEqual([
      "`db.m` in `ignore` has matched nothing",
    ]);
  });

  it("still have the conditions, even if they are accepted", { tags: "slow" }, async () => {
    const accept = [["increment", "increment"]];
    const atEnd = ({ db, increment, read }) => !increment || read !== undefined || db.get("n") === 2;
    const { counterexample } = await outcomeOf({ ...counter, accept, atEnd });
    expect(counterexample.violation.message).toContain("atEnd returned false");
    const always = ({ db }) => db.get("n") !== 2;
    expect((await outcomeOf({ ...counter, accept, always })).counterexample.violation.kind).toBe("always");
  });

  it("follow a model, although some of them change nothing", { tags: "slow" }, async () => {
    const text = "model Counter\nstate n: 0..2 = 0\naction add when n < LIMIT { n := n + 1 }";
    const system = (limit) => ({
      ...counter,
      accept: [["increment", "increment"]],
      model: { file: "counter.spec", text: text.replace("LIMIT", limit) },
      as: ({ db }) => ({ n: db.get("n") ?? 0 }),
    });
    expect((await outcomeOf(system(2))).verdict).toBe("holds");
    expect((await outcomeOf(system(1))).counterexample.violation.kind).toBe("model");
  });

  it("differ if an operation throws only when it is overtaken", async () => {
    const claim = async ({ db }) => {
      if (await db.has("busy")) throw new Error("busy");
      await db.add("busy");
      await db.delete("busy");
    };
    const [difference] = await differencesOf({ stores: { db: new Set() }, operations: { claim } });
    expect(difference).toMatchObject({ actual: "throws", serial: "returns" });
  });

  it("compare bodies only on request", { tags: "slow" }, async () => {
    const like = async ({ db }, name) => {
      await db.add(name);
      return Response.json((await db.keys()).length);
    };
    const system = { stores: { db: new Set() }, operations: { like } };
    expect(await differencesOf(system)).toBeUndefined();
    expect(await differencesOf({ ...system, bodies: true })).toMatchObject([{ actual: "2", serial: "1" }]);
  });

  it("compare what the final read sees of a node's memory", async () => {
    const shop = () => {
      let total = 0;
      return {
        read: () => total,
        async add() {
          const before = total;
          await sleep(5);
          total = before + 1;
        },
      };
    };
    const system = { nodes: { shop }, operations: { add: ({ shop }) => shop.add() } };
    expect(await differencesOf(system)).toBeUndefined();
    const differences = await differencesOf({ ...system, finalRead: ({ shop }) => shop.read() });
    expect(differences).toMatchObject([{ path: "finalRead.body", actual: "1", serial: "2" }]);
  });

  it("are compared if `until` cuts their runs", async () => {
    const nodes = { heart: () => void setInterval(() => {}, 40) };
    expect(await differencesOf({ ...counter, nodes, until: 100 })).toHaveLength(1);
  });

  it("are undecided after the time limit", async () => {
    const error = await errorOf({ ...counter, maxTime: 0 });
    expect(error.result).toMatchObject({ verdict: "inconclusive", cause: "maxTime" });
    expect(error.checks.slice(0, 3).map(({ verdict }) => verdict)).toEqual(["undecided", "undecided", "undecided"]);
  });
});

describe("generated values", () => {
  const post = async ({ db }, name) => {
    await sleep(name.length);
    await db.insert({ id: randomUUID(), at: Date.now(), note: `draw ${Math.random().toString(36)}` });
  };

  it("are found by repeating a serial run, and listed", async () => {
    const accept = ["one sequence of Math.random"];
    const { operations } = await explore({ stores: { db: new Table() }, nodes: {}, operations: { post }, accept });
    expect(operations.ignored).toContainEqual({ path: "db.rows.at", reason: "time" });
  });

  it("do not hide a race beside them", async () => {
    const once = async ({ db }) => (await db.count()) > 0 || db.insert({ token: randomUUID(), at: new Date() });
    expect(await differencesOf({ stores: { db: new Table() }, operations: { once } })).toMatchObject([
      { path: "db.rows", isItem: true },
    ]);
  });

  it("are compared by what they refer to", { tags: "slow" }, async () => {
    const server = ({ db }) => ({
      async rotate(isChecked) {
        const token = randomUUID();
        if (isChecked) return void (await db.setBoth(token));
        await db.set("issued", token);
        await db.set("current", token);
      },
    });
    const db = {
      tokens: {},
      set(name, token) {
        this.tokens[name] = token;
      },
      setBoth(token) {
        this.tokens = { issued: token, current: token };
      },
    };
    const system = (isChecked) => ({
      stores: { db },
      nodes: { server },
      operations: { rotate: ({ server }) => server.rotate(isChecked) },
    });
    expect(await differencesOf(system(true))).toBeUndefined();
    expect(await differencesOf({ ...system(false), delays: "all" })).not.toBeUndefined();
  });
});

describe("an entry that a race removes", () => {
  /** `release` can delete the value that `replace` has just stored, which no serial order does. */
  const outcomeWith = (key: string, newValue: (handles) => unknown, options = {}) =>
    outcomeOf({
      stores: { cache: new Map([[key, "old"]]), db: new Set() },
      operations: {
        release: async ({ cache }) => void ((await cache.get(key)) === "old" && (await cache.delete(key))),
        async replace(handles) {
          const value = await newValue(handles);
          await handles.cache.set(key, value);
          return value;
        },
      },
      case: ["release", "replace"],
      ...options,
    });

  it.each(["price:1", "block:1", "list?limit=10"])(
    "gets a warning, unless it is declared to be in a cache: %s",
    { tags: "slow" },
    async (key) => {
      const { verdict, warnings } = await outcomeWith(key, () => "new");
      expect([verdict, warnings]).toEqual(["holds", [expect.stringContaining(`cache.${key} can be lost`)]]);
      const declared = await outcomeWith(key, () => "new", { caches: [`cache.${key}`] });
      expect([declared.verdict, declared.warnings]).toEqual(["holds", []]);
    },
  );

  it.each(["lock", "jobLock:1", "sess:1", "rate-limiter:ann"])("is a race if its name is %s", async (key) => {
    expect((await outcomeWith(key, () => "new")).verdict).toBe("violated");
  });

  it("is a race if it holds a random value that is stored nowhere else", async () => {
    expect((await outcomeWith("owner", () => randomUUID())).verdict).toBe("violated");
    expect((await outcomeWith("owner", () => randomUUID(), { bodies: true })).verdict).toBe("violated");
    expect((await outcomeWith("cache:page", () => randomUUID())).verdict).toBe("holds");
    const copied = async ({ db }) => {
      const id = randomUUID();
      await db.add(id);
      return id;
    };
    expect((await outcomeWith("owner", copied)).verdict).toBe("holds");
  });

  it("may be a whole list only if its own name says that it is a cache", async () => {
    expect((await outcomeWith("cache:prices", () => [1, 2])).verdict).toBe("holds");
    expect((await outcomeWith("votes", () => [1, 2])).verdict).toBe("violated");
  });
});

describe("a conflict", () => {
  const db = {
    doc: { text: "", version: 1 },
    attempts: 0,
    get() {
      return this.doc;
    },
    swap(version, text, isCounted) {
      if (isCounted) this.attempts++;
      if (version === this.doc.version) this.doc = { text, version: version + 1 };
      return this.doc.text === text;
    },
  };
  const system = (status, isCounted) => ({
    stores: { db },
    operations: {
      edit: async ({ db }, name) => {
        const { text, version } = await db.get();
        return (await db.swap(version, text + name, isCounted)) ? 200 : status;
      },
    },
  });

  it("is no race if it has the status 409 and no effect", async () => {
    const { operations } = await explore(system(409, false));
    expect(operations.ignored).toEqual([{ path: "edit", reason: "conflict" }]);
  });

  it.each([
    [500, false],
    [409, true],
  ])("is a race with the status %i, counted: %s", async (status, isCounted) => {
    expect((await outcomeOf(system(status, isCounted))).verdict).toBe("violated");
  });
});

describe("prepare", () => {
  const prepare = async ({ db }) => {
    await db.set("session", 0);
    return Response.json({ key: "session" });
  };
  const add = async ({ db, prepared }) => void (await db.set(prepared.key, (await db.get(prepared.key)) + 1));

  it("passes its result on, and its steps are kept apart from the trace", async () => {
    const { operations, counterexample } = await outcomeOf({ stores: { db: new Map() }, prepare, operations: { add } });
    expect(operations.cases[0].race.differences).toMatchObject([{ path: "db.session", actual: "1", serial: "2" }]);
    const { startUp, steps } = counterexample;
    expect(startUp).toHaveLength(3);
    expect(steps[0].event.kind).toBe("start");
    expect(JSON.stringify([steps, counterexample.finalState])).not.toContain("prepare");
  });

  const refusal = { errors: [{ message: "no such user" }] };
  async function poll({ db }) {
    while (!(await db.has("ready"))) await sleep(10);
  }
  it.each([
    ["throws TypeError", () => JSON.parse("null").id],
    ["throws Error: no such user", () => Promise.reject(new Error("no such user"))],
    ["throws AssertionError: expected 401", () => expect(401).toBe(200)],
    ["returns 401 no such user", () => new Response("no such user", { status: 401 })],
    ["returns 403", () => ({ status: 403, headers: {}, data: "" })],
    ["returns a GraphQL error {", () => Response.json(refusal)],
    ['returns a GraphQL error {"errors"', () => refusal],
    ["never returns: prepare waits for a promise", () => new Promise(() => {})],
    ["has not returned by the time `until`", poll, { until: 50 }],
    ["never returns: a run has more", poll, { case: ["read", "read"] }],
  ])("is an input error, reported once, if it %s", { tags: "slow" }, async (problem, prepare, options = {}) => {
    const { message, result: outcome, checks, cause } = await errorOf({ ...counter, prepare, ...options });
    expect(outcome).toMatchObject({ verdict: "error", message: expect.stringContaining("No operation has run.") });
    for (const check of checks) expect(check.reason).toContain(`\`prepare\` ${problem}`);
    expect(message.match(/^ +why /gm), message).toHaveLength(1);
    expect(cause).toBeUndefined();
  });

  it.each([404, { status: 404 }, { errors: [] }])("may return the data %j", async (data) => {
    const options = { ...counter, case: ["read", "read"], prepare: () => data };
    expect(await outcomeOf(options)).toMatchObject({ verdict: "holds" });
  });

  it("does not excuse a service that throws", async () => {
    const nodes = { app: () => Promise.reject(new Error("broken")) };
    expect(await outcomeOf({ ...counter, nodes, prepare })).toMatchObject({ verdict: "violated" });
  });
});

describe("the start-up", () => {
  async function app({ db }) {
    for (const key of ["a", "b", "c"]) await db.set(key, 0);
  }
  const system = { stores: { db: new Map() }, nodes: { app }, operations: { increment } };

  it.each([
    [7, {}],
    [10, { prepare: ({ db }) => db.has("a") }],
  ])("is one line for its %i steps", async (count, options) => {
    const { message, result: outcome } = await errorOf({ ...system, ...options });
    expect(message).toMatch(
      new RegExp(`\\n +0 +… +start-up, ${count} steps +– +writes to db.*\\n(?: {9}.*\\n)* +1 +increment +starts`),
    );
    const { startUp = [], steps } = outcome.counterexample;
    expect([...startUp, ...steps].filter(({ isStartUp }) => isStartUp)).toHaveLength(count);
  });

  it("shows the step that leaves work for later", async () => {
    const nodes = { app: (world) => app(world).then(() => void setTimeout(() => world.db.set("n", 0), 5)) };
    const { message } = await errorOf({
      ...system,
      nodes,
      atEnd: () => false,
      operations: { read: counter.operations.read },
    });
    expect(message).toMatch(/start-up, 6 steps[^#]*\n +1 +app [^#]*sets 5 ms timer[^#]*5 ms timer fires/);
  });

  it("is shown in full if it fails", async () => {
    const { message } = await errorOf({ ...system, nodes: { app: (world) => app(world).then(() => expect.fail()) } });
    expect(message).not.toContain("start-up");
    expect(message).toContain('set("b", 0)');
  });
});

describe("an operation that never succeeds", () => {
  it("leaves a single case undecided if the other fails too, and is a warning otherwise", async () => {
    const options = {
      ...counter,
      operations: { ...counter.operations, broken: ({ db }) => db.has("n").then(() => 500) },
    };
    expect(await outcomeOf({ ...options, case: ["broken", "broken"] })).toMatchObject({ cause: "allRejected" });
    expect(await outcomeOf({ ...options, case: ["increment", "broken"] })).toMatchObject({
      verdict: "holds",
      warnings: ["broken succeeds in no serial run of the explored cases: it returns 500"],
    });
  });

  const operations = {
    create: ({ db }) => db.add("order"),
    show: async ({ db }) => ((await db.has("order")) ? 200 : 404),
    typo: async ({ db }) => ((await db.has("odrer")) ? 200 : 404),
  };
  const system = { stores: { db: new Set() }, nodes: {}, operations };

  it("leaves the verdict undecided, unlike one that needs another", async () => {
    const error = await errorOf(system);
    expect(error.verdict).toBe("inconclusive");
    expect(error.result.operations.neverSucceed).toEqual([{ operation: "typo", failure: "returns 404" }]);
  });

  it("can be accepted", async () => {
    expect((await explore({ ...system, accept: [["typo"]] })).operations.neverSucceed).toEqual([]);
  });
});

describe("a retry", () => {
  const shop = ({ db }) => ({
    append: async () => db.add((await db.keys()).length),
    async halves() {
      if (await db.has(1)) return;
      await db.add(1);
      await db.add(2);
    },
  });
  const retry = (method) =>
    outcomeOf({
      stores: { db: new Set() },
      nodes: { shop },
      operations: { pay: ({ shop }) => shop[method]() },
      idempotent: ["pay"],
      case: ["pay"],
    });

  it.each([
    ["append", "fail"],
    ["halves", "crash"],
  ])("of %s fails after a %s", async (method, fault) => {
    const { counterexample } = await retry(method);
    expect(counterexample.violation.title).toBe("pay is not idempotent");
    expect(counterexample.steps.map(({ event }) => event.kind)).toContain(fault);
  });

  it("passes if the effect has a key", async () => {
    const system = { stores: { db: new Set() }, operations: { pay: ({ db }) => db.add("paid") }, idempotent: ["pay"] };
    expect(verdictsOf(await outcomeOf(system))).toEqual({ "pay + pay": "holds", "pay, retried": "holds" });
  });
});

describe("a saved failure", () => {
  it("selects its pair, and passes after the fix", async () => {
    const { replay } = await errorOf(counter);
    const again = await outcomeOf({ ...counter, replay: JSON.parse(JSON.stringify(replay)) });
    expect(again.mode).toBe("replay");
    expect(verdictsOf(again)).toEqual({ "increment + increment": "violated" });
    const maximum = async ({ db }) => void (await db.set("n", Math.max((await db.get("n")) ?? 0, 1)));
    expect((await outcomeOf({ ...counter, operations: { increment: maximum }, replay })).verdict).toBe("holds");
    await expect(explore({ nodes: { increment }, replay })).rejects.toThrow("from a system with `operations`");
    await expect(explore({ ...counter, replay: { ...replay, case: {} } })).rejects.toThrow("is damaged");
  });
});

it.each([
  [{ operations: {} }, "`operations` is empty"],
  [{ operations: { a: 1 } }, "`operations.a` is 1; expected a function"],
  [{ operations: { db: increment } }, "`db` is both a store and an operation"],
  [{ idempotent: ["incremnt"] }, "in `idempotent`: unknown operation `incremnt`; did you mean `increment`?"],
  [{ accept: ["read", "read"] }, "expected a list of pairs of operations"],
  [{ ignore: ["users.name"] }, "in `ignore`: unknown store `users`"],
  [{ case: ["read"] }, "`read` is not retried"],
  [{ operations: undefined, nodes: { increment }, bodies: true }, "`bodies` needs `operations`"],
])("refuses %j", async (options, message) => {
  await expect(explore({ ...counter, ...options } as never)).rejects.toThrow(message);
});

describe("generated values do not hide", () => {
  const token = () => randomBytes(16).toString("base64url");
  const raceOf = async (options: object) => (await outcomeOf(options)).operations.cases[0].race;

  it("an old value from `prepare` that is written back", async () => {
    const rotate = ({ db }) => db.set("key", token());
    const rename = async ({ db }) => db.set("key", await db.get("key"));
    const options = { stores: { db: new Map() }, prepare: rotate, operations: { rotate, rename } };
    expect(await raceOf({ ...options, case: ["rotate", "rename"] })).toBeDefined();
  });

  it.each([
    ["JSON", (text = "[]") => JSON.stringify([...JSON.parse(text), { id: token() }])],
    ["a list with commas", (text?: string) => [text ?? [], token()].flat().join()],
  ])("an item that is lost from %s", async (_, append) => {
    const add = async ({ db }) => db.set("cart", append(await db.get("cart")));
    expect(await raceOf({ stores: { db: new Map() }, operations: { add } })).toBeDefined();
  });
});
