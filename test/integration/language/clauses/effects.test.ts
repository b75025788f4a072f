/**
 * Tests that no accepted text is ignored. Each sample is put in each place of its group. Unless it gets a diagnostic
 * there, every small edit of it must change the lowered result or get a diagnostic. The edits come from the grammar, and
 * a clause that no accepted sample uses fails the test: add one to `samples.ts`. The test cannot tell whether the checker
 * reads what lowering has stored.
 */
import { expect, it } from "vitest";
import { cached } from "../../../../src/base/support/index.ts";
import { configurations, link, lower, proofsOf, scenariosOf, settingName } from "../../../../src/language/ir/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";
import { clauses, type Occurrence, occurrencesIn } from "./grammar-trace.ts";
import { groups } from "./samples.ts";

/** The edits that keep the meaning, by reason. */
const equivalent: Readonly<Record<string, RegExp>> = {
  "an assumption that holds is not part of the model": /: «?assume /,
  "members are symmetric by default": /«symmetric→» v\[1..2\]$/,
  "the invariants of a theory are its axioms": /«(axiom→invariant|invariant→axiom)»/,
  "with `to`, the two statements are the same": /«(send→broadcast|broadcast→send)»/,
  "a removal may repeat the head of the handler, whose sender is only a local name":
    /remove on W («from q→»|from «q→other»)/,
};

/** The clauses that need no sample, by reason. */
const unsampled: Readonly<Record<string, readonly string[]>> = {
  "optional punctuation": ["alternatives [|]", "block {;}", "object (;)", "run {;}"],
  "parsed only to report an error": [
    "armColon (implies)",
    "assignment (=)",
    "localEquals (:=)",
    "unitEntry (openedTask)",
  ],
  "the structure of a file, on which every sample relies": ["file {use text}", "file {unit}", "unit {unitEntry}"],
};

function filesOf(program: string): Readonly<Record<string, string>> {
  const [first, second] = program.split("\n---\n") as [string, string?];
  return second === undefined ? { main: first } : { imported: first, main: `use "imported"\n${second}` };
}

const parsed = new Map<string, ReturnType<typeof parse>>();

/** The lowered model with its checks and proofs, without locations. Undefined if there is an error or a warning. */
function resultOf(text: string): string | undefined {
  const files = new Map(
    Object.entries(filesOf(text)).map(([path, text]) => [path, cached(parsed, text, () => parse({ path, text }))]),
  );
  if ([...files.values()].some(({ diagnostics }) => diagnostics.length > 0)) return undefined;
  const { value: program, diagnostics } = link("main", {
    resolve: (use) => use,
    load: (path) => ({ file: files.get(path)?.value, failed: false }),
  });
  const unit = program?.models.get("M");
  if (!program || !unit || diagnostics.length > 0) return undefined;
  const { value: model } = lower(program, unit, []);
  if (!model || model.warnings.length > 0) return undefined;
  // Of the settings with one name, only the last counts.
  const effective = ({ settings, ...rest }) => [rest, new Map(settings.map((one) => [settingName(one), one.value]))];
  return serialize([model, ...[configurations, proofsOf, scenariosOf].map((of) => of(unit).map(effective))]);
}

/** Leaves out ids, which also change if an expression is lowered and then dropped. */
function serialize(root: unknown): string {
  const seen = new Map<object, number>();
  return JSON.stringify(root, (key, value) => {
    if (key === "id" || value?.source?.text !== undefined) return undefined;
    if (typeof value !== "object" || value === null) return value;
    if (seen.has(value)) return seen.get(value);
    seen.set(value, seen.size);
    return value instanceof Map || value instanceof Set ? [...value] : value;
  });
}

/** The edited texts, each with a description. */
function editsOf(text: string, occurrences: readonly Occurrence[], editsWords: boolean): ReadonlyMap<string, string> {
  const edits = new Map<string, string>();
  const replace = (start: number, end: number, by: string): void => {
    edits.set(
      text.slice(0, start) + by + text.slice(end),
      `${text.slice(0, start)}«${text.slice(start, end)}→${by}»${text.slice(end)}`,
    );
  };
  for (const { clause, start, end } of occurrences) {
    const own = text.slice(start, end);
    const separator = clause.repeats ? (/^ ?[,|]/.exec(text.slice(end))?.[0] ?? "") : "";
    replace(
      clause.repeats && !separator ? text.slice(0, start).replace(/[,|] $/, "").length : start,
      end + separator.length,
      "",
    );
    for (const word of clause.otherKeywords) replace(start, start + own.search(/\W|$/), word);
    // The clause is given twice, with different values.
    const other = own.replace(/\b\d+(?=\D*$)/, (digits) => String(Number(digits) + 1));
    if (clause.repeats && other !== own)
      for (const between of [" ", ", "]) {
        replace(start, start, other + between);
        replace(end, end, between + other);
      }
  }
  for (const { 0: word, index } of editsWords ? text.matchAll(/\w+/g) : []) {
    replace(index, index + word.length, "");
    replace(index, index + word.length, /^\d/.test(word) ? String(Number(word) + 1) : "other");
  }
  return edits;
}

const trials = Object.entries(groups).flatMap(([group, { places, samples }]) =>
  Object.entries(places).map(([place, frame]) => ({
    name: `${group} in ${place}`,
    accepted: samples.flatMap((sample) => {
      const [text, use] = typeof sample === "string" ? [sample, "x < 7"] : sample;
      const program = frame.replace("USE", use);
      const result = resultOf(program.replace("HERE", text));
      if (result === undefined) return [];
      const file = Object.values(filesOf(program)).find((one) => one.includes("HERE"))!;
      const offset = file.indexOf("HERE");
      const occurrences = occurrencesIn(file.replace("HERE", text))
        .map(({ clause, start, end }) => ({ clause, start: start - offset, end: end - offset }))
        .filter(({ start, end }) => start >= 0 && end <= text.length);
      return [{ text, program, result, occurrences }];
    }),
  })),
);

/** To save time, single words are edited only in this place. Clauses are edited in all. */
const firstPlaceOf = (text: string): string | undefined =>
  trials.find(({ accepted }) => accepted.some((one) => one.text === text))?.name;

it.each(trials)("every edit has an effect: $name", { tags: "slow" }, ({ name, accepted }) => {
  const ignored = accepted.flatMap(({ text, program, result, occurrences }) =>
    [...editsOf(text, occurrences, firstPlaceOf(text) === name)].flatMap(([edited, description]) =>
      resultOf(program.replace("HERE", edited)) === result ? `${name}: ${description}` : [],
    ),
  );
  expect(accepted).not.toEqual([]);
  expect(ignored.filter((one) => !Object.values(equivalent).some((pattern) => pattern.test(one)))).toEqual([]);
});

it("has an accepted sample for every clause of the grammar", () => {
  const occurrences = trials.flatMap(({ accepted }) => accepted).flatMap((one) => one.occurrences);
  const used = new Set(occurrences.map(({ clause }) => clause));
  const missing = clauses.filter((clause) => !used.has(clause)).map(({ name }) => name);
  expect(missing.sort()).toEqual(Object.values(unsampled).flat().sort());
});
