/**
 * Compares a bundled model with a model that includes it. To test hygiene too, the includer declares every word of the
 * component's text that it does not need itself: the names of its locals, fields, imports and built-ins.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "vitest";
import { type Phase, spanText, wordsOfText } from "../../../src/base/source/index.ts";
import { compileAndSearch } from "../../../src/checker/driver/search/compiled.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { declares, link, lower, type Model } from "../../../src/language/ir/index.ts";
import { type Declaration, parse, type Unit } from "../../../src/language/syntax/index.ts";
import { realTime, supervised } from "../../supervised.ts";
import { configurationsOf, programOf, quickCheckOf, root, settingsOf, unitOf } from "./model.ts";

function valueOfPhase<T>({ value, diagnostics }: Phase<T>): T {
  expect(diagnostics.map(({ message, span }) => `${message}: ${span && spanText(span)}`)).toEqual([]);
  return value!;
}

/** Puts `A.` before the model's names in a fault or setting. */
const qualified = (unit: Unit, text: string): string =>
  text.replace(/(?<![\w.]|^fault )[A-Za-z]\w*(?![\w:])/g, (word, at: number) => {
    const isMessage = unit.declarations.some((node) => node.kind === "message" && node.name.text === word);
    const isFault = /^\.(?:of|total|atOnce|who)\b/.test(text.slice(at + word.length));
    return !isFault && (isMessage || declares(unit.declarations, word) || /^network\d*$/.test(word))
      ? `A.${word}`
      : word;
  });

const settingsTextOf = (path: string): string =>
  (configurationsOf(path).find(({ name }) => name === quickCheckOf(path))?.settings ?? [])
    .map(({ span }) => spanText(span))
    .join(", ");

const isDeclarable = (word: string): boolean =>
  !["_", "self", "None", "Some", "B", "A"].includes(word) &&
  parse({ path: "", text: `model M define ${word} = 1` }).diagnostics.length === 0;

/** A model that includes that of `path` under each of `names`, with its faults and settings for `A`. */
function includerOf(path: string, names: readonly string[], declare: (word: string) => string): Model {
  const unit = unitOf(path);
  const processes = unit.declarations.flatMap((node) => (node.kind === "process" ? node.name.text : []));
  const faults = unit.declarations.flatMap(({ kind, span }) => {
    if (kind !== "fault") return [];
    // Resets in two components at once are refused.
    const text = spanText(span).replace(/^fault disconnect \{(?![^}]*\bof:)/, `$& of: {${processes.join(", ")}},`);
    return qualified(unit, names.length > 1 ? text : spanText(span));
  });
  const settings = qualified(unit, settingsTextOf(path));
  const ofOthers = names.slice(1).flatMap((name) =>
    settingsOf(settings).flatMap(({ span }) => {
      const text = spanText(span);
      return text.startsWith("A.") ? text.replace(/\bA\./g, `${name}.`) : [];
    }),
  );
  const needed = new Set(wordsOfText(`Bool ${faults} ${settings}`.replace(/\bA\.\w+/g, "")));
  const words = unit.declarations.flatMap(({ span }) => wordsOfText(spanText(span).replace(/\/\/.*/g, "")));
  const text = [
    `use "${path}" model Includer terminal when True`,
    ...names.map((name) => `include ${unit.name.text} as ${name}`),
    ...faults,
    ...[...new Set(words)].filter((word) => !needed.has(word) && isDeclarable(word)).map(declare),
  ].join("\n");
  const program = valueOfPhase(
    link("includer", {
      resolve: (use, from) => join(dirname(from), use),
      load: (at) => {
        const source = { path: at, text: at === "includer" ? text : readFileSync(join(root, at), "utf8") };
        return { file: valueOfPhase(parse(source)), failed: false };
      },
    }),
  );
  return valueOfPhase(lower(program, program.units[0]!, settingsOf([settings, ...ofOthers].join(", "))));
}

/** The model itself, without what an includer does not inherit. */
function referenceOf(path: string): Model {
  const program = programOf(path);
  const unit = program.models.get(unitOf(path).name.text)!;
  const isKept = (node: Declaration): boolean =>
    node.kind === "property"
      ? node.form !== "reachable" && node.form !== "possible"
      : !["fair", "refines", "check", "proof", "run"].includes(node.kind);
  const declarations = unit.declarations.filter(isKept);
  return valueOfPhase(lower(program, { ...unit, declarations }, settingsOf(settingsTextOf(path))));
}

async function searched(model: Model, maxStates: number) {
  const options = { memoryBytes: 2 ** 30, seed: 1, workers: 1, exact: false, deadlock: false, maxStates };
  const { outcome } = await compileAndSearch(createMachine(model), { ...options, watch: supervised(realTime) });
  const { states, transitions } = outcome.statistics;
  const [violation] = outcome.kind === "violated" ? outcome.violations : [];
  const verdict = violation?.kind === "property" ? violation.property.replace(/^A\./, "") : violation?.kind;
  return { kind: outcome.kind, verdict, states, transitions };
}

/** A search that reaches `maxStates` is compared up to there. */
export async function expectSameStates(path: string, maxStates: number): Promise<void> {
  const includer = includerOf(path, ["A"], (word) => `define ${word}(argument_: Bool) = argument_`);
  expect(await searched(includer, maxStates)).toEqual(await searched(referenceOf(path), maxStates));
}

/** Expects two inclusions to have a separate copy of each variable, action and invariant. */
export function expectSeparateCopies(path: string): void {
  const model = includerOf(path, ["A", "B"], (word) => `define ${word} = False`);
  const partsOf = ({ variables, actions, properties, messages }: Model, prefix: string): readonly string[] =>
    [
      ...variables.filter(({ role }) => role === "field" || role === "timer"),
      ...actions.filter(({ kind }) => kind === "action" || kind === "step"),
      ...properties,
      ...messages.filter(({ isNotice }) => !isNotice),
    ]
      .map((part) => ("process" in part && part.process ? `${part.process.name}.${part.name}` : part.name))
      .flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []))
      .sort();
  const own = partsOf(referenceOf(path), "");
  expect([partsOf(model, "A."), partsOf(model, "B.")]).toEqual([own, own]);
}
