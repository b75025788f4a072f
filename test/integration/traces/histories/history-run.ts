/**
 * `npm run histories -- --dir DIR` checks every log in a folder. For each, it prints the verdict, the time spent
 * reading and searching, and the number of configurations.
 *
 * - `--object` and `--initial` are as for `check history`.
 * - `--match TEXT` selects the file names that contain the text.
 * - `--max-time SECONDS` applies to each log.
 * - `--expect FILE` gives the expected verdicts, either as lines of a name and a verdict (`etcd_000.log violated`) or
 *   as Porcupine's published tests (`checkJepsen(t, 0, false)`, `checkKv(t, "c01-ok", true, …)`).
 *
 * The exit code is 1 if a verdict differs, an expected log is missing, or nothing was checked.
 */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { guessObject, loadObject } from "../../../../src/runs/objects.ts";
import { checkHistory, type Operation, prepareHistory } from "../../../../src/traces/histories/index.ts";
import { scriptArguments } from "../../../script-options.ts";
import { expectations } from "../../../unit/traces/histories/history-expectations.ts";
import { packageFiles } from "../../../unit/traces/histories/objects.ts";

const { values } = scriptArguments("histories", {
  dir: { type: "string" },
  object: { type: "string" },
  initial: { type: "string" },
  match: { type: "string", default: "" },
  expect: { type: "string" },
  "max-time": { type: "string", default: "60" },
});
if (values.dir === undefined) {
  console.error("usage: npm run histories -- --dir DIR [--object NAME|FILE] [--initial JSON] [--expect FILE]");
  process.exit(1);
}
for (const given of [values.dir, values.expect])
  if (given !== undefined && !existsSync(given)) {
    console.error(`${given} does not exist`);
    process.exit(1);
  }
const folder = values.dir;
const expected = values.expect === undefined ? undefined : expectations(readFileSync(values.expect, "utf8"));
const initial = values.initial === undefined ? {} : { initial: JSON.parse(values.initial) };
const specify = (operations: readonly Operation[]) =>
  values.object === undefined ? guessObject(operations, packageFiles) : loadObject(values.object, packageFiles);

const names = readdirSync(folder)
  .filter((name) => name.includes(values.match) && /\.(log|txt|edn|json|jsonl)$/.test(name))
  .sort();
let different = 0;
let compared = 0;
let slowest = { name: "", seconds: 0 };
for (const name of names) {
  const start = performance.now();
  const input = prepareHistory(name, readFileSync(path.join(folder, name)), { specify, ...initial });
  if (!input.about) {
    console.log(`${name}: ${input.diagnostics[0]?.message}`);
    if (expected?.has(name)) different++;
    continue;
  }
  const read = performance.now();
  const shouldContinue = () => performance.now() - read < Number(values["max-time"]) * 1000;
  const result = checkHistory(input.about.operations, input.about, shouldContinue);
  const end = performance.now();
  const seconds = (end - start) / 1000;
  if (seconds > slowest.seconds) slowest = { name, seconds };
  const wanted = expected?.get(name);
  const met = wanted === undefined || wanted === result.verdict;
  if (wanted !== undefined) compared++;
  if (!met) different++;
  const columns = [
    name.padEnd(16),
    result.verdict.padEnd(13),
    `${((read - start) / 1000).toFixed(3)} s read`,
    `${((end - read) / 1000).toFixed(3)} s searched`,
    `${input.history.events} events`,
    `${result.configurations} configurations`,
  ];
  console.log(`${columns.join("  ")}${met ? "" : `  EXPECTED ${wanted}`}`);
  for (const diagnostic of input.diagnostics) console.log(`  ${diagnostic.message}`);
}
const total = `${names.length} logs, slowest ${slowest.name} with ${slowest.seconds.toFixed(3)} s`;
console.log(expected ? `${total}; ${compared} compared, ${different} different` : total);
if (different > 0 || names.length === 0 || (expected && compared === 0)) process.exit(1);
