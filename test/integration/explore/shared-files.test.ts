/** The option `share`: the files of a package cost no further starts, and are watched like its first file. */
// @module-tag slow
// @module-tag node
import { createRequire } from "node:module";
import { expect, it } from "vitest";
import { endsOf, Log, outcomeOf } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

const stores = { log: new Log() };
const share = () => ["p"];

type Lines = (files: string[]) => string;
const each =
  (line: (file: string, at: number) => string): Lines =>
  (files) =>
    files.map(line).join("\n");
const required = each((file) => `sum += require("${file}").value;`);
const imported = each((file, at) => `import { value as v${at} } from "${file}"; sum += v${at};`);
const late = (get: (file: string) => string): Lines =>
  each((file) => `later.push(async () => (sum += (${get(file)}).value));`);

/** The number of times that the application is evaluated, if its six imports name `count` files. */
async function startsWith(count: number, main: string, lines: Lines, extension: string, text: string) {
  const files = Array.from({ length: 6 }, (_, at) => `p/${at % count}.${extension}`);
  const file = project({
    [main]: `let sum = 0; const later = []; ${lines(files)}
      ${main.endsWith(".cjs") ? "exports.run" : "export const run"} = async (log) => {
        for (const one of later) await log.add(await one());
        return sum;
      }`,
    ...Object.fromEntries(files.map((name) => [`node_modules/${name}`, text])),
  });
  let starts = 0;
  async function app({ load, log }) {
    starts++;
    return (await load(file)).run(log);
  }
  const options = { stores, nodes: { app }, share: share() };
  expect(await endsOf(options, ({ app }) => app)).toEqual(["6"]);
  return starts;
}

const [common, module] = ["exports.value = 1", "export const value = 1"];

it.each([
  ["`require`", "app.cjs", required, "cjs", common],
  ["`import` of CommonJS", "app.mjs", imported, "cjs", common],
  ["`import` of ES modules", "app.mjs", imported, "mjs", module],
  ["`import` of modules with top-level `await`", "app.mjs", imported, "mjs", "export const value = await 1"],
  ["a late `require`", "app.cjs", late((file) => `require("${file}")`), "cjs", common],
  ["a late `import()`", "app.mjs", late((file) => `await import("${file}")`), "mjs", module],
])("the number of starts does not depend on the number of files, with %s", async (_, ...rest) => {
  expect(await startsWith(6, ...rest)).toBe(await startsWith(2, ...rest));
});

/** Two nodes that call a function of the package's second file, after a call of the store. */
function usingSecond(second: string) {
  const file = project({
    "app.cjs": `const first = require("p"); exports.run = async (log) => {
        await log.add(first.plugins().length);
        return require("p/second.js").run();
      }`,
    "node_modules/p/index.js": "const plugins = []; exports.plugins = () => plugins",
    "node_modules/p/second.js": second,
  });
  const node = ({ load, log }) => load(file).run(log);
  return { file, options: { stores, nodes: { a: node, b: node }, share: share() } };
}

it.each([
  ["is evaluated once", "const id = Math.random(); exports.run = () => id"],
  ["creates a global variable", "globalThis.ofShared = Math.random(); exports.run = () => ofShared ?? Math.random()"],
  ["queues a promise", "let id; Promise.resolve().then(() => (id = Math.random())); exports.run = () => id + 1"],
  ["queues a tick", "let id; process.nextTick(() => (id = Math.random())); exports.run = () => id + 1"],
  ["changes the first file", 'require("p").plugins().push(1); exports.run = () => 1'],
])("both nodes get the same value from a late file that %s", async (_, second) => {
  expect(await endsOf(usingSecond(second).options, ({ a, b }) => a > 0 && a === b)).toEqual(["true"]);
  Reflect.deleteProperty(globalThis, "ofShared");
});

it("makes a clock virtual that a late file has kept before the search", async () => {
  const { file, options } = usingSecond("const { now } = Date; exports.run = () => now()");
  createRequire(file)("p/second.js");
  expect(await endsOf({ ...options, now: 5000 }, ({ a, b }) => [a, b])).toEqual(["[5000,5000]"]);
});

it("watches the state of a late file", async () => {
  const { options } = usingSecond("exports.seen = []; exports.run = function () { this.seen.push(1); }");
  expect(await outcomeOf(options)).toMatchObject({ verdict: "inconclusive", cause: "sharedState" });
});
