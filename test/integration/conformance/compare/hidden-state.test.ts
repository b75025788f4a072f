/**
 * Tests state hidden in a module or closure. It is an error if a result depends on it, but caches and test counters are
 * allowed.
 */
// @module-tag essential
// @module-tag node
import { runInNewContext, runInThisContext } from "node:vm";
import { lockstep, type Process, program, rules } from "lockstep";
import { expect, it, onTestFinished, vi } from "vitest";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";
import { server } from "../../../unit/conformance/compare/lock.ts";

const lockModel = "test/unit/conformance/compare/lock.spec";

/**
 * A lock server that calls `isWrong` for every request, and grants the lock even though it is held if the result is
 * true.
 */
const serverThat = (isWrong: (client: string, node: string) => boolean): Process => ({
  ...server,
  step: (state, input, me) =>
    server.step(input.type === "Request" && isWrong(input.from, me.name) ? { holder: null } : state, input, me),
});

class Registry {
  readonly #names = new Set<string>();

  isNew(name: string): boolean {
    return this.#names.size < this.#names.add(name).size;
  }
}

class Ticket {
  #isUsed = false;

  use(): boolean {
    const wasUsed = this.#isUsed;
    this.#isUsed = true;
    return !wasUsed;
  }
}

const hidden: { readonly [what: string]: readonly [name: string, make: () => Process] } = {
  "a set that the first calls fill": [
    "met",
    () => {
      const met = new Set<string>();
      return serverThat((client) => met.size < met.add(client).size);
    },
  ],
  "an object deep inside another": [
    "tables.visits",
    () => {
      const tables = { visits: {} as Record<string, boolean> };
      return serverThat((client) => !tables.visits[client] && Reflect.set(tables.visits, client, true));
    },
  ],
  "a counter in a scope that has its own `Symbol`": [
    "count",
    () => {
      const make = new Function("var Symbol = globalThis.Symbol, count = 0; Symbol(); return () => ++count > 1e5;");
      return serverThat(make());
    },
  ],
  "a counter in a scope that has its own `globalThis`": [
    "count",
    () => serverThat(new Function("const globalThis = {}; let count = 0; return () => globalThis && ++count > 1e5;")()),
  ],
  "a counter behind a large library": [
    "count",
    () => {
      const filename = "/project/node_modules/large/index.js";
      const library = runInThisContext("Array.from({ length: 2000 }, (_, at) => () => at)", { filename });
      let count = 0;
      const ids = { of: { orders: { next: () => ++count } } };
      return serverThat(() => library[0]() + ids.of.orders.next() > 1e5);
    },
  ],
  "a list that is replaced": [
    "met",
    () => {
      let met: readonly string[] = [];
      return serverThat((client) => {
        const isNew = !met.includes(client);
        if (isNew) met = [...met, client];
        return isNew;
      });
    },
  ],
  "a flag that the first call sets": [
    "isWarm",
    () => {
      let isWarm = false;
      const warmUp = () => {
        isWarm = true;
        return true;
      };
      return serverThat(() => !isWarm && warmUp());
    },
  ],
  "a private field": [
    "registry.#names",
    () => {
      const registry = new Registry();
      return serverThat((client) => registry.isNew(client));
    },
  ],
  "a set in another realm, as in Jest": [
    "met",
    () => serverThat(runInNewContext("const met = new Set(); (client) => met.size < met.add(client).size")),
  ],
  "a counter in another realm": ["calls", () => serverThat(runInNewContext("let calls = 0; () => ++calls > 1e6"))],
  "a private flag": [
    "ticket.#isUsed",
    () => {
      const ticket = new Ticket();
      return serverThat(() => ticket.use());
    },
  ],
  "a weak set": [
    "met",
    () => {
      const [keys, met] = [{ c1: {}, c2: {} } as Record<string, object>, new WeakSet<object>()];
      return serverThat((client) => !met.has(keys[client]!) && met.add(keys[client]!) === met);
    },
  ],
  "a property of `this`": [
    "Server.step.met",
    () => ({
      ...server,
      step: Object.assign(
        function (this: Process, ...[state, input, me]: Parameters<Process["step"]>) {
          const { met } = this.step as unknown as { met: Set<string> };
          const isNew = input.type === "Request" && met.size < met.add(input.from).size;
          return server.step(isNew ? { holder: null } : state, input, me);
        },
        { met: new Set() },
      ),
    }),
  ],
  "a set behind `rules`": [
    "met",
    () => {
      const met = new Set<string>();
      const step = rules({
        Request({ state, keep, send }, { from }) {
          if (met.size === met.add(from).size && state.holder) return send({ type: "Refuse", to: from });
          keep({ holder: from });
          send({ type: "Grant", to: from });
        },
        Release: ({ keep }) => keep({ holder: null }),
      });
      return { ...server, step };
    },
  ],
  "a counter that matters only at large values": [
    "count",
    () => {
      let count = 0;
      return serverThat(() => ++count > 50_000_000);
    },
  ],
  "a counter that `recover` resets": [
    "handled",
    () => {
      let handled = 0;
      const recover: Process["recover"] = (disk, me) => {
        handled = 0;
        return server.recover(disk, me);
      };
      return { ...serverThat(() => ++handled > 50_000), recover };
    },
  ],
  "a counter that matters at round numbers": [
    "stats.count",
    () => {
      const stats = { count: 1 };
      return serverThat(() => stats.count++ % 1_000_000 === 0);
    },
  ],
  "a counter behind an alias of the global object": [
    "globalThis.requestCount",
    () => {
      const holder = globalThis;
      onTestFinished(() => void Reflect.deleteProperty(holder, "requestCount"));
      return serverThat(() => {
        holder.requestCount = (holder.requestCount ?? 0) + 1;
        return holder.requestCount > 1e6;
      });
    },
  ],
  "a set in a global that no text names": [
    "metClients",
    () => {
      globalThis.metClients = new Set();
      onTestFinished(() => void Reflect.deleteProperty(globalThis, "metClients"));
      const met = () => Function("return metClients")();
      return serverThat((client) => met().size < met().add(client).size);
    },
  ],
  "a set behind a proxy": [
    "box.met",
    () => {
      const box = new Proxy({ met: new Set() }, {});
      return serverThat((client) => box.met.size < box.met.add(client).size);
    },
  ],
  "a countdown": [
    "fuel",
    () => {
      let fuel = 3_000_000;
      return serverThat(() => --fuel < 0);
    },
  ],
};

