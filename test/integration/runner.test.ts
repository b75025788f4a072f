/** Tests `npm run test:full`, `test:extended`, `test:tiers` and the gate's selection, in a small repository. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { slowIf, tierFolders } from "../tiers.ts";

let folder: string;
const inCheckout = (path = "") => join(folder, "checkout", path);
const git = (...words) => execFileSync("git", words, { cwd: inCheckout(), encoding: "utf8", stdio: "pipe" }).trim();

function write(path, text) {
  fs.mkdirSync(dirname(inCheckout(path)), { recursive: true });
  fs.writeFileSync(inCheckout(path), text);
}

/** Commits test files, and returns the hash. They can `log` a word, and ask whether a flag `isSet`. */
function commit(tests) {
  const header = `import fs from "node:fs"; import { afterAll, describe, expect, it, vi } from "vitest";
    const log = (word) => fs.appendFileSync("${folder}/log", word + " ");
    const isSet = (flag) => fs.existsSync("${folder}/" + flag);`;
  for (const [name, body] of Object.entries(tests)) write(`test/${name}.test.ts`, `${header}\n${body}`);
  git("add", ".");
  git("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--no-gpg-sign", "--message=tests");
  return git("rev-parse", "HEAD").slice(0, 12);
}
const setFlag = (flag) => fs.writeFileSync(join(folder, flag), "");
const logged = () => fs.readFileSync(join(folder, "log"), "utf8").match(/\S+/g) ?? [];
const passing = (word, options = "{}") => `it("${word}", ${options}, () => log("${word}"));`;
const tagged = (tag, body) => `${["//", "@module-tag", tag].join(" ")}\n${body}`;

function start(line) {
  fs.writeFileSync(join(folder, "log"), "");
  const env = { PATH: process.env.PATH, HOME: folder, TMPDIR: join(folder, "tmp"), NO_COLOR: "1", CI: "true" };
  const child = spawn(line, { cwd: inCheckout(), env, shell: true, detached: true });
  let text = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (data) => (text += data));
  return { pid: child.pid, ended: once(child, "close").then(([exit]) => ({ exit, text, ran: logged().sort() })) };
}
const run = (line) => start(line).ended;
const ending = (exit, ran, text = "") => ({ exit, ran, text: expect.stringContaining(text) });

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), "lockstep-runner-"));
  fs.mkdirSync(join(folder, "tmp"));
  const shared = [
    "runner",
    "tiers.ts",
    "tagging-runner.ts",
    "paths.ts",
    "sample.ts",
    "script-options.ts",
    "run-script.js",
  ];
  for (const path of [".gitignore", "vitest.config.ts", ...shared.map((name) => `test/${name}`)])
    fs.cpSync(path, inCheckout(path), { recursive: true });
  for (const path of ["build.js", "test/bundle.ts", "test/loader.ts", "test/seed.ts", "test/temporary-folder.ts"])
    write(path, "export const setup = () => {}, mapToSource = setup;");
  write("test/measured-tiers.json", "{}");
  for (const path of Object.values(tierFolders).flat()) write(`${path}/.keep`, "");
  // Installing only links the packages of this checkout.
  const packages = ["vitest", "esbuild", ".bin"].map((name) => `"${resolve("node_modules", name)}"`);
  const prepublish = `mkdir -p node_modules && ln -s ${packages.join(" ")} node_modules`;
  const scripts = { ...JSON.parse(fs.readFileSync("package.json")).scripts, prepublish, "test:install": "true" };
  write("package.json", JSON.stringify({ type: "module", scripts }));
  write("package-lock.json", JSON.stringify({ lockfileVersion: 3, packages: { "": {} } }));
  execFileSync("sh", ["-c", prepublish], { cwd: inCheckout() });
  git("init");
});
afterEach(() => fs.rmSync(folder, { recursive: true }));

