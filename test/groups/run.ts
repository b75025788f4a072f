/** `npm run test:groups` and `npm run test:large`: runs each group or subject whose inputs have not passed before. */
import { accessSync, constants, mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { basename, join } from "node:path";
import { reject, scriptArguments } from "../script-options.ts";
import { budgetText, childrenSeconds } from "./budgets.js";
import { describeTasks } from "./inputs.js";
import { programVersions } from "./program-versions.js";
import { createSandbox, failuresIn, passesIn } from "./sandbox.js";

const script = basename(process.argv[1], ".mjs");
const [kind, noun, tags] = script === "large" ? ["large", "subject", "large"] : ["group", "group", "!large"];
const options = { force: { type: "boolean" }, list: { type: "boolean" } } as const;
const { values, positionals } = scriptArguments(`test:${script}`, options, `[${noun.toUpperCase()} …]`);
// Without `--` before it, npm takes the flag for its own.
const force = values.force || process.env.npm_config_force === "true";

// Outside the checkout, so that every clone on this machine shares it.
const { XDG_CACHE_HOME: caches = join(homedir(), ".cache") } = process.env;
const cache = process.env.TURBO_CACHE_DIR ?? join(caches, "lockstep-test-groups");
try {
  mkdirSync(cache, { recursive: true });
  accessSync(cache, constants.W_OK);
} catch {
  reject(`Cannot write to the cache, ${cache}. Set TURBO_CACHE_DIR to another folder.`);
}
const maxAge = 30 * 24 * 60 * 60 * 1000;
const hasPassed = ({ hash }) => statSync(join(cache, hash), { throwIfNoEntry: false })?.mtimeMs > Date.now() - maxAge;

const versions = programVersions();
let tasks = describeTasks(kind, versions);
const known = tasks.flatMap(({ parts }) => parts.map(({ name }) => name));
for (const name of positionals)
  if (!known.includes(name)) reject(`There is no ${noun} \`${name}\`. The ${noun}s are ${known.join(", ")}.`);
const isSelected = ({ name }) => (positionals.length > 0 ? positionals.includes(name) : name !== "node");

const maxFailuresShown = 10;
const summary: string[] = [];
const report = ({ name, hash, tests }, result: string) =>
  summary.push(`${name.padEnd(23)} ${hash}  ${String(tests.length).padStart(3)} files  ${result}`);
for (const at of tasks.keys()) {
  const selected = tasks[at].parts.filter(isSelected);
  const due = selected.filter((part) => force || !hasPassed(part));
  if (values.list) for (const part of due) report(part, "no recorded pass");
  else for (const part of selected) if (!due.includes(part)) report(part, "skipped: these inputs have passed before");
  if (values.list || due.length === 0) continue;

  const { name, files } = tasks[at];
  console.log(`\n== the ${noun} ${due.map((part) => part.name).join(", ")}`);
  const [start, startCpu] = [Date.now(), childrenSeconds()];
  const sandbox = createSandbox(name, files);
  // A pass is recorded under a hash, so the copy must be of the files that were hashed. Later edits do not reach it.
  tasks = describeTasks(kind, versions);
  const isCurrent = due.every(({ hash }) => tasks[at].parts.some((part) => part.hash === hash));
  if (!isCurrent) console.error(`An input of ${name} has just changed. Run it again.`);
  for (const { hash } of due) rmSync(join(cache, hash), { force: true });
  const tests = due.flatMap((part) => part.tests);
  const passes = isCurrent && passesIn(sandbox, tests, tags);
  if (passes) for (const { hash } of due) writeFileSync(join(cache, hash), "");
  else process.exitCode = 1;
  const cpu = childrenSeconds() - startCpu;
  const cost = cpu ? `, ${Math.round(cpu)} CPU s${kind === "group" ? ` = ${budgetText(name, cpu)}` : ""}` : "";
  const time = `${due.length > 1 ? "together " : ""}in ${Math.round((Date.now() - start) / 1000)} s${cost}`;
  for (const part of due) report(part, `${passes ? "passed" : "FAILED"} ${time}`);
  // The output of a group is long, and the end of a log may be all that its reader has.
  if (!passes)
    summary.push(
      ...failuresIn(sandbox)
        .slice(0, maxFailuresShown)
        .map((failure) => `  × ${failure}`),
    );
}
console.log(`\n${summary.join("\n") || `Every ${noun} has a recorded pass.`}`);
if (!values.list) console.log(`Passes are cached in ${cache}. --force ignores them.`);
