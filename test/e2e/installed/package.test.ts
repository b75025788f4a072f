/**
 * Tests the contents of the package, and that each command runs with nothing else installed. Tests of the source cannot
 * detect a missing file or a fault in the build.
 */
import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { buildSync } from "esbuild";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { standardSample } from "../../sample.ts";
import { readPage } from "../docs/page.ts";
import { protocolCopyTests } from "./package.suite.ts";
import { installedProject } from "./package.ts";
import { type InstalledProgram, installedProgram } from "./program.ts";

/** The installed package, relative to the project. */
const home = "node_modules/lockstep";

let project: string;
let program: InstalledProgram;

beforeAll(async () => {
  project = await installedProject();
  program = installedProgram(project);
});
afterAll(() => program.end());

/** Creates a folder in the project with the given files. */
function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(path.join(project, "folder é "));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

const filesUnder = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) =>
    statSync(path.join(folder, name)).isFile(),
  );

it("is one folder, with the solver as its only dependency", () => {
  const installed = path.join(project, "node_modules");
  expect(readdirSync(installed).filter((name) => !name.startsWith("."))).toEqual(["lockstep", "z3-solver"]);
  const { optionalDependencies } = JSON.parse(readFileSync(path.join(project, home, "package.json"), "utf8"));
  expect(Object.keys(optionalDependencies)).toEqual(["z3-solver"]);
});

