/**
 * `npm run soundness`: generates random models, checks them, and compares the verdicts with independent oracles. Each
 * discrepancy is shrunk and printed with the command that reproduces it, and makes the exit code 1. The exit code is 3
 * if a fuzzer compared nothing.
 */
import { spawnSync } from "node:child_process";
import { NothingCompared } from "../../comparisons.ts";
import { scriptArguments } from "../../script-options.ts";
import { measureCoverage } from "./coverage.ts";
import { type Examination, endWorkers, examinations, type Finding } from "./examinations.ts";
import { tryPlanted } from "./planted-run.ts";

const { values } = scriptArguments("soundness", {
  /** CPU time limit. */
  minutes: { type: "string", default: "10" },
  /** Maximum number of models. */
  models: { type: "string" },
  /** Seed of the generators. The default changes daily. */
  seed: { type: "string", default: String(Math.floor(Date.now() / 86_400_000)) },
  /** Runs only the examination with this name. */
  only: { type: "string" },
  /** Prints and checks only the model with this number. */
  run: { type: "string" },
  /** Stops after this many distinct findings. */
  mistakes: { type: "string", default: "5" },
  /** Ignores differences that contain this text. */
  known: { type: "string" },
  /** Seconds to spend on shrinking each model. */
  shrink: { type: "string", default: "30" },
  /** Plants each bug whose name contains this text (or `all`) in a copy of the checker, and fuzzes that copy. */
  planted: { type: "string" },
  /** Runs this many batches of each examination, and lists the branches of the engine that they do not reach. */
  coverage: { type: "string" },
  /** The folder of a baseline checkout. Findings that also occur there are mentioned but not counted. */
  beside: { type: "string" },
});
/** The bundle that `npm run soundness` builds from this file. */
const built = "node_modules/.cache/soundness.mjs";
const number = (text: string, name: string): number => {
  const value = Number(text);
  if (text.trim() !== "" && Number.isFinite(value) && value >= 0) return value;
  console.error(`--${name} takes a number, not \`${text}\`. See --help.`);
  process.exit(2);
};
const minutes = number(values.minutes, "minutes");
const models = values.models === undefined ? Number.POSITIVE_INFINITY : number(values.models, "models");
const seed = number(values.seed, "seed");
const mistakes = number(values.mistakes, "mistakes");
const seconds = number(values.shrink, "shrink");
const chosen = examinations.filter(({ name }) => values.only === undefined || values.only === name);
if (chosen.length === 0) {
  console.error(
    `Unknown examination \`${values.only}\`. Choose one of: ${examinations.map(({ name }) => name).join(", ")}.`,
  );
  process.exit(2);
}

if (values.planted !== undefined)
  process.exitCode = tryPlanted(
    values.planted,
    minutes,
    (["seed", "known", "only"] as const).flatMap((name) => (values[name] ? [`--${name}`, values[name]] : [])),
  );
else if (values.coverage !== undefined)
  process.exitCode = await measureCoverage(chosen, number(values.coverage, "coverage"), seed);
else if (values.run !== undefined) process.exitCode = await again(chosen[0]!, number(values.run, "run"));
else process.exitCode = await fuzz();
endWorkers();

/** CPU time used by this process, in seconds. */
function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Runs one case. An unexpected exception also counts as a finding. */
async function attempt(
  { look }: Examination,
  run: number,
  print = false,
): Promise<Finding | NothingCompared | undefined> {
  try {
    const finding = await look(seed, run, print);
    const isKnown = (line: string) => values.known !== undefined && line.includes(values.known);
    return finding?.differences.every(isKnown) ? undefined : finding;
  } catch (problem) {
    if (problem instanceof NothingCompared) return problem;
    const text = problem instanceof Error ? `${problem.stack}` : String(problem);
    return { differences: [text.split("\n").slice(0, 4).join("\n  ")], shrunk: () => Promise.resolve("") };
  }
}

async function again(examination: Examination, run: number): Promise<number> {
  const finding = await attempt(examination, run, true);
  if (finding instanceof NothingCompared) {
    console.log(finding.message);
    return 3;
  }
  console.log(finding ? finding.differences.join("\n") : "no differences");
  return finding ? 1 : 0;
}

async function fuzz(): Promise<number> {
  const used = new Map(chosen.map((examination) => [examination, { seconds: 0, runs: 0, compared: 0 }]));
  const known = new Set<string>();
  let lastProgress = cpuSeconds();
  console.log(`seed ${seed}, ${minutes} minutes of CPU time`);
  for (let count = 0; count < models && cpuSeconds() < minutes * 60 && known.size < mistakes; count++) {
    // Pick the examination that is furthest behind its share of the time.
    const [next, usage] = [...used].reduce((best, one) =>
      one[1].seconds / one[0].share < best[1].seconds / best[0].share ? one : best,
    );
    const from = cpuSeconds();
    const finding = await attempt(next, usage.runs);
    usage.seconds += cpuSeconds() - from;
    if (!(finding instanceof NothingCompared)) {
      usage.compared += 1;
      if (finding) await report(next, usage.runs, finding, known);
    }
    usage.runs += 1;
    if (cpuSeconds() - lastProgress < 30) continue;
    lastProgress = cpuSeconds();
    console.log(progress(used));
  }
  console.log(progress(used));
  if (known.size > 0) console.log(`${known.size} findings`);
  const empty = [...used].filter(([, { compared }]) => compared === 0).map(([{ name }]) => name);
  if (empty.length > 0) console.log(`nothing was compared by: ${empty.join(", ")}`);
  return known.size > 0 ? 1 : empty.length > 0 ? 3 : 0;
}

function progress(used: ReadonlyMap<Examination, { readonly compared: number }>): string {
  return `${Math.round(cpuSeconds())} s: ${[...used].map(([{ name }, { compared }]) => `${compared} ${name}`).join(", ")}`;
}

/** Prints a finding, unless a similar one was already printed. */
async function report(
  { name }: Examination,
  run: number,
  { differences, shrunk }: Finding,
  known: Set<string>,
): Promise<void> {
  const kind = `${name} ${differences[0]?.replace(/\d+/g, "#")}`;
  if (known.has(kind)) return;
  const again = ["--only", name, "--seed", String(seed), "--run", String(run)];
  if (
    values.beside &&
    spawnSync(process.execPath, [built, ...again], { cwd: values.beside, stdio: "ignore" }).status !== 0
  ) {
    console.log(`also fails in the baseline: ${again.join(" ")}`);
    return;
  }
  known.add(kind);
  console.log(
    `\n${Math.round(cpuSeconds())} s: ${name}, model ${run} of seed ${seed}\n  ${differences.slice(0, 8).join("\n  ")}`,
  );
  console.log(await shrunk(seconds));
  console.log(`again: npm run soundness -- ${again.join(" ")}\n`);
}
