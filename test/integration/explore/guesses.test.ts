/** A guess that could hide a bug is either unnecessary, or named in the verdict of the code that touches it. */
// @module-tag essential
// @module-tag node
import { describe, expect, it, onTestFinished } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { disk } from "../../../src/host/host.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { outcomeOf } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

type Files = Record<string, string>;

/** The nodes of a test share its modules. */
const inTest = async (files: Files) => outcomeOf((await import(project(files))).default);

/** The command evaluates the file in each node. */
async function inCommand(files: Files) {
  const host = createFakeHost(new Map());
  await main(["explore", project(files), "--json", "--workers", "1"], { ...host, ...disk, packageFolder: "." });
  return JSON.parse(host.written.map(({ text }) => text).join("")).explored[0];
}

/** `node` is the body of a node. */
const scenario = (head: string, node: string, options = ""): Files => ({
  "scenario.mjs": `${head}
    export default { stores: { db: new Map() }, nodes: { a: async ({ db, load }) => { ${node} } }, ${options} };`,
});

/** Takes a lock for one step, after the budget for comparing all shared state has run out. */
const lockedLate = (head: string, lock: string, unlock: string) =>
  scenario(
    head,
    `for (let i = 0; i < 330; i++) { if (i === 301) ${lock}; await db.set("i", i); if (i === 301) ${unlock}; }`,
  );

const lockedByModule = {
  ...lockedLate(
    "globalThis.rooms = [];",
    'load(import.meta.dirname + "/app.mjs").enter()',
    'load(import.meta.dirname + "/app.mjs").leave()',
  ),
  "app.mjs": "export const enter = () => rooms.push(1), leave = () => rooms.pop();",
};

/** Needs many copies of the file, and has a condition that is costly to watch. */
const manyCopies = (head: string, late: string, condition: string): Files => {
  const helpers = Array.from({ length: 150 }, (_, at) => `() => ${at}`);
  return scenario(
    `${head} const helpers = [${helpers}];`,
    `let failures = 0;
     for (let i = 0; i < 4; i++) await db.set("i", i).catch(() => failures++);
     if (failures === 4) ${late};`,
    `faults: { fail: 4 }, always: ({ db }) => db.size < helpers.length && ${condition}`,
  );
};

const loading = (text: string, head = ""): Files => ({
  ...scenario(head, 'await load(import.meta.dirname + "/app.mjs").run(db);'),
  "app.mjs": `export async function run(db) { await db.set("i", 1); ${text} }`,
});

const largeGlobal = "globalThis.rooms = Array.from({ length: 15_000 }, () => ({ guests: [] }));";

const twoClasses = (other: string, isConfused = other === "Refusal"): Files => ({
  ...scenario(
    'import { Refusal } from "./one.mjs"; import * as other from "./other.mjs";',
    'await db.set("error", other.create());',
    `atEnd: ({ db }) => db.get("error") instanceof Refusal === ${isConfused}`,
  ),
  "one.mjs": "export class Refusal extends Error {}",
  "other.mjs": `class ${other} extends Error {} export const create = () => new ${other}();`,
});

const throwing = (error: string, where: "stores" | "nodes"): Files => ({
  "scenario.mjs": `const bank = { pay() { throw ${error}; } };
    const a = (world) => world.bank.pay().catch(() => {});
    export default ${where === "stores" ? "{ stores: { bank }, nodes: { a } }" : "{ nodes: { bank: () => bank, a } }"};`,
});

const withBarrel = (head: string): Files => ({
  ...scenario(
    `${head} import { handlers } from "barrel";`,
    'await db.set("n", handlers.length);',
    'atEnd: ({ db }) => db.get("n") === 0',
  ),
  "node_modules/barrel/package.json": '{ "type": "module", "main": "index.js", "sideEffects": false }',
  "node_modules/barrel/index.js": 'export * from "./handlers.js"; export * from "./plugin.js";',
  "node_modules/barrel/handlers.js": "export const handlers = [];",
  "node_modules/barrel/plugin.js": 'import { handlers } from "./handlers.js"; handlers.push(1);',
});

const mutex =
  "class Mutex { #held = false; lock() { if (this.#held) throw 1; this.#held = true } unlock() { this.#held = false } }";
const table = (size: number) => `const table = Array.from({ length: ${size} }, (_, id) => ({ id }));`;

