/** Only the owner can read the data that a cluster or a disk-backed search stores. */
// @module-tag node
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, it } from "vitest";
import { newFolder } from "../../compat/fixtures.ts";

const run = (cwd: string, ...args: readonly string[]) =>
  spawnSync("sh", ["-c", 'umask 022; exec "$@"', "sh", process.execPath, resolve("dist/cli.js"), ...args], { cwd });

const pathsIn = (cwd: string): readonly string[] => readdirSync(cwd, { recursive: true, encoding: "utf8" });
const openPaths = (cwd: string) => pathsIn(cwd).filter((path) => (statSync(join(cwd, path)).mode & 0o077) !== 0);
const onUnix = it.skipIf(process.platform === "win32");

onUnix("keeps a cluster's data and traces private, and leaves the mode of the user's own folder alone", () => {
  const cwd = newFolder();
  mkdirSync(join(cwd, "mine"));
  chmodSync(join(cwd, "mine"), 0o755);
  const folders = ["--data", "new/data", "--trace-dir", "mine"];
  expect(run(cwd, "cluster", "raft", "--nodes", "1", ...folders, "--do", "status").status).toBe(0);
  expect(pathsIn(cwd)).toEqual(expect.arrayContaining(["new/data/s1/log", "mine/trace.jsonl"]));
  expect(openPaths(cwd)).toEqual(["mine"]);
});

onUnix("keeps a checkpoint private", () => {
  const cwd = newFolder();
  const model =
    "model Counter\nstate n: 0..9999 = 0\naction add { n := (n + 1) mod 10000 }\ninvariant Small: n < 10000\n";
  writeFileSync(join(cwd, "counter.spec"), model, { mode: 0o600 });
  expect(run(cwd, "counter.spec", "--disk", "search", "--max-states", "100", "-w", "1").status).toBe(3);
  expect(pathsIn(join(cwd, "search")).length).toBeGreaterThan(2);
  expect(openPaths(cwd)).toEqual([]);
});