it.each(Object.entries(hidden))("finds %s", async (_what, [name, make]) => {
  const report = await failureOf(lockModel, { Server: make() });
  expect(report).toContain("server is not deterministic");
  expect(report).toContain(`\`${name}\``);
});

it("reports the same error in a second search", async () => {
  const Server = hidden["a set that the first calls fill"]![1]();
  expect(await failureOf(lockModel, { Server })).toContain("not deterministic");
  expect(await failureOf(lockModel, { Server })).toContain("not deterministic");
});

it("finds a variable that one node writes and another reads", async () => {
  let parcel = 0;
  const Sender: Process = {
    recover: () => ({ posted: 0 }),
    step({ posted }, { type }) {
      if (type !== "post" || posted > 0) return undefined;
      parcel = 3;
      return { state: { posted: 1 }, send: { type: "Parcel", to: "receiver", weight: 3 } };
    },
  };
  const Receiver: Process = {
    recover: () => ({ weight: 0 }),
    step: (_state, { type }) => (type === "Parcel" ? { state: { weight: parcel } } : undefined),
  };
  expect(await failureOf("test/unit/conformance/compare/parcel.spec", { Sender, Receiver })).toContain(
    "it keeps `parcel` outside its state",
  );
});

const harmless: { readonly [what: string]: () => Process } = {
  "a memo table": () => {
    const lengths = new Map<string, number>();
    return serverThat((client) => (lengths.get(client) ?? lengths.set(client, client.length).get(client)) !== 2);
  },
  "a memo of the last argument": () => {
    let [lastDigit, lastSquare] = [0, 0];
    return serverThat((client) => {
      const digit = Number(client[1]);
      if (digit !== lastDigit) [lastDigit, lastSquare] = [digit, digit * digit];
      return lastSquare !== digit * digit;
    });
  },
  "interned names": () => {
    const [ids, names] = [new Map<string, number>(), [] as string[]];
    let next = 0;
    return serverThat((client) => {
      if (!ids.has(client)) names[ids.set(client, next++).get(client)!] = client;
      return names[ids.get(client)!] !== client;
    });
  },
  "marks with an epoch": () => {
    const marks: Record<string, number> = {};
    let epoch = 0;
    return serverThat((client) => {
      const isMarked = marks[client] === ++epoch;
      marks[client] = epoch;
      return isMarked;
    });
  },
  "a table that `recover` builds": () => {
    let table: { readonly isWrong: boolean };
    return {
      ...serverThat(() => table.isWrong),
      recover(disk, me) {
        table ??= { isWrong: false };
        return server.recover(disk, me);
      },
    };
  },
  "a memo table keyed by object ids": () => {
    const [ids, holders] = [new WeakMap<object, number>(), new Map<number, unknown>()];
    let next = 0;
    return {
      ...server,
      step(state, input, me) {
        if (!ids.has(state)) holders.set(ids.set(state, next++).get(state)!, state.holder);
        return server.step({ holder: holders.get(ids.get(state)!) }, input, me);
      },
    };
  },
  "a spy": () => ({ ...server, step: vi.fn(server.step) }),
};

