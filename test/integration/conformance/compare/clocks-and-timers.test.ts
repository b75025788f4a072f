/**
 * Tests calls to clocks, random sources and timers. Each is a warning with its location, or an error if the result
 * depends on it.
 */
// @module-tag node

import { getRandomValues, randomBytes, randomInt, randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { setTimeout as importedTimeout } from "node:timers";
import { types } from "node:util";
import { runInNewContext } from "node:vm";
import { lockstep, type Process } from "lockstep";
import { afterEach, expect, it, vi } from "vitest";
import { guardProtocol, restoreGlobals } from "../../../../src/conformance/compare/index.ts";
import { cancellable } from "../../../../src/host/cancellable.ts";
import { resultOf } from "../../../outcome.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";
import { server } from "../../../unit/conformance/compare/lock.ts";

const lockModel = "test/unit/conformance/compare/lock.spec";

const set = { Clients: 1, "crash.total": 0 };
const now = Date.now;
const { random } = Math;
const elapsed = performance.now.bind(performance);
const capturedTimeout = setTimeout;
const CapturedDate = Date;
const clock = { now: Date.now };
class Moment extends Date {}
class Stopwatch {
  readonly #now = Date.now;

  read(): number {
    return this.#now();
  }
}
const stopwatch = new Stopwatch();
const inOtherRealm = (text: string) => runInNewContext(text, {}, { filename: import.meta.filename });

/** A lock server that wrongly refuses a request whenever `isWrong` returns true. */
const serverThat = (isWrong: () => unknown): Process => ({
  ...server,
  step: (state, input, me) =>
    input.type === "Request" && isWrong()
      ? { send: { type: "Refuse", to: input.from } }
      : server.step(state, input, me),
});

afterEach(() => void vi.useRealTimers());

it.each<[string, () => unknown]>([
  ["Date.now", () => Date.now() % 1e9 === 0],
  ["Date.now", () => Date.now() > Date.UTC(2100, 0, 1)],
  ["Date.now", () => Date.now() < 1e12],
  ["Date.now", () => -Date.now() + Date.now() > 60_000],
  ["new Date", () => new Date().getUTCFullYear() === 2021 && new Date().getUTCDay() === 0],
  ["Date", () => Date().includes("2100")],
  ["performance.now", () => performance.now() > 1e10],
  ["process.hrtime", () => process.hrtime()[0] > 1e10],
  ["process.hrtime.bigint", () => process.hrtime.bigint() === 0n],
  ["process.uptime", () => process.uptime() > 1e8],
  ["Math.random", () => Math.random() < 1e-9],
  ["Math.random", () => Math.random() < 1e-5 && Math.random() > 0.99999],
  ["crypto.randomUUID", () => crypto.randomUUID().startsWith("00000000")],
  ["crypto.randomUUID", () => randomUUID().startsWith("ffffffff")],
  ["crypto.randomInt", () => randomInt(5, 1e9) === 5],
  ["crypto.randomBytes", () => randomBytes(8).every((byte) => byte === 255)],
  ["crypto.getRandomValues", () => getRandomValues(new Uint32Array(1))[0] === 0],
  ["Date.now", () => now() === 0],
  ["Date.now", () => clock.now() === 0],
  ["new Date", () => new CapturedDate().getTime() === 0],
  ["Math.random", () => random() === 0],
  ["performance.now", () => elapsed() === 0],
  ["Date.now", () => stopwatch.read() === 0],
  ["new Date", () => new Moment().getTime() === 0],
  ["new Date", () => new (new Date(1).constructor as DateConstructor)().getTime() === 0],
  // As in Jest, where each test file has its own global object.
  ["Date.now", inOtherRealm("() => Date.now() === 0")],
  ["Date.now", inOtherRealm("const read = Date.now; () => read() === 0")],
])("fails when the result depends on %s: %s", async (name, isWrong) => {
  const report = await failureOf(lockModel, { Server: serverThat(isWrong) }, { set });
  expect(report).toContain(`server is not deterministic: its result depends on \`${name}()\``);
  expect(report).toMatch(/at +test\/integration\/conformance\/compare\/clocks-and-timers\.test\.ts:\d+/);
});

it("warns once for each call site, with its line, when the result does not depend on it", async () => {
  const line = Number(/:(\d+):\d+\)?$/m.exec(new Error().stack!)![1]) + 1;
  const Server = serverThat(() => void [Date.now(), new Date(0), Math.random()]);
  const { warnings, never } = await resultOf(lockstep(lockModel, { Server }, { set }));
  const file = "test/integration/conformance/compare/clocks-and-timers.test.ts";
  expect(never).toEqual([]);
  expect(warnings).toMatchObject(["Date.now", "Math.random"].map((call) => ({ call, file, line })));
});

it("warns of real I/O once for each line, and lets it happen", { tags: "slow" }, async () => {
  const Server = serverThat(() => readFileSync(import.meta.filename).length === 0);
  const { warnings } = await resultOf(lockstep(lockModel, { Server }, { set }));
  expect(warnings).toMatchObject([
    { call: "I/O", message: expect.stringMatching(/test\.ts:\d+ uses the file system/) },
  ]);
});

