/**
 * `npm run soundness`: makes random models, has the checker judge them, and holds its verdicts against oracles that share nothing
 * with it. What is judged differently is made small and printed, with what to run again; the exit code is 1 then.
 */
import { spawnSync } from "node:child_process";
import { scriptOptions } from "../../script-options.ts";
import { type Examination, endWorkers, examinations, type Finding } from "./examinations.ts";
import { tryPlanted } from "./planted-run.ts";

const values = scriptOptions("soundness", {
  /** Of processor time. */
  minutes: { type: "string", default: "10" },
  /** It ends sooner when so many were looked at. */
  models: { type: "string" },
  /** Which models; new ones each day. */
  seed: { type: "string", default: String(Math.floor(Date.now() / 86_400_000)) },
  /** The name of one of the examinations. */
  only: { type: "string" },
  /** The number of one model, which is looked at alone and printed. */
  run: { type: "string" },
  /** How many end the search. */
  mistakes: { type: "string", default: "5" },
  /** Differences with this text are known, and nothing is said of them. */
  known: { type: "string" },
  /** Seconds for making each model smaller. */
  shrink: { type: "string", default: "30" },
  /** Known mistakes with this in their names, or `all`, are put into a copy of the checker, one at a time. */
  planted: { type: "string" },
  /** The folder of another checker: what that one gets wrong, too, is mentioned and does not count. */
  beside: { type: "string" },
});
/** Where `npm run soundness` puts this program. */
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
  console.error(`There is no \`${values.only}\` to look at, but ${examinations.map(({ name }) => name).join(", ")}.`);
  process.exit(2);
}

if (values.planted !== undefined)
  process.exitCode = tryPlanted(
    values.planted,
    minutes,
    (["seed", "known", "only"] as const).flatMap((name) => (values[name] ? [`--${name}`, values[name]] : [])),
  );
else if (values.run !== undefined) process.exitCode = await again(chosen[0]!, number(values.run, "run"));
else process.exitCode = await lookAround();
endWorkers();

/** Processor time of this process, in seconds. */
function spent(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** What is thrown is a finding as well. */
async function attempt({ look }: Examination, run: number, print = false): Promise<Finding | undefined> {
  try {
    const finding = await look(seed, run, print);
    const isKnown = (line: string) => values.known !== undefined && line.includes(values.known);
    return finding?.differences.every(isKnown) ? undefined : finding;
  } catch (problem) {
    const text = problem instanceof Error ? `${problem.stack}` : String(problem);
    return { differences: [text.split("\n").slice(0, 4).join("\n  ")], shrunk: () => Promise.resolve("") };
  }
}

async function again(examination: Examination, run: number): Promise<number> {
  const finding = await attempt(examination, run, true);
  console.log(finding ? finding.differences.join("\n") : "judged alike");
  return finding ? 1 : 0;
}

async function lookAround(): Promise<number> {
  const used = new Map(chosen.map((examination) => [examination, { seconds: 0, runs: 0 }]));
  const known = new Set<string>();
  let said = spent();
  console.log(`seed ${seed}, ${minutes} minutes of processor time`);
  for (let count = 0; count < models && spent() < minutes * 60 && known.size < mistakes; count++) {
    // Whoever is furthest behind its share.
    const [next, figures] = [...used].reduce((best, one) =>
      one[1].seconds / one[0].share < best[1].seconds / best[0].share ? one : best,
    );
    const from = spent();
    const finding = await attempt(next, figures.runs);
    figures.seconds += spent() - from;
    if (finding) await tell(next, figures.runs, finding, known);
    figures.runs += 1;
    if (spent() - said < 30) continue;
    said = spent();
    console.log(progress(used));
  }
  console.log(progress(used));
  if (known.size > 0) console.log(`${known.size} mistakes`);
  return known.size > 0 ? 1 : 0;
}

function progress(used: ReadonlyMap<Examination, { readonly runs: number }>): string {
  return `${Math.round(spent())} s: ${[...used].map(([{ name }, { runs }]) => `${runs} ${name}`).join(", ")}`;
}

/** Each kind of difference is told once. */
async function tell(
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
    console.log(`also without it: ${again.join(" ")}`);
    return;
  }
  known.add(kind);
  console.log(
    `\n${Math.round(spent())} s: ${name}, model ${run} of seed ${seed}\n  ${differences.slice(0, 8).join("\n  ")}`,
  );
  console.log(await shrunk(seconds));
  console.log(`again: npm run soundness -- ${again.join(" ")}\n`);
}
