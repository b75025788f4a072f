// `npm run bench`: measures the tables of the pages in result-pages.js, one process at a time, and prints them.
//
// A table has `columns` and `rows`. A row is a function of the build to measure and of a temporary folder. It returns
// its `cells`, and the `cpu` seconds by which two builds are compared. A table with `names` lets `--rows` select rows.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { root, rounded } from "./measure.js";
import { hasRumur, missingCheckers } from "./other-checkers.js";
import { pageOf, pages, writeTable } from "./result-pages.js";
import * as checkers from "./tables/checkers.js";
import { machine, tables } from "./tables/index.js";

const usage = `usage: npm run bench -- [--write] [--against FOLDER] [--rows PATTERN] [TABLE …]

  TABLE             one of ${Object.keys(tables).join(", ")}; the default is all
  --write           replace the tables in ${pages.join(" and ")}; needs an idle machine
  --against FOLDER  measure each row also with the built checkout in FOLDER, and print the ratio
  --rows PATTERN    measure only the rows of etcdBugs, explore, growth, lemmas, mutation, proofs, progress, simulation or writtenLemmas whose names match this regular expression`;

function stop(message) {
  console.error(message);
  process.exit(2);
}

const line = (cells) => `| ${cells.join(" | ")} |`;

/** Returns the number of cores that other programs use during one second. */
async function busyCores() {
  const idle = () => cpus().reduce((sum, { times }) => sum + times.idle, 0);
  const [before, started] = [idle(), performance.now()];
  await sleep(1000);
  return cpus().length - (idle() - before) / (performance.now() - started);
}

function measureTable({ columns, rows }, folder, other) {
  const lines = [line(columns), `|${"---|".repeat(columns.length)}`];
  console.log(lines.join("\n"));
  for (const row of rows) {
    const ours = row(root, folder);
    lines.push(line(ours.cells));
    console.log(lines.at(-1));
    if (other === undefined) continue;
    const theirs = row(resolve(other), folder);
    console.log(`${line(theirs.cells)} other build: ${rounded(theirs.cpu / ours.cpu)} times the CPU time`);
  }
  return lines;
}

function withRows(name, pattern) {
  const { columns, rows, names = [] } = tables[name];
  if (pattern === undefined) return { columns, rows };
  const matching = rows.filter((_, at) => names[at]?.match(pattern));
  if (matching.length === 0) stop(`--rows matches no row of the table ${name}.\n${names.join("\n")}`.trim());
  return { columns, rows: matching };
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    write: { type: "boolean" },
    against: { type: "string" },
    rows: { type: "string" },
    help: { type: "boolean" },
  },
});
const names = positionals.length > 0 ? positionals : Object.keys(tables);
if (values.help) {
  console.log(usage);
  process.exit();
}
if (names.some((name) => !(name in tables))) stop(usage);
if (values.write && values.rows !== undefined) stop("--write replaces whole tables, so omit --rows.");
const selected = names.map((name) => [name, withRows(name, values.rows)]);
// A table without a place fails here, and not after it has been measured.
const places = new Map(values.write ? names.map((name) => [name, pageOf(root, name)]) : []);
if (values.write && names.some((name) => name in checkers) && missingCheckers().length > 0)
  stop(missingCheckers().join("\n"));
if (values.write && names.includes("rumur") && !hasRumur()) stop("Install Rumur.");
if (values.write && (await busyCores()) > 0.2) stop("The machine is not idle. Stop other programs, or omit --write.");

// Node would read these certificates at the start of every process.
delete process.env.NODE_EXTRA_CA_CERTS;
execFileSync(process.execPath, ["build.js"], { cwd: root });
const folder = mkdtempSync(join(tmpdir(), "lockstep-bench-"));
try {
  const hardware = measureTable(machine, folder);
  for (const page of new Set(places.values())) writeTable(root, page, "machine", hardware);
  for (const [name, table] of selected) {
    console.log(`\n${name}`);
    const lines = measureTable(table, folder, values.against);
    if (values.write) writeTable(root, places.get(name), name, lines);
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
