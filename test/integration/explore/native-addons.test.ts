/** Asynchronous work in native code is a step of the search, or is refused. It never runs unnoticed. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, expect, it } from "vitest";
import { endsOf, Log, outcomeOf } from "../../unit/explore/outcomes.ts";

const require = createRequire(resolve("test/clients/package.json"));
const folder = mkdtempSync(join(tmpdir(), "addon-"));
const addonFile = join(folder, "index.cjs");
const flags = ["-shared", "-fPIC", "-I", require("node-api-headers").include_dir];
execFileSync("cc", [...flags, "-o", join(folder, "addon.node"), join(import.meta.dirname, "addon.c")]);
writeFileSync(addonFile, 'exports.addon = require("./addon.node")');
afterAll(() => rmSync(folder, { recursive: true }));

const withLog = (app) => ({ stores: { log: new Log() }, nodes: { app }, always: () => true });

it.each([
  ["bcrypt", 4, (module, hash, password) => module.compare(password, hash)],
  ["@node-rs/argon2", { memoryCost: 64 }, (module, hash, password) => module.verify(hash, password)],
])("explores a background hash of %s, with a salt for each node", async (name, cost, verify) => {
  const file = require.resolve(name);
  const app = ({ load, log }) =>
    void load(file)
      .hash("right", cost)
      .then(async (hash) =>
        log.add([hash, await verify(load(file), hash, "right"), await verify(load(file), hash, "wrong")]),
      );
  const ends = await endsOf({ stores: { log: new Log() }, nodes: { a: app, b: app } }, ({ log }) => log.entries);
  expect(ends).toHaveLength(2);
  for (const [hash, ...results] of JSON.parse(ends[0]))
    expect([await verify(require(name), hash, "right"), ...results]).toEqual([true, true, false]);
});

it.each(["load", "require"])("completes the work of an add-on from `%s` in every order", async (how) => {
  const imported = how === "require" && require(addonFile);
  const app = ({ load, log }) => {
    const { addon } = imported || load(addonFile);
    const results = [];
    const add = (result) => results.push(result) === 3 && log.add(results.join());
    addon.square(2, add);
    addon.square(3).then(add);
    try {
      addon.square("four");
    } catch ({ code }) {
      add(code);
    }
  };
  expect(await endsOf(withLog(app), ({ log }) => log.entries[0])).toEqual(['"NOT_A_NUMBER,4,9"', '"NOT_A_NUMBER,9,4"']);
});

it("names an add-on that is assumed to be a computation, unless it is a known one", async () => {
  const omissionsOf = async (call) => (await outcomeOf(withLog(({ load, log }) => call(load).then(log.add)))).omissions;
  expect(await omissionsOf((load) => load(addonFile).addon.square(2))).toMatchObject([
    { kind: "addon", subject: "square", source: { file: expect.stringContaining("native-addons.test.ts") } },
  ]);
  const bcrypt = require.resolve("bcrypt");
  expect(await omissionsOf((load) => load(bcrypt).hash("text", 4))).toBeUndefined();
});

const pending = new Promise(() => {});

it.each([
  ["different results for the same arguments", (addon, done) => addon.accumulate(1, done)],
  ["does not end with exactly one result", (addon, done) => addon.callTwice(1, done)],
  ["the asynchronous work `addon:Job`", (addon, done) => new addon.Calculator().square(1, done)],
  [
    "`Atomics.waitAsync`",
    (_, done) => Atomics.waitAsync(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1).value.then(done),
  ],
  ["a promise that was created before the search", (_, done) => pending.then(done)],
])("refuses work in the background: %s", async (message, start) => {
  const app = ({ load, log }) => void start(load(addonFile).addon, () => log.add("done"));
  expect((await outcomeOf(withLog(app))).message).toContain(message);
});

it("keeps the callback of refused work from the disk", async () => {
  const file = join(folder, "written");
  let called: () => void;
  const wasCalled = new Promise<void>((resolve) => (called = resolve));
  const write = () => writeFileSync(file, called() ?? "");
  const app = ({ load }) => new (load(addonFile).addon.Calculator)().square(1, write);
  expect((await outcomeOf(withLog(app))).verdict).toBe("error");
  await wasCalled;
  expect(existsSync(file)).toBe(false);
});

const { compile, instantiate } = WebAssembly;
const kept = { wait: Atomics.waitAsync, compile: WebAssembly.compile.bind(WebAssembly) };
const emptyModule = () => new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]);
const inBackground = (start) => withLog(({ log }) => void start().then(() => log.add("done")));

it.each([
  ["compile", () => compile(emptyModule())],
  ["instantiate", () => instantiate(emptyModule())],
  ["a bound compile", () => kept.compile(emptyModule())],
])("controls %s of WebAssembly that was kept before the search", async (_, start) =>
  expect(await endsOf(inBackground(start), ({ log }) => log.entries[0])).toEqual(['"done"']),
);

it("refuses `Atomics.waitAsync` that was kept before the search", async () => {
  const system = inBackground(() => kept.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1).value);
  expect((await outcomeOf(system)).message).toContain("calls `Atomics.waitAsync`");
});
