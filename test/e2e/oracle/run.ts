/**
 * `npm run oracle`: checks every published count with the built CLI, one process per row, and prints a table. Exits
 * with 1 if a count differs.
 * Options are passed to the checker (`npm run oracle -- --workers 1 --exact`). Words before the options select modules
 * by name (`npm run oracle -- TwoPhase`).
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { type Published, published } from "./published.ts";

interface Result {
  readonly verdict: string;
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
}
interface Document {
  readonly results: readonly [Result, ...Result[]];
}

const parameters = process.argv.slice(2);
if (parameters.includes("--help")) {
  console.log("usage: npm run oracle -- [MODULE …] [CHECKER OPTION …]");
  process.exit();
}
const firstOption = parameters.findIndex((each) => each.startsWith("-"));
const words = firstOption < 0 ? parameters : parameters.slice(0, firstOption);
const options = firstOption < 0 ? [] : parameters.slice(firstOption);
const columns = [26, 9, 12, 12, 13, 13, 5, 5, 8] as const;

function print(cells: readonly string[]): void {
  const [module = "", config = "", ...figures] = cells;
  const right = figures.map((cell, at) => cell.padStart(columns[at + 2] ?? 0));
  console.log([module.padEnd(columns[0]), config.padEnd(columns[1]), ...right].join(" ").trimEnd());
}

const show = (count: number | undefined): string => count?.toLocaleString("en-US") ?? "–";

function check({ file, config }: Published): Result | string {
  const called = [
    "dist/cli.js",
    join("models/from-tla", file),
    "--config",
    config,
    "--symmetry",
    "off",
    "--json",
    ...options,
  ];
  const { stdout, stderr, status } = spawnSync(process.execPath, called, { encoding: "utf8" });
  // Exit codes 0 and 1 are verdicts. Any other code means a bug or an invalid option.
  if (status !== 0 && status !== 1) return stderr.trim() || `exit code ${status}`;
  const { results }: Document = JSON.parse(stdout);
  return results[0];
}

/** Checks and prints one row, and returns whether it matches the published counts. */
function report(row: Published): boolean {
  const { module, config, states, generated, transitions = generated, depth } = row;
  const started = performance.now();
  const found = check(row);
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  const isSame =
    typeof found !== "string" &&
    found.verdict === "holds" &&
    found.states === states &&
    found.transitions === transitions &&
    (depth === undefined || found.depth === depth);
  const given = typeof found === "string" ? undefined : found;
  const pairs = [
    [states, given?.states],
    [transitions, given?.transitions],
    [depth, given?.depth],
  ] as const;
  print([module, config, ...pairs.flatMap((pair) => pair.map(show)), seconds, isSame ? "" : "differs"]);
  if (typeof found === "string") console.log(`  ${found}`);
  else if (found.verdict !== "holds") console.log(`  expected holds, found ${found.verdict}`);
  return isSame;
}

const chosen = published.filter(({ module }) => words.length === 0 || words.some((word) => module.includes(word)));
print(["module", "config", "states", "found", "transitions", "found", "depth", "found", "seconds"]);
const different = chosen.filter((row) => !report(row));
console.log(`${chosen.length - different.length} of ${chosen.length} match the published counts`);
process.exitCode = different.length > 0 || chosen.length === 0 ? 1 : 0;
