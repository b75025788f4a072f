/**
 * Wherever Node lets another request run, so does the search. Each asynchronous function that reflection finds is called
 * in a real process and in a node. If it yields to the event loop, it needs a step, a refusal or a named omission.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Sample } from "../../sample.ts";
import { asynchronousFunctions } from "./node-functions.mjs";
import { probes } from "./wait-probes.mjs";
import { treatmentOf } from "./waits-in-search.ts";

/** The functions that need no probe. */
const unprobed = [
  // They would reach beyond the test. Every name lookup, process, thread and connection to another server is refused.
  /^(?:dns|dns\/promises|child_process|worker_threads|tls)\./,
  // The same code as `http.get`.
  /^https\.get$/,
  // It waits for a change on the disk, and is refused. Linux has no `lchmod`.
  /^fs\/promises\.watch$|\.lchmod$/,
  // These return at once.
  /^(?:FileHandle\.getAsyncId|WebAssembly\.validate|util\.(?:debug|debuglog|promisify)|vm\.createContext)$/,
];

/** Whether these yield depends on the version of Node or on the key, and their standards allow it. They take a step. */
const alwaysSteps = /^subtle\.(?:import|export)Key$|^import\(\) \w+ a (?:file|package)$/;

/** The hundred functions for files end in the same few hooks, so the standard sample has a fifth of them. */
const usesFiles = /^(?:fs|fs\/promises|FileHandle)\./;

function createFolder(root: string): string {
  const folder = mkdtempSync(`${root}/`);
  for (const name of ["empty", "node_modules/lazy"]) mkdirSync(`${folder}/${name}`, { recursive: true });
  const texts = {
    file: "text\n",
    "module.mjs": 'export const importPackage = () => import("lazy/index.mjs");',
    "node_modules/lazy/index.mjs": 'export const importPart = () => import("./part.mjs");',
    "node_modules/lazy/part.mjs": "export {};",
  };
  for (const [name, text] of Object.entries(texts)) writeFileSync(`${folder}/${name}`, text);
  symlinkSync("file", `${folder}/link`);
  return folder;
}

export function realWaitTests(sample: Sample): void {
  const all = Object.keys(probes);
  const others = sample.isExtended ? [] : all.filter((name) => !usesFiles.test(name));
  const names = [
    ...others,
    ...sample.cases(
      all.filter((name) => usesFiles.test(name)),
      5,
    ),
  ];
  let [root, folder, yields] = ["", "", {}];
  beforeAll(() => {
    root = realpathSync(mkdtempSync(path.join(tmpdir(), "lockstep-waits-")));
    folder = createFolder(root);
    const folders = JSON.stringify(Object.fromEntries(names.map((name) => [name, createFolder(root)])));
    const program = path.join(import.meta.dirname, "real-waits-process.mjs");
    yields = JSON.parse(execFileSync(process.execPath, ["--no-warnings", program, folders], { encoding: "utf8" }));
  }, 120_000);
  afterAll(() => rmSync(root, { recursive: true }));

  it("has a probe for each asynchronous function of Node", ({ skip }) => {
    const missing = asynchronousFunctions.filter((name) => !(name in probes || unprobed.some((one) => one.test(name))));
    // A release of Node must not fail the build. The search refuses the resources that it does not know.
    skip(missing.length > 0 && !process.version.startsWith("v20."), `no probe for ${missing.join(", ")}`);
    expect(missing).toEqual([]);
    expect(asynchronousFunctions.length).toBeGreaterThan(200);
  });

  it.each(names)("%s", { tags: "slow" }, async (name) => {
    expect(yields[name]).toBeTypeOf("boolean");
    const treatment = await treatmentOf(path.join(import.meta.dirname, "wait-probes.mjs"), name, folder);
    expect(yields[name] || alwaysSteps.test(name) ? ["step", "refused", "named"] : ["no step", "refused"]).toContain(
      treatment,
    );
  });
}