/** The last column has the kinds of the omissions, or the verdict unless it is `holds`. */
// biome-ignore format: a table
const cases: readonly (readonly [name: string, typeof inTest, Files, expected: string])[] = [
  ["a variable that is changed late, and back", inTest, lockedLate("let busy = false;", "busy ||= true", "busy = false"), "inconclusive"],
  ["a set that is changed late, and back", inTest, lockedLate("const held = new Set();", "held.has(1) || held.add(1)", "held.delete(1)"), "inconclusive"],
  ["a private field that is changed late, and back", inTest, lockedLate(`${mutex} const mutex = new Mutex();`, "mutex.lock()", "mutex.unlock()"), "inconclusive"],
  ["a global that a module changes late, and back", inTest, lockedByModule, "inconclusive"],
  ["a large shared table", inTest, lockedLate(table(500), "table[499].id++", "table[499].id--"), "sampledState"],
  ["a small shared table", inTest, lockedLate(table(20), "table[0]", "table[1]"), ""],
  ["a rare assignment to a condition's variable", inCommand, manyCopies("let lost = false;", "lost = true", "!lost"), "sampledCopies"],
  ["a rare change of a condition's array", inCommand, manyCopies("const lost = [];", "lost.push(1)", "!lost.length"), "sampledCopies"],
  ["a constant of a node and a condition", inCommand, manyCopies("const ids = [1];", "ids.map(String)", "ids.length > 0"), ""],
  ["a property of Math", inTest, loading("(Math.cache ??= new Set()).add(1);"), "builtInState"],
  ["a hidden property of process", inCommand, loading("process._cache ??= {};"), "builtInState"],
  ["a setting of Error", inTest, loading("void Error.stackTraceLimit;"), ""],
  ["a large global that a module uses", inTest, loading("rooms[14_999].guests.push(1);", largeGlobal), "largeGlobal"],
  ["a large global that no code uses", inTest, loading("", largeGlobal), ""],
  ["two classes of one name", inCommand, twoClasses("Refusal"), "ambiguousClass"],
  ["two classes of one name, without `load`", inTest, twoClasses("Refusal", false), "ambiguousClass"],
  ["two classes of different names", inCommand, twoClasses("Timeout"), ""],
  ["an invariant in a store", inTest, throwing('new Error("Invariant failed: paid twice")', "stores"), "inconclusive"],
  ["an assertion in a service", inTest, throwing('Object.assign(new Error("no"), { code: "ERR_ASSERTION" })', "nodes"), "inconclusive"],
  ["an ordinary error", inTest, throwing('Object.assign(new Error("conflict"), { expected: 1, actual: 2 })', "stores"), ""],
  ["a bare import of a package without side effects", inCommand, withBarrel('import "barrel";'), "violated"],
  ["a named import of such a package", inCommand, withBarrel(""), ""],
];

it.each(cases)("%s", async (_, run, files, expected) => {
  onTestFinished(() => {
    Reflect.deleteProperty(Math, "cache");
    Reflect.deleteProperty(process, "_cache");
    Reflect.deleteProperty(globalThis, "rooms");
  });
  const { verdict, omissions = [], assumptions } = await run(files);
  expect(verdict === "holds" ? omissions.map(({ kind }) => kind).join() : verdict).toBe(expected);
  if (expected === "") expect(assumptions).toEqual([]);
});

describe("a condition that returns `undefined` in every state", () => {
  class Orders {
    rows = new Map();
    lookUp(id) {
      return this.rows.get(id);
    }
    verify() {
      expect(this.rows.size).toBe(0);
    }
  }
  const isPaid = (db) => db.get("paid");
  const verify = (db) => expect(db.size).toBe(1);
  const options = { stores: { db: new Map(), orders: new Orders() }, nodes: { a: ({ db }) => db.set("sent", true) } };

  it.each([
    ({ db }) => db.get("paid"),
    ({ db }) => db.get("sent") && db.get("order")?.isPaid,
    ({ db }) => db.get("orders")?.some((order) => order.isPaid),
    ({ db }) => db.get("order")?.items.isEmpty(),
    ({ db }) => db.get("order") && [1].includes(db.get("order")),
    ({ db }) => db.get("order") && Number.isInteger(db.get("order").total),
    ({ db }) => {
      if (db.has("order")) return db.get("order").includes(1);
    },
    ({ db }) => {
      db.size === 1;
    },
    ({ db }) => db.forEach((value) => void expect(value).toBe(true)),
    ({ db }) => db.get("order") && expect(db.size).toBe(2),
    ({ a }) => a,
    ({ db }) => isPaid(db),
    ({ orders }) => orders.lookUp(1),
    ({ db }) => {
      if (db.has("paid")) return true;
    },
    async ({ db }) => {
      const paid = await db.get("paid");
      return paid;
    },
  ])("returns a value that is never true: %s", async (atEnd) => {
    const { violation, replay } = (await outcomeOf({ ...options, atEnd })).counterexample;
    expect(violation.message).toContain("atEnd returned undefined");
    expect((await outcomeOf({ ...options, atEnd, replay })).verdict).toBe("violated");
  });

  it("says how to wait for several assertions", async () => {
    const atEnd = ({ db }) => Promise.all([...db.values()].map(async (value) => expect(value).toBe(true)));
    const { violation } = (await outcomeOf({ ...options, atEnd })).counterexample;
    expect(violation.message).toContain("write `async (…) => { await Promise.all(…); }`");
  });

  it.each([
    ({ db }) => expect(db.size).toBe(1),
    ({ db }) => {
      db.get("order") && expect(db.size).toBe(2);
    },
    ({ db }) => verify(db),
    ({ db }) => db.get("sent") && verify(db),
    async ({ db }) => {
      await Promise.all([...db.values()].map(async (value) => expect(value).toBe(true)));
    },
    ({ db }) => {
      expect([...db.keys()]).includes("sent");
    },
    ({ orders }) => {
      orders.verify();
    },
    ({ db }) => {
      if (db.size === 0) return;
      expect([...db.keys()].map((key) => key.length)).toEqual([4]);
    },
  ])("only asserts: %s", async (atEnd) => {
    expect(await outcomeOf({ ...options, atEnd })).toMatchObject({ verdict: "holds", warnings: [] });
  });
});
