/** Calls Turborepo, which hashes the inputs that `turbo.jsonc` declares and remembers the hashes that have passed. */
import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, lstatSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";

const turbo = createRequire(import.meta.url).resolve("turbo/bin/turbo");

/** Outside the checkout, so that every clone on this machine shares it. */
export const cacheFolder =
  process.env.TURBO_CACHE_DIR ?? join(process.env.XDG_CACHE_HOME ?? join(homedir(), ".cache"), "lockstep-test-groups");

const environment = () => ({ ...process.env, TURBO_TELEMETRY_DISABLED: "1", TURBO_CACHE_DIR: cacheFolder });
const commandFor = (names) => [turbo, "run", ...names.map((name) => `group:${name}`)];

/** The groups of the integration tier, in the order in which they are listed. */
export const integrationGroups = ["checker", "prover", "conformance", "protocols", "explore", "apps", "package"];

/**
 * Describes the named groups of the repository in the working directory, and runs nothing. Each has the `hash` of its
 * inputs, whether that hash `hasPassed`, the `tests` that it runs, and all its `files`.
 */
export function describeGroups(names) {
  const options = { env: environment(), encoding: "utf8", maxBuffer: 2 ** 28, stdio: ["ignore", "pipe", "pipe"] };
  const words = [...commandFor(names), "--cache=local:r", "--dry-run=json"];
  const { tasks } = JSON.parse(execFileSync(process.execPath, words, options));
  const taskNamed = (name) => tasks.find(({ task }) => task === name);
  return names.map((name) => {
    const { hash, cache, inputs, dependencies } = taskNamed(`group:${name}`);
    const files = [inputs, ...dependencies.map((set) => taskNamed(set).inputs)].flatMap(Object.keys);
    const tests = Object.keys(inputs).filter((file) => file.endsWith(".test.ts"));
    return { name, hash, hasPassed: cache.local, tests, files: [...new Set(files)] };
  });
}

/** Runs a group that `describeGroups` has described, and returns whether it passed. Only a pass stays in the cache. */
export function runGroup({ name, hash }) {
  // Turborepo also exits with 0 if a signal stops it. So the task proves that it has finished by deleting this folder.
  const unfinished = mkdtempSync(join(tmpdir(), "lockstep-group-"));
  const words = [...commandFor([name]), "--cache=local:w", "--ui=stream", "--log-prefix=none", "--log-order=stream"];
  const env = { ...environment(), UNFINISHED_GROUP: unfinished };
  const passes = spawnSync(process.execPath, words, { env, stdio: "inherit" }).status === 0 && !existsSync(unfinished);
  rmSync(unfinished, { recursive: true, force: true });
  if (!passes)
    for (const entry of readdirSync(cacheFolder).filter((one) => one.startsWith(hash)))
      rmSync(join(cacheFolder, entry));
  return passes;
}

/**
 * Returns a digest of what Turborepo's hashes leave out: which files are executable, the CRLF line endings that Git would
 * convert, and the contents behind symbolic links.
 */
export function unhashedDetails() {
  const digest = createHash("sha256");
  for (const file of describeGroups(["package"])[0].files.sort()) {
    const status = statSync(file, { throwIfNoEntry: false });
    if (!status?.isFile()) continue;
    if (status.mode & 0o100) digest.update(`${file} is executable\0`);
    const bytes = readFileSync(file);
    const hasCrlf = bytes.includes("\r\n") && !bytes.includes(0);
    if (hasCrlf || lstatSync(file).isSymbolicLink()) digest.update(`${file}\0`).update(bytes).update("\0");
  }
  return digest.digest("hex");
}
