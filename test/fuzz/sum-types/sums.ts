/**
 * Generates arithmetic and collection expressions with known results. A model steps through rows of input values and
 * stores each expression, and invariants check the complete result. Both evaluators trust the inferred range of an
 * expression, so further actions store values that are out of range or undefined, and must fail.
 */
import { check } from "../../unit/checker/search/liveness/check.ts";
import { type Dice, rolled } from "../soundness/dice.ts";
import { modelIn } from "../soundness/examine.ts";
import { distinct, type Operation, ofConstants, operations, type Sort, sorted, type Values } from "./operations.ts";

type Value = Values[Sort];

interface Term {
  readonly sort: Sort;
  readonly text: string;
  /** The value in each row, or undefined where evaluation fails. */
  readonly values: readonly (Value | undefined)[];
}

const rows = [0, 1, 2, 3, 4];
const sorts: readonly Sort[] = ["int", "bool", "set", "seq", "bag", "option"];

function literal(sort: Sort, value: Value | undefined): string {
  if (sort === "bool") return value ? "True" : "False";
  if (sort === "option") return value === null ? "None" : `Some(${value})`;
  if (sort === "int") return `${value}`;
  return sort === "seq" ? `[${value}]` : `{${value}}`;
}

const integersOf = ({ values }: Term) => values.flat().filter((value) => typeof value === "number");

/** The smallest type that contains all of the term's values. */
function typeOf(term: Term): string {
  const integers = integersOf(term);
  const range = integers.length > 0 ? `${Math.min(...integers)}..${Math.max(...integers)}` : "0..1";
  const most = Math.max(1, ...term.values.map((value) => (Array.isArray(value) ? value.length : 0)));
  const types = { int: range, bool: "Bool", option: `Option<${range}>`, set: `Set<${range}, ${most}>` };
  return { ...types, seq: `Seq<${range}, ${most}>`, bag: `Bag<${range}, ${most}>` }[term.sort];
}

const head = [
  "model Sums",
  "type Level = level[1..4] ordered",
  "type Turn = Out | Waiting(first: Bool, mode: 0..1) | Inside(mode: -2..0)",
];
const declared = (term: Term) => `state ${term.text}: ${typeOf(term)} = ${literal(term.sort, term.values[0])}`;

function variable(dice: Dice, sort: Sort, text: string): Term {
  const low = dice.between(-3, 2);
  const high = low + dice.between(1, 4);
  const int = () => dice.between(low, high);
  const seq = () => Array.from({ length: dice.between(0, 4) }, int);
  const make = {
    int,
    seq,
    bool: () => dice.chance(50),
    set: () => distinct(seq()),
    bag: () => sorted(seq()),
    option: () => (dice.chance(25) ? null : int()),
  };
  return { sort, text, values: rows.map(() => make[sort]()) };
}

/**
 * Applies an operation to existing terms. Operands are defined in every row, so it does not matter which of them are
 * evaluated.
 */
function applied(dice: Dice, { gives, takes, text, value }: Operation, terms: readonly Term[], name: string): Term {
  const usable = terms.filter(
    (term) =>
      term.text.length < 50 && !term.values.includes(undefined) && integersOf(term).every((one) => Math.abs(one) < 12),
  );
  const operands = takes.map((sort) => dice.one(usable.filter((term) => term.sort === sort)));
  return {
    sort: gives,
    text: `(${text.replaceAll("@", name).replace(/\$(\d)/g, (_all, at) => operands[at - 1]!.text)})`,
    values: rows.map((row) => value(...(operands.map(({ values }) => values[row]) as never[]))),
  };
}

