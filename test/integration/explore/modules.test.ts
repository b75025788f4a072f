/** `load`: each node and restart has its own modules, which behave as they do in Node. */
// @module-tag node
import { execFileSync } from "node:child_process";
import { pathToFileURL } from "node:url";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { explore } from "../../../src/index.ts";
import { counterexampleOf, endsOf, Log, outcomeOf } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

const stores = { log: new Log() };
const running =
  (file: string) =>
  async ({ load, log }) =>
    (await load(file)).run(log);
const resultsOf = async (file: string, options = {}) =>
  (await endsOf({ stores, nodes: { a: running(file), b: running(file) }, ...options }, ({ a, b }) => [a, b])).map(
    (end) => JSON.parse(end),
  );

const counting = "async (log) => { const mine = next(); await log.add(1); return mine; }";

it.each([
  [
    "an ES module",
    {
      "a.mjs": `import { next } from "./b.mjs"; export const run = ${counting}`,
      "b.mjs": "let n = 0; export const next = () => ++n",
    },
  ],
  [
    "CommonJS",
    {
      "a.cjs": `const next = require("./b"); exports.run = ${counting}`,
      "b.js": "let n = 0; module.exports = () => ++n",
    },
  ],
  [
    "TypeScript",
    {
      "a.ts": `import { next, Count } from "./b.js"; export { Count } from "./b"; export const run: (log: any) => Promise<Count> = ${counting}`,
      "b.ts":
        "export type Count = number; enum Start { Zero } let n: Count = await Start.Zero; export const next = () => import.meta.url && ++n",
    },
  ],
  [
    "TypeScript with `require`",
    {
      "a.cts": `import data = require("./b.json"); const next = (): number => ++data.n; export = { run: ${counting} }`,
      "b.json": '{ "n": 0 }',
    },
  ],
  [
    "a package",
    {
      "a.mjs": `import next from "ids"; export const run = ${counting}`,
      "node_modules/ids/index.js": "let n = 0; module.exports = () => ++n",
    },
  ],
  [
    "`import()`",
    {
      "a.ts": `const next = async () => (await import("./" + "b.mjs")).next(); export const run = ${counting}`,
      "b.mjs": "let n = 0; export const next = () => ++n",
    },
  ],
  [
    "`createRequire`",
    {
      "a.mjs": `import { createRequire } from "module"; const require = createRequire(import.meta.url); const next = () => ++require("./b.json").n; export const run = ${counting}`,
      "b.json": '{ "n": 0 }',
    },
  ],
  [
    "a global variable",
    { "a.mjs": `globalThis.tally ??= { n: 0 }; const next = () => ++tally.n; export const run = ${counting}` },
  ],
  [
    "`process.env`",
    {
      "a.mjs": `const next = () => (process.env.TALLY = (process.env.TALLY ?? "") + "x").length; export const run = ${counting}`,
    },
  ],
])("state in %s belongs to one node, and a crash resets it", async (_, files) => {
  expect(await resultsOf(project(files), { faults: { crash: 1 } })).toEqual([[1, 1]]);
  expect([globalThis.tally, process.env.TALLY]).toEqual([undefined, undefined]);
});

