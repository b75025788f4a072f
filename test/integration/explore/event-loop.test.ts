/** Time, the phases of the event loop, and the thread pool. `real-node.suite.ts` compares the phases with Node's. */
// @module-tag node
import { AsyncLocalStorage } from "node:async_hooks";
import nodeCrypto from "node:crypto";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { setImmediate as nextTurn, setTimeout as wait } from "node:timers/promises";
import { promisify } from "node:util";
import zlib from "node:zlib";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, Log, outcomeOf, sleep } from "../../unit/explore/outcomes.ts";

const stores = { log: new Log() };
const resultsOf = async (app: unknown, options = {}) =>
  (await endsOf({ stores, nodes: { app }, ...options }, ({ app }) => app)).map((end) => JSON.parse(end));

describe("one slow call", () => {
  const faults = { late: 1 };
  async function withHeartbeat(work: Promise<unknown>) {
    const heartbeat = setInterval(() => {}, 10);
    return work.finally(() => clearInterval(heartbeat));
  }

  it("outlasts any number of timers before a timeout", async () => {
    const app = ({ log }) => withHeartbeat(Promise.race([log.add(1), wait(700, "timeout")]));
    expect(await resultsOf(app, { faults })).toEqual(["timeout", 1]);
  });

  it("outlasts a deadline in a store", { tags: "slow" }, async () => {
    const lease = () => ({
      until: Date.now() + 3600,
      isValid() {
        return Date.now() < this.until;
      },
    });
    const nodes = { app: ({ lease }) => withHeartbeat(lease.isValid()) };
    await counterexampleOf({ stores: { lease }, nodes, faults, always: ({ app }) => app !== false });
  });

  it("outlasts a deadline that the code computes", async () => {
    const app = ({ log }) => withHeartbeat(log.add(1)).then(() => performance.now() < 700);
    const failing = { stores, nodes: { app }, faults, always: ({ app }) => app !== false };
    await counterexampleOf({ ...failing, replay: (await counterexampleOf(failing)).replay });
  });

  it("does not make a later call slow", async () => {
    const app = async ({ log }) => {
      const isLate = () => Promise.race([log.add(1).then(() => false), wait(100, true)]);
      return [await isLate(), await isLate()].filter(Boolean).length;
    };
    expect(await resultsOf(app, { faults })).toEqual([0, 1]);
  });

  it("ends beside an endless timer, and the result says when", { tags: "slow" }, async () => {
    const options = { stores, nodes: { app: ({ log }) => withHeartbeat(log.add(1)) }, faults };
    expect((await explore(options)).assumptions).toEqual([expect.stringContaining("a slow call ends within 500 ms")]);
    expect((await explore({ ...options, until: 600 })).assumptions).toEqual([]);
  });

  it("outlasts many timers in random runs too", async () => {
    const nodes = { app: ({ log }) => withHeartbeat(Promise.race([log.add(1), wait(100, "timeout")])) };
    await counterexampleOf({ stores, nodes, faults, seeds: 300, always: ({ app }) => app !== "timeout" });
  });
});

it.each([
  ["a timeout of 0", () => sleep(0)],
  ["an immediate", () => nextTurn()],
])("a loop on %s lets a call complete and a timer fire", { tags: "slow" }, async (_, turn) => {
  async function app({ log }) {
    let isDone = false;
    log
      .add(1)
      .then(() => sleep(2))
      .then(() => {
        isDone = true;
      });
    while (!isDone) await turn();
    return isDone;
  }
  expect(await resultsOf(app)).toEqual([true]);
});

describe("a service's immediate", () => {
  function server() {
    let isFlushed = true;
    return {
      write() {
        const before = isFlushed;
        isFlushed = false;
        setImmediate(() => {
          isFlushed = true;
        });
        return before;
      },
    };
  }
  const answersOf = (app: unknown) => resultsOf(app, { nodes: { server, app } });

  it("runs before a request that follows its answer", async () => {
    expect(await answersOf(({ server }) => server.write().then(() => server.write()))).toEqual([true]);
  });

  it("may run after a request that was already on its way", async () => {
    expect(await answersOf(({ server }) => Promise.all([server.write(), server.write()]))).toContainEqual([
      true,
      false,
    ]);
  });
});

it("an unref'ed timer does not keep its node alive, whatever other nodes do", async () => {
  const nodes = { app: () => wait(10, 1, { ref: false }), other: () => sleep(100) };
  expect((await counterexampleOf({ nodes })).violation).toMatchObject({
    kind: "deadlock",
    message: expect.stringContaining("unref"),
  });
});