describe("the full run", () => {
  it("records every kind of failure, and then repeats only those files", async () => {
    const failures = {
      assertion: 'it("a", () => expect(1).toBe(2))',
      crash: 'it("a", () => process.kill(process.pid, "SIGKILL"))',
      hook: "afterAll(() => { throw { code: 5 }; })",
      import: 'throw new Error("import")',
      only: 'it.only("a", () => {})',
    };
    const files = Object.entries(failures).map(([name, code]) => [
      `unit/${name}`,
      `if (!isSet("fixed")) ${code}; ${passing(name)}`,
    ]);
    commit({ ...Object.fromEntries(files), "unit/ok": passing("ok"), "e2e/slow": tagged("slow", passing("slow")) });
    const first = await run("VITEST_MAX_WORKERS=1 npm run test:full");
    expect(first).toEqual(ending(1, expect.arrayContaining(["ok", "slow"]), "2 passed, 5 failed, 0 not run"));
    setFlag("fixed");
    expect(await run("npm run test:full")).toEqual(ending(0, Object.keys(failures), "Passed after a failure"));
    expect(await run("npm run test:full")).toEqual(ending(0, [], "7 passed"));
  });

  for (const reason of ['"lost"', 'new Error("lost")'])
    it(`keeps an unhandled ${reason} until --fresh`, slowIf(reason !== '"lost"'), async () => {
      commit({
        "unit/a": `it("a", () => { if (!isSet("fixed")) Promise.reject(${reason}); return new Promise(setImmediate); });`,
      });
      expect(await run("npm run test:full")).toEqual(ending(1, [], "0 passed, 1 failed"));
      setFlag("fixed");
      expect(await run("npm run test:full")).toEqual(ending(1, [], "with --fresh: lost"));
      expect(await run("npm run test:full -- --fresh")).toEqual(ending(0, [], "1 passed"));
    });

  it("keeps a failure if the run is interrupted in the same file", { tags: "slow" }, async () => {
    const hash = commit({ "unit/a": 'it("a", () => expect.fail("early")); it("b", () => new Promise(() => {}));' });
    const { pid, ended } = start("npm run test:full");
    await vi.waitUntil(() => fs.existsSync(inCheckout(`.test-results/${hash}`)), 200_000);
    process.kill(-pid, "SIGINT");
    expect((await ended).text).toContain("FAILED: test/unit/a.test.ts\n  a: early");
  });

  it("ends a busy worker if only the runner gets a signal", { tags: "slow" }, async () => {
    const block = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200_000)";
    commit({ "unit/a": `it("a", () => { log(process.pid); process.kill(process.ppid); ${block}; });` });
    const { exit, ran } = await run("npm run test:full");
    expect(exit).toBe(143);
    await vi.waitUntil(() => !fs.existsSync(`/proc/${ran[0]}/exe`), 60_000);
  });

  it.each(["SIGINT", "SIGKILL"])("resumes its own commit after %s", { tags: "slow" }, async (signal) => {
    const waiting = 'it("b", async () => { log("b"); await vi.waitUntil(() => isSet("go"), 200_000); });';
    const hash = commit({ "unit/a": passing("a"), "unit/b": waiting });
    const { pid, ended } = start("npm run test:full");
    const results = () => fs.readdirSync(inCheckout(".test-results"), { recursive: true }).join();
    await vi.waitUntil(() => fs.existsSync(inCheckout(`.test-results/${hash}`)), 200_000);
    await vi.waitUntil(() => logged().includes("b") && results().includes("a.test.ts.json"), 200_000);
    process.kill(-pid, signal);
    const { exit, text } = await ended;
    expect(exit).not.toBe(0);
    if (signal === "SIGINT") expect(fs.readdirSync(join(folder, "tmp")).join()).not.toContain("lockstep-tests");
    commit({ "unit/b": passing("later") });
    setFlag("go");
    expect(await run(/To resume: (.*)/.exec(text)[1])).toEqual(ending(0, ["b"], `${hash}: 2 passed`));
    expect(await run("npm run test:full")).toEqual(ending(0, ["a", "later"]));
  });

  it("ignores uncommitted changes, and passes with other settings", { tags: "slow" }, async () => {
    commit({ "unit/a": passing("a"), "unit/b": passing("b"), "extended/c": passing("c") });
    for (const path of ["test/unit/a.test.ts", "test/tiers.ts"]) write(path, "broken(");
    expect(await run("npm run test:full -- ./test/unit/a.test.ts")).toEqual(ending(0, ["a"], "uncommitted changes"));
    expect(await run("npm run test:full")).toEqual(ending(0, ["b"]));
    expect(await run("npm run test:full -- --fresh unit/b")).toEqual(ending(0, ["b"]));
    expect(await run("LOCKSTEP_SEED=2 npm run test:full")).toEqual(ending(0, ["a", "b"]));
  });

  it("rejects a selection that would test nothing", { tags: "slow" }, async () => {
    commit({ "unit/a": passing("a") });
    expect(await run("npm run test:full -- unit/a typo")).toEqual(ending(2, [], "`typo` in its path"));
    expect(await run("npm run test:full -- --commit typo")).toEqual(ending(2, [], "Cannot find the commit `typo`"));
    expect(await run("npm run test:full -- --shard 1/999")).toEqual(ending(2, [], "is empty"));
  });
});

