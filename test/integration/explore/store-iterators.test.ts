/** An iterator that a store returns works in the caller as the original does, or its use is refused. */
import { deepStrictEqual } from "node:assert";
import { expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, sleep } from "../../unit/explore/outcomes.ts";

class Cursor {
  #at = 0;
  next() {
    return this.#at < 3 ? { value: ++this.#at, done: false } : { done: true };
  }
  close() {}
  [Symbol.iterator]() {
    return this;
  }
}

class Page {
  next = null;
  *[Symbol.iterator]() {
    yield 1;
  }
}

const sources = {
  array: () => [1, 2, 3].values(),
  map: () => new Map([["a", 1]]).entries(),
  set: () => new Set().keys(),
  string: () => "abc"[Symbol.iterator](),
  matches: () => "a1b2".matchAll(/\d/g),
  parameters: () => new URLSearchParams("a=1&b=2").keys(),
  cursor: () => new Cursor(),
  *generator() {
    yield 1;
    return "end";
  },
};

const odd = {
  *endless() {
    for (;;) yield 1;
  },
  *broken(count) {
    yield* Array(count);
    throw new Error("broken");
  },
  *clock() {
    yield Date.now();
  },
  async *stream() {},
  nested: () => ({ ids: [1].values() }),
  bare: () => ({ next: () => ({ done: true }) }),
  iterable: () => ({ size: 1, *[Symbol.iterator]() {} }),
  asyncIterable: () => ({ async *[Symbol.asyncIterator]() {} }),
  page: () => new Page(),
};

const stores = { db: { ...sources, ...odd } };
const resultOf = async (use) =>
  JSON.parse(String(await endsOf({ stores, nodes: { a: ({ db }) => use(db) } }, ({ a }) => a)));

it.each(Object.keys(sources))("the iterator `%s` gives what the original does", async (name) => {
  async function use(db) {
    const [one, other] = [await db[name](), await db[name]()];
    return JSON.stringify([one.next(), [...one], [1, 2, 3, 4].map(() => other.next())]);
  }
  expect(JSON.parse(await resultOf(use))).toEqual(JSON.parse(await use(sources)));
});

it.each([
  [[3, [1, 2, 3], [3, 2, 1]], (ids) => [ids.length, [...ids], ids.reverse()]],
  [true, (ids) => deepStrictEqual(ids, [1, 2, 3]) ?? true],
  [[2], (ids) => ids.drop(1).take(1).toArray()],
  [["1", "2", "3"], (ids) => ids.map(String).toArray()],
  [2, (ids) => ids.filter((id) => id > 1).next().value],
  [[7, true], (ids) => [ids.return(7).value, ids.next().done]],
])("is an array with the helpers of an iterator: %j", async (expected, use) => {
  expect(await resultOf((db) => db.array().then(use))).toEqual(expected);
});

it("runs a generator within the call", async () => {
  expect(await resultOf((db) => sleep(50).then(async () => (await db.clock())[0] - Date.now()))).toBe(0);
  expect(await resultOf((db) => db.broken(0).catch(String))).toBe("Error: broken");
});

it("keeps the fields of an iterable that is no iterator", async () => {
  expect(await resultOf((db) => db.page().then((page) => [page.next, ...page]))).toEqual([null, 1]);
  expect(await resultOf((db) => db.iterable().then(({ size }) => size))).toBe(1);
});

it.each([
  ["does not end", (db) => db.endless()],
  ["after some items", (db) => db.broken(1)],
  ["AsyncGenerator cannot be copied", (db) => db.stream()],
  ["(in .ids) cannot be copied", (db) => db.nested()],
  ["(in .next) cannot be copied", (db) => db.bare()],
  ["uses `close`", async (db) => (await db.cursor()).close()],
  ["uses `throw`", async (db) => (await db.generator()).throw(1)],
  ["passes a value", async (db) => (await db.generator()).next(1)],
  ["uses `Symbol.iterator`", async (db) => [...(await db.iterable())]],
  ["uses `Symbol.asyncIterator`", async (db) => (await db.asyncIterable())[Symbol.asyncIterator]()],
])("refuses although the code catches errors: %s", { tags: "slow" }, async (text, use) => {
  await expect(explore({ stores, nodes: { a: ({ db }) => use(db).catch(() => {}) } })).rejects.toThrow(text);
});

it("finds a race behind `next` in code that catches errors", async () => {
  async function take({ jobs }) {
    const { value } = (await jobs.keys()).next();
    await jobs.delete(value);
    return value;
  }
  const worker = (handles) => take(handles).catch(() => {});
  const nodes = { a: worker, b: worker };
  await counterexampleOf({ stores: { jobs: new Set([1]) }, nodes, atEnd: ({ a, b }) => !(a && b) });
});
