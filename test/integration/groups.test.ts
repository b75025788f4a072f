/**
 * Runs `test:groups` and `test:large` with the real `turbo.jsonc` in a small Git repository, changes its files, and
 * checks what runs again. Only the build and the test runner are replaced: a test file is a plain script.
 */
// @module-tag large
import { execFileSync, spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { programVersions } from "../groups/program-versions.js";

const all = ["checker", "prover", "conformance", "protocols", "explore", "apps", "commands", "package"];
const folder = mkdtempSync(join(tmpdir(), "lockstep-groups-"));
const repository = join(folder, "repository");
const cache = join(folder, "cache");

const checkerTest = "test/integration/checker/a.test.ts";
const protocolTest = "test/integration/protocols/a.test.ts";
const generatedClient = "test/clients/node_modules/.prisma/client/index.js";
const largeTag = 'const options = { tags: "large" };';
const files = {
  [checkerTest]: "",
  [protocolTest]: "",
  "test/integration/prover/a.test.ts": "",
  "test/integration/traces/a.test.ts": "",
  "test/integration/explore/a.test.ts": "",
  "test/compat/proofs.test.ts": "",
  "test/integration/protocols/one.test.ts": `${largeTag}import "../../fuzz/mutation/load.ts";`,
  "test/fuzz/mutation/load.ts": "",
  "test/integration/protocols/two.test.ts": largeTag,
  "test/unit/protocols/subjects/one.ts": "",
  "test/unit/protocols/subjects/two.ts": "",
  "src/protocols/one/index.ts": 'export default { model: "models/one.spec" };',
  "src/protocols/one/log.ts": "",
  "src/protocols/two/index.ts": 'import "../one/log.ts";',
  "models/one.spec": 'use "lines.spec"',
  "test/e2e/web/a.test.ts": "",
  "test/e2e/docs/a.test.ts": "",
  "src/explore/index.ts": "export const explore = () => 1;",
  "docs/page.md": "",
  "models/lines.spec": "a line\n",
  "package-lock.json": '{ "lockfileVersion": 3, "packages": {} }',
  "vitest.js": `import { buildSync } from "esbuild";
    import { runInThisContext } from "node:vm";
    for (const file of process.argv.slice(2).filter((word) => !word.startsWith("--")))
      runInThisContext(buildSync({ entryPoints: [file], bundle: true, write: false }).outputFiles[0].text);`,
};

const copied = ".gitattributes .gitignore turbo.jsonc test/groups test/run-script.js test/script-options.ts".split(" ");

function write(file: string, text: string, mode?: number): void {
  mkdirSync(dirname(resolve(repository, file)), { recursive: true });
  writeFileSync(resolve(repository, file), text, { mode });
}

const git = (...words: readonly string[]) => execFileSync("git", words, { cwd: repository, stdio: "pipe" });

/** Changes a file until the end of the test. Without `text`, it deletes the file. */
function change(file: string, text?: string): void {
  if (text === undefined) rmSync(join(repository, file));
  else write(file, text);
  onTestFinished(() => void [git("checkout", "."), git("clean", "-fd")]);
}

const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(?:TURBO|npm)_/.test(name)));
const optionsWith = (env = {}) => ({
  cwd: repository,
  encoding: "utf8",
  env: { ...inherited, TURBO_CACHE_DIR: cache, TMPDIR: folder, ...env },
});

/** Returns the exit code, the output, and the result of each group. */
function run(words: readonly string[], env = {}, script = "test:groups") {
  const { status, stdout, stderr } = spawnSync("npm", ["run", script, "--", ...words], optionsWith(env));
  const results = [...stdout.matchAll(/^(\w+) +\w{16} +\d+ files +(\w+)/gm)].map(([, name, result]) => [name, result]);
  return { status, text: stdout + stderr, results: Object.fromEntries(results) };
}

/** Returns the groups or subjects that a run would not skip, without running them. */
function outdated(kind = "group", among = all): readonly string[] {
  const script = `import { describeTasks } from "./test/groups/inputs.js";
    console.log(JSON.stringify(describeTasks(...process.argv.slice(1)).flatMap(({ parts }) => parts)));`;
  const words = ["--input-type=module", "-e", script, kind, versions];
  const parts = JSON.parse(execFileSync(process.execPath, words, optionsWith()));
  return among.filter((name) => !existsSync(join(cache, parts.find((part) => part.name === name).hash)));
}

const each = (result: string) => Object.fromEntries(all.map((name) => [name, result]));
let versions: string;

