/** The comparison of `operations` finds what matters in statuses, the order of events, counters and times, and only that. */
import { randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { describe, expect, it } from "vitest";
import { outcomeOf } from "../../unit/explore/outcomes.ts";

const raceOf = async (options: object) => {
  const { outcome, race } = (await outcomeOf(options)).operations.cases[0];
  expect(outcome.verdict).toBe(race ? "violated" : "holds");
  return race;
};

describe("an error in the body of a response", () => {
  const graphql = (code?: string) => ({ data: null, errors: [{ message: "no", extensions: { code } }] });
  const rpc = { jsonrpc: "2.0", id: 1, error: { code: -32603, message: "no" } };
  const post = () => fetch("http://app/", { method: "POST" });
  const serving = (answer) => (world) =>
    void createServer(async (_, response) => response.end(JSON.stringify(await answer(world)))).listen(80);
  /** Only a request that is overtaken gets `body`. */
  const answering =
    (body) =>
    async ({ db }) => {
      if (await db.has("busy")) return body;
      await db.add("busy");
      await db.delete("busy");
      return { data: {} };
    };
  const system = (send, nodes = {}) => ({ stores: { db: new Set() }, nodes, operations: { send } });

  it.each([
    [graphql("INTERNAL_SERVER_ERROR"), "a GraphQL error INTERNAL_SERVER_ERROR"],
    [[{ data: {} }, graphql()], "a GraphQL error"],
    [{ data: null, errors: [{ message: "no", path: ["pay"] }], hasNext: false }, "a GraphQL error"],
    [rpc, "a JSON-RPC error -32603"],
    [[{ jsonrpc: "2.0", id: 2, result: 1 }, rpc], "a JSON-RPC error -32603"],
    [graphql("CONFLICT"), undefined],
    [{ data: {}, errors: [] }, undefined],
    [{ imported: 1, errors: [{ message: "line 2" }] }, undefined],
    [{ id: 1, error: "the job has failed" }, undefined],
  ])("%j is the status %s", async (body, status) => {
    expect((await raceOf(system(answering(body))))?.differences[0].actual).toBe(status);
  });

  it.each([
    ["the response", post],
    ["the status", async () => (await post()).status],
    ["a response that it has read", () => post().then((response) => response.text().then(() => response))],
  ])("counts if the operation returns %s", async (_, send) => {
    const { differences } = await raceOf(system(send, { app: serving(answering(rpc)) }));
    expect(differences[0].actual).toBe("a JSON-RPC error -32603");
  });

  const raise = (error) => Promise.reject(error);
  it.each([
    ["throws it with the response", (error) => raise(Object.assign(error, { response: { status: 200 } }))],
    ["throws only its message", raise],
    ["returns it as `error`", (error) => ({ data: undefined, error })],
  ])("counts if a client %s", async (_, report) => {
    const send = async () => {
      const { data, errors } = await (await post()).json();
      return errors ? report(new Error(errors[0].message)) : data;
    };
    const { counterexample } = await outcomeOf(system(send, { app: serving(answering(graphql("TAKEN"))) }));
    expect(counterexample.violation.message).toContain("ends with a GraphQL error TAKEN, not a normal result");
  });

  it("in every response leaves the verdict undecided", async () => {
    const base = { stores: { db: new Set() }, nodes: { app: serving(() => graphql("FORBIDDEN")) } };
    const { operations } = await outcomeOf({ ...base, operations: { post } });
    expect(operations.neverSucceed[0].failure).toContain("returns a GraphQL error FORBIDDEN");
    const plain = await outcomeOf({ ...base, nodes: { ...base.nodes, client: async () => void (await post()) } });
    expect(plain.reason).toContain("before it reached a store, with a GraphQL error");
  });
});

describe("after a difference in status alone", () => {
  const system = (isHarmful: boolean) => ({
    stores: {
      db: {
        drafts: 1,
        versions: 0,
        isBusy: false,
        count() {
          return this.drafts;
        },
        isDoubled() {
          return this.versions > 1;
        },
        grow() {
          this.versions++;
        },
        lock() {
          const wasBusy = this.isBusy;
          this.isBusy = true;
          return !wasBusy;
        },
        publish(isHarmful) {
          const count = isHarmful ? 1 : this.drafts;
          Object.assign(this, { versions: this.versions + count, drafts: 0, isBusy: false });
          return count;
        },
      },
    },
    operations: {
      async publish({ db }) {
        if ((await db.count()) === 0) return 404;
        if (!(await db.lock())) return 400;
        return (await db.publish(isHarmful)) ? 200 : 404;
      },
    },
  });

  it("one in data is reported too, and replays", async () => {
    const { operations, counterexample } = await outcomeOf(system(true));
    const { differences, resultDifferences } = operations.cases[0].race;
    expect(differences).toContainEqual(expect.objectContaining({ path: "db.versions", actual: "2" }));
    expect(resultDifferences).toMatchObject([{ actual: "400", serial: "404" }]);
    expect((await raceOf({ ...system(true), replay: counterexample.replay })).differences).toEqual(differences);
  });

  it("the status stays the failure if the data is right", { tags: "slow" }, async () => {
    const { counterexample } = await outcomeOf(system(false));
    const { differences } = await raceOf({ ...system(false), replay: counterexample.replay });
    expect(differences).toMatchObject([{ actual: "400", serial: "404" }]);
  });

  it("the status stays the failure if a limit ends the search", { tags: "slow" }, async () => {
    const { stores, operations } = system(true);
    const publish = async (world) => {
      const status = await operations.publish(world);
      if (status === 200) while (await world.db.isDoubled()) await world.db.grow();
      return status;
    };
    const options = { stores, operations: { publish }, maxDepth: 100 };
    const { counterexample, warnings } = await outcomeOf(options);
    expect(warnings).toEqual([expect.stringContaining("the search for a difference in data has ended early")]);
    expect((await raceOf({ ...options, replay: counterexample.replay })).differences[0].actual).toBe("400");
  });
});

describe("the order of events", () => {
  const db = {
    row: { value: 10 },
    list: [] as unknown[],
    change(value, isSum) {
      this.row.value = isSum ? this.row.value + value : value;
      return this.row.value;
    },
    deep: { inner: { list: [] as unknown[] } },
    add(method, event) {
      if (method === "nested") this.deep.inner.list.push(event);
      else this.list[method](event);
    },
  };
  const system = (values, eventOf, { isSum = false, method = "push" } = {}) => {
    const change =
      (value) =>
      async ({ db }, name) =>
        void (await db.add(method, eventOf(await db.change(value, isSum), name)));
    return { stores: { db }, operations: { a: change(values[0]), b: change(values[1]) }, case: ["a", "b"], delays: 2 };
  };

  it.each([
    ["a value", system([1, 999], (cents) => ({ cents }))],
    ["a list that grows at its start", system([1, 999], (cents) => cents, { method: "unshift" })],
    ["a nested list", system([1, 999], (cents) => ({ cents }), { method: "nested" })],
    ["the name of an event", system(["paid", "cancelled"], (status) => ({ type: `order.${status}` }))],
    ["a text", system([1.5, 2.5], (price) => `the price is ${price}.`)],
    ["a decimal as text", system([50, 70], (price) => ({ price: price.toFixed(2) }))],
    ["a field that only contains `version`", system([1, 999], (cents) => ({ cents, conversion: cents * 2 }))],
    ["null", system(["bob", null], (assignee) => ({ assignee }))],
    ["a stock", system([-1, -1], (left) => ({ left }), { isSum: true })],
    ["a count", system([1, 1], (value) => ({ value }), { isSum: true })],
  ])("is a race if the last one contradicts the data: %s", async (_, options) => {
    expect((await raceOf(options)).differences).toMatchObject([{ contradicts: "db.row.value" }]);
  });

  it.each([
    [
      "a key of two fields",
      [
        { shop: 1, sku: "a", cents: 10 },
        { shop: 1, sku: "b", cents: 20 },
      ],
      '[shop 1, sku "a"]',
    ],
    ["a new row with a generated id", [{ id: "first", sku: "b", cents: 20 }], '[sku "a"]'],
  ])("is a race if the last one contradicts a row with %s", async (_, rows, key) => {
    const prices = {
      rows,
      upsert(id, cents) {
        if (!this.rows.some(({ sku }) => sku === "a")) this.rows.push({ id, sku: "a" });
        this.rows.find(({ sku }) => sku === "a").cents = cents;
      },
    };
    const change =
      (cents) =>
      ({ db, prices }) =>
        prices.upsert(randomUUID(), cents).then(() => db.add("push", { cents, at: Date.now() }));
    const options = {
      stores: { db, prices },
      operations: { a: change(50), b: change(70) },
      case: ["a", "b"],
      delays: 2,
    };
    expect((await raceOf(options)).differences).toMatchObject([{ contradicts: `prices.rows${key}.cents` }]);
  });

  it.each([
    ["an audit log", system([1, 999], (_, who) => ({ who }))],
    ["amounts", system([-10, 10], (_, who) => ({ amount: who === "a" ? -10 : 10 }), { isSum: true })],
    [
      "a flag that equals the value by chance",
      system([-5, -5], (left) => ({ isFirst: Number(left > 0) }), { isSum: true }),
    ],
    ["events with a version", system([-1, -1], (left) => ({ left, version: 10 - left }), { isSum: true })],
    ["numbered invoices", system([1, 1], (number) => ({ number }), { isSum: true })],
  ])("does not matter for %s", async (_, options) => {
    expect(await raceOf(options)).toBeUndefined();
  });
});

describe("an entry that a race removes", () => {
  /** `clear` can delete the value that `write` has just stored, which no serial order does. */
  const system = (key, nextOf, first: unknown = 5) => ({
    stores: { cache: new Map([[key, first]]), db: new Map([["stock", 5]]) },
    operations: {
      clear: async ({ cache }) =>
        void (JSON.stringify(await cache.get(key)) === JSON.stringify(first) && (await cache.delete(key))),
      write: async (world) => void (await world.cache.set(key, await nextOf(await world.cache.get(key), world))),
    },
    case: ["clear", "write"],
  });
  const restock = async (_, { db }) => (await db.set("stock", (await db.get("stock")) + 1)) && db.get("stock");

  it.each([
    ["a number", system("views", (old = 0) => old + 1), false],
    [
      "a field of JSON",
      system("cache:stats", (old = '{"n":0}') => JSON.stringify({ n: JSON.parse(old).n - 1 }), '{"n":5}'),
      false,
    ],
    ["a price", system("price", () => 40), true],
    ["a copy of a number that grows", system("stock", restock), true],
    ["a page with a time", system("page", () => ({ price: 40, at: Date.now() })), true],
  ])("is taken for a copy unless it counts: %s", async (_, options, isCopy) => {
    expect((await raceOf(options)) === undefined).toBe(isCopy);
  });

  it("passes without an assumption with the line that the verdict prints", { tags: "slow" }, async () => {
    const options = system("price", () => 40);
    expect((await outcomeOf(options)).remarks).toMatchObject([
      { severity: "warning", accept: 'caches: ["cache.price"],' },
    ]);
    expect(await outcomeOf({ ...options, caches: ["cache.price"] })).toMatchObject({
      verdict: "holds",
      assumptions: [],
    });
    const { counterexample } = await outcomeOf({ ...options, caches: [] });
    expect(counterexample.violation.message).toContain('add caches: ["cache.price"]');
  });

  it.each([
    [["cache"], true],
    [["cache.lock:*"], true],
    [["cache.lock"], false],
    [["db"], false],
  ])("may be absent under %j: %s", { tags: "slow" }, async (caches, isAllowed) => {
    expect((await raceOf({ ...system("lock:1", (old = 0) => old + 1), caches })) === undefined).toBe(isAllowed);
  });

  it.each([
    [["kv.price"], "in `caches`: unknown store `kv`"],
    ["cache", "expected a list of paths"],
  ])("is not declared by %j", async (caches, message) => {
    await expect(outcomeOf({ ...system("price", () => 40), caches })).rejects.toThrow(message);
  });
});

describe("a time", () => {
  const system = (nextOf) => ({
    stores: { db: new Map() },
    operations: {
      async reserve({ db }) {
        await db.set("next", nextOf(await db.get("next")));
        // A pool leaves such a timer behind.
        setTimeout(() => {}, 10_000);
      },
    },
  });

  it.each([
    ["a number", (last = Date.now()) => last + 1000],
    ["a date", (last = new Date()) => new Date(Number(last) + 250)],
  ])("that loses a short update is a race: %s", async (_, nextOf) => {
    expect((await raceOf(system(nextOf))).differences).toMatchObject([{ path: "db.next" }]);
  });

  it.each([
    ["the clock", () => Date.now()],
    ["whole seconds", () => Math.ceil(Date.now() / 1000)],
    ["jitter", () => new Date(Date.now() + Math.random() * 1500)],
  ])("may differ by %s", { tags: "slow" }, async (_, nextOf) => {
    expect(await raceOf(system(nextOf))).toBeUndefined();
  });
});
