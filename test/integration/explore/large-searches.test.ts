/** Reductions, and the random runs of a search that cannot finish. `reductions.suite.ts` has generated programs. */
import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, outcomeOf } from "../../unit/explore/outcomes.ts";

describe("the order of a store's collections", () => {
  const add = ({ db }, name) => db.items.add(name);
  const options = { stores: { db: { items: new Set() } }, nodes: { a: add, b: add, c: add } };

  it("is ignored if nothing observes it", async () => {
    const endsWith = async (reduce?: boolean) =>
      (await explore({ ...options, reduce, atEnd: ({ db }) => db.items.size === 3 })).statistics.ends;
    expect([await endsWith(), await endsWith(false)]).toEqual([1, 6]);
  });

  it("counts if a caller gets a copy of the collection", async () => {
    const items = new Set();
    const nodes = { a: add, b: add, reader: async ({ db }) => [...(await db.index.get("all"))].join("") };
    const ends = await endsOf(
      { stores: { db: { items, index: new Map([["all", items]]) } }, nodes },
      ({ reader }) => reader,
    );
    expect(ends).toEqual(['""', '"a"', '"ab"', '"b"', '"ba"']);
  });

  const [keptValues, keptClone] = [Set.prototype.values, structuredClone];

  it.each([
    ["a kept method", (items) => Array.from(keptValues.call(items))],
    ["a kept structuredClone", (items) => [...keptClone(items)]],
    ["spreading", (items) => [...items]],
    ["a method of the prototype", (items) => Array.from(Set.prototype.values.call(items))],
    ["a copy", (items) => [...new Set(items)]],
    ["structuredClone", (items) => [...structuredClone({ items }).items]],
    ["inspect", (items) => inspect(items)],
  ])("counts if a condition or a method uses %s", async (_, read) => {
    expect(await endsOf(options, ({ db }) => read(db.items))).toHaveLength(6);
    const db = {
      items: new Set(),
      list() {
        return this.items.size === 3 && read(this.items);
      },
    };
    const nodes = { ...options.nodes, reader: ({ db }) => db.list() };
    expect(await endsOf({ stores: { db }, nodes }, ({ reader }) => reader)).toHaveLength(7);
  });
});

describe("the orders of a service's requests", () => {
  const client = ({ server }, name) => server.run(name);
  const system = (server: unknown) => ({ stores: { db: new Set() }, nodes: { server, a: client, b: client } });

  it("are merged if the requests are independent, and the result says so", async () => {
    const options = system(({ db }) => ({ run: (key) => db.has(key).then(() => db.add(key)) }));
    const [plain, merged] = [await explore(options), await explore({ ...options, reduce: true })];
    expect(merged.statistics.states).toBeLessThan(plain.statistics.states / 3);
    expect([plain.assumptions, merged.assumptions]).toEqual([
      [],
      [expect.stringContaining("independent requests in server")],
    ]);
  });

  it("tell the request that has changed the data from an equal one that follows", async () => {
    function server({ db }) {
      let isFirst = true;
      return {
        async run() {
          const wasFirst = isFirst;
          isFirst = false;
          await db.has(1);
          return wasFirst;
        },
      };
    }
    const app = ({ server }) => server.run();
    const options = {
      stores: { db: new Set() },
      nodes: { server, a: app, b: app },
      reduce: true,
      atEnd: ({ a, b }) => a !== b,
    };
    expect((await explore(options)).assumptions).toHaveLength(1);
  });

  it("are kept apart if only an arrow function holds the service", async () => {
    class Service {
      calls = 0;
      run = () => ++this.calls > 10;
    }
    async function app({ server }) {
      while (!(await server.run()));
    }
    const { assumptions } = await explore({
      nodes: { server: () => ({ run: new Service().run }), app },
      reduce: true,
      maxDepth: 50,
    });
    expect(assumptions).toEqual([]);
  });

  class Slot {
    set = (value) => {
      this.value = value;
    };
    get = () => this.value;
  }

  it.each([
    ["beside another instance", () => ({ ...new Slot(), other: new Slot() })],
    ["in the fields of another instance", () => Object.assign(new Slot(), new Slot())],
  ])("are kept apart if arrow functions hide their instance %s", async (_, create) => {
    const options = system(({ db }) => {
      const slot = create();
      return {
        async run(key) {
          await db.has(1);
          slot.set(key);
          await db.has(2);
          const seen = slot.get();
          await db.has(3);
          return seen;
        },
      };
    });
    await counterexampleOf({ ...options, reduce: true, atEnd: ({ a, b }) => a !== b });
  });

  it("are merged if the `this` of an arrow function is the service", { tags: "slow" }, async () => {
    class Service {
      constructor(readonly db) {}
      run = (key) => this.db.add(key);
    }
    const { assumptions } = await explore({ ...system(({ db }) => new Service(db)), reduce: true });
    expect(assumptions).toEqual([expect.stringContaining("independent requests")]);
  });

  it("are kept apart if two requests hold an object that no field leads to", async () => {
    const options = system(({ db }) => {
      let waiting: string[] | undefined;
      return {
        async run(key) {
          const pair = waiting ?? [];
          waiting = waiting ? undefined : pair;
          for (const step of [1, 2]) await db.has(key).then(() => pair.push(key + step));
          return pair.join();
        },
      };
    });
    const endsWith = (reduce: boolean) => endsOf({ ...options, reduce }, ({ a, b }) => [a, b]);
    expect(await endsWith(true)).toEqual(await endsWith(false));
  });
});

describe("`mergeIdle` with a periodic timer", () => {
  const polling = (tick: unknown) => ({
    stores: { db: new Set() },
    nodes: {
      app: ({ db }) => {
        const state = { ticks: 0 };
        setInterval(() => db.add(tick(state)), 1000);
      },
    },
    mergeIdle: true,
    always: ({ db }) => !db.has(true),
  });

  it("ends if the node's data repeats", async () => {
    expect((await explore(polling(() => false))).statistics.states).toBeLessThan(20);
  });

  it("keeps the time if the code reads the clock later on", async () => {
    const { steps } = await counterexampleOf(
      polling((state) => (state.ticks < 2 ? state.ticks++ : performance.now() === 6000)),
    );
    expect(steps.at(-1).time).toBe(6000);
  });
});

describe("a search that cannot finish", { tags: "slow" }, () => {
  async function worker({ db }, name) {
    for (let step = 0; step < 15; step++) await db.set(name, step);
    return db.get("d");
  }
  const options = { stores: { db: new Map() }, nodes: { a: worker, b: worker, c: worker, d: worker }, maxStates: 500 };

  it("finds a deep failure with random runs, which can be replayed", async () => {
    const failing = { ...options, always: ({ db }) => db.get("a") !== 14 || db.has("d") };
    const { isShortest, steps, replay } = await counterexampleOf(failing);
    expect([isShortest, steps.length]).toEqual([false, 30]);
    await counterexampleOf({ ...failing, replay });
  });

  it("stays inconclusive if they find none", async () => {
    const { cause, statistics } = await outcomeOf(options);
    expect([cause, statistics.priorityRuns > 10]).toEqual(["maxStates", true]);
  });
});
