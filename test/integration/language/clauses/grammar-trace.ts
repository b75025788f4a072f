/** Lists the clauses of the grammar (its options, repetitions and alternatives), and finds them in a text. */
import { Grammar } from "../../../../src/language/syntax/grammar/grammar.ts";
import { tokenize } from "../../../../src/language/syntax/lexer/tokenize.ts";
import { keywords } from "../../../../src/language/syntax/lexer/tokens.ts";

export interface Clause {
  /** The rule and the production: `action [urgent]`, `network (fifo)`, `names {name}`. */
  readonly name: string;
  readonly repeats: boolean;
  /** For an alternative, the keywords with which the others start. */
  readonly otherKeywords: readonly string[];
}

export interface Occurrence {
  readonly clause: Clause;
  readonly start: number;
  readonly end: number;
}

/** A node of Chevrotain's serialized grammar. */
interface Production {
  readonly type: string;
  readonly name?: string;
  readonly idx?: number;
  readonly definition?: readonly Production[];
}

const grammar = new Grammar();
const byKey = new Map<string, Clause>();

const textOf = ({ name, definition = [] }: Production): string => name ?? definition.map(textOf).join(" ");

function collect(rule: string, node: Production): void {
  const { type, idx, definition = [] } = node;
  const key = `${rule} ${type} ${idx}`;
  if (type === "Alternation") {
    const words = definition
      .map((one) => one.definition?.[0])
      .map((one) => (one?.type === "Terminal" ? one.name! : ""));
    for (const [at, one] of definition.entries()) {
      const otherKeywords = words.filter((word) => word in keywords && word !== words[at]);
      byKey.set(`${key} ${at}`, { name: `${rule} (${textOf(one)})`, repeats: false, otherKeywords });
    }
  } else if (type === "Option")
    byKey.set(key, { name: `${rule} [${textOf(node)}]`, repeats: false, otherKeywords: [] });
  else if (type.startsWith("Repetition"))
    byKey.set(key, { name: `${rule} {${textOf(node)}}`, repeats: true, otherKeywords: [] });
  for (const inner of definition) collect(rule, inner);
}
for (const rule of grammar.getSerializedGastProductions() as Production[]) collect(rule.name!, rule);

export const clauses: readonly Clause[] = [...byKey.values()];

let found: Occurrence[] = [];

// biome-ignore lint/suspicious/noExplicitAny: Chevrotain does not declare the methods that run productions.
const parser = grammar as any;

/** Wraps the body of a production of the current rule, so that it records the text that it consumes. */
function traced(key: string, body: () => unknown): () => unknown {
  const clause = byKey.get(`${parser.getCurrRuleFullName()} ${key}`)!;
  return () => {
    const start = parser.LA(1).startOffset;
    const result = body.call(parser);
    found.push({ clause, start, end: parser.LA(0).startOffset + parser.LA(0).image.length });
    return result;
  };
}

const withTrace = (key: string, body) =>
  typeof body === "function" ? traced(key, body) : { ...body, DEF: traced(key, body.DEF) };

function intercept(method: string, change: (first, second) => unknown[]): void {
  const original = parser[method];
  parser[method] = (first, second) => original.apply(parser, change(first, second));
}

for (const [method, type] of Object.entries({
  manyInternal: "Repetition",
  manySepFirstInternal: "RepetitionWithSeparator",
  atLeastOneInternal: "RepetitionMandatory",
  atLeastOneSepFirstInternal: "RepetitionMandatoryWithSeparator",
}))
  intercept(method, (index, body) => [index, withTrace(`${type} ${index}`, body)]);
intercept("repeatUntil", (end, body) => [end, traced("Repetition 9", body)]);
intercept("optionInternal", (body, index) => [withTrace(`Option ${index}`, body), index]);
intercept("orInternal", (choice, index) => [
  (choice.DEF ?? choice).map((one, at) => ({ ...one, ALT: traced(`Alternation ${index} ${at}`, one.ALT) })),
  index,
]);

export function occurrencesIn(text: string): readonly Occurrence[] {
  const source = { path: "", text };
  found = [];
  grammar.load(source, tokenize(source));
  grammar.file();
  return found;
}
