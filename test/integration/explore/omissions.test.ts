/** A verdict names what the search has left out, if the code touches it. */
// @module-tag node

import { expect, test } from "vitest";
import { explore } from "../../../src/index.ts";
import { resultOf } from "../../outcome.ts";
import { project } from "./project.ts";

const listeningFor = (...events: string[]) => {
  const worker = async ({ db }) => {
    for (const event of events) process.once(event, () => db.clear());
    await db.set("job", 1);
  };
  return resultOf(explore({ stores: { db: new Map() }, nodes: { a: worker, b: worker } }));
};

test("all signal listeners take one warning", async () => {
  expect((await listeningFor("SIGTERM", "SIGINT")).warnings).toEqual([
    expect.stringMatching(/^never called: SIGTERM listener at \S+omissions.test.ts:\d+, SIGINT listener/),
  ]);
});

test("other listeners are not named", async () => {
  const { omissions, assumptions } = await listeningFor("warning");
  expect([omissions, assumptions]).toEqual([undefined, []]);
});

test("with `stalls`, a step that reads the clock twice is named", async () => {
  const omissionsOf = async (readings: number, stalls: number[]) => {
    async function app({ db }) {
      await db.set(
        "times",
        Array.from({ length: readings }, () => performance.now()),
      );
      await db.set("end", performance.now());
    }
    return (await explore({ stores: { db: new Map() }, nodes: { app }, faults: { late: 1 }, stalls })).omissions;
  };
  expect(await omissionsOf(2, [5])).toMatchObject([
    { kind: "clockInStep", subject: "app", source: { file: expect.stringContaining("omissions.test.ts") } },
  ]);
  expect(await omissionsOf(1, [5])).toBeUndefined();
  expect(await omissionsOf(2, [])).toBeUndefined();
});

test.each([
  [true, "if (cache.has(1)) use(cache.get(1));"],
  [true, "if (Date.now() < entry.expires)\n use(entry.expires - Date.now());"],
  [true, "const time = now();\n if (time > entry.expires) return;\n if (isAfter(new Date(), entry)) return;"],
  [true, "if (library.has(1))\n use(library.get(1));"],
  [false, "use(cache.get(1));"],
  [false, "use({ createdAt: new Date(), updatedAt: now() });"],
  [false, "if (cache.has(1))\n entry.expires = now() + 1000;"],
  [false, "if (cache.has(1)) library.log();\n library.log();"],
  [false, "const deadline = Date.now() + 50;\n if (Date.now() < deadline) use();"],
  [false, "const start = Date.now();\n if (Date.now() - start > 50) use();"],
  [false, "for (const key of [1, 2]) use(cache.get(key));"],
  [false, "if (cache.has(1)) await db.get(1);\n use(cache.get(1));"],
])("without `stalls`, two tests of the time in one step are named: %s for %j", async (isNamed, code) => {
  const file = project({
    "app.mjs": `import * as library from "library";
      const entry = { expires: Infinity };
      const now = () => Date.now();
      const isAfter = (time, { expires }) => time > expires;
      const isFresh = () => now() < entry.expires;
      const cache = { has: () => isFresh(), get: () => (isFresh() ? entry : undefined) };
      const use = () => {};
      export async function run(db) {
        await db.set(1, 1);
        ${code}
      }`,
    "node_modules/library/index.js": `const isFresh = () => Date.now() > 0;
      exports.has = function has() { return isFresh(); };
      exports.get = function get() { return isFresh(); };
      exports.log = function log() { Date.now(); };`,
  });
  const { omissions = [] } = await explore({
    stores: { db: new Map() },
    nodes: { app: ({ db, load }) => load(file).run(db) },
  });
  expect(omissions).toMatchObject(isNamed ? [{ kind: "clockInStep", source: { file } }] : []);
});

test("an `import()` is named unless its file comes from `load`", { tags: "slow" }, async () => {
  const file = project({ "app.mjs": 'export const run = () => import("./part.mjs");', "part.mjs": "export {};" });
  const omissionsOf = async (run) => {
    const app = ({ db, load }) => run(load).then(() => db.set(1, 1));
    return (await explore({ stores: { db: new Map() }, nodes: { app } })).omissions;
  };
  expect(await omissionsOf(() => import("./checkout.mjs"))).toMatchObject([
    { kind: "importInStep", source: { file: expect.stringContaining("omissions.test.ts") } },
  ]);
  expect(await omissionsOf((load) => load(file).run())).toBeUndefined();
});

const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));
const timeoutsOf = async (app, options = {}) => {
  const stores = { db: new Map(), http: { fetch: () => ({ status: 200 }) } };
  const { warnings } = await resultOf(explore({ stores, nodes: { app }, ...options }));
  return warnings.filter((message) => message.startsWith("never fired"));
};

test.each([
  ["Promise.race", ({ db }) => Promise.race([db.set("order", 1), sleep(5000)])],
  ["AbortSignal.timeout", () => fetch("http://bank", { signal: AbortSignal.timeout(5000) }).then(Boolean, Boolean)],
  [
    "a timer that the answer clears",
    ({ db }) =>
      new Promise((done) => {
        const timer = setTimeout(done, 5000);
        db.set("order", 1).then(() => done(clearTimeout(timer)));
      }),
  ],
])("a timeout by %s that never wins is named, unless `late` lets it win", async (_, app) => {
  for (const search of [{}, { delays: 1 }])
    expect(await timeoutsOf(app, search)).toEqual([
      expect.stringMatching(/5,000 ms timer at \S+omissions.test.ts:\d+; .* `faults: { late: 1 }`/),
    ]);
  expect(await timeoutsOf(app, { faults: { late: 1 } })).toEqual([]);
});

test.each([
  ["a sleep between calls", ({ db }) => db.set("a", 1).then(() => sleep(100).then(() => db.set("b", 1)))],
  ["a sleep beside a call", ({ db }) => Promise.all([db.set("a", 1), sleep(100)])],
  ["a timer of 0 ms", ({ db }) => Promise.race([db.set("a", 1), sleep(0)])],
])("%s is not taken for a timeout", async (_, app) => {
  expect(await timeoutsOf(app)).toEqual([]);
});

test("a timeout that wins against a slow service is not named", async () => {
  const nodes = {
    slow: () => ({ get: () => sleep(9000) }),
    app: ({ slow }) => Promise.race([slow.get(), sleep(5000)]),
  };
  expect(await timeoutsOf(undefined, { nodes })).toEqual([]);
});

test("with `operations`, a timeout is named, unless `late` lets it win", async () => {
  const pay = ({ db }) => Promise.race([db.set("order", 1), sleep(5000)]);
  const system = { nodes: {}, operations: { pay }, idempotent: ["pay"] };
  expect(await timeoutsOf(undefined, system)).toHaveLength(1);
  expect(await timeoutsOf(undefined, { ...system, faults: { late: 1 } })).toEqual([]);
});