beforeAll(() => {
  const { scripts } = JSON.parse(readFileSync("package.json", "utf8"));
  const replaced = { ...scripts, build: "true", "test:full": "node vitest.js" };
  write("package.json", JSON.stringify({ name: "small", type: "module", scripts: replaced }));
  for (const [file, text] of Object.entries(files)) write(file, text);
  for (const file of copied) cpSync(file, join(repository, file), { recursive: true });
  const packages = { "node_modules/turbo": {}, "node_modules/esbuild": {} };
  write("node_modules/.package-lock.json", JSON.stringify({ packages }));
  write("test/clients/node_modules/.package-lock.json", "{}");
  write(generatedClient, `generated in ${repository}`);
  for (const name of ["turbo", "esbuild"])
    symlinkSync(resolve("node_modules", name), join(repository, "node_modules", name));
  git("init");
  git("add", ".");
  git("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--message=Start");
  versions = programVersions();
  expect(run([])).toMatchObject({ status: 0, results: each("passed") });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it("skips and prints each group whose inputs have passed", () => {
  expect(run([])).toMatchObject({ status: 0, results: each("skipped") });
  expect(outdated()).toEqual([]);
});

describe("a change", () => {
  it.each([
    ["docs/page.md", ["package"]],
    ["README.md", ["package"]],
    ["test/unit/checker/new.test.ts", ["package"]],
    ["src/explore/index.ts", ["explore", "commands", "package"]],
    ["src/explore/databases/new.ts", ["explore", "commands", "package"]],
    ["test/clients/package-lock.json", ["explore", "commands", "package"]],
    ["test/integration/explore/fixture.mjs", ["explore", "commands", "package"]],
    ["src/prover/encoding/new.ts", ["prover", "commands", "package"]],
    ["src/lemmas/search/new.ts", ["prover", "commands", "package"]],
    ["test/integration/prover/support.ts", ["prover", "commands", "package"]],
    [checkerTest, ["checker", "package"]],
    ["src/protocols/raft/server.ts", ["conformance", "protocols", "apps", "commands", "package"]],
    ["biome.json", ["package"]],
    ["bench/tables/search.js", ["package"]],
    ["src/apps/web/main.tsx", ["apps", "commands", "package"]],
    ["test/compat/new/interface.json", ["apps", "commands", "package"]],
    ["src/apps/cli/main.ts", ["conformance", "apps", "commands", "package"]],
    ["types/index.d.ts", ["conformance", "apps", "commands", "package"]],
    ["src/traces/logs/search.ts", all.slice(1)],
    ["models/raft.spec", all],
    ["src/checker/search/index.ts", all],
    ["test/fixtures/models/new.spec", all],
    ["package-lock.json", all],
    ["src/new-folder/index.ts", all],
    ["unknown.txt", all],
  ])("to %s runs %j", (file, groups) => {
    change(file, '{ "lockfileVersion": 3, "packages": { "": {} } }');
    expect(outdated()).toEqual(groups);
  });

  it("that deletes a file counts too", () => {
    change("src/explore/index.ts");
    expect(outdated()).toEqual(["explore", "commands", "package"]);
  });

  it("of line endings or of a mode counts too, although Git may ignore both", () => {
    change("models/lines.spec", "a line\r\n");
    expect(outdated()).toEqual(all);
    write("models/lines.spec", "a line\n");
    expect(outdated()).toEqual([]);
    chmodSync(join(repository, "models/lines.spec"), 0o755);
    expect(outdated()).toEqual(all);
  });

  it("of generated code in node_modules counts too, but not that of a tool's cache", () => {
    write("node_modules/.vite/results.json", "{}");
    write(generatedClient, "broken");
    onTestFinished(() => write(generatedClient, `generated in ${repository}`));
    expect(outdated()).toEqual(["explore", "commands", "package"]);
    write("node_modules/@generated/client/index.js", "");
    onTestFinished(() => rmSync(join(repository, "node_modules/@generated"), { recursive: true }));
    expect(outdated()).toEqual(all);
  });

  it("of the checkout's path does not count, although generated code names it", () => {
    const clone = join(folder, "clone");
    cpSync(repository, clone, { recursive: true });
    write(join(clone, generatedClient), `generated in ${clone}`);
    const { stdout } = spawnSync("npm", ["run", "test:groups", "--", "--list"], { ...optionsWith(), cwd: clone });
    expect(stdout).toContain("Every group has a recorded pass");
  });

  it.each(["postgres", "redis-server"])("of the version of %s runs a group again", (program) => {
    const bin = join(folder, program);
    write(join(bin, program), "#!/bin/sh\necho 99.0\n", 0o755);
    expect(run(["explore"], { PATH: bin + delimiter + process.env.PATH }).results).toEqual({ explore: "passed" });
  });

  it("of Node's version or of the seed runs a group again", () => {
    expect(versions).toContain(process.version);
    expect(run(["checker"], { LOCKSTEP_SEED: "999" }).results).toEqual({ checker: "passed" });
  });
});

it("runs the other groups after a failure, and never caches one", () => {
  change(checkerTest, 'throw new Error("planted");');
  const failed = { status: 1, text: expect.stringContaining("planted") };
  expect(run([])).toMatchObject({ ...failed, results: { ...each("skipped"), checker: "FAILED", package: "passed" } });
  expect(outdated()).toEqual(["checker"]);
});

it("runs a group that has passed with --force, or with an empty cache", () => {
  expect(run(["--force", "apps"]).results).toEqual({ apps: "passed" });
  const empty = { TURBO_CACHE_DIR: join(folder, "empty") };
  expect(run(["apps"], empty)).toMatchObject({ status: 0, results: { apps: "passed" } });
});

it("forgets a pass if the same inputs fail with --force", () => {
  change(checkerTest, 'if (process.env.FLAKY) throw new Error("planted");');
  expect(run(["checker"]).results).toEqual({ checker: "passed" });
  expect(run(["--force", "checker"], { FLAKY: "1" }).results).toEqual({ checker: "FAILED" });
  expect(outdated()).toContain("checker");
});

it("fails if a signal stops the tests", () => {
  change(checkerTest, 'process.kill(process.pid, "SIGTERM"); setTimeout(() => {}, 60_000);');
  expect(run(["checker"])).toMatchObject({ status: 1, results: { checker: "FAILED" } });
});

it("gives each run a copy of its own, and keeps it after a failure", () => {
  change(checkerTest, 'throw new Error("planted");');
  const copies = [run(["checker"]), run(["checker"])].map(({ text }) => /failed in (\S+),/.exec(text)![1]);
  expect(new Set(copies).size).toBe(2);
  for (const copy of copies) expect(readFileSync(join(copy, checkerTest), "utf8")).toContain("planted");
});

it("prints a group's CPU time beside its budget, and passes above it", () => {
  const file = "test/groups/budgets.js";
  change(file, readFileSync(file, "utf8").replace(/checker: \w+/, "checker: 0"));
  const text = expect.stringMatching(/passed in \d+ s, \d+ CPU s = \d+ calibration searches, OVER its budget of 0/);
  expect(run(["--force", "checker"])).toMatchObject({ status: 0, text });
});

describe("the large cases of a protocol", () => {
  const runLarge = (...words: readonly string[]) => run([...words, "one", "two"], {}, "test:large");
  const unrecorded = () => outdated("large", ["one", "two"]);

  beforeAll(() => {
    expect(runLarge("--list")).toMatchObject({ status: 0, text: expect.stringMatching(/^one .* no recorded pass/m) });
    expect(runLarge()).toMatchObject({ status: 0, results: { one: "passed", two: "passed" } });
  });

  it.each([
    ["src/protocols/one/new.ts", ["one"]],
    ["models/lines.spec", ["one"]],
    ["test/unit/protocols/subjects/two.ts", ["two"]],
    ["src/protocols/one/log.ts", ["one", "two"]],
    ["src/conformance/compare/search.ts", ["one", "two"]],
    ["test/fuzz/mutation/load.ts", ["one"]],
    ["src/apps/cli/main.ts", []],
    ["models/other.spec", []],
  ])("run again after a change to %s: %j", (file, subjects) => {
    change(file, "// changed");
    expect(unrecorded()).toEqual(subjects);
  });

  it("fail in their subject, and not in their group", () => {
    const test = 'if (!process.argv.includes("--tagsFilter=!large")) throw new Error("planted");';
    change("test/integration/protocols/two.test.ts", largeTag + test);
    expect(run(["protocols"]).results).toEqual({ protocols: "passed" });
    expect(runLarge()).toMatchObject({ status: 1, results: { one: "skipped", two: "FAILED" } });
    expect(unrecorded()).toEqual(["two"]);
  });
});

describe("a test cannot depend on a file outside its group's inputs", () => {
  it("by reading it", () => {
    change(protocolTest, 'process.getBuiltinModule("node:fs").readFileSync("docs/page.md");');
    expect(run(["protocols"])).toMatchObject({ status: 1, text: expect.stringContaining("ENOENT") });
  });

  it("by looking for it in parent folders, as Lockstep does for a model", () => {
    change(
      protocolTest,
      `const { existsSync } = process.getBuiltinModule("node:fs");
      if (["..", "../..", "../../.."].some((up) => existsSync(up + "/docs/page.md"))) throw new Error("found");`,
    );
    expect(run(["protocols"]).results).toEqual({ protocols: "passed" });
  });

  it("by calling it, even if it catches the error", () => {
    change(protocolTest, 'import { explore } from "../../../src/explore/index.ts"; try { explore(); } catch {}');
    const text = expect.stringContaining("not among its inputs:\n  src/explore/index.ts:explore");
    expect(run(["protocols"])).toMatchObject({ status: 1, text });
  });
});
