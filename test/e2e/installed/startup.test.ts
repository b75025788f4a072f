/** A plain check runs from a script of its own: it loads no other command, caches its bytecode, and behaves like the whole program. */
// @module-tag node
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { withoutProgress } from "../../progress-lines.ts";
import { installedProject } from "./package.ts";

let installed: string;
let project: string;
/** A copy of the package whose `dist` has only the files that a plain check may load. */
let stripped: string;

beforeAll(async () => {
  installed = join(await installedProject(), "node_modules/lockstep");
  project = mkdtempSync(join(tmpdir(), "lockstep-startup-"));
  stripped = join(project, "node_modules/lockstep");
  // Three small chunks are shared: the bundler's helpers, the cache that `explore` also uses, and the launcher of child processes.
  const launcher = readdirSync(join(installed, "dist")).find((name) => /^fast-start-\w+\.js$/.test(name))!;
  const helpers = readFileSync(join(installed, "dist", launcher), "utf8")
    .match(/chunk-\w+\.js/g)!
    .slice(0, 3);
  const filter = (path: string) => ["dist", "cli.js", "plain-check.js", launcher, ...helpers].includes(basename(path));
  cpSync(join(installed, "dist"), join(stripped, "dist"), { recursive: true, filter });
  for (const name of ["package.json", "spec", "models"])
    cpSync(join(installed, name), join(stripped, name), { recursive: true });
}, 300_000);
afterAll(() => rmSync(project, { recursive: true }));

function run(folder: string, args: readonly string[], nodeOptions: readonly string[] = []) {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...nodeOptions, join(folder, "dist/cli.js"), ...args],
    {
      cwd: folder,
      encoding: "utf8",
      env: {},
    },
  );
  return { status, stderr: withoutProgress(stderr), stdout: stdout.replace(/\d+\.\d s/g, "") };
}

it("needs no other module, and reuses the bytecode of the first run", () => {
  const first = run(stripped, ["models/two-phase-commit.spec"]);
  expect(first).toEqual({ status: 0, stderr: "", stdout: expect.stringContaining("288 states") });
  const cache = join(project, "node_modules/.cache/lockstep");
  const inodes = () => readdirSync(cache).map((name) => statSync(join(cache, name)).ino);
  const written = inodes();
  expect(written).toHaveLength(1);
  expect(run(stripped, ["models/two-phase-commit.spec"])).toEqual(first);
  // If V8 had rejected the bytecode, the file would have been replaced.
  expect(inodes()).toEqual(written);
});

it("prints the same counterexample as the whole program", { tags: "slow" }, () => {
  const args = ["models/two-phase-commit.spec", "--config", "blocksForEver"];
  const plain = run(stripped, args);
  expect(plain.status).toBe(13);
  // Source maps select the whole program.
  expect(run(installed, args, ["--enable-source-maps"])).toEqual(plain);
});

it("contains no other command, and no code for conformance checking", () => {
  const script = readFileSync(join(installed, "dist/plain-check.js"), "latin1");
  const sources = [...script.matchAll(/^\/\/ (src\/\S+)$/gm)].map(([, path]) => path!);
  expect(sources).toContain("src/checker/driver/check-job.ts");
  const unrelated =
    /^src\/(?:apps\/(?!cli)|apps\/cli\/(?:cluster|commands\/(?!index))|protocols|output\/view|traces|instrumentation|conformance|explore)/;
  expect(sources.filter((path) => unrelated.test(path))).toEqual([]);
});

it("imports modules on demand only for what it leaves to the whole program", () => {
  const script = readFileSync(join(installed, "dist/plain-check.js"), "latin1");
  const withoutSubcommands = script.replace(/^\/\/ src\/apps\/cli\/commands\/index\.ts$.*?^\/\/ /ms, "");
  const imported = [...withoutSubcommands.matchAll(/\bimport\("(.*?)"\)/g)].map(([, path]) => basename(path!, ".ts"));
  // These imports would fail. Before you add one, make sure that no option listed in `fast-start.ts` reaches it.
  expect([...new Set(imported)].sort()).toEqual([
    "disk-folder",
    "dot",
    "mutate",
    "queued",
    "result-renderer",
    "scenario",
    "snapshot",
    "stored-searches",
    "watch",
  ]);
});
