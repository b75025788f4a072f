/**
 * `npm run mutation`: measures how many bugs in the protocols' code are found, and by which detector. It generates all
 * mutants, examines a sample of them, and prints the detectors that found each one.
 *
 *   --protocol NAME        only the mutants of one protocol
 *   --sample 120 --seed 1  the size and seed of the sample
 *   --all                  all mutants instead of a sample
 *   --only TEXT            the mutants whose name contains TEXT
 *   --part 2/5             the second of five parts of the selected mutants
 *   --by traces,lock-step  only these detectors
 *   --first                stop examining a mutant once one detector has found it
 *   --thorough             full effort for the mutants explained in `test/unit/protocols`, too
 *   --list                 print the mutants without examining them
 *   --keep FILE            save results in FILE, and skip the mutants that it already has;
 *                          a final run with the same file and no `--part` combines the parts
 *
 * The exit code is 1 if fewer than 95% of the non-equivalent mutants were detected, and 2 for invalid options.
 */
import { availableParallelism } from "node:os";
import path from "node:path";
import { scriptArguments } from "../../script-options.ts";
import { explained, subjects } from "../../unit/protocols/subjects.ts";
import { defaultEffort, detectors } from "./detectors.ts";
import { keyOf, Ledger, partOf, UsageError } from "./ledger.ts";
import { type Mutant, mutantsOf, sampleOf } from "./mutants.ts";
import { examineAll } from "./pool.ts";
import { formatMutant, score, table } from "./score.ts";

const optionsOfRun = {
  all: { type: "boolean", default: false },
  thorough: { type: "boolean", default: false },
  first: { type: "boolean", default: false },
  list: { type: "boolean", default: false },
  protocol: { type: "string" },
  only: { type: "string", multiple: true },
  sample: { type: "string", default: "120" },
  seed: { type: "string", default: "1" },
  seeds: { type: "string", default: String(defaultEffort.seeds) },
  traces: { type: "string", default: String(defaultEffort.traces) },
  pairs: { type: "string", default: String(defaultEffort.pairs) },
  threads: { type: "string", default: String(Math.min(4, availableParallelism())) },
  patience: { type: "string", default: "900" },
  by: { type: "string" },
  part: { type: "string" },
  keep: { type: "string" },
  worker: { type: "string", default: "node_modules/.cache/mutation-worker.mjs" },
} as const;

const root = process.cwd();
/** A mutant that changes nothing. Any finding in it is a false positive. */
const originalOf = ({ protocol }: Mutant): Mutant => ({
  ...{ name: `the original of ${protocol}`, protocol, file: `${protocol}/index.ts`, operator: "none" },
  ...{ line: 1, start: 0, end: 0, text: "", by: "" },
});

try {
  await run();
} catch (problem) {
  if (!(problem instanceof UsageError)) throw problem;
  console.error(problem.message);
  process.exitCode = 2;
}

async function run(): Promise<void> {
  const { values } = scriptArguments("mutation", optionsOfRun);
  const number = (name: "sample" | "seed" | "seeds" | "traces" | "pairs" | "threads" | "patience") => {
    const value = Number(values[name]);
    if (!Number.isInteger(value) || value < 0)
      throw new UsageError(`--${name} expects a number, but got ${values[name]}`);
    return value;
  };
  const { protocol, only } = values;
  if (protocol !== undefined && !(protocol in subjects))
    throw new UsageError(`--protocol expects one of ${Object.keys(subjects).join(", ")}, but got ${protocol}`);
  const all = mutantsOf(root, protocol);
  const chosen = partOf(
    only !== undefined
      ? all.filter(({ name }) => only.some((part) => name.includes(part)))
      : values.all
        ? all
        : sampleOf(all, number("sample"), number("seed")),
    values.part,
  );
  console.log(`${all.length} mutants, ${chosen.length} of them examined`);

  if (values.list) for (const mutant of chosen) console.log(formatMutant(mutant));
  else {
    const effort = {
      seeds: number("seeds"),
      traces: number("traces"),
      places: defaultEffort.places,
      pairs: number("pairs"),
    };
    const by = values.by?.split(",");
    const names = detectors.map(({ name }) => name);
    const unknownName = by?.find((name) => !names.includes(name));
    if (unknownName !== undefined)
      throw new UsageError(`--by expects names from ${names.join(", ")}, but got ${unknownName}`);
    const settings = {
      root,
      by,
      first: values.first,
      script: path.resolve(values.worker),
      threads: number("threads"),
      effort,
      patience: number("patience"),
      isKnown: ({ name }: Mutant) => !values.thorough && name in explained,
    };
    const ledger = new Ledger(values.keep, keyOf(settings));
    const left = chosen.filter(({ name }) => !ledger.known.has(name));
    if (left.length > 0) {
      const originals = new Map(left.map(originalOf).map((one) => [one.name, one]));
      const found = await examineAll([...originals.values()], settings, () => {});
      const wrong = found.flatMap((one) => Object.entries(one.found).filter(([, what]) => what !== null));
      for (const [name, what] of wrong) console.log(`${name} reports a bug in the unmutated code: ${what}`);
      if (wrong.length > 0 || found.length < originals.size || found.some(({ isGivenUp }) => isGivenUp))
        process.exit(70);
    }
    let done = chosen.length - left.length;
    const examined = await examineAll(left, settings, (examination, mutant) => {
      done++;
      ledger.keep(examination);
      const { found, seconds } = examination;
      const by = Object.entries(found).flatMap(([name, what]) => (what ? [`${name} (${what})`] : []));
      const spent = Object.values(seconds).reduce((sum, part) => sum + part, 0);
      console.log(
        `${done}/${chosen.length} ${formatMutant(mutant)}  ${spent.toFixed(1)} s\n    ${by.length > 0 ? by.join("; ") : "NOT CAUGHT"}`,
      );
    });
    const before = chosen.flatMap(({ name }) => ledger.known.get(name) ?? []);
    const result = score(chosen, [...before, ...examined], explained);
    console.log(table(result));
    if (result.share < 0.95) process.exitCode = 1;
  }
}
