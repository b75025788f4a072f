/** Handles and conditions: what they support, and the mistakes that they report. */
// @module-tag node
import { describe, expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";

const stores = { db: { orders: new Log(), cache: new Map(), limit: 3 } };
const server = () => ({ isLeader: false, users: { find: (id) => id } });

it("handles have the namespaces of stores and services", async () => {
  const app = async ({ db, server }) => [
    await db.orders.add("o1"),
    await db.cache.set("k", 1),
    await server.users.find(7),
  ];
  expect(await endsOf({ stores, nodes: { server, app } }, ({ app, db }) => [app, db.orders.entries])).toEqual([
    '[[1,null,7],["o1"]]',
  ]);
});

it.each([
  [/reads `sever` at .*Did you mean `server`/, (world) => world.sever.users.find()],
  [/reads `payments` at .*The stores and nodes are db, server, app/, ({ payments }) => payments.charge()],
  [/reads `db.limit` at .*cannot read its fields/, ({ db }) => db.limit > 1],
  [/reads `db.cache.size`/, ({ db }) => db.cache.size],
  [/reads `db.order` .*Did you mean `orders`/, ({ db }) => Boolean(db.order)],
  [/calls `db.orders.find`, but the store has no such method/, ({ db }) => db.orders.find()],
  [/reads `server.isLeader`/, ({ server }) => Boolean(server.isLeader)],
])("a node that catches its errors is told that it %s", async (message, work) => {
  const app = (world) =>
    sleep(1)
      .then(() => work(world))
      .catch(() => {});
  expect((await outcomeOf({ stores, nodes: { server, app } })).message).toMatch(message);
});

it("a condition may not read an unknown name, unless it has a default", async () => {
  const nodes = { app: ({ db, tracer }) => tracer?.start() ?? db.orders.add(1) };
  expect((await outcomeOf({ stores, nodes, always: ({ app, third }) => !(app && third) })).message).toContain(
    "`always` reads `third`",
  );
  await explore({ stores, nodes, always: ({ app, spare = 0 }) => !(app && spare) });
});

it("a field or a default elsewhere in the file does not excuse an unknown name", async () => {
  class Bank {
    charges = 0;
    charge({ charges = 1 }) {
      this.charges += charges;
    }
  }
  const { message } = await outcomeOf({
    stores: { bank: new Bank() },
    nodes: { app: ({ bank }) => bank.charge({ charges: 2 }) },
    atEnd: ({ app, charges }) => !app && !(charges > 1),
  });
  expect(message).toContain("`atEnd` reads `charges`");
});

describe("a condition that returns", () => {
  const options = { stores, nodes: { app: ({ db }) => db.orders.add(true) } };

  it.each([
    ["0", ({ db }) => db.orders.entries.length],
    ['""', ({ db }) => db.orders.entries.join()],
    ["1", ({ db }) => db.orders.entries.length + 1],
    ["[]", ({ db }) => db.orders.entries.filter((isPaid) => !isPaid)],
    ["null", ({ app }) => app ?? null],
    ["undefined", ({ db }) => db.orders.entries[0]],
  ])("%s fails", async (value, always) => {
    const { violation, steps, replay } = await counterexampleOf({ ...options, always });
    expect([violation.message, steps]).toEqual([expect.stringContaining(`always returned ${value}`), []]);
    await counterexampleOf({ ...options, always, replay });
  });

  it("`undefined` at one end fails again in a replay, which sees no other end", async () => {
    const nodes = { app: ({ db }) => db.orders.add(true).catch(() => {}) };
    const failing = { stores, nodes, faults: { fail: 1 }, atEnd: ({ db }) => db.orders.entries[0] };
    const { replay, violation } = await counterexampleOf(failing);
    expect((await counterexampleOf({ ...failing, replay })).violation).toEqual(violation);
  });

  it("`false` on one path and nothing on the others fails", async () => {
    function always({ db }) {
      if (db.orders.entries.length > 1) return false;
    }
    expect((await counterexampleOf({ ...options, always })).violation.message).toContain("always returned undefined");
  });

  it("nothing in every state passes", async () => {
    expect((await explore({ ...options, always: ({ db }) => void expect(db.limit).toBe(3) })).warnings).toEqual([]);
  });
});

describe("a function passed to a store", () => {
  class Account {
    balance = 0;
    listeners = [];
    transaction(work) {
      return work(this);
    }
    subscribe(listener) {
      this.listeners.push(listener);
    }
    notify() {
      for (const listener of this.listeners) listener();
    }
  }

  it.each([new Account(), () => new Account()])(
    "runs atomically, with the variables of its node (%#)",
    async (account) => {
      async function app({ account }) {
        let seen = "failed";
        await account
          .transaction(async (own) => {
            seen = await own.balance;
            own.balance = seen + 1;
          })
          .catch(() => {});
        return seen;
      }
      const ends = await endsOf(
        { stores: { account }, nodes: { a: app, b: app }, faults: { fail: 1 } },
        ({ a, b, account }) => `${a} ${b} ${account.balance}`,
      );
      expect(ends).toEqual(['"0 1 2"', '"0 failed 1"', '"1 0 2"', '"failed 0 1"']);
    },
  );

  it.each([
    ["waits for a call or a timer", ({ account }) => account.transaction(() => sleep(1))],
    ["cannot keep a node's function", ({ account }) => account.subscribe(() => {}).then(() => account.notify())],
  ])("is refused with the words: %s", async (message, app) => {
    expect((await outcomeOf({ stores: { account: () => new Account() }, nodes: { app } })).message).toContain(message);
  });
});

it("a run that does not end shows its repeating steps", async () => {
  async function app({ db }) {
    await db.orders.add(1);
    while (!(await db.cache.has("k"))) await sleep(10);
  }
  const { result: outcome, message } = await explore({ stores, nodes: { app }, maxDepth: 100 }).catch((error) => error);
  expect(outcome.repeating.steps.map(({ event }) => event.kind)).toEqual(["arrive", "answer", "time", "timer"]);
  expect(message).toMatch(/4 +db +runs cache\.has\("k"\)/);
});
