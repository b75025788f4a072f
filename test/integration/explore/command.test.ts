/** What `explore` needs a process of its own for: coverage, Node's own loader, and its flags. */
// @module-tag slow
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it } from "vitest";
import { quieted } from "../../progress-lines.ts";
import { project } from "./project.ts";

const cli = path.resolve("dist/cli.js");
const node = (...words: string[]) =>
  quieted(spawnSync(process.execPath, words, { encoding: "utf8", env: {}, timeout: 120_000 }));

it.each(["mjs", "ts"])("`--coverage` lists the branches of a .%s file that no schedule takes", (extension) => {
  const file = project({
    "system.mjs": `export default {
      stores: { db: new Set(["open"]) },
      nodes: Object.fromEntries(["a", "b"].map((name) => [name, ({ db, load }) => load("./shop.${extension}").pay(db)])),
    };`,
    [`shop.${extension}`]: `import assert from "node:assert";
      export async function pay(db) {
        if (await db.has("paid")) return;
        if (await db.has("open")) assert(db);
        if (await db.has("blocked")) return;
        try { await db.add("paid"); } catch { return; }
      }
      export function refund() {}`,
  });
  const { status, stdout } = node(cli, "explore", "--coverage", file, "--json");
  expect(status).toBe(0);
  expect(JSON.parse(stdout).coverage.gaps.map(({ line, kind }) => `${line} ${kind}`)).toEqual([
    "4 never false",
    "5 never true",
    "6 never entered",
    "8 never called",
  ]);
});

it("Node's own `import()` works in a node, and no deprecation is reported", () => {
  const file = project({
    "main.mjs": `import { explore } from "${pathToFileURL("dist/index.js")}";
      const app = async ({ db }) => db.add((await import("./late.mjs")).value);
      await explore({ stores: { db: new Set() }, nodes: { app }, atEnd: ({ db }) => db.has(7) });`,
    "late.mjs": "export const value = 7;",
  });
  expect(node("--pending-deprecation", "--throw-deprecation", file)).toMatchObject({ status: 0, stderr: "" });
});

it("the self-test notices internals that have stopped working", () => {
  const file = project({ "system.mjs": "process._tickCallback = () => {}; export default { nodes: { app() {} } };" });
  expect(node(cli, "explore", file)).toMatchObject({
    status: 150,
    stdout: expect.stringContaining("`process._tickCallback`"),
  });
});

it("the command exits although the file has started an interval", () => {
  const file = project({
    "system.mjs": "setInterval(() => {}, 10); export default { nodes: { app() {} }, until: 30 };",
  });
  expect(node(cli, "explore", file).status).toBe(0);
});

it("the file of `new service` starts the server, and reports that its operations must be filled in", () => {
  const cwd = path.dirname(
    project({
      "package.json": '{ "scripts": { "start": "node app.js" } }',
      "app.js": `const server = require("node:http").createServer((_, response) => response.writeHead(404).end());
        if (require.main === module) server.listen(3000);`,
    }),
  );
  const run = (...words: string[]) => spawnSync(process.execPath, [cli, ...words], { cwd, encoding: "utf8", env: {} });
  expect(run("new", "service").status).toBe(0);
  expect(run("explore", "races.mjs")).toMatchObject({ status: 3, stdout: expect.stringContaining("? first succeeds") });
});

it("reports a failing `prepare` as an input error, and exits although the file has left a handle open", () => {
  const file = project({
    "system.mjs": `import { createServer } from "node:http";
      if (!globalThis.timer) globalThis.timer = setInterval(() => {}, 1000);
      export default {
        nodes: { app: () => void createServer((_, response) => response.writeHead(401).end()).listen(80) },
        prepare: () => fetch("http://app/login"),
        operations: { a: () => 1, b: () => 2 },
      };`,
  });
  const junit = path.join(path.dirname(file), "junit.xml");
  const { status, stdout, stderr } = node(cli, "explore", file, "--workers", "2", "--json", "--junit", junit);
  expect({ status, stderr }).toEqual({ status: 150, stderr: "" });
  expect(JSON.parse(stdout).explored).toMatchObject([{ verdict: "error", source: { line: 5 } }]);
  expect(readFileSync(junit, "utf8").match(/<error [^>]*`prepare` returns 401/g)).toHaveLength(3);
});

it.each([
  ["", 15],
  ['accept: ["top-level requests to db"],', 0],
])("warns if each operation repeats the requests of the file's top level, unless it has `%s`", (line, exit) => {
  const file = project({
    "system.mjs": `import { postgres } from "lockstep";
      import pg from "${pathToFileURL("test/clients/node_modules/pg/lib/index.js")}";
      const db = await postgres({ setup: "create table seats (n int)" });
      const pool = new pg.Pool({ connectionString: db.url });
      await pool.query("delete from seats");
      export default { ${line} stores: { db }, operations: { count: () => pool.query("select from seats") }, delays: 0 };`,
  });
  const { stdout, status } = spawnSync(process.execPath, [cli, "explore", file], { encoding: "utf8" });
  expect(stdout).toContain("each operation evaluates system.mjs again");
  expect([status, stdout.includes('accept: ["top-level requests to db"],')]).toEqual([exit, exit === 15]);
});

it.each([
  ["", 1],
  ['share: ["ids"],', 0],
])("rejects if the nodes change a package that they share, unless it has `%s`", (line, exit) => {
  const file = project({
    "test.mjs": `import { explore } from "${pathToFileURL("dist/index.js")}";
      import ids from "ids";
      const a = async ({ db }) => { ids.use("a"); await db.add(1); };
      await explore({ ${line} stores: { db: new Set() }, nodes: { a } });`,
    "node_modules/ids/index.js": "const used = new Set(); exports.use = (name) => void used.add(name);",
  });
  const { status, stderr } = node(file);
  expect([status, stderr.includes('share: ["ids"],')], stderr).toEqual([exit, exit === 1]);
});

it("is undecided if a script may make further calls", () => {
  const file = project({
    "script.mjs": `import { explore } from "lockstep";
      explore({ stores: { db: new Set() }, nodes: { a: ({ db }) => db.add(1) } }).then(() => setTimeout(() => {}, 60_000));`,
  });
  expect(node(cli, "explore", file)).toMatchObject({ status: 3, stdout: expect.stringContaining("has not finished") });
});

it("a store may return, throw and test instances of classes, with the command and with the library", () => {
  const file = project({
    "system.mjs": `import { Order, Rush, Missing } from "./classes.mjs";
      const orders = {
        find: () => [new Order(), new Rush()],
        accepts: (order) => order instanceof Order,
        miss() { throw new Missing(); },
      };
      async function a({ orders, made, load }) {
        const own = load("./classes.mjs");
        const all = [...(await orders.find()), await made.find()];
        const isMissing = await orders.miss().catch((error) => error instanceof own.Missing);
        return isMissing && all.every((one) => one instanceof own.Order && one.isPaid()) && orders.accepts(new own.Rush());
      }
      export default { stores: { orders, made: () => ({ find: () => new Order() }) }, nodes: { a }, atEnd: ({ a }) => a };`,
    "classes.mjs": `export class Order { paid = true; isPaid() { return this.paid; } }
      export class Rush extends Order {}
      export class Missing extends Error {}`,
    "main.mjs": `import { explore } from "${pathToFileURL("dist/index.js")}";
      import system from "./system.mjs";
      await explore(system);`,
  });
  expect(node(cli, "explore", file)).toMatchObject({ status: 0, stderr: "" });
  expect(node(path.join(file, "../main.mjs"))).toMatchObject({ status: 0, stderr: "" });
});
