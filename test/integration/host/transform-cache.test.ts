/** The cache of compiled modules saves Babel's work, and always gives what Babel would. */
// @module-tag node
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { createJiti } from "jiti";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createHost } from "../../../src/host/host.ts";
import { openTransformCache } from "../../../src/host/transform-cache.ts";
import { TypeScriptCompiler } from "../../../src/host/typescript/index.ts";
import { loadModule } from "../../../src/host/user-module.ts";

let root: string;
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), "lockstep-transform-cache-"));
  vi.stubEnv("XDG_CACHE_HOME", root).stubEnv("LOCALAPPDATA", root).stubEnv("NODE_DISABLE_COMPILE_CACHE", "");
});
afterEach(() => {
  vi.unstubAllEnvs();
  fs.rmSync(root, { recursive: true });
});

const cacheFile = () => join(root, "lockstep", fs.readdirSync(join(root, "lockstep"))[0]!);
const open = (version = "1") => openTransformCache("/main.ts", version);

/** Compiles as a new process would, checks the output against Babel's, and returns whether it came from the cache. */
function isCached(changes = {}, cache = open()) {
  const options = { source: 'import "a"; export const n: number = 1', filename: "/main.ts", ts: true, ...changes };
  const plain = createJiti("/main.ts", { fsCache: false });
  const transform = vi.fn(plain.options.transform);
  const loader = createJiti("/main.ts", { fsCache: false, transform });
  expect(new TypeScriptCompiler(loader, cache).transform(options)).toBe(plain.transform(options));
  cache.save();
  return transform.mock.calls.length === 0;
}

it.each([
  { source: 'import "a"; export const n: number = 2' },
  { filename: "/other.ts" },
  { async: true },
  { babel: { sourceMaps: "inline" } },
])("has another entry for %j", (changes) => {
  expect([isCached(), isCached(changes), isCached(changes), isCached()]).toEqual([false, false, true, true]);
});

it.each([
  ["a syntax error", { source: "const" }],
  ["the output of a plugin", { babel: { plugins: [() => ({ visitor: {} })] } }],
])("does not keep %s", (_, changes) => {
  expect([isCached(changes), isCached(changes)]).toEqual([false, false]);
});

it("ignores the entries of another version", () => {
  expect([isCached(), isCached({}, open("2"))]).toEqual([false, false]);
});

it("replaces a damaged file", () => {
  isCached();
  fs.writeFileSync(cacheFile(), fs.readFileSync(cacheFile(), "utf8").replace("= 1", "= 2"));
  expect([isCached(), isCached()]).toEqual([false, true]);
});

it.each([
  ["is off", () => vi.stubEnv("NODE_DISABLE_COMPILE_CACHE", "1")],
  ["cannot be written", () => fs.writeFileSync(join(root, "lockstep"), "")],
])("compiles each time if it %s", (_, prepare) => {
  prepare();
  expect([isCached(), isCached()]).toEqual([false, false]);
});

it("keeps the entries of runs that overlap", () => {
  const [one, other] = [open(), open()];
  isCached({}, one);
  isCached({ async: true }, other);
  expect([isCached(), isCached({ async: true })]).toEqual([true, true]);
});

it("follows a change of tsconfig.json, and an edit that keeps the size and the time", async () => {
  const host = createHost(pathToFileURL(resolve("dist/cli.js")).href);
  const file = join(root, "main.ts");
  function loadWith(field: string, useDefineForClassFields: boolean) {
    fs.writeFileSync(join(root, "tsconfig.json"), JSON.stringify({ compilerOptions: { useDefineForClassFields } }));
    fs.writeFileSync(file, `class A { ${field}?: number }; export const keys = Object.keys(new A());`);
    fs.utimesSync(file, 1, 1);
    return loadModule(host, file, "protocol");
  }
  expect((await loadWith("a", true)).exports.keys).toEqual(["a"]);
  expect(fs.readFileSync(cacheFile(), "utf8")).toContain("class A");
  expect((await loadWith("b", true)).exports.keys).toEqual(["b"]);
  expect((await loadWith("b", false)).diagnostic.message).toContain("needs the project's compiler");
});

it("keeps the output of a file whose imports `verbatimModuleSyntax` preserves", () => {
  fs.writeFileSync(join(root, "tsconfig.json"), '{ "compilerOptions": { "verbatimModuleSyntax": true } }');
  const options = { source: 'import { a } from "a"', filename: join(root, "main.ts"), ts: true };
  const cache = open();
  const code = new TypeScriptCompiler(createJiti(root, { fsCache: false }), cache).transform(options);
  expect(code).toContain('require("a")');
  expect(new TypeScriptCompiler(undefined, cache).transform(options)).toBe(code);
});
