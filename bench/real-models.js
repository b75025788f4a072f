// `npm run bench -- --models [FOLDER]`: benchmarks full configurations of realistic models with one worker. If FOLDER
// has another build of this package, both builds check that build's models alternately and must find the same number of
// states. Otherwise only this build is measured.
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { measure } from "./measure.js";

const rounds = 3;

/** `times` is the required speedup over commit 0f38c42. */
const rows = [
  { model: "raft", options: ["--config", "deep"], times: 7 },
  { model: "raft-membership", options: ["--config", "deep"], times: 6 },
  { model: "multi-paxos", options: ["--config", "deep"], times: 11 },
  { model: "pbft", options: ["--config", "deep"], times: 5 },
  { model: "two-phase-commit", options: ["--set", "Managers=8", "--symmetry", "off"], times: 5 },
];

/** Syntax changes since commit 0f38c42, as replacements. */
const changes = [[/^liveness (?=axiom)/gm, ""]];

/** Copies the models and theories of another build, converted to the current syntax. */
function converted(other, folder) {
  for (const part of ["models", "spec"]) {
    cpSync(join(other, part), join(folder, part), { recursive: true });
    for (const name of readdirSync(join(folder, part), { recursive: true }).filter((file) => file.endsWith(".spec"))) {
      const path = join(folder, part, name);
      writeFileSync(
        path,
        changes.reduce((text, [pattern, now]) => text.replace(pattern, now), readFileSync(path, "utf8")),
      );
    }
  }
  return folder;
}

function check({ build, models }, { model, options }, ...more) {
  const args = [join(models, "models", `${model}.spec`), ...options, "--workers", "1", "--json", ...more];
  const { stdout, cpu } = measure(process.execPath, [join(build, "dist/cli.js"), ...args]);
  const [found] = JSON.parse(stdout).results;
  return { states: found.states, transitions: found.transitions, verdict: found.verdict, cpu };
}

const median = (numbers) => numbers.toSorted((left, right) => left - right)[Math.floor(numbers.length / 2)];

export function compareBuilds(root, other, folder) {
  const ours = { build: root, models: other === undefined ? root : converted(resolve(other), folder) };
  const sides = other === undefined ? [ours] : [ours, { build: resolve(other), models: resolve(other) }];
  console.log(`CPU seconds excluding startup (measured with --max-states 1000), median of ${rounds} alternating runs`);
  for (const row of rows) {
    const runs = sides.map(() => ({ whole: [], start: [], found: undefined }));
    for (let round = 0; round < rounds; round++)
      for (const [at, side] of sides.entries()) {
        const { cpu, ...found } = check(side, row);
        runs[at].found = found;
        runs[at].whole.push(cpu);
        runs[at].start.push(check(side, row, "--max-states", "1000").cpu);
      }
    const seconds = runs.map(({ whole, start }) => median(whole) - median(start));
    const [mine, theirs] = runs.map(({ found }) => JSON.stringify(found));
    const text = seconds.map((value, at) => `${value.toFixed(2)} (startup ${median(runs[at].start).toFixed(2)})`);
    const ratio = seconds[1] / seconds[0];
    const compared =
      theirs === undefined
        ? ""
        : mine === theirs
          ? `${ratio.toFixed(1)} times as fast; target ${row.times}: ${ratio >= row.times ? "met" : "MISSED"}`
          : `not comparable: the other build found ${theirs}`;
    console.log(`  ${row.model.padEnd(18)}${text.join("  against  ")}  ${compared}  ${mine}`);
  }
}
