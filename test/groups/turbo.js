/** Calls Turborepo, which hashes the inputs that `turbo.jsonc` declares and remembers the hashes that have passed. */
import { execFileSync, spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { homedir } from "node:os";
import { join } from "node:path";

const turbo = createRequire(import.meta.url).resolve("turbo/bin/turbo");

/** Outside the checkout, so that every clone on this machine shares it. */
export const cacheFolder =
  process.env.TURBO_CACHE_DIR ?? join(process.env.XDG_CACHE_HOME ?? join(homedir(), ".cache"), "lockstep-test-groups");

const environment = () => ({ ...process.env, TURBO_TELEMETRY_DISABLED: "1", TURBO_CACHE_DIR: cacheFolder });
const commandFor = (names) => [turbo, "run", ...names.map((name) => `group:${name}`)];

/** The groups of the integration tier, in the order in which they are listed. */
export const integrationGroups = ["checker", "conformance", "protocols", "explore", "apps", "package"];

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

/** Runs one group, unless it has passed before and `force` is false. Only a pass is cached. Returns whether it passed. */
export function runGroup(name, { force }) {
  const words = [...commandFor([name]), `--cache=local:${force ? "w" : "rw"}`, "--ui=stream", "--log-prefix=none"];
  words.push("--log-order=stream");
  return spawnSync(process.execPath, words, { env: environment(), stdio: "inherit" }).status === 0;
}