it.each(["full", "extended"])("the shards of test:%s run each test once", { tags: "slow" }, async (command) => {
  const words = [..."abcdefgh"];
  const files = Object.fromEntries(words.map((word) => [`unit/${word}`, passing(word)]));
  commit({ ...files, "extended/all": words.map((word) => passing(word)).join("") });
  const shard = (index) => run(`LOCKSTEP_SEED=3 npm run test:${command} -- --shard ${index}/2 .`);
  const [first, second] = [await shard(1), await shard(2)];
  expect([first.exit, second.exit, [...first.ran, ...second.ran].sort()]).toEqual([0, 0, words]);
});

it("the extended run selects by name and path, and resumes with its seed", { tags: "slow" }, async () => {
  commit({
    "extended/models": passing("raft") + passing("paxos"),
    "extended/samples/logs": passing("logs"),
    "extended/unselected": 'it.only("a", () => {});',
    "extended/broken": `if (!isSet("fixed")) throw new Error("import"); ${passing("raft.spec")}`,
  });
  const first = await run("npm run test:extended -- raft samples/lo");
  expect(first).toEqual(ending(1, ["logs", "raft"], "2 passed, 1 failed"));
  setFlag("fixed");
  expect(await run(/To resume: (.*)/.exec(first.text)[1])).toEqual(ending(0, ["raft.spec"], "3 passed"));
});

it("the extended run fails a file whose tests change after their selection", { tags: "slow" }, async () => {
  commit({
    "extended/a": `if (isSet("loaded")) ${passing("new")} ${passing("old")} fs.writeFileSync("${folder}/loaded", "");`,
  });
  expect(await run("npm run test:extended")).toEqual(ending(1, ["new"], "have changed since"));
});

it("each test that is not slow runs in `npm test` or in the gate", async () => {
  const measured = {
    "test/unit/plain.test.ts": { "group > longer": "gate", longest: "full" },
    "test/e2e/mixed.test.ts": { moved: "full" },
  };
  write("test/measured-tiers.json", JSON.stringify(measured));
  commit({
    "unit/plain": `${passing("unit")} ${passing("longest")} describe("group", () => { ${passing("longer")} });`,
    "unit/node": tagged("node", passing("unit-node")),
    "e2e/mixed": passing("integration") + passing("moved") + passing("slow", '{ tags: "slow" }'),
    "e2e/slow": tagged("slow", 'log("imported");'),
    "e2e/node": tagged("node", passing("node")),
    "extended/long": passing("extended"),
  });
  expect(await run("npm test")).toEqual(ending(0, ["unit", "unit-node"]));
  expect(await run("npm run test:gate")).toEqual(ending(0, ["integration", "longer", "node", "unit-node"]));
  expect(await run("npm run test:node")).toEqual(ending(0, ["node"]));
});

it("the report of tiers names a test that has outgrown its tier, until it is moved", { tags: "slow" }, async () => {
  const work = (seconds) =>
    `for (const from = process.cpuUsage(); Object.values(process.cpuUsage(from)).reduce((a, b) => a + b) < ${seconds}e6; );`;
  const busy = (word, seconds, options = "{}") =>
    `it("${word}", ${options}, () => { log("${word}"); ${work(seconds)} });`;
  commit({
    "unit/a": `${busy("busy", 0.3)} it("waits", () => new Promise((end) => setTimeout(end, 500)));`,
    "e2e/b": passing("short") + busy("long", 2.2) + busy("kept", 2.2, '{ tags: "essential" }'),
  });
  const report = await run("npm run test:tiers");
  expect(report.exit).toBe(1);
  expect(report.text.match(/test\/\S+ > \w+/g).sort()).toEqual([
    "test/e2e/b.test.ts > long",
    "test/unit/a.test.ts > busy",
  ]);
  await run("npm run test:tiers -- --write unit/a");
  expect(await run("npm run test:tiers -- unit/a")).toEqual(ending(0, ["busy"], "their tier: 0"));
  expect(await run("npm test")).toEqual(ending(0, []));
  expect(await run("npm run test:gate -- unit/a")).toEqual(ending(0, ["busy"]));
});
