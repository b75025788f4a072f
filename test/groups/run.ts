/** `npm run test:groups -- [--force] [GROUP…]`: runs each group of tests whose inputs have not passed before. */
import { accessSync, constants, mkdirSync } from "node:fs";
import { scriptArguments } from "../script-options.ts";
import { programVersions } from "./program-versions.js";
import { cacheFolder, describeGroups, integrationGroups, runGroup, unhashedDetails } from "./turbo.js";

const { values, positionals } = scriptArguments(
  "test:groups",
  {
    /** Also runs the groups that have passed. */
    force: { type: "boolean" },
  },
  "[GROUP …]",
);

const known = [...integrationGroups, "node"];
const unknown = positionals.find((name) => !known.includes(name));
if (unknown !== undefined) {
  console.error(`There is no group \`${unknown}\`. The groups are ${known.join(", ")}.`);
  process.exit(2);
}

try {
  mkdirSync(cacheFolder, { recursive: true });
  accessSync(cacheFolder, constants.W_OK);
} catch {
  console.error(`Cannot write to the cache, ${cacheFolder}. Set TURBO_CACHE_DIR to another folder.`);
  process.exit(2);
}

// Without `--` before it, npm takes the flag for its own.
const force = values.force || process.env.npm_config_force === "true";
process.env.LOCKSTEP_PROGRAM_VERSIONS = programVersions();
process.env.LOCKSTEP_FILE_DETAILS = unhashedDetails();
const summary: string[] = [];
for (const { name, hash, hasPassed, tests } of describeGroups(
  positionals.length > 0 ? positionals : integrationGroups,
)) {
  const line = (result: string) => `${name.padEnd(12)} ${hash}  ${String(tests.length).padStart(3)} files  ${result}`;
  if (hasPassed && !force) {
    summary.push(line("skipped: these inputs have passed before"));
    continue;
  }
  console.log(`\n== the group ${name}`);
  const start = Date.now();
  const passes = runGroup({ name, hash });
  summary.push(line(`${passes ? "passed" : "FAILED"} in ${Math.round((Date.now() - start) / 1000)} s`));
  if (!passes) process.exitCode = 1;
}
console.log(`\n${summary.join("\n")}\nPasses are cached in ${cacheFolder}. --force ignores them.`);
