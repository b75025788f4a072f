/**
 * Runs the manual's examples of the library, and tests that pass it each kind of built-in object, under `node --test` and
 * Jest. Jest runs a test in a realm of its own, and loads a package differently for `require` and for `import`.
 */
// @module-tag slow
// @module-tag node
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { afterAll, expect, it } from "vitest";
import { documentation } from "../docs/documentation.ts";
import { readPage } from "../docs/page.ts";
import { installedProject } from "./package.ts";

const testImport = 'import { test } from "node:test";\n';

/** Turns a script into a test that it prints `output`, apart from its `folder` in paths. */
function asTest(script, output, folder) {
  const imports = /^import .*\n/gm;
  return `${testImport}import { equal } from "node:assert/strict";
import { Console } from "node:console";
import { PassThrough } from "node:stream";
${script.match(imports).join("")}
test("prints what the manual shows", async () => {
  const printed = new PassThrough();
  const console = new Console(printed);
  ${script.replace(imports, "")}
  equal(String(printed.read() ?? "").replaceAll("${folder}/", "").trimEnd(), ${JSON.stringify(output.join("\n"))});
});`;
}

/** Each test for `node:test`, and each script that its page runs, with the page's files as they are at that point. */
const examples = documentation().flatMap((page) => {
  const { blocks } = readPage(readFileSync(page, "utf8"));
  const commands = blocks.flatMap((block) => block.commands ?? []);
  return blocks.flatMap(({ file, text, line }, at) => {
    if (!file?.endsWith(".mjs") || !text.includes('from "lockstep')) return [];
    const output = commands.find(({ command }) => command === `node ${file}`)?.output;
    if (!output && !text.includes(testImport)) return [];
    const files = Object.fromEntries(blocks.slice(0, at).flatMap((one) => (one.file ? [[one.file, one.text]] : [])));
    const name = `${path.basename(page, ".md")}-${line}`;
    return { name, files, test: output ? asTest(text, output, name) : text };
  });
});

const folders = [];
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true });
});

/** Returns a project's folder and its test files. `adapt` rewrites a test for the runner. */
async function createProject(adapt) {
  const folder = mkdtempSync(path.join(await installedProject(), "realms-"));
  folders.push(folder);
  const write = (name, text) => {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
    return name;
  };
  write("package.json", "{}");
  write(
    "transform.cjs",
    `exports.process = (text, sourcefile) =>
      require("esbuild").transformSync(text, { sourcefile: sourcefile.replace(/mjs$/, "js"), format: "cjs", sourcemap: "both" });`,
  );
  mkdirSync(path.join(folder, "node_modules"));
  for (const name of ["jest", "esbuild"])
    symlinkSync(path.resolve("node_modules", name), path.join(folder, "node_modules", name));
  cpSync("test/fixtures/realms", path.join(folder, "values"), { recursive: true });
  const values = write("values/values.test.mjs", adapt(readFileSync("test/fixtures/realms/values.test.mjs", "utf8")));
  const tests = examples.map(({ name, files, test }) => {
    for (const [file, text] of Object.entries(files)) write(`${name}/${file}`, text);
    return write(`${name}/example.test.mjs`, adapt(test));
  });
  return { folder, tests: [values, ...tests] };
}

const jest = (transform) => [
  ...["node_modules/jest/bin/jest.js", "--runInBand", "--no-cache", "--no-watchman", "--config"],
  JSON.stringify({ transform, testRegex: "\\.test\\.mjs$", testTimeout: 200_000 }),
];
const withGlobalTest = (text) => text.replace(testImport, "");
const jestPasses = /^Tests: +(\d+) passed, \1 total/m;

it("finds the examples of the library's reference and of the tutorials", () => {
  const pages = examples.map(({ name }) => name.replace(/-\d+$/, ""));
  expect(pages.filter((page) => page === "library")).toHaveLength(6);
  expect(pages).toEqual(expect.arrayContaining(["explore", "formats", "protocol-api", "compare"]));
});

it.each([
  [
    "node --test",
    ["--test", "--test-reporter=tap", "--test-concurrency=1"],
    (text) => text,
    /^# pass (\d+)\n# fail 0/m,
  ],
  ["Jest with require", jest({ "\\.mjs$": "./transform.cjs" }), withGlobalTest, jestPasses],
  ["Jest with import", ["--experimental-vm-modules", ...jest({})], withGlobalTest, jestPasses],
])("the library works in %s", { timeout: 300_000 }, async (_, command, adapt, summary) => {
  const { folder, tests } = await createProject(adapt);
  // Do not inherit the environment of the outer test runner.
  const env = { PATH: process.env.PATH, HOME: process.env.HOME, NO_COLOR: "1" };
  const ran = promisify(execFile)(process.execPath, [...command, ...tests], { cwd: folder, env });
  const { stdout, stderr, code = 0 } = await ran.catch((error) => error);
  expect(code, stdout + stderr).toBe(0);
  const declared = tests.flatMap((file) => readFileSync(path.join(folder, file), "utf8").match(/^test\(/gm));
  expect(Number(summary.exec(stdout + stderr)?.[1])).toBe(declared.length);
});
