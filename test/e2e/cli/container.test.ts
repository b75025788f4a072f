/** Runs checks in an imitation of a small container on a host with many cores. */
// @module-tag slow
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { installedProject } from "../installed/package.ts";

const limit = 512 * 2 ** 20;
const cwd = mkdtempSync(join(tmpdir(), "lockstep-container-"));
afterAll(() => rmSync(cwd, { recursive: true }));

writeFileSync(
  join(cwd, "container.cjs"),
  `require("node:os").availableParallelism = () => 64;
require("node:module").syncBuiltinESMExports();
process.constrainedMemory = () => ${limit};
// On Linux, maxRSS includes the size of the parent at the time of the fork.
const peak = () => 1024 * parseInt(require("node:fs").readFileSync("/proc/self/status", "utf8").split("VmHWM:")[1]);
let threads = 0;
process.on("worker", () => threads++);
if (require("node:worker_threads").isMainThread)
  process.on("exit", () => console.log(JSON.stringify({ threads, peak: peak() })));`,
);
writeFileSync(
  join(cwd, "dials.spec"),
  `model Dials
process Dial as d[1..10] ordered {
  durable x: 0..3 = 0
  action turn { x := (x + 1) mod 4 }
}`,
);

it.each(["--reduce off", "--reduce off --workers 64", "--reduce off --disk search", "--simulate --walks 2000"])(
  "`check %s` uses threads, and stays within the container's memory",
  async (options) => {
    const program = join(await installedProject(), "node_modules/lockstep/dist/cli.js");
    const args = ["--require", "./container.cjs", program, "dials.spec", ...options.split(" ")];
    const { status, stdout } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
    expect(status, stdout).toBe(options.includes("--simulate") ? 3 : 0);
    const { threads, peak } = JSON.parse(stdout.trim().split("\n").at(-1));
    expect(threads).toBeGreaterThan(2);
    expect(peak).toBeGreaterThan(0);
    expect(peak).toBeLessThan(limit);
  },
);