/** Returns the model's text and the names of the actions that must fail. */
function writeSums(dice: Dice): { readonly text: string; readonly failing: readonly string[] } {
  const constant = (sort: Sort, text: string, value: Value): Term => ({ sort, text, values: rows.map(() => value) });
  const parameters = [
    constant("int", "A", dice.between(-4, 4)),
    constant("int", "B", dice.between(1, 3)),
    constant("bool", "C", dice.chance(50)),
  ];
  const grown = (first: readonly Term[], from: readonly Operation[], count: number) => {
    const terms = [...first];
    for (let at = 0; at < count; at++) terms.push(applied(dice, dice.one(from), terms, `x${at}`));
    return terms.slice(first.length);
  };
  const sizes = grown(parameters, ofConstants, 4).filter(({ values }) => values[0] !== undefined);
  const variables = [...sorts, ...sorts, "int" as const].map((sort, at) => variable(dice, sort, `v${at}`));
  const terms = grown([...variables, ...parameters], operations, 16);
  const known = ({ values }: Term) => rows.filter((row) => values[row] !== undefined);
  const results = terms.filter((term) => known(term).length > 0);
  const table = (term: Term, text: string) =>
    known(term)
      .map((row) => `(row = ${row} => ${text} = ${literal(term.sort, term.values[row])})`)
      .join(" and ");
  const traps = terms.flatMap((term, at) => trap(dice, term, at));
  const lines = [
    ...head,
    ...parameters.map(({ sort, text, values }) => `param ${text} = ${literal(sort, values[0])}`),
    ...sizes.map(
      ({ sort, text, values }) => `assume ${text} ${sort === "int" ? "=" : "<=>"} ${literal(sort, values[0])}`,
    ),
    `state row: -1..${rows.at(-1)} = -1`,
    ...variables.map(declared),
    ...results.map((term, at) => `state r${at}: ${typeOf(term)} = ${literal(term.sort, term.values[known(term)[0]!])}`),
    `action next when row < ${rows.at(-1)} {`,
    "  row += 1",
    ...rows.map(
      (row) =>
        `  if row = ${row} { ${variables.map(({ sort, text, values }) => `${text} := ${literal(sort, values[row])}`).join("; ")} }`,
    ),
    ...results.map((term, at) => `  if row in {${known(term)}} { r${at} := ${term.text} }`),
    "}",
    ...results.map(
      (term, at) =>
        `invariant Right${at}: ${table(term, `r${at}`)} and (row in {${known(term)}} => ${term.text} = r${at})`,
    ),
    ...traps.flatMap(({ lines: own }) => own),
  ];
  return { text: `${lines.join("\n")}\n`, failing: traps.map(({ name }) => name) };
}

/**
 * An action that must fail, because it evaluates an undefined expression or stores an integer just outside its range.
 */
function trap(
  dice: Dice,
  term: Term,
  at: number,
): readonly { readonly name: string; readonly lines: readonly string[] }[] {
  const { sort, text, values } = term;
  const name = `fail${at}`;
  const row = values.indexOf(undefined);
  if (row >= 0) return [{ name, lines: [`action ${name} when row = ${row} and ${text} = ${text} { }`] }];
  const [low, high] = [Math.min(...integersOf(term)), Math.max(...integersOf(term))];
  if (sort !== "int" || low === high) return [];
  const range = dice.one([`${low + 1}..999 = 999`, `-999..${high - 1} = -999`]);
  return [
    { name, lines: [`state t${at}: ${range}`, `action ${name} when row >= 0 { t${at} := ${text}; require False }`] },
  ];
}

/**
 * Checks that the inferred range of each integer operation contains all of its values. This needs no search, so it
 * covers every operation.
 */
function wrongRanges(dice: Dice): readonly string[] {
  const variables = [...sorts, ...rows.map(() => "int" as const)].map((sort, at) => variable(dice, sort, `v${at}`));
  const terms = operations.filter(({ gives }) => gives === "int").map((one) => applied(dice, one, variables, "x"));
  const { properties } = modelIn(
    [...head, ...variables.map(declared), ...terms.map(({ text }, at) => `invariant I${at}: ${text} < v0`)].join("\n"),
  );
  return terms.flatMap((term, at) => {
    const { formula } = properties[at]!;
    const type = formula.kind === "compare" ? formula.left.type : undefined;
    const isRight = type?.kind === "int" && integersOf(term).every((value) => type.low <= value && value <= type.high);
    return isRight
      ? []
      : [`${term.text} is ${integersOf(term)}, not all in its range: ${variables.map(declared).join(" ")}`];
  });
}

/** Checks the model for the given seed and run number with both evaluators. */
export async function fuzzSums(seed: number, run: number, print = false) {
  const { text, failing } = rolled(writeSums, seed, run);
  if (print) console.log(text);
  const model = modelIn(text);
  const differences = [...rolled(wrongRanges, seed, run)];
  for (const engine of ["interpreter", "compiled"] as const) {
    const { findings, statistics } = (await check(model, { engine, maxMemory: 2 ** 26 })).verdict;
    const found = findings.map(
      (one) => ("failure" in one ? one.label?.action.name : "property" in one && one.property.name) || one.kind,
    );
    for (const name of found) if (!failing.includes(name)) differences.push(`${engine}: ${name} fails`);
    for (const name of failing) if (!found.includes(name)) differences.push(`${engine}: ${name} does not fail`);
    if (statistics.states !== rows.length + 1) differences.push(`${engine}: ${statistics.states} states`);
  }
  return differences.length === 0 ? undefined : { differences, shrunk: async () => text };
}
