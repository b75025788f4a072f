/** What is virtual while a node runs, and what is refused. */
// @module-tag node
import assert from "node:assert";
import { AsyncLocalStorage } from "node:async_hooks";
import { execFileSync, spawn } from "node:child_process";
import crypto, { randomBytes, randomInt, randomUUID } from "node:crypto";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import fs from "node:fs";
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import net from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import timers from "node:timers";
import { setInterval as every, scheduler, setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { Worker } from "node:worker_threads";
import { gzipSync } from "node:zlib";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { decode, epoch } from "../../../../src/explore/runtime/index.ts";
import { answer, failure, line, resultOf, runToEnd, start, withTable } from "../../../unit/explore/runtime/drive.ts";

const file = "test/integration/explore/runtime/globals.test.ts";
const load = createRequire(import.meta.url);
const library = load("./captured.cjs");

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe.each(["real", "fake"])("with the test runner's timers %s", (kind) => {
  const run = (main, options?) => {
    if (kind === "fake") vi.useFakeTimers();
    return resultOf(main, options);
  };

  it("every clock shows the virtual time", async () => {
    async function main() {
      await sleep(1500);
      const dates = [Date.now(), Date.parse(new Date().toJSON()), Date.parse(Date()) + 500].map((time) => time - epoch);
      return [dates, performance.now(), process.hrtime(), process.hrtime.bigint(), process.uptime(), +new Date(5)];
    }
    expect(await run(main)).toEqual([[1500, 1500, 1500], 1500, [1, 5e8], 1_500_000_000n, 1.5, 5]);
  });

  it("the clocks that a library kept when it was loaded are virtual, and only in a node", async () => {
    const before = Date.now();
    delete load.cache[load.resolve("./captured.cjs")];
    const { clocks } = load("./captured.cjs");
    expect(await run(() => clocks())).toEqual([epoch, epoch, 0]);
    expect(Math.abs(clocks()[0] - before)).toBeLessThan(3_600_000);
  });

  it("every timer is virtual", { tags: "slow" }, async () => {
    async function main() {
      const times = [];
      for (const wait of [
        () => new Promise((resolve) => setTimeout(resolve, 1000)),
        () => new Promise((resolve) => timers.setTimeout(resolve, 1000)),
        () => new Promise((resolve) => setImmediate(resolve)),
        () => promisify(setTimeout)(1000),
        () => scheduler.wait(1000),
        () => once(AbortSignal.timeout(1000), "abort"),
        () => sleep(9000, 0, { signal: AbortSignal.timeout(1000) }).catch(({ name }) => times.push(name)),
        () => library.sleep(1000),
        () => new Promise((resolve) => library.later(resolve, 1000)),
        () => new Promise(library.soon),
      ]) {
        await wait();
        times.push(performance.now() / 1000);
      }
      for await (const _ of every(1000)) if (performance.now() === 10_000) break;
      return times;
    }
    expect(await run(main)).toEqual([1, 2, 2, 3, 4, 5, "AbortError", 6, 7, 8, 8]);
  });

  it("timers can be cleared, repeated and refreshed", { tags: "slow" }, async () => {
    async function main() {
      const fired = [];
      const note = (name) => fired.push(`${name} ${performance.now()}`);
      clearTimeout(setTimeout(note, 1, "cleared"));
      clearTimeout(+setTimeout(note, 1, "cleared by number"));
      clearImmediate(setImmediate(note, "cleared immediate"));
      library.cancel(setTimeout(note, 1, "cleared by the library"));
      clearTimeout(library.later(() => note("set by the library"), 1));
      const kept = library.later(() => note("cleared later"), 20);
      const interval = setInterval(note, 10, "interval");
      const refreshed = setTimeout(note, 20, "refreshed");
      await sleep(15);
      library.cancel(kept);
      refreshed.refresh();
      await sleep(10);
      clearInterval(interval);
      await sleep(100);
      return fired;
    }
    expect(await run(main)).toEqual(["interval 10", "interval 20", "refreshed 35"]);
  });
});

it("measures `performance.now` from the virtual start", async () => {
  expect(await resultOf(() => performance.timeOrigin + performance.now())).toBe(epoch);
});

describe("timers", () => {
  it("keep the context of AsyncLocalStorage", async () => {
    const storage = new AsyncLocalStorage();
    const read = (resolve) => setTimeout(() => resolve(storage.getStore()), 5);
    expect(await resultOf(() => storage.run("request", () => new Promise(read)))).toBe("request");
    storage.disable();
  });

  it.each([
    ["the global function", (run, delay) => setTimeout(run, delay)],
    ["a function that a library has kept", library.later],
  ])("from %s return themselves from their methods", async (_, later) => {
    function main() {
      const timer = later(() => {}, 5);
      return ["unref", "ref", "refresh", "close"].map((method) => [timer[method]() === timer, timer.hasRef()]);
    }
    expect(await resultOf(main)).toEqual([
      [true, false],
      [true, true],
      [true, true],
      [true, true],
    ]);
  });

  it("say whether they would keep a process alive", () =>
    withTable(
      () => void [setTimeout(() => {}, 5), setTimeout(() => {}, 5).unref(), AbortSignal.timeout(5)],
      async ({ table, take }) => {
        const { timers } = table.state((await take(table.initial(0), start)).state);
        expect(timers.map(({ hasRef }) => hasRef)).toEqual([true, false, false]);
      },
    ));
});

describe("random values", () => {
  const main = async () => [
    Math.random(),
    randomUUID(),
    globalThis.crypto.randomUUID(),
    randomInt(2 ** 40),
    randomBytes(8).toString("hex"),
    (await promisify(crypto.randomBytes)(8)).toString("hex"),
    crypto.pseudoRandomBytes(8).toString("hex"),
    (await promisify(crypto.prng)(8)).toString("hex"),
    crypto.rng(8).toString("hex"),
    crypto.randomFillSync(Buffer.alloc(8)).toString("hex"),
    String(globalThis.crypto.getRandomValues(new Uint32Array(2))),
    String(crypto.getRandomValues(new Uint32Array(2))),
    ...library.randoms(),
  ];

  it("are reproducible, and differ between nodes, incarnations and seeds", async () => {
    const first = await resultOf(main);
    expect(await resultOf(main)).toEqual(first);
    expect(first[1]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
    const all = [...first];
    for (const options of [{ name: "other" }, { incarnation: 1 }, { seed: 1 }])
      all.push(...(await resultOf(main, options)));
    expect(new Set(all).size).toBe(all.length);
  });

  it("can be chosen by the input", () =>
    withTable(
      () => [Math.random(), Math.random()],
      async ({ table, take }) => {
        const step = await take(table.initial(0), { ...start, random: [0, 0.5] });
        expect([step.draws, table.view(step.state).value]).toEqual([2, [0, 0.5]]);
      },
    ));
});

describe("fetch", () => {
  const targets = ["http"];

  it("calls the store named http", async () => {
    const site = { file, line: line(2) };
    async function main() {
      const response = await fetch("http://localhost/a", { method: "post", headers: { Key: "1" }, body: "text" });
      return [response.status, response.headers.get("etag"), await response.json()];
    }
    const reply = () => answer(0, { status: 201, headers: { etag: "2" }, body: { id: 7 } });
    const { result, effects } = await runToEnd(main, { targets, reply });
    expect(result).toEqual([201, "2", { id: 7 }]);
    expect(decode(effects[0].args)).toEqual([
      "http://localhost/a",
      { method: "POST", headers: { key: "1" }, body: "text" },
    ]);
    expect(effects[0].site).toEqual(site);
  });

  it("is virtual where a client has kept it", async () => {
    const client = { send: fetch.bind(globalThis) };
    const main = async () => (await client.send("http://localhost/a")).text();
    expect(await resultOf(main, { targets, reply: () => answer(0, "text") })).toBe("text");
  });

  it("fails as the real one does", async () => {
    const main = () => fetch("http://localhost/a").catch((error) => `${error}, ${error.cause}`);
    const reply = () => failure(0, new Error("reset"));
    expect(await resultOf(main, { targets, reply })).toBe("TypeError: fetch failed, Error: reset");
  });

  it("can be aborted while its call is open", () =>
    withTable(
      () => fetch("http://localhost/a", { signal: AbortSignal.timeout(5) }).catch(({ name }) => name),
      async ({ table, take }) => {
        const { state } = await take((await take(table.initial(0), start)).state, { kind: "timer", timer: 0 });
        expect([table.view(state).value, table.state(state).calls.length]).toEqual(["TimeoutError", 0]);
      },
      { targets },
    ));

  it("is refused without that store", () =>
    expect(runToEnd(() => fetch("http://localhost/a").catch(() => {}))).rejects.toThrow("Add a store named `http`"));
});

describe("real I/O", () => {
  let folder = "";
  let connections = 0;
  const server = net.createServer((socket) => {
    connections++;
    socket.destroy();
  });
  beforeAll(async () => {
    folder = fs.mkdtempSync(path.join(tmpdir(), "lockstep-io-"));
    await once(server.listen(0, "127.0.0.1"), "listening");
  });
  afterAll(() => {
    server.close();
    fs.rmSync(folder, { recursive: true });
  });
  const target = () => path.join(folder, "file");

  it.each([
    ["uses the file system", line(), () => fs.mkdtempSync(target())],
    ["uses the file system", line(), () => fs.symlink("other", target(), () => {})],
    ["uses the file system", line(), () => fs.writeFile(target(), "text", () => {})],
    ["uses the file system", line(), () => writeFile(target(), "text")],
    ["uses the file system", line(), () => fs.mkdirSync(target())],
    ["opens a network connection", line(), () => net.connect(server.address().port, "127.0.0.1")],
    ["listens on a port", line(), () => net.createServer().listen(0, "127.0.0.1")],
    ["looks up a host name", line(), () => lookup("localhost")],
    ["starts a process", line(), () => spawn(process.execPath, ["--version"])],
    ["starts a process", line(), () => execFileSync(process.execPath, ["--version"])],
    ["starts a worker thread", line(), () => new Worker("", { eval: true })],
    ["loads a module with `import()`", line(), () => import("./imported-late.ts")],
  ])("is refused, even if the error is caught, when a node %s (line %i)", async (what, at, attempt) => {
    async function main() {
      try {
        await attempt();
      } catch {}
    }
    await expect(runToEnd(main)).rejects.toThrow(`node app ${what} at ${file}:${at}.`);
    expect([fs.readdirSync(folder), connections]).toEqual([[], 0]);
  });

  it("is refused through a function that a library has kept", async () => {
    await expect(runToEnd(() => library.write(target()))).rejects.toThrow(/uses the file system at .*captured\.cjs:21/);
    expect(fs.readdirSync(folder)).toEqual([]);
  });

  it("does not include require, hashes or formatting a stack", async () => {
    const loadFile = createRequire(import.meta.url);
    fs.writeFileSync(`${target()}.cjs`, "module.exports = 7;");
    const main = () => [
      loadFile(`${target()}.cjs`),
      crypto.pbkdf2Sync("a", "b", 1, 4, "sha1").length,
      typeof new Error().stack,
    ];
    expect(await resultOf(main)).toEqual([7, 4, "string"]);
    fs.rmSync(`${target()}.cjs`);
  });

  it("does not include synchronous compression, or a failed assertion that quotes its source", async () => {
    const { thrown } = await runToEnd(() => assert.ok(gzipSync("text").length === 0));
    expect(thrown[0].message).toMatch(/^AssertionError/);
  });

  it("does not include the console, which prints each step once", async () => {
    const log = vi.spyOn(console, "log").mockImplementation(() => {});
    async function main({ db }) {
      const counter = { count: 0 };
      console.log("before", counter);
      counter.count++;
      await db.get();
      console.log("after %d", counter.count);
    }
    await resultOf(main);
    expect(log.mock.calls.map((given) => given.at(-1))).toEqual(["before { count: 0 }", "after 1"]);
  });
});
