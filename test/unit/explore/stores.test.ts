/** The kinds of stores that `explore` supports, and those that it refuses instead of merging their states. */
// @module-tag node
import { randomUUID } from "node:crypto";
import { expect, it } from "vitest";
import { endsOf, outcomeOf, sleep } from "./outcomes.ts";

const increment = async ({ counter }) => counter.set((await counter.get()) + 1);
const racing = (counter: unknown) => ({ stores: { counter }, nodes: { a: increment, b: increment } });

class Plain {
  value = 0;
  get() {
    return this.value;
  }
  set(value: number) {
    this.value = value;
  }
}

class Private {
  #value = 0;
  get() {
    return this.#value;
  }
  set(value: number) {
    this.#value = value;
  }
}

class Async extends Plain {
  async set(value: number) {
    await Promise.resolve();
    this.value = value;
  }
}

class Arrows {
  value = 0;
  get = () => this.value;
  set = (value: number) => {
    this.value = value;
  };
}

function closure() {
  let value = 0;
  return {
    get: () => value,
    set(next: number) {
      value = next;
    },
  };
}

const values = new WeakMap<object, number>();
class Weak {
  constructor() {
    values.set(this, 0);
  }
  get() {
    return values.get(this);
  }
  set(value: number) {
    values.set(this, value);
  }
}

const named = { value: 0, get: () => named.value, set: Plain.prototype.set };

it.each([
  ["an instance", new Plain()],
  ["async methods", new Async()],
  ["#private fields, from a function", () => new Private()],
  ["arrow functions, from a function", () => new Arrows()],
  ["a closure, from a function", closure],
  ["a WeakMap, from a function", () => new Weak()],
])("finds the lost update in %s, in the same number of states", async (_name, counter) => {
  const ends = new Set();
  const { statistics } = await outcomeOf({
    ...racing(counter),
    atEnd: async ({ counter }) => void ends.add(await counter.get()),
  });
  expect(ends).toEqual(new Set([1, 2]));
  expect(statistics.states).toBe((await outcomeOf(racing(new Plain()))).statistics.states);
});

it("keeps the histories of a store apart if its state cannot be read", async () => {
  function* count() {
    for (let next = 1; ; next++) yield next;
  }
  const ids = () => {
    const numbers = count();
    return { next: () => numbers.next().value };
  };
  const take = ({ ids }) => ids.next();
  expect(await endsOf({ stores: { ids }, nodes: { a: take, b: take } }, ({ a, b }) => [a, b])).toEqual([
    "[1,2]",
    "[2,1]",
  ]);
});

const shared = closure();
it.each([
  ["#private fields", new Private(), "`counter: () => new Private()`"],
  ["arrow functions", new Arrows(), "the function `counter.get` is bound to one object"],
  ["a closure", closure(), "`value` has changed"],
  ["a WeakMap", new Weak(), "Give a function that creates the store"],
  ["a reference to itself by name", named, "refer to it as `named`"],
  ["state that all instances share", () => ({ ...shared }), "share `value`"],
  ["one object for all instances", () => shared, "returns the same object each time"],
  ["a missing method", { get: () => 0 }, "a node calls `counter.set`, but the store has no such method"],
  ["a timer", { get: () => sleep(5) }, "`counter.get` sets a timer"],
  ["a method that blocks", { get: () => new Promise(() => {}) }, "`counter.get` waits for something"],
  ["a result that is not data", { get: () => () => 0 }, "`counter.get` must return data"],
])("refuses a store with %s", async (_name, counter, message) => {
  expect(await outcomeOf(racing(counter))).toMatchObject({
    verdict: "error",
    message: expect.stringContaining(message),
  });
});

it("blames a store for a change in its closure only if it has been called", async () => {
  const verdictWith = async (a: unknown) => {
    let ends = 0;
    const stores = { counter: { get: () => Math.min(ends, 0) }, other: new Plain() };
    return (await outcomeOf({ stores, nodes: { a }, atEnd: ({ other }) => ++ends > other.value })).verdict;
  };
  expect(await verdictWith(({ counter }) => counter.get())).toBe("error");
  expect(await verdictWith(({ other }) => other.get())).toBe("holds");
});

it("copies Maps, Sets, Dates, bytes, cycles and aliases", async () => {
  const list: number[] = [];
  const store = {
    list,
    byName: new Map([["list", list]]),
    members: new Set<number>(),
    when: new Date(5),
    bytes: Buffer.from([1]),
    self: undefined as unknown,
    add(n: number) {
      this.list.push(n);
      this.members.add(n);
      this.when.setTime(this.when.getTime() * n);
      this.bytes[0] += n;
    },
  };
  store.self = store;
  const nodes = { a: ({ store }) => store.add(2), b: ({ store }) => store.add(3) };
  const project = ({ store: { self } }) => [self.byName.get("list"), [...self.members], +self.when, self.bytes[0]];
  expect(await endsOf({ stores: { store }, nodes }, project)).toEqual(["[[2,3],[2,3],30,6]", "[[3,2],[3,2],30,6]"]);
  expect([list, store.bytes[0]]).toEqual([[], 1]);
});

it("returns an iterator as an array, and passes on what a method throws", async () => {
  const strict = {
    refuse() {
      throw Object.assign(new RangeError("no"), { code: "E_NO" });
    },
  };
  const app = async ({ db, strict }) => [
    await db.set("k", 1),
    await db.keys(),
    await strict.refuse().catch((error) => error instanceof RangeError && error.code),
  ];
  expect(await endsOf({ stores: { db: new Map(), strict }, nodes: { app } }, ({ app }) => app)).toEqual([
    '[null,["k"],"E_NO"]',
  ]);
});

it("gives new random values to each call of a store that does not change", async () => {
  const app = async ({ ids }) => new Set([await ids.next(), await ids.next()]).size;
  expect(await endsOf({ stores: { ids: { next: () => randomUUID() } }, nodes: { app } }, ({ app }) => app)).toEqual([
    "2",
  ]);
});

it("lets a check change only its own copy", async () => {
  const always = ({ counter }) => {
    counter.set(7);
  };
  expect(await endsOf({ ...racing(new Plain()), always }, ({ counter }) => counter.value)).toEqual(["1", "2"]);
});

it("refuses stores that share an object, unless it is frozen", async () => {
  const options = (settings: object) => {
    const store = () => Object.assign(new Plain(), { settings });
    return { stores: { counter: store(), other: store() }, nodes: { increment } };
  };
  expect((await outcomeOf(options({}))).message).toContain(
    "`counter.settings` and `other.settings` are the same object",
  );
  expect((await outcomeOf(options(Object.freeze({})))).verdict).toBe("holds");
});

it("lets the store `http` answer with a Response", async () => {
  const http = { fetch: (url: string) => Response.json({ url }, { status: 201 }) };
  const app = async () => {
    const response = await fetch("https://shop.invalid/");
    return [response.status, await response.json()];
  };
  expect(await endsOf({ stores: { http }, nodes: { app } }, ({ app }) => app)).toEqual([
    '[201,{"url":"https://shop.invalid/"}]',
  ]);
});
