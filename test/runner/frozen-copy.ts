/** Copies one commit to a temporary folder, where later changes to the checkout cannot reach it. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { buildSync } from "esbuild";
import { reject } from "../script-options.ts";
import type { TestFile } from "../tiers.ts";

/** Returns the output of a command. If it fails, prints that output and `advice`, and exits. */
function outputOf(advice: string, program: string, ...words: readonly string[]): string {
  const { status, signal, stdout, stderr, error } = spawnSync(program, words, { encoding: "utf8", maxBuffer: 2 ** 28 });
  if (signal === "SIGINT") process.exit(130);
  if (status !== 0) reject(`${error?.message ?? stdout + stderr}\n${advice}`.trim());
  return stdout.trim();
}

const git = (...words: readonly string[]): string => outputOf(`\`git ${words[0]}\` failed.`, "git", ...words);

/** Returns the first twelve digits of the hash of a branch, tag or commit. */
export function resolveCommit(name: string): string {
  const advice = `Cannot find the commit \`${name}\`. Run this in a Git clone, and give --commit a branch, tag or hash.`;
  const hash = outputOf(advice, "git", "rev-parse", "--verify", "--quiet", "--end-of-options", `${name}^{commit}`);
  return hash.slice(0, 12);
}

export const hasUncommittedChanges = (): boolean => git("--no-optional-locks", "status", "--porcelain") !== "";

/** Ends the workers and their children. Unlike Ctrl-C, a signal to this process does not reach them. */
function killDescendants(): void {
  const family = [String(process.pid)];
  for (const pid of family)
    family.push(...(spawnSync("pgrep", ["-P", pid], { encoding: "utf8" }).stdout?.match(/\d+/g) ?? []));
  if (family.length > 1) spawnSync("kill", family.slice(1));
}

/** Makes a copy of `commit` the working folder of this process, and deletes it when the process exits. */
export function enterCopy(commit: string): void {
  // Outside the checkout, because Node looks for packages in parent folders, and Lockstep for models.
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "lockstep-tests-")));
  process.on("exit", () => {
    killDescendants();
    if (existsSync("node_modules")) console.error(`Deleting ${folder}`);
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  const [checkout, copy, archive] = [process.cwd(), join(folder, "lockstep"), join(folder, "commit.tar")];
  git("archive", "--output", archive, commit);
  mkdirSync(copy);
  outputOf(`Cannot unpack the commit in ${copy}. Set TMPDIR to another folder.`, "tar", "-xf", archive, "-C", copy);
  process.chdir(copy);
  Object.assign(process.env, {
    PWD: copy,
    INIT_CWD: copy,
    PATH: process.env.PATH?.replaceAll(join(checkout, "node_modules"), join(copy, "node_modules")),
    // The tests start the program thousands of times.
    NODE_COMPILE_CACHE: join(folder, "compile-cache"),
  });
}

/** Lists the test files by the commit's own tiers, which may differ from those of the checkout. */
export async function testFilesOfCopy(): Promise<readonly TestFile[]> {
  if (!existsSync("test/runner")) reject("That commit has no `test/runner`. Check it out, and use its own commands.");
  const { outputFiles } = buildSync({
    entryPoints: [resolve("test/tiers.ts")],
    bundle: true,
    platform: "node",
    format: "esm",
    write: false,
  });
  return (await import(`data:text/javascript,${encodeURIComponent(outputFiles[0]!.text)}`)).testFilesIn(".");
}

/** Runs npm in the copy, and shows its output only if it fails. */
export function npm(...words: readonly string[]): void {
  console.log(`npm ${words.join(" ")}`);
  outputOf(`\`npm ${words.join(" ")}\` failed in the copy, so no test has run.`, "npm", "--prefer-offline", ...words);
}
