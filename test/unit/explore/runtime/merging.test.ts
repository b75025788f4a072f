/** Merging of idle states and of the orders of requests, compared with the exact table. */
// @module-tag node
import { connect } from "node:net";
import { Mutex } from "async-mutex";
import { describe, expect, it } from "vitest";
import { decode } from "../../../../src/explore/runtime/index.ts";
import { answer, request, start, withTable } from "./drive.ts";

/** Makes every sequence of `depth` requests, each after the last has ended. Returns the replies, and the idle states. */
const repliesOf = (main, methods, depth, mergeIdle) =>
  withTable(
    main,
    async ({ runtime, table }) => {
      const replies = [];
      const idle = new Set();
      const take = (state, input) => table.computeSync(state, table.inputId(input), 0);
      function visit(state, path) {
        idle.add(state);
        for (const method of path.length < depth ? methods : []) {
          let step = take(state, request(method));
          while (table.state(step.state).calls.length > 0) step = take(step.state, answer(0));
          replies.push([...path, method, step.effects.find(({ kind }) => kind === "reply").value].join(" "));
          visit(step.state, [...path, method]);
        }
      }
      await runtime.turn(() => visit(take(table.initial(0), start).state, []));
      return { replies, states: idle.size };
    },
    { mergeIdle },
  );

class PrivateCounter {
  #count = 0;
  add() {
    if (++this.#count === 8) throw new Error("found");
  }
}

/** How compilers write a private field for older targets. */
const counts = new WeakMap();
class CompiledCounter {
  constructor() {
    counts.set(this, 0);
  }
  add() {
    return counts.set(this, (counts.get(this) + 1) % 5).get(this) === 0;
  }
}

class Lock {
  #mutex = new Mutex();
  #holders = new Set();
  constructor(db) {
    this.db = db;
  }
  acquire() {
    return this.#mutex.runExclusive(async () => {
      if (this.#holders.size > 0) return false;
      await this.db.set("holder");
      return this.#holders.add("client").size > 0;
    });
  }
  release() {
    return this.#holders.delete("client");
  }
}

class ArrowCounter {
  count = 0;
  add = () => ++this.count === 8;
}

function closure() {
  let count = 0;
  return {
    add() {
      count = (count + 1) % 6;
      return count === 0;
    },
  };
}

function generator() {
  const numbers = (function* () {
    for (let count = 0; ; count++) yield count === 7;
  })();
  return { add: () => numbers.next().value };
}

function suspended() {
  let wake = () => {};
  let isFull = false;
  void (async () => {
    for (let count = 0; count < 7; count++) await new Promise((resolve) => (wake = resolve));
    isFull = true;
  })();
  return { add: () => wake() ?? isFull };
}

describe("merged idle states give the replies of the exact table", () => {
  it.each([
    ["a #private counter", () => new PrivateCounter(), ["add"], 9, 10],
    ["a counter in a WeakMap", () => new CompiledCounter(), ["add"], 12, 5],
    ["a counter in a closure", closure, ["add"], 14, 6],
    ["a lock with a mutex", ({ db }) => new Lock(db), ["acquire", "release"], 5, 2],
    ["a generator, which is never merged", generator, ["add"], 9, 10],
    ["a suspended function, which is never merged", suspended, ["add"], 9, 10],
    [
      "the hidden `this` of an arrow function, which is never merged",
      () => ({ add: new ArrowCounter().add }),
      ["add"],
      9,
      10,
    ],
    ["random values, which never repeat", () => ({ add: () => Math.random() }), ["add"], 4, 5],
  ])("for %s", async (_, main, methods, depth, states) => {
    const exact = await repliesOf(main, methods, depth, false);
    expect(await repliesOf(main, methods, depth, true)).toEqual({ replies: exact.replies, states });
  });
});

describe("merging", () => {
  it("never applies to a node that awaits something", () => {
    const main = ({ db }) => ({ read: async () => [await db.get(), await db.get()] });
    return withTable(
      main,
      async ({ table, take }) => {
        const { state } = await take((await take(table.initial(0), start)).state, request("read"));
        expect((await take(state, answer(0, 1))).state).not.toBe((await take(state, answer(0, 2))).state);
      },
      { mergeIdle: true },
    );
  });

  it("is found wrong by a further history, for state that the inspector does not show", async () => {
    class Hidden {
      count = 0;
      methods() {
        return { add: () => ++this.count === 3 };
      }
    }
    await expect(
      repliesOf(() => ({ other: new Hidden(), ...new Hidden().methods() }), ["add"], 4, true),
    ).rejects.toThrow(
      /cannot be merged.*\n {2}after its start, it replies false\n {2}after its start; a call of add\(\); a call of add\(\), it replies true/,
    );
  });
});

it.each([
  ["kept apart", undefined],
  ["merged", () => new Map()],
])("a service can react to the end of a connection if the orders of requests are %s", (_, createLanes) => {
  const port = 1;
  const framer = { settings: "", lastMessages: {}, next: () => undefined };
  const routes = new Map([[port, { target: "db", store: {}, defaultPort: port, createFramer: () => framer }]]);
  function main() {
    const fired = [];
    const retry = () => [10, 20].map((delay) => setTimeout(() => fired.push(delay), delay));
    connect(port, "127.0.0.1").on("close", retry).resume();
    return { fired: () => fired };
  }
  return withTable(
    main,
    async ({ table, take }) => {
      let { state } = await take(table.initial(0), start);
      const [{ call, connection }] = table.state(state).calls;
      ({ state } = await take(state, answer(call)));
      ({ state } = await take(state, { kind: "disconnect", connection, isAbrupt: false }));
      for (const { timer } of table.state(state).timers) ({ state } = await take(state, { kind: "timer", timer }));
      const { effects } = await take(state, request("fired"));
      expect(decode(effects.find(({ kind }) => kind === "reply").value)).toEqual([10, 20]);
    },
    { routes, hasOutages: true, lanes: createLanes?.() },
  );
});
