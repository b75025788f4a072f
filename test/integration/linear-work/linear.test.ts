/**
 * Tests that the work before the search is linear in the size of the model, not quadratic. It counts operations instead
 * of measuring time.
 */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import path from "node:path";
import { build } from "esbuild";
import { afterAll, beforeAll, expect, it } from "vitest";
import { texts } from "./texts.ts";

const root = path.resolve(import.meta.dirname, "../../..");
const folder = path.join(root, `node_modules/.cache/work-${process.pid}`);
const names = Object.keys(texts);
const counts = new Map<string, readonly number[]>();

beforeAll(async () => {
  await build({
    entryPoints: ["count", "prepare"].map((name) => path.join(import.meta.dirname, `${name}.ts`)),
    outdir: folder,
    bundle: true,
    platform: "node",
    format: "esm",
    packages: "external",
    logLevel: "silent",
  });
  // Optimized code does not count its calls, and the point at which V8 optimizes varies between runs.
  const output = execFileSync(process.execPath, ["--no-opt", "--no-maglev", path.join(folder, "count.js"), ...names], {
    encoding: "utf8",
  });
  for (const line of output.trim().split("\n")) {
    const { name, work } = JSON.parse(line) as { readonly name: string; readonly work: readonly number[] };
    counts.set(name, work);
  }
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it.each(names)("%s", (name) => {
  const [few = 0, more = 0, most = 0] = counts.get(name) ?? [];
  expect(more).toBeGreaterThan(few);
  // Doubling the increment doubles the extra work if it is linear, and quadruples it if it is quadratic.
  expect((most - more) / (more - few)).toBeLessThan(2.3);
});