it("`AsyncLocalStorage.enterWith` stays in its node", async () => {
  const context = new AsyncLocalStorage();
  async function app({ log }, name) {
    const before = context.getStore() ?? "none";
    context.enterWith(name);
    await log.add(1);
    await sleep(1);
    return `${before} ${context.getStore()}`;
  }
  expect(await resultsOf(app, { nodes: { other: app, app } })).toEqual(["none app"]);
});

describe("the clock", () => {
  it("starts at `now`, also for `Intl` and `Temporal`", async () => {
    const years = new Intl.DateTimeFormat("en", { year: "numeric", timeZone: "UTC" });
    const app = () =>
      wait(1000).then(() => [
        years.format(),
        years.formatToParts()[0].value,
        globalThis.Temporal?.Now.plainDateISO("UTC").year ?? new Date().getUTCFullYear(),
      ]);
    expect(await resultsOf(app, { now: "1999-12-31T23:59:59Z" })).toEqual([["2000", "2000", 2000]]);
  });

  it.each([
    ["milliseconds", (time) => time, Number],
    ["seconds", (time) => Math.floor(time / 1000), (seconds) => seconds * 1000],
    ["a Date", (time) => new Date(time), Number],
    ["JSON", (time) => JSON.stringify([new Date(time)]), (json) => Date.parse(JSON.parse(json)[0])],
  ])(
    "starts at the real time if a store holds one as %s, and a failure replays later",
    { tags: "slow" },
    async (_, write, read) => {
      vi.useFakeTimers({ now: Date.UTC(2025, 5, 1), toFake: ["Date"] });
      onTestFinished(() => vi.useRealTimers());
      const options = () => ({
        stores: { db: new Map([["expires", write(Date.now() + 60_000)]]) },
        nodes: { app: async ({ db }) => read(await db.get("expires")) - Date.now() },
        atEnd: ({ app }) => app !== 60_000,
      });
      const { warnings, counterexample } = await outcomeOf(options());
      expect(warnings).toEqual([
        expect.stringContaining("starts at the real time, 2025-06-01T00:00:00.000Z, because `db`"),
      ]);
      expect(counterexample.replay.now).toBe(Date.now());
      vi.setSystemTime(Date.UTC(2025, 6, 1));
      await counterexampleOf({ ...options(), replay: counterexample.replay });
    },
  );
});

describe("the thread pool", () => {
  const bytes = Buffer.from("text");
  const { subtle } = crypto;
  const gzip = promisify(zlib.gzip);

  it.each([
    ["a digest", async () => Buffer.from(await subtle.digest("SHA-256", bytes)).toString("hex")],
    ["an unknown algorithm", () => subtle.digest("SHA-0", bytes).catch(({ name }) => name)],
    ["scrypt", async () => (await promisify(nodeCrypto.scrypt)("a", "b", 8, { N: 2 })).toString("hex")],
    ["gzip", async () => String(await promisify(zlib.gunzip)(await gzip("x".repeat(40_000)))).length],
    [
      "brotli as a stream",
      () => text(Readable.from([zlib.brotliCompressSync(bytes)]).pipe(zlib.createBrotliDecompress())),
    ],
    ["damaged data", () => promisify(zlib.gunzip)(bytes).catch(({ code }) => code)],
  ])("gives Node's result for %s", { tags: "slow" }, async (_, app) => {
    expect(await resultsOf(app)).toEqual([await app()]);
  });

  it("gives each node its own keys, and the same signatures in a replay", async () => {
    const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
    async function app() {
      const { privateKey, publicKey } = await subtle.generateKey(algorithm, false, ["sign", "verify"]);
      const signature = await subtle.sign(algorithm, privateKey, bytes);
      return [await subtle.verify(algorithm, publicKey, signature, bytes), Buffer.from(signature).toString("hex")];
    }
    expect(await endsOf({ nodes: { a: app, b: app } }, ({ a, b }) => [a[0], a[1] === b[1]])).toEqual(["[true,false]"]);
  });

  it("finishes before or after a call", async () => {
    const app = ({ log }) => Promise.race([log.add(1), subtle.digest("SHA-1", bytes).then(() => 0)]);
    expect(await resultsOf(app)).toEqual([0, 1]);
  });
});

it("a Node without the internals that are needed gets a clear error", async () => {
  const { _tickCallback } = process;
  onTestFinished(() => Object.assign(process, { _tickCallback }));
  process._tickCallback = undefined;
  expect((await outcomeOf({ nodes: { app: () => sleep(1) } })).message).toContain("needs `process._tickCallback`");
});