it.each([
  [
    "live bindings",
    {
      "a.mjs":
        'import { n as m, add } from "./c.mjs"; import * as b from "./b.mjs"; export const run = () => [m, add(), m, b.n, Object.keys(b)]',
      "b.mjs": "export let n = 0; export function add() { [n] = [n + 1]; return this === undefined }",
      "c.mjs": 'export * from "./b.mjs"',
    },
  ],
  [
    "a cycle with hoisted functions and a dead zone",
    {
      "a.mjs":
        'import { early, read } from "./b.mjs"; export function f() { return 1 } export const x = 2; const got = read(); export const run = () => [early, got]',
      "b.mjs":
        'import { f, x } from "./a.mjs"; export const early = [f()]; try { x } catch (e) { early.push(e.name) } export const read = () => x',
    },
  ],
  [
    "default exports",
    {
      "a.mjs":
        'import b from "./b.mjs"\nimport C from "./c.mjs"\nimport d, { "x y" as z, ns } from "./d.mjs"\nexport const run = async () => [(await b().next()).value, new C().size, d, z, ns.default === b]',
      "b.mjs": "#!/usr/bin/env node\nexport default async function*(){ yield 1 }\n[1].length",
      "c.mjs": "export default class extends Map{}",
      "d.mjs": 'const z = 3\nexport default(1,2)\nexport { z as "x y" }; export * as ns from "./b.mjs"',
    },
  ],
  [
    "CommonJS from an ES module",
    {
      "a.mjs":
        'import b, { x } from "./b.cjs"; import * as c from "./c.mjs"; export const run = () => [b, x, c.x, typeof require, typeof module]',
      "b.cjs":
        'Object.defineProperty(exports, "__esModule", { value: true }); exports.default = this === exports; exports.x = require("./d.mjs").y; return',
      "c.mjs": 'export * from "./b.cjs"',
      "d.mjs": "export const y = 4",
    },
  ],
  [
    "the order of evaluation with top-level await",
    {
      "a.mjs":
        'order.push("a"); import "./b.mjs"; import "./c.mjs"; import { order } from "./d.mjs"; export const run = () => order',
      "b.mjs":
        'import { order } from "./d.mjs"; order.push("b1"); await new Promise((r) => setTimeout(r, 5)); order.push("b2")',
      "c.mjs": 'import { order } from "./d.mjs"; order.push("c")',
      "d.mjs": "export const order = []",
    },
  ],
  [
    "conditional exports and missing modules",
    {
      "a.mjs":
        'import p from "p"; import b from "#b"; export const run = async () => [p, b, await import("absent").catch((e) => e.code)]',
      "package.json": '{ "imports": { "#b": "./b.cjs" } }',
      "b.cjs":
        'module.exports = [require("p"), require.main === module]; try { require("absent") } catch (e) { module.exports.push(e.code) }',
      "node_modules/p/package.json": '{ "exports": { "import": "./i.mjs", "require": "./r.js" } }',
      "node_modules/p/i.mjs": 'export default "import"',
      "node_modules/p/r.js": 'module.exports = "require"',
    },
  ],
  [
    "files that are read at the top level",
    {
      "a.mjs":
        'import fs from "node:fs"; const url = new URL("b.txt", import.meta.url); const read = [fs.readFileSync(url, "utf8"), fs.readFileSync(url).length]; process.on("SIGTERM", () => {}); export const run = () => read',
      "b.txt": "text",
    },
  ],
  [
    "modules that are deleted from `require.cache`",
    {
      "a.mjs":
        'import b from "./b.cjs"; import * as c from "./c.cjs"; export const run = () => [c.default(), b(), c.default()]',
      "b.cjs": `module.exports = () => {
        const use = () => [require("./c.cjs")(), ++require("./d.json").n];
        const before = [use(), use(), module.children.length];
        for (const file of Object.keys(require.cache)) delete require("module")._cache[file];
        return [before, use(), use()];
      }`,
      "c.cjs": "let n = 0; module.exports = () => ++n",
      "d.json": '{ "n": 0 }',
    },
  ],
  [
    "stubs in `require.cache`",
    {
      "a.cjs": `require.cache[require.resolve("./b.cjs")] = { exports: "stub", loaded: true };
        require("./c.cjs");
        require.cache[require.resolve("./c.cjs")].exports = "replaced";
        exports.run = () => [require("./b.cjs"), require("./c.cjs"), require.cache[__filename] === module, module.path, module.paths]`,
      "b.cjs": "throw new Error()",
      "c.cjs": "",
    },
  ],
  [
    "`module.parent` and `require.extensions`",
    {
      "a.cjs": `const keys = Object.keys(require.extensions).filter((key) => !key.endsWith("ts"));
        const read = (file) => require("fs").readFileSync(file, "utf8");
        require.extensions[".sql"] = (module, file) => { module.exports = read(file) };
        require.extensions[".sum"] = (module, file) => module._compile("module.exports = " + read(file), file);
        exports.run = () => [keys, require("./b.cjs")]`,
      "b.cjs": 'module.exports = [module.parent.filename, require("./c.sql"), require("./d.sum")]',
      "c.sql": "select 1",
      "d.sum": "1 + 2",
    },
  ],
  [
    "imports with a query or a fragment",
    {
      "a.mjs": `export async function run() {
        const all = [];
        for (const file of ["b.mjs", "b.mjs?1", "b.mjs?1", "b.mjs#2", "c.cjs", "c.cjs?1"]) all.push((await import/**/("./" + file)).default());
        return all;
      }`,
      "b.mjs": "let n = 0; export default () => [++n, import.meta.url]",
      "c.cjs": "let n = 0; module.exports = () => ++n",
    },
  ],
  [
    "the names of anonymous default exports",
    {
      "a.mjs":
        'import b from "./b.mjs"; import c from "./c.mjs"; import d from "./d.mjs"; export const run = () => [b.name, c.name, d.name, b(1)]',
      "b.mjs": "export default function /* ( */ (n) { return n }",
      "c.mjs": "export default class {}",
      "d.mjs": "export /* default */ default ((() => {}))",
    },
  ],
])("gives Node's result for %s", async (_, files) => {
  const file = project(files);
  const script = `console.log(JSON.stringify(await (await import("${pathToFileURL(file)}")).run()))`;
  const real = JSON.parse(
    execFileSync(process.execPath, ["--no-warnings", "--input-type=module"], { input: script, env: {} }),
  );
  const accept = ["never-exercised SIGTERM listener in a.mjs"];
  expect(await resultsOf(file, { accept })).toEqual([[real, real]]);
});

