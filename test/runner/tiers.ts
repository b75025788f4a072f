/**
 * `npm run test:tiers -- [PATH…]`: measures the CPU time of each test that is not tagged `slow`, and reports those that
 * have outgrown their tier. `--write` assigns the tiers of the measured files anew.
 */
import { existsSync, writeFileSync } from "node:fs";
import { startVitest } from "vitest/node";
import { reject, scriptArguments } from "../script-options.ts";
import { measuredTiersFile, measuredTiersIn } from "../tiers.ts";
import { pathOf } from "./recorder.ts";
import { defaultTier, limits, type Measurement, tiersOf } from "./tier-limits.ts";

/** Times vary between runs, so a test is reported only if it exceeds its limit by this factor. */
const tolerance = 2;

const { values, positionals } = scriptArguments("test:tiers", { write: { type: "boolean" } } as const, "[PATH …]");
process.env.TEST_MEASURE = "1";
const options = { mode: "tiers", watch: false, tagsFilter: ["!slow"], reporters: ["dot"], hideSkippedTests: true };
const vitest = await startVitest("test", positionals, options, { mode: "tiers" });
const modules = vitest.state.getTestModules();
if (modules.length === 0) reject("No test has that path, unless its whole file is tagged `slow`.");

const table = measuredTiersIn(".");
const outgrown: string[] = [];
// A test that fails may have ended early.
for (const module of modules.filter((one) => one.ok())) {
  const file = pathOf(module);
  const tests = [...module.children.allTests("passed")].map(
    (test): Measurement => ({
      name: test.fullName,
      seconds: test.meta().cpuSeconds,
      isEssential: test.tags.includes("essential"),
    }),
  );
  const tolerated = tiersOf(file, tests, tolerance);
  for (const { name, seconds } of tests) {
    const tier = table[file]?.[name] ?? defaultTier(file);
    if (limits[tolerated.get(name)!] > limits[tier])
      outgrown.push(`${seconds.toFixed(2).padStart(7)} s  ${tier.padEnd(5)}  ${file} > ${name}`);
  }
  table[file] = Object.fromEntries([...tiersOf(file, tests)].filter(([, tier]) => tier !== defaultTier(file)).sort());
}

console.log([`Tests that have outgrown their tier: ${outgrown.length}`, ...outgrown].join("\n"));
if (values.write) {
  const files = Object.entries(table).filter(([file, tests]) => existsSync(file) && Object.keys(tests).length > 0);
  writeFileSync(measuredTiersFile, `${JSON.stringify(Object.fromEntries(files.sort()), undefined, 2)}\n`);
  console.log(`Wrote ${measuredTiersFile}. Tag a test \`essential\` if it must stay in the gate.`);
} else if (outgrown.length > 0) {
  console.log("Make them quicker, or repeat this command with --write to move them.");
  process.exitCode = 1;
}
await vitest.exit();
