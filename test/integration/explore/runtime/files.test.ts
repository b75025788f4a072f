/** Nodes read a snapshot of the disk, and what they write is discarded or refused. */
// @module-tag node
import { once } from "node:events";
import fs from "node:fs";
import fsp from "node:fs/promises";
import { isBuiltin } from "node:module";
import path from "node:path";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { outsideActivity } from "../../../../src/explore/runtime/index.ts";
import { explore } from "../../../../src/index.ts";
import { endsOf, Log, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { project } from "../project.ts";

/** Creates a folder, and returns a function from a name to its path there. */
function folder() {
  const root = path.dirname(project({ a: "héllo", "sub/b": "b", large: "x".repeat(600_000) }));
  fs.symlinkSync("sub", `${root}/link`);
  return (name = "") => `${root}/${name}`;
}

/** The options of a search in which each node records its result. */
const running = (mains) => ({
  stores: { log: new Log() },
  nodes: Object.fromEntries(Object.keys(mains).map((name) => [name, async ({ log }) => log.add(await mains[name]())])),
});
const resultsOf = (main) => endsOf(running({ app: main }), ({ log }) => log.entries[0]);

async function collect(items) {
  const all = [];
  for await (const item of items) all.push(item.name ?? item);
  return all.sort();
}

const uses = {
  readFileSync: (at) => [fs.readFileSync(at("a")).fill(0), fs.readFileSync(at("a"), "utf8")],
  readFile: (at) => promisify(fs.readFile)(at("a"), "latin1"),
  "path as bytes": (at) => fs.readFileSync(new TextEncoder().encode(at("a")), "utf8"),
  "large file": async (at) => (await fsp.readFile(at("large"))).length,
  stream: (at) => text(fs.createReadStream(at("a"), { start: 1, end: 4, highWaterMark: 3 })),
  lines: async (at) => collect((await fsp.open(at("a"))).readLines()),
  "web stream": async (at) => {
    const file = await fsp.open(at("a"));
    return text(file.readableWebStream()).finally(() => file.close());
  },
  blob: async (at) => (await fs.openAsBlob(at("a"))).text(),
  handle: async (at) => {
    const file = await fsp.open(at("a"));
    const parts = [await file.read(Buffer.alloc(3), 1, 2, 3), await file.readv([Buffer.alloc(2), Buffer.alloc(9)])];
    return [parts, (await file.stat()).size, await file.close()];
  },
  stat: async (at) => [
    (await fsp.lstat(at("link"))).isSymbolicLink(),
    `${fs.statSync(at("a"), { bigint: true }).size}`,
  ],
  links: async (at) => [fs.realpathSync(at("link/b")), await fsp.realpath(at("link")), await fsp.readlink(at("link"))],
  readdir: async (at) => (await fsp.readdir(at(), { withFileTypes: true })).map((one) => [one.name, one.isFile()]),
  recursive: (at) => fs.readdirSync(at(), { recursive: true }).sort(),
  opendir: async (at) => collect(await fsp.opendir(at())),
  watch: (at) => fs.watch(at("large")).close(),
  absent: (at) => [fs.existsSync(at("no")), fs.statSync(at("no"), { throwIfNoEntry: false })],
  "absent file": (at) => fsp.readFile(at("no")),
  "absent stream": (at) => text(fs.createReadStream(at("no"))),
  access: (at) => promisify(fs.access)(at("no")),
  "file as folder": (at) => fs.readFileSync(at("a/b")),
  "folder as file": (at) => fs.readFileSync(at("sub")),
  "write without folder": (at) => fsp.writeFile(at("no/x"), ""),
  "exclusive write": (at) => fsp.writeFile(at("a"), "", { flag: "wx" }),
  "existing folder": (at) => fs.mkdirSync(at("sub")),
  mkdir: (at) => [fs.mkdirSync(at("x/y"), { recursive: true }), fs.existsSync(at("x")), fs.readdirSync(at("x/y"))],
  append: (at) => promisify(fs.appendFile)(at("x/log"), "line"),
  "write stream": async (at) => {
    const stream = fs.createWriteStream(at("out")).end("é");
    await once(stream, "close");
    return stream.bytesWritten;
  },
  overwrite: (at) => fs.writeFileSync(at("a"), "other"),
};

it("gives the results of Node's own `fs`, and leaves the disk as it is", { tags: "slow" }, async () => {
  const at = folder();
  async function useAll() {
    const results = {};
    for (const [name, use] of Object.entries(uses))
      results[name] = await (async () => use(at))().catch(({ code, errno, message }) => [code, errno, message]);
    return JSON.parse(JSON.stringify(results));
  }
  const explored = await endsOf({ ...running({ app: useAll }), seeds: 2 }, ({ log }) => log.entries[0]);
  expect([fs.readdirSync(at()), fs.readFileSync(at("a"), "utf8")]).toEqual([["a", "large", "link", "sub"], "héllo"]);
  expect(explored.map((one) => JSON.parse(one))).toEqual([await useAll()]);
});

it("reads the same throughout a search, and afresh in the next", async () => {
  const at = folder();
  const read = () => [fs.readFileSync(at("a"), "utf8"), fs.existsSync(at("new"))];
  function main() {
    read();
    for (const name of ["a", "new"]) outsideActivity(() => fs.writeFileSync(at(name), "changed for longer"));
    return [...read(), fs.statSync(at("a")).size];
  }
  expect(await resultsOf(main)).toEqual(['["héllo",false,6]']);
  expect(await resultsOf(read)).toEqual(['["changed for longer",true]']);
});

it.each(["readFile", "large file", "stream", "readdir"])(
  "lets requests overlap during a read: %s",
  { tags: "slow" },
  async (name) => {
    const at = folder();
    function server() {
      let [value, loads] = [undefined, 0];
      return { get: async () => (value ??= await uses[name](at).then(() => ++loads)) };
    }
    const client = ({ server }) => server.get();
    expect(await endsOf({ nodes: { server, a: client, b: client } }, ({ a, b }) => a + b)).toEqual(["2", "3"]);
  },
);

it("tries every order of a few reads, and says so if it fixes the order of many", async () => {
  const at = folder();
  const first = (length) => () => Promise.race(Array.from({ length }, (_, n) => fsp.readFile(at("a")).then(() => n)));
  expect(await resultsOf(first(3))).toEqual(["0", "1", "2"]);
  expect((await outcomeOf(running({ app: first(200) }))).assumptions).toEqual([expect.stringContaining("in bulk")]);
});

describe("a write that could be read back", () => {
  const write = (at) => fs.writeFileSync(at("sub/new"), "1");
  const exists = (at) => fs.existsSync(at("link/new"));
  const lock = (at) => fs.mkdirSync(at("sub/new"));

  it.each([
    ["by the writer", [(at) => [write(at), exists(at)]]],
    ["by another node", [exists, write]],
    ["after a crash", [(at) => exists(at) || write(at)], { crash: 1 }],
    ["in a listing", [write, (at) => fsp.readdir(at("sub"))]],
    ["by a watcher", [(at) => fs.watch(at("sub")) && write(at)]],
    ["as variables", [write, (at) => process.loadEnvFile(at("sub/new"))]],
    ["from a report", [(at) => process.report.writeReport(at("sub/new")), exists]],
    ["as a marker", [exists, lock]],
    ["by its removal", [write, (at) => fsp.unlink(at("sub/new")).catch(String)]],
    ["as a lock", [lock, lock]],
    ["as a removal", [(at) => fs.rmSync(at("sub/b"))]],
    ["as a new name", [(at) => fsp.rename(at("sub/b"), at("c"))]],
  ])("%s is refused with its path", async (_, mains, faults = {}) => {
    const at = folder();
    const options = running(Object.fromEntries(mains.map((main, n) => [`n${n}`, () => main(at)])));
    const outcome = await outcomeOf({ ...options, faults: { crash: faults.crash } });
    expect(outcome).toMatchObject({ verdict: "error", message: expect.stringContaining(at("sub/")) });
    expect(fs.readdirSync(at("sub"))).toEqual(["b"]);
  });
});

const loading = (file: string) => ({
  stores: { log: new Log() },
  nodes: { app: ({ load, log }) => log.add(load(file)) },
});

it.each([{}, { "done.json": "false" }])(
  "refuses to require JSON that was written before a crash, given %j",
  async (files) => {
    const main =
      'try { require("./done.json") } catch {} require("fs").writeFileSync(__dirname + "/done.json", "true")';
    const options = loading(project({ "main.cjs": main, ...files }));
    expect((await outcomeOf(options)).verdict).toBe("holds");
    expect(await outcomeOf({ ...options, faults: { crash: 1 } })).toMatchObject({
      verdict: "error",
      message: expect.stringContaining("done.json"),
    });
  },
);

it("lets a logger rotate a full log, which stays on the real disk", async () => {
  const file = project({
    "main.cjs": 'module.exports = require("winston")(__dirname + "/app.log")',
    "app.log": "full",
    "node_modules/winston/index.js": `const fs = require("fs");
      module.exports = (log) => { fs.renameSync(log, log + ".1"); fs.unlinkSync(log + ".1"); return fs.existsSync(log) }`,
  });
  expect(await endsOf(loading(file), ({ log }) => log.entries[0])).toEqual(["false"]);
  expect(fs.readdirSync(path.dirname(file))).toEqual(["app.log", "main.cjs", "node_modules"]);
});

it.each([
  ["holds", "if (!fs.existsSync(dir)) fs.mkdirSync(dir)"],
  ["holds", "if (!fs.existsSync(dir)) {\n// For logs\nfs.mkdirSync(dir, { recursive: true });\n}"],
  ["holds", "const found = fs.existsSync(dir);\nif (!found) fs.mkdirSync(dir)"],
  ["holds", "fs.existsSync(dir) || fs.mkdirSync(dir)"],
  ["holds", "fs.mkdirSync(dir, { recursive: true }); fs.statSync(dir)"],
  ["holds", "try {\nfs.mkdirSync(dir)\n} catch (e) { if (e.code !== 'EEXIST') throw e }"],
  ["holds", "try {\nawait fsp.access(dir)\n} catch { await fsp.mkdir(dir, { recursive: true }) }"],
  ["error", "try {\nawait fsp.access(dir)\n} catch { await fsp.mkdir(dir) }"],
  ["error", "try { fs.mkdirSync(dir) } catch { return }"],
  ["error", "if (fs.existsSync(dir)) return;\nfs.mkdirSync(dir)"],
  ["error", "if (!fs.existsSync(dir)) fs.mkdirSync(dir); else return"],
  ["error", "if (!fs.existsSync(dir)) { fs.mkdirSync(dir); return 1 }"],
  ["error", "if (fs.mkdirSync(dir, { recursive: true })) return 1"],
])("gives `%s` for two nodes that run %j", async (verdict, code) => {
  const file = project({
    "main.cjs": `const fs = require("fs"), fsp = fs.promises, dir = __dirname + "/new";
      module.exports = async () => {\n${code}\n}`,
  });
  const app = async ({ load, log }) => log.add(await load(file)());
  expect(await outcomeOf({ stores: { log: new Log() }, nodes: { a: app, b: app } })).toMatchObject({
    verdict,
    ...(verdict === "error" && { message: expect.stringContaining(`${path.dirname(file)}/new`) }),
  });
});

it.each(["unlinkSync(file)", "promises.unlink(file)", "renameSync(file, file + 1)", "rmSync(file)"])(
  "names the module that calls `%s`, also in the summary",
  async (call) => {
    const main = project({ "storage.cjs": `const file = __filename; exports.remove = () => require("fs").${call};` });
    const options = {
      stores: { log: new Log() },
      nodes: { app: async ({ load, log }) => log.add(await load(main).remove()) },
    };
    const { checks } = await explore(options).catch((error) => error);
    const [, key] = /add to the options: standIns: \{ "(.*\/storage\.cjs)": "\.\/its-stand-in\.js" \}$/.exec(
      checks[0].reason,
    )!;
    expect(await explore({ ...options, standIns: { [key]: { remove() {} } } })).toMatchObject({ verdict: "holds" });
  },
);

it.each(["unlink", "rmdir"])("gives Node's error for `%s` of an absent path", async (name) => {
  const at = folder();
  const remove = () => fsp[name](at("absent")).catch(String);
  expect(await resultsOf(remove)).toEqual([JSON.stringify(await remove())]);
});

it.runIf(isBuiltin("node:sqlite")).each([
  ["old.db", "select 1", "holds"],
  ["old.db", "create table t (a)", "error"],
  ["new.db", "select 1", "error"],
])("leaves the SQLite database %s unchanged by `%s`", async (name, sql, verdict) => {
  const main = `const db = new (require("node:sqlite").DatabaseSync)(__dirname + "/${name}");
    try { db.prepare("${sql}").run() } catch {} db.close();`;
  const file = project({ "main.cjs": main, "old.db": "" });
  expect((await outcomeOf(loading(file))).verdict).toBe(verdict);
  expect(fs.readdirSync(path.dirname(file))).toEqual(["main.cjs", "old.db"]);
  expect(fs.readFileSync(path.join(path.dirname(file), "old.db"))).toHaveLength(0);
});

it.each([
  ["await create()", ['"11"', '"12"', '"21"']],
  ["create()", ['"11"']],
])("lets HTTP requests overlap in the `import()` of `value ??= %s`", async (code, ends) => {
  const file = project({
    "main.mjs": `import { createServer } from "node:http"; let value, count = 0;
      const create = () => import("./lazy.mjs").then(() => String(++count));
      createServer(async (_, response) => response.end(await (value ??= ${code}))).listen(80);`,
    "lazy.mjs": "export {}",
  });
  const client = async () => (await fetch("http://app/")).text();
  const nodes = { app: ({ load }) => load(file), a: client, b: client };
  expect(await endsOf({ nodes }, ({ a, b }) => a + b)).toEqual(ends);
});

it.each([
  ["await create()", ['"11"', '"12"', '"21"']],
  ["create()", ['"11"']],
])("lets calls overlap in a package's `import()`, with `value ??= %s`", async (code, ends) => {
  const file = project({
    "main.mjs": `import { loadPart } from "lazy/index.mjs"; let value, count = 0;
      const create = () => loadPart().then(() => String(++count));
      export const get = async () => (value ??= ${code});`,
    "node_modules/lazy/index.mjs": 'import("./eager.mjs"); export const loadPart = () => import("./part.mjs");',
    "node_modules/lazy/eager.mjs": "export {}",
    "node_modules/lazy/part.mjs": "export {}",
  });
  const client = ({ app }) => app.get();
  const nodes = { app: ({ load }) => load(file), a: client, b: client };
  expect(await endsOf({ nodes }, ({ a, b }) => a + b)).toEqual(ends);
});
