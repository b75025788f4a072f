/**
 * `npm run mutation`: how many mistakes in the code are found, and by whom. It makes every mutant that the operators can make
 * of the code of the protocols (or of one: `--protocol NAME`), examines a sample of them (`--sample 120 --seed 1`) or all (`--all`), and prints for each who
 * caught it. Those that are explained in `test/unit/protocols` get a glance only, without `--thorough`. `--only TEXT` takes those
 * whose name contains it, `--part 2/5` a share of them, `--by traces,lock-step` lets only these look, and
 * `--first` nobody any more once somebody has found it; `--list` only prints them. `--keep FILE` keeps what was found, and
 * does not examine again what is found there; a last run with the same file and no `--part` puts shares together.
 * The exit code is 1 when fewer than 95% of those that are no equivalents were caught, and 2 when something that was asked for
 * makes no sense.
 */
import { availableParallelism } from "node:os";
import path from "node:path";
import { scriptOptions } from "../../script-options.ts";
import { explained, subjects } from "../../unit/protocols/subjects.ts";
import { catchers, usualEffort } from "./catchers.ts";
import { keyOf, Ledger, Refused, shareOf } from "./ledger.ts";
import { type Mutant, mutantsOf, sampleOf } from "./mutants.ts";
import { examineAll } from "./pool.ts";
import { score, shown, table } from "./score.ts";

const optionsOfRun = {
  all: { type: "boolean", default: false },
  thorough: { type: "boolean", default: false },
  first: { type: "boolean", default: false },
  list: { type: "boolean", default: false },
  protocol: { type: "string" },
  only: { type: "string", multiple: true },
  sample: { type: "string", default: "120" },
  seed: { type: "string", default: "1" },
  seeds: { type: "string", default: String(usualEffort.seeds) },
  traces: { type: "string", default: String(usualEffort.traces) },
  pairs: { type: "string", default: String(usualEffort.pairs) },
  threads: { type: "string", default: String(Math.min(4, availableParallelism())) },
  patience: { type: "string", default: "900" },
  by: { type: "string" },
  part: { type: "string" },
  keep: { type: "string" },
  worker: { type: "string", default: "node_modules/.cache/mutation/worker.mjs" },
} as const;

const root = process.cwd();
/** Whoever finds something in one of these finds too much. */
const originalOf = ({ protocol }: Mutant): Mutant => ({
  ...{ name: `the original of ${protocol}`, protocol, file: `${protocol}/index.ts`, operator: "none" },
  ...{ line: 1, start: 0, end: 0, text: "", by: "" },
});

try {
  await run();
} catch (problem) {
  if (!(problem instanceof Refused)) throw problem;
  console.error(problem.message);
  process.exitCode = 2;
}

async function run(): Promise<void> {
  const values = scriptOptions("mutation", optionsOfRun);
  const number = (name: "sample" | "seed" | "seeds" | "traces" | "pairs" | "threads" | "patience") => {
    const value = Number(values[name]);
    if (!Number.isInteger(value) || value < 0) throw new Refused(`--${name} takes a number, and not ${values[name]}`);
    return value;
  };
  const { protocol, only } = values;
  if (protocol !== undefined && !(protocol in subjects))
    throw new Refused(`--protocol takes one of ${Object.keys(subjects).join(", ")}, and not ${protocol}`);
  const all = mutantsOf(root, protocol);
  const chosen = shareOf(
    only !== undefined
      ? all.filter(({ name }) => only.some((part) => name.includes(part)))
      : values.all
        ? all
        : sampleOf(all, number("sample"), number("seed")),
    values.part,
  );
  console.log(`${all.length} mutants, ${chosen.length} of them examined`);

  if (values.list) for (const mutant of chosen) console.log(shown(mutant));
  else {
    const effort = {
      seeds: number("seeds"),
      traces: number("traces"),
      places: usualEffort.places,
      pairs: number("pairs"),
    };
    const by = values.by?.split(",");
    const names = catchers.map(({ name }) => name);
    const nobody = by?.find((name) => !names.includes(name));
    if (nobody !== undefined) throw new Refused(`--by takes some of ${names.join(", ")}, and not ${nobody}`);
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
      for (const [name, what] of wrong) console.log(`${name} finds a mistake in what is not mutated: ${what}`);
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
        `${done}/${chosen.length} ${shown(mutant)}  ${spent.toFixed(1)} s\n    ${by.length > 0 ? by.join("; ") : "NOT CAUGHT"}`,
      );
    });
    const before = chosen.flatMap(({ name }) => ledger.known.get(name) ?? []);
    const result = score(chosen, [...before, ...examined], explained);
    console.log(table(result));
    if (result.share < 0.95) process.exitCode = 1;
  }
}