it("warns of timers, and never runs them", { tags: "slow" }, async () => {
  let fired = 0;
  const fire = () => void fired++;
  const Server = serverThat(() => {
    setTimeout(fire, 0).unref();
    clearInterval(setInterval(fire, 0));
    clearImmediate(setImmediate(fire));
    setImmediate(fire);
    queueMicrotask(fire);
    process.nextTick(fire);
    importedTimeout(fire, 0);
    capturedTimeout(fire, 0);
  });
  const { warnings = [] } = await resultOf(lockstep(lockModel, { Server }, { set }));
  // Timers of the same length run in the order in which they were started.
  await new Promise((resolve) => setTimeout(resolve, 0));
  expect(fired).toBe(0);
  expect(warnings.map(({ call }) => call)).toEqual([
    ...["setTimeout", "setInterval", "setImmediate", "setImmediate"],
    ...["queueMicrotask", "process.nextTick", "setTimeout", "setTimeout"],
  ]);
});

it("checks `recover`, `shows`, `within` and the contract, too", async () => {
  const isLate = () => Date.now() > 4e12;
  const processes = { Server: server };
  const definitions = [
    { processes: { Server: { ...server, recover: () => ({ holder: isLate() ? "c1" : null }) } } },
    {
      processes: {
        Server: { ...server, shows: { holder: (state: { holder: string }) => (isLate() ? "c1" : state.holder) } },
      },
    },
    { processes, within: () => !isLate() },
    { processes, contract: { early: () => (isLate() ? "late" : undefined) } },
  ];
  for (const definition of definitions)
    await expect(lockstep({ model: lockModel, set, ...definition })).rejects.toThrow("depends on `Date.now()`");
});

const globals = () => [
  Date,
  Date.now,
  Math.random,
  performance.now,
  setTimeout,
  process.nextTick,
  crypto.randomUUID,
  randomUUID,
];

it("restores the globals after a pass and after a failure", async () => {
  const before = globals();
  await resultOf(lockstep(lockModel, { Server: serverThat(() => void randomUUID()) }, { set }));
  expect(globals()).toEqual(before);
  await failureOf(lockModel, { Server: serverThat(() => Date.now() === 0) }, { set });
  expect(globals()).toEqual(before);
});

it("restores the globals when the code is terminated from outside", () => {
  const before = globals();
  const Server = serverThat(() => {
    for (;;);
  });
  const { step } = guardProtocol({ processes: { Server } }).protocol.processes.Server;
  expect(cancellable(() => step({}, { type: "Request" }, {} as never), 50)).toEqual({ ended: "time" });
  restoreGlobals();
  expect(globals()).toEqual(before);
});

const frozen = Object.freeze({ now: Date.now });
const table = new Map([["now", Date.now]]);
const isZero = ((read: () => number) => read() === 0).bind(null, Date.now);

it.each<[string, () => unknown]>([
  ["frozen", () => frozen.now() === 0],
  ["table", () => table.get("now")!() === 0],
  ["isZero", () => isZero()],
])("warns of a clock that cannot be replaced, in `%s`", async (holder, isWrong) => {
  const { warnings } = await resultOf(lockstep(lockModel, { Server: serverThat(isWrong) }, { set }));
  expect(warnings).toMatchObject([{ call: "Date.now", message: expect.stringContaining(`\`${holder}\` holds`) }]);
});

it("keeps the identity of `Date` for code that tests constructors, and restores it", async () => {
  const Server = serverThat(() => new Moment(1).getTime() !== 1 || new Date(1).constructor !== Date);
  expect((await lockstep(lockModel, { Server }, { set })).warnings).toBeUndefined();
  expect([Object.getPrototypeOf(Moment), Date.prototype.constructor].map(types.isProxy)).toEqual([false, false]);
});

it("terminates and respects its time limit when all timers are fake", async () => {
  vi.useFakeTimers();
  expect((await lockstep(lockModel, { Server: server }, { set })).never).toEqual([]);
  const late = lockstep(lockModel, { Server: server }, { set: { Clients: 4 }, maxTime: 0.001 });
  await expect(late).rejects.toThrow("time");
});

it("works with fake timers, and leaves them in place", async () => {
  const real = globals();
  vi.useFakeTimers({ now: 5000, toFake: ["Date", "setTimeout", "performance"] });
  const fake = globals();
  expect(await failureOf(lockModel, { Server: serverThat(() => Date.now() > 4e12) }, { set })).toContain("depends on");
  const Server = serverThat(() => void setTimeout(() => randomUUID(), 1));
  expect(await resultOf(lockstep(lockModel, { Server }, { set }))).toMatchObject({
    warnings: [{ call: "setTimeout" }],
  });
  expect([globals(), Date.now(), vi.getTimerCount()]).toEqual([fake, 5000, 0]);
  vi.useRealTimers();
  expect(globals()).toEqual(real);
  expect(importedTimeout).toBe(setTimeout);
});
