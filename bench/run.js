// `npm run bench`: measures the tables of docs/reference/performance.md, one process at a time, and prints them.
//
// A table has `columns` and `rows`. A row is a function of the build to measure and of a temporary folder. It returns
// its `cells`, and the `cpu` seconds by which two builds are compared. A table with `names` lets `--rows` select rows.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir, totalmem, type } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { root, rounded } from "./measure.js";
import { hasRumur, missingCheckers } from "./other-checkers.js";
import * as checkers from "./tables/checkers.js";
import * as code from "./tables/code.js";
import * as cores from "./tables/cores.js";
import * as growth from "./tables/growth.js";
import * as includes from "./tables/includes.js";
import * as lemmas from "./tables/lemmas.js";
import * as logs from "./tables/logs.js";
import * as loop from "./tables/loop.js";
import * as models from "./tables/models.js";
import * as mutation from "./tables/mutation.js";
import * as picks from "./tables/picks.js";
import * as rumur from "./tables/rumur.js";
import * as walks from "./tables/walks.js";

const tables = {
  ...models,
  ...loop,
  ...lemmas,
  ...mutation,
  ...picks,
  ...includes,
  ...growth,
  ...cores,
  ...checkers,
  ...rumur,
  ...code,
  ...walks,
  ...logs,
};
const page = join(root, "docs/reference/performance.md");
const usage = `usage: npm run bench -- [--write] [--against FOLDER] [--rows PATTERN] [TABLE …]

  TABLE             one of ${Object.keys(tables).join(", ")}; the default is all
  --write           replace the tables in docs/reference/performance.md; needs an idle machine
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

/** Replaces the table that follows the comment `<!-- bench: NAME -->`. */
function write(name, lines) {
  const place = new RegExp(`(?<=<!-- bench: ${name} -->\\n\\n)(?:\\|.*\\n)+`);
  const text = readFileSync(page, "utf8");
  if (!place.test(text)) stop(`${page} has no table after \`<!-- bench: ${name} -->\`.`);
  writeFileSync(
    page,
    text.replace(place, () => `${lines.join("\n")}\n`),
  );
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

const machine = {
  columns: ["processor", "cores", "memory", "system", "Node"],
  rows: [
    () => ({
      cells: [cpus()[0].model, cpus().length, `${Math.ceil(totalmem() / 2 ** 30)} GiB`, type(), process.versions.node],
    }),
  ],
};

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
  if (values.write) write("machine", hardware);
  for (const [name, table] of selected) {
    console.log(`\n${name}`);
    const lines = measureTable(table, folder, values.against);
    if (values.write) write(name, lines);
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
