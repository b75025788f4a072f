/** The command of each `group:` task in `turbo.jsonc`: builds a copy of the group's inputs, and runs its tests there. */
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { createSandbox, stubsUsedIn } from "./sandbox.js";
import { describeGroups } from "./turbo.js";

function fail(message) {
  console.error(message);
  process.exit(1);
}

const { npm_lifecycle_event: task, TURBO_HASH: hash, UNFINISHED_GROUP: unfinished } = process.env;
if (!hash || !unfinished) fail("Run a group with `npm run test:groups -- NAME`.");
const name = task.replace("group:", "");

const [{ files, tests }] = describeGroups([name]);
if (tests.length === 0) fail(`The group ${name} has no test files. Correct its inputs in turbo.jsonc.`);
const sandbox = createSandbox(name, files);
// A pass is cached under `hash`, so the copy must be of the files that were hashed. Later edits do not reach it.
if (describeGroups([name])[0].hash !== hash) fail(`An input of the group ${name} has just changed. Run it again.`);

// Many of these tests wait for processes and timers, so one more worker than cores keeps the cores busy.
const workers = String(availableParallelism() + 1);
// With `CI`, Vitest rejects a test that is marked as the only one to run.
const options = { cwd: sandbox, stdio: "inherit", env: { VITEST_MAX_WORKERS: workers, ...process.env, CI: "true" } };
const succeeds = (...words) => spawnSync("npm", ["--silent", "run", ...words], options).status === 0;
const passes = succeeds("build") && succeeds("test:full", "--", ...tests);

const used = stubsUsedIn(sandbox);
if (used.length > 0)
  fail(
    `The group ${name} used source files that are not among its inputs:\n${used.map((one) => `  ${one}\n`).join("")}` +
      "In turbo.jsonc, move the test to a group that has them, or add them to this group.",
  );
if (!passes) fail(`The group ${name} failed in ${sandbox}, which has only its inputs from turbo.jsonc.`);
rmSync(sandbox, { recursive: true });
rmSync(unfinished, { recursive: true });