it.each([
  ["a.cjs", "exports.isMain = !module.parent"],
  ["a.cjs", 'exports.isMain = require("./b.cjs") === module'],
  ["a.ts", "export const isMain: boolean = require.main === module"],
  ["a.mjs", "export const isMain = import.meta.main"],
  ["a.mjs", "export const isMain = process.argv[1] === import.meta.filename"],
  ["a.mjs", 'import { argv } from "node:process"; export const isMain = argv[1] === import.meta.filename'],
])("makes %s the entry point only with `main`: %s", async (name, text) => {
  const file = project({ [name]: text, "b.cjs": "module.exports = module.parent && require.main" });
  const nodes = { a: ({ load }) => load(file, { main: true }).isMain, b: ({ load }) => load(file).isMain };
  expect(await endsOf({ nodes }, ({ a, b }) => [a, b])).toEqual(["[true,false]"]);
  const late = ({ load }) => load(file) && load(file, { main: true });
  expect((await outcomeOf({ nodes: { late } })).message).toContain("must not have been loaded before");
});

it("gives a node with a main module its own `process.argv`, in every step", async () => {
  const file = project({
    "a.mjs": `export async function run(name) {
      process.argv.push(name);
      await new Promise((done) => setTimeout(done, 1));
      return process.argv.slice(2);
    }`,
  });
  const real = [...process.argv];
  const node = ({ load }, name) => load(file, { main: true }).run(name);
  expect(await endsOf({ nodes: { a: node, b: node } }, ({ a, b }) => [a, b])).toEqual(['[["a"],["b"]]']);
  expect(process.argv).toEqual(real);
});

it("runs top-level code in the node, with its clock, random values and `env`", async () => {
  const file = project({
    "a.mjs":
      "const seen = [Date.now(), process.env.REGION, 'PATH' in process.env, crypto.randomUUID()]; export const run = () => seen",
  });
  const [[a, b]] = await resultsOf(file, { now: 5000, env: { REGION: "eu", PATH: undefined } });
  expect(a.slice(0, 3)).toEqual([5000, "eu", false]);
  expect(a[3]).not.toBe(b[3]);
});

it("resolves a path from the calling file, and reports source lines", async () => {
  const shop = ({ load, db, bank }) => new (load("./checkout.mjs").Checkout)(db, bank).pay("o1");
  const { Bank } = await import("./checkout.mjs");
  const { steps } = await counterexampleOf({
    stores: { db: new Map(), bank: new Bank() },
    nodes: { shop },
    always: ({ db }) => db.size === 0,
  });
  expect(steps.at(-1).event.call.source).toEqual({ file: "test/integration/explore/checkout.mjs", line: 14 });
});