it("does not inspect the mocks of other tests through a spy", { tags: "slow" }, async () => {
  for (let count = 0; count < 100; count++) vi.fn(() => count);
  expect(await lockstep(lockModel, { Server: harmless["a spy"]() })).not.toHaveProperty("warnings");
});

it.each(Object.entries(harmless))("accepts %s", { tags: "slow" }, async (_what, make) => {
  expect(await lockstep(lockModel, { Server: make() })).toEqual(await lockstep(lockModel, { Server: server }));
});

it("leaves a test's counter and log as the search left them", { tags: "slow" }, async () => {
  let calls = 0;
  const log: string[] = [];
  await lockstep(lockModel, { Server: serverThat((client) => log.push(client) < 0 || ++calls < 0) });
  expect(calls).toBeGreaterThan(0);
  expect(calls).toBe(log.length);
});

it("accepts code that limits its calls, also if it remembers having reached the limit", { tags: "slow" }, async () => {
  const usage = { calls: 0, limit: 1e6 };
  let isSpent = false;
  const Server = serverThat(() => {
    isSpent ||= ++usage.calls > usage.limit;
    if (isSpent) throw new Error("too many calls");
    return false;
  });
  expect(await failureOf(lockModel, { Server })).toBe("nothing was found");
  expect(isSpent).toBe(false);
  expect(usage.calls).toBeLessThan(usage.limit);
});

it("restores an object that the code has created during the search", { tags: "slow" }, async () => {
  let calls = 0;
  let ids: Set<number> | undefined;
  const Server = serverThat(() => {
    ids ??= new Set();
    return ids.size === ids.add(++calls).size;
  });
  await lockstep(lockModel, { Server });
  expect(ids!.size).toBe(calls);
});

it("restores what a large counter has changed, even if that is an error", { tags: "slow" }, async () => {
  let calls = 0;
  const alarms: number[] = [];
  const Server = serverThat(() => ++calls > 1e6 && alarms.push(calls) > 0);
  expect(await failureOf(lockModel, { Server })).toContain("not deterministic");
  expect(alarms).toEqual([]);
});

it("finds a set in a child program by restarting the program", { tags: "slow" }, async () => {
  const script = `
    const met = new Set();
    require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
      const { disk, state, input } = JSON.parse(line);
      const write = (answer) => console.log(JSON.stringify(answer));
      if (!input) return write({ holder: disk.holder ?? null });
      if (input.type === "Release") return write({ state: { holder: null }, store: { holder: null } });
      if (input.type !== "Request") return write(null);
      if (met.size === met.add(input.from).size && state.holder) return write({ send: { type: "Refuse", to: input.from } });
      const won = { holder: input.from };
      write({ state: won, store: won, send: { type: "Grant", to: input.from } });
    });`;
  const Server = program(`"${process.execPath}" -e '${script.replaceAll("\n", " ")}'`);
  expect(await failureOf(lockModel, { Server })).toContain("server is not deterministic");
});
