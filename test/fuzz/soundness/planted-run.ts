/**
 * `npm run soundness -- --planted`: applies each planted bug to a copy of the sources and fuzzes the copy until the bug
 * is detected. An edit that no longer applies is an error, because the bug would not be planted.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { buildSync } from "esbuild";
import { type Planted, planted } from "./planted.ts";

/**
 * Fuzzes each planted bug whose name contains `wanted` (or "all"), passing `more` as options. Returns the exit code.
 */
export function tryPlanted(wanted: string, minutes: number, more: readonly string[]): number {
  const chosen = planted.filter(({ name }) => wanted === "all" || name.includes(wanted));
  if (chosen.length === 0) {
    console.error(`No such planted bug. Choose one of: ${planted.map(({ name }) => name).join(", ")}`);
    return 2;
  }
  const root = resolve(".");
  const stale = chosen.flatMap((one) => (edited(root, one) === undefined ? [one] : []));
  for (const { name, edits } of stale)
    console.error(`${name}: no longer applies, because ${edits.map(([file]) => file).join(" or ")} has changed`);
  if (stale.length > 0) return 1;
  let missed = 0;
  for (const one of chosen) {
    const { found, seconds, first } = fuzzWithBug(root, one, minutes, more);
    if (!found) missed += 1;
    console.log(`${found ? "found" : "NOT FOUND"} after ${seconds.padStart(4)} s  ${one.name}\n    ${first}`);
  }
  console.log(`${chosen.length - missed} of ${chosen.length} found`);
  return missed > 0 ? 1 : 0;
}

/** The edited files by path, or undefined if a snippet does not occur exactly once. */
export function edited(root: string, { edits }: Planted): ReadonlyMap<string, string> | undefined {
  const files = new Map<string, string>();
  for (const [file, before, after] of edits) {
    const text = files.get(file) ?? readFileSync(join(root, file), "utf8");
    if (text.split(before).length !== 2) return undefined;
    files.set(
      file,
      text.replace(before, () => after),
    );
  }
  return files;
}

function fuzzWithBug(root: string, one: Planted, minutes: number, more: readonly string[]) {
  const copy = mkdtempSync(join(tmpdir(), "planted-"));
  try {
    for (const name of ["src", "spec", "test", "package.json", "tsconfig.json"])
      cpSync(join(root, name), join(copy, name), { recursive: true });
    symlinkSync(join(root, "node_modules"), join(copy, "node_modules"));
    for (const [file, text] of edited(root, one)!) writeFileSync(join(copy, file), text);
    const program = join(copy, "soundness.mjs");
    buildSync({
      entryPoints: [join(copy, "test/fuzz/soundness/run.ts")],
      absWorkingDir: copy,
      bundle: true,
      platform: "node",
      format: "esm",
      packages: "external",
      logLevel: "warning",
      outfile: program,
    });
    const options = ["--minutes", String(minutes), "--mistakes", "1", "--shrink", "0", "--beside", root, ...more];
    const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...options], {
      cwd: copy,
      encoding: "utf8",
    });
    const [, seconds = String(60 * minutes), name, first = stderr] =
      /^(\d+) s: (\w+, model \d+).*\n {2}(.*)$/m.exec(stdout) ?? [];
    for (const line of stdout.match(/^also fails in the baseline.*/gm) ?? []) console.log(line);
    if (status !== 1 || name === undefined) return { found: false, seconds, first: first.slice(0, 160) };
    return { found: true, seconds, first: `${name}: ${first.slice(0, 160)}` };
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}