it("keeps `instanceof` true between a node's copy of a class and the original", async () => {
  class Refusal extends Error {}
  const file = project({
    "a.mjs":
      "class Refusal extends Error { } export const run = (log) => log.add(new Refusal()).catch((e) => e instanceof Refusal && e)",
  });
  const log = {
    add(given) {
      if (given instanceof Refusal) throw new Refusal();
    },
  };
  expect(await endsOf({ stores: { log }, nodes: { a: running(file) } }, ({ a }) => a instanceof Refusal)).toEqual([
    "true",
  ]);
});

it("lets the test's own code call `import()`, and watches that module as shared", async () => {
  const file = project({ "a.mjs": "let n = 0; export const one = () => 1; export const next = () => ++n" });
  const calling = (name: string) => ({
    stores,
    nodes: { a: async ({ log }) => log.add((await import(file))[name]()) },
  });
  expect(await endsOf(calling("one"), ({ log }) => log.entries)).toEqual(["[1]"]);
  expect((await outcomeOf(calling("next"))).cause).toBe("sharedState");
});

it("leaves the name `load` to a store that has it", async () => {
  expect(await endsOf({ stores: { load: new Log() }, nodes: { a: ({ load }) => load.add(1) } }, ({ a }) => a)).toEqual([
    "1",
  ]);
});

it.each([
  ["Cannot find module './b.mjs'", { "a.mjs": 'import "./b.mjs"' }],
  ["Cannot find module './b.cjs'", { "a.cjs": 'require("./b.cjs")' }],
  ["has no export named 'y'", { "a.mjs": 'import { y } from "./b.mjs"', "b.mjs": "export const x = 1" }],
  ["a.ts: Unexpected token (line 2)", { "a.ts": "let a: number;\nlet b = ;" }],
  ["uses the file system", { "a.cjs": 'require("fs").writeFileSync(__filename, "")' }],
])("reports %s, even if the node catches it", async (message, files) => {
  const run = running(project(files));
  const outcome = await outcomeOf({ stores, nodes: { a: (world) => run(world).catch(() => {}) } });
  expect(outcome.message).toContain(message);
});