it("checks without the solver, and says how to install it for a proof", { tags: "slow" }, () => {
  const folder = mkdtempSync(path.join(tmpdir(), "lockstep-no-solver-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ["dist", "spec", "package.json"])
    cpSync(path.join(project, home, name), path.join(folder, name), { recursive: true });
  writeFileSync(path.join(folder, "mine.spec"), model);
  const run = (...args: readonly string[]) =>
    spawnSync(process.execPath, ["dist/cli.js", ...args], { cwd: folder, encoding: "utf8", env: {} });
  expect(run("mine.spec").status).toBe(0);
  expect(run("prove", "mine.spec")).toMatchObject({
    status: 151,
    stderr: expect.stringContaining("--include=optional"),
  });
  expect(readFileSync(path.join(folder, "dist/plain-check.js"), "utf8")).not.toContain("// src/prover/");
});

it("has a notice for each bundled package, and the source text of the protocols alone", () => {
  const dist = path.join(project, home, "dist");
  const read = (name: string) => readFileSync(path.join(dist, name), "utf8");
  const noticed = (name: string) => read(name).match(/^\S+(?=@\d\S+$)/gm);
  const maps = filesUnder(dist).filter((name) => name.endsWith(".map"));
  expect(maps.filter((name) => name.startsWith("page"))).toEqual([]);
  const bundled = new Set(["@babel/core", "pathe", "@codemirror/view"]);
  for (const { sources, sourcesContent } of maps.map((name) => JSON.parse(read(name))))
    for (const [at, source] of sources.entries()) {
      const name = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(source)?.[1];
      expect(sourcesContent[at] !== "", source).toBe(source.includes("../src/protocols/"));
      // The map of Babel's parser names its helpers by their folders in Babel's repository.
      if (name) bundled.add(name.replace("@babel/babel-", "@babel/"));
    }
  expect(noticed("licences.txt")).toEqual(expect.arrayContaining([...bundled]));
  expect(noticed("page/standalone.html")).toContain("preact");
});

it.each([
  ["effectsOf, isSame, rules", "isSame([typeof effectsOf], [typeof rules])", 20_000],
  ["persistentMap", "persistentMap().set(1, true).get(1)", 125_000],
])(
  "lets a bundler include helpers for implementations without the checker: %s",
  { tags: "slow" },
  (names, truth, maxBytes) => {
    const folder = folderWith({ "core.js": `import { ${names} } from "lockstep"; console.log(String(${truth}));` });
    const [bundle] = buildSync({
      entryPoints: [path.join(folder, "core.js")],
      bundle: true,
      platform: "node",
      format: "esm",
      // Indentation depends on whether the bundler wraps a module for lazy loading.
      minifyWhitespace: true,
      write: false,
    }).outputFiles;
    expect(bundle?.text.length).toBeLessThan(maxBytes);
    const ran = spawnSync(process.execPath, ["--input-type=module"], { input: bundle?.text, encoding: "utf8" });
    expect(ran.stdout).toBe("true\n");
  },
);

it("contains every file that its pages link to", () => {
  const folder = path.join(project, home);
  const pages = filesUnder(folder).filter((name) => name.endsWith(".md"));
  expect(pages).toContain("docs/tutorials/model.md");
  const broken = pages.flatMap((name) => {
    const { links } = readPage(readFileSync(path.join(folder, name), "utf8"));
    return links
      .filter((link) => !existsSync(path.join(folder, path.dirname(name), decodeURI(link))))
      .map((link) => `${name}: ${link}`);
  });
  expect(broken).toEqual([]);
});

const model = `use "lockstep/consensus"

model OneWriter
process Node as n[1..2] {
  durable decided: Option<Bool> = None
  action decide when decided = None { decided := Some(True) }
}
satisfies Consensus only { Agreement, Validity, Integrity } with {
  Process = Node, Value = Bool, proposed = {True}, correct = Node,
  decided = { n: n.decided for n in Node }
}
terminal when ∀ n ∈ Node: n.decided ≠ None
`;
/** A model whose BFS levels are large enough to be split among worker threads. */
const wide = `model Wide
process P as p[1..6] ordered { durable x: 0..9 = 0 action up when x < 9 { x += 1 } }
terminal when True
`;
const header = (variable: string) =>
  `{"trace":"lockstep/1","model":"OneWriter","constants":{},"nodes":["n1","n2"],"logged":{"variables":["${variable}"],"args":true,"msg":true,"pre":false,"faults":true},"order":["vc"]}`;
const log = (action: string, variable: string) =>
  `${header(variable)}\n{"node":"n1","i":1,"action":"${action}","set":{"${variable}":true},"vc":{"n1":1}}\n{"end":{"n1":1,"n2":0}}\n`;

it("runs every command with nothing else installed", async () => {
  const history = `{"operation":"invoke","client":"c1","id":1,"call":{"kind":"put","key":"x","value":1}}\n{"operation":"ok","client":"c1","id":1}\n`;
  const folder = folderWith({
    "mine.spec": model,
    "wide.spec": wide,
    "run.jsonl": log("decide", "decided"),
    "history.jsonl": history,
    "main.ts": "export {};\n",
  });
  // The coordinator's timer is already running while the other nodes start, so make it long.
  const patient = ["--nodes", "2", "--wait", "patience=600000"];
  const calls: readonly (readonly [exit: number, shows: string, ...args: readonly string[]])[] = [
    [0, "✓ OneWriter holds", "mine.spec"],
    [0, '"verdict": "holds"', "mine.spec", "--json"],
    [3, "? Wide is inconclusive", "wide.spec", "--workers", "2", "--max-states", "100000"],
    [0, "✓ Wide is proved", "prove", "wide.spec", "--only", "noModelError"],
    [0, "model OneWriter", "fmt", "mine.spec"],
    [0, "model OneWriter", "show", "mine.spec"],
    [0, "explain RULE", "explain"],
    [0, "lock.spec", "new", "lock"],
    [0, "door.test.mjs", "new", "system", "door"],
    [0, "the answers of login", "compare", "door"],
    [0, "✓ run.jsonl conforms to OneWriter", "conform", "mine.spec", "run.jsonl"],
    [0, "export const OneWriter", "types", "mine.spec"],
    [0, "✓ two-phase-commit conforms to", "compare", "two-phase-commit", "--set", "Managers=1"],
    [151, 'npm install --save-dev "ts-morph@', "code", "main.ts", "--model", "mine.spec"],
    [151, "--peers", "node", "raft", "--node", "1"],
    [0, 'r1: outcome outcome="Prepared"', "cluster", "two-phase-commit", ...patient, "--do", "prepare r1"],
    [0, "all.jsonl", "merge", "run.jsonl", "--out", "all.jsonl"],
    [0, "linearizable", "history", "history.jsonl", "--object", "kv"],
  ];
  for (const [exit, shows, ...args] of calls) {
    const { code, text } = await program.run(folder, args, "lockstep");
    expect([code, text.includes(shows) ? shows : text], args.join(" ")).toEqual([exit, shows]);
  }
});

it("runs mappings and their imports in ES module and CommonJS projects", { tags: "slow" }, async () => {
  const files = {
    "mine.spec": model,
    "run.jsonl": log("choose", "value"),
    "names.ts": `export enum Names { choose = "decide" }\n`,
    "old.cjs": "module.exports = { value: 'decided' };\n",
    "log.map.ts": `import type { Mapping } from "./mine.types.ts";
import { Names } from "./names.js";
import old from "./old.cjs";
export const mapping: Mapping = { events: { choose: Names.choose }, variables: old };
`,
  };
  for (const type of ["module", "commonjs"]) {
    const folder = folderWith({ ...files, "package.json": JSON.stringify({ type }) });
    const { code, text } = await program.run(folder, ["conform", "mine.spec", "run.jsonl", "--map", "log.map.ts"]);
    expect([code, text], type).toEqual([0, expect.stringContaining("✓ run.jsonl conforms to OneWriter")]);
  }
});

it("does not report a verdict when a mapping exits the process", { tags: "slow" }, async () => {
  const files = { "mine.spec": model, "run.jsonl": log("decide", "decided"), "ends.ts": "process.exit(0);\n" };
  const args = ["conform", "mine.spec", "run.jsonl", "--map", "ends.ts"];
  const { code, text } = await installedProgram(project, true).run(folderWith(files), args);
  expect([code, text]).toEqual([70, expect.stringContaining("No verdict")]);
});

it("writes tests that find the protocols in the package", { tags: "slow" }, async () => {
  const folder = folderWith({ "patient.spec": readFileSync("test/e2e/installed/patient.spec", "utf8") });
  const args = ["compare", "two-phase-commit", "--config", "default", "--set", "Managers=2"];
  const out = ["--model", "patient.spec", "--test-out", "tests/again.test.mjs"];
  expect((await program.run(folder, [...args, ...out])).code).toBe(12);
  const ran = spawnSync(process.execPath, ["--test", "tests/again.test.mjs"], { cwd: folder, encoding: "utf8" });
  expect(ran.stdout).toContain("✗ the code takes a step that the model does not allow");
});

protocolCopyTests(standardSample);