describe("a package", () => {
  const using = (text: string, options: object) => {
    const file = project({
      "a.mjs": 'import f from "p"; export const run = async (log) => f(await log.add(1))',
      "node_modules/p/index.js": text,
    });
    return { stores, nodes: { a: running(file), b: running(file) }, reduce: true, ...options };
  };

  it("may read its own files later, and others", async () => {
    const reading = (path: string) => `const fs = require("fs");
      module.exports = async () => {
        const [name] = await fs.promises.readdir(__dirname);
        return require("util").promisify(fs.readFile)(__dirname + ${path}, "utf8").catch((error) => error.code);
      }`;
    await explore(using(reading('"/" + name'), { atEnd: ({ a }) => a.startsWith("const fs") }));
    await explore(using(reading('"/missing"'), { atEnd: ({ a }) => a === "ENOENT" }));
    await explore(using(reading('"/../../a.mjs"'), { atEnd: ({ a }) => a.startsWith("import f") }));
  });

  it("may hide `import()` in the text of a function", async () => {
    const text = `module.exports = async () => (await new Function("name", "return import(name)")("node:path")).posix.sep`;
    await explore(using(text, { atEnd: ({ a }) => a === "/" }));
  });

  it("is shared if it has no state, and the result says so", async () => {
    const { assumptions } = await explore(using("module.exports = (n) => 2 * n", { atEnd: ({ a, b }) => a + b === 6 }));
    expect(assumptions).toEqual([expect.stringContaining("share one copy of p")]);
  });

  it.each([
    ["a variable", "let n = 0; module.exports = () => ++n", ({ a, b }) => a + b === 2],
    [
      "a write that is the same every time",
      "const seen = new Set(); module.exports = (n) => seen.add(n).size",
      ({ a, b }) => a + b === 2,
    ],
    [
      "a flag for each key",
      "const seen = {}; module.exports = (n) => (seen[n] = true) && Object.keys(seen).length",
      ({ a, b }) => a + b === 2,
    ],
    [
      "a lazily created counter",
      "let next; module.exports = () => (next ??= ((n) => () => ++n)(0))()",
      ({ a, b }) => a + b === 2,
    ],
    [
      "an effect on the environment",
      'process.env.LOADED = "1"; module.exports = () => process.env.LOADED',
      ({ a }) => a === "1",
    ],
    ["a random id", "const id = Math.random(); module.exports = () => id", ({ a, b }) => a !== b],
    ...Object.entries({
      "a lazily created client": "let client; module.exports = (n) => (client ??= { get: () => n }).get()",
      "a lazily chosen function": "const all = [0, () => 1, () => 2]; let f; module.exports = (n) => (f ??= all[n])()",
      "a WeakMap":
        "const [map, key] = [new WeakMap(), {}]; module.exports = (n) => map.get(key) ?? map.set(key, n).get(key)",
      "a regular expression": 'const word = /a/g; module.exports = (n) => word.exec("aaaa").index + n',
      "a generator":
        "const ids = (function* () { for (let n = 0; ; ) yield n++ })(); module.exports = (n) => ids.next().value + n",
      "an arrow function's `this`": "module.exports = new (class { first = (n) => (this.n ??= n) })().first",
      "a date": "const date = new Date(0); module.exports = (n) => date.getTime() || date.setTime(n)",
      "a symbol-keyed field":
        "const [key, box] = [Symbol(), {}]; box[key] = {}; module.exports = (n) => (box[key].n ??= n)",
      "a proxy":
        "let first; const box = new Proxy({}, { get: (_, n) => (first ??= +n) }); module.exports = (n) => box[n]",
      "a new getter":
        'const box = {}; module.exports = (n) => box.n ?? Object.defineProperty(box, "n", { get: () => n }).n',
    }).map(([name, text]) => [name, text, ({ a, b }) => a + b === 3]),
  ])("is not shared if it has %s", async (_, text, atEnd) => {
    expect((await explore(using(text, { atEnd }))).assumptions).toEqual([]);
  });

  it.each([
    "module.exports = (n) => (globalThis.table ??= n)",
    "globalThis.table ??= {}; module.exports = (n) => (table.first ??= n)",
  ])("keeps its global variable for each node: %s", async (text) => {
    await explore(using(text, { atEnd: ({ a, b }) => a + b === 3 }));
    expect(globalThis.table).toBeUndefined();
  });

  it("that reads the clock has the time at which its node loads it", async () => {
    const options = using("const start = performance.now(); module.exports = () => start", {
      faults: { late: 1 },
      stalls: [7],
    });
    expect(await endsOf(options, ({ a }) => a)).toEqual(["0", "7"]);
  });

  it("prints nothing if it catches the exception with which the search starts again", async () => {
    const file = project({
      "main.cjs": 'try { module.exports = require("p"); } catch { console.log("npm install p"); }',
      "node_modules/p/index.js": "exports.value = 1;",
    });
    const log = vi.spyOn(console, "log");
    onTestFinished(() => log.mockRestore());
    expect(await endsOf({ nodes: { a: ({ load }) => load(file).value }, share: ["p"] }, ({ a }) => a)).toEqual(["1"]);
    expect(log).not.toHaveBeenCalled();
  });

  it("is loaded once if `share` names it", async () => {
    const options = using("const id = Math.random(); module.exports = () => id", { share: ["p"] });
    expect(await endsOf(options, ({ a, b }) => a === b)).toEqual(["true"]);
  });
});

it.each([
  ["has been evaluated", ""],
  ["has failed before it defined all its exports", 'throw new Error("not configured");'],
])("`mergeIdle` compares the exports of a module that %s, if a service holds its namespace", async (_, failure) => {
  const file = project({
    "service.mjs": `import { plugins } from "./plugins.mjs";
      await import("./plugin.mjs").catch(() => {});
      export const run = () => ({ flip: () => (plugins[0].state.isOn = !plugins[0].state.isOn) })`,
    "plugins.mjs": "export const plugins = []",
    "plugin.mjs": `import * as self from "./plugin.mjs"; import { plugins } from "./plugins.mjs";
      export const state = { isOn: false }; plugins.push(self); ${failure} export const name = "plugin"`,
  });
  const client = async ({ service }) => [await service.flip(), await service.flip(), await service.flip()];
  const options = { nodes: { service: async ({ load }) => (await load(file)).run(), client }, mergeIdle: true };
  const outcome = await outcomeOf({ ...options, atEnd: ({ client }) => client.join() === "true,false,true" });
  expect(outcome).toMatchObject({ verdict: "holds", assumptions: [expect.stringContaining("idle states of service")] });
});
