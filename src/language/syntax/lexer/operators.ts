/**
 * The operators and their spellings: one table from which the tokens, the precedence and the formatter's `--ascii` and
 * `--unicode` follow. The first ASCII and the first Unicode spelling are those that conversion writes.
 */
import type { BinaryOperator, UnaryOperator } from "../tree/index.ts";

/** `negate` is written as `-` is, and needs no row. */
export type OperatorName = BinaryOperator | Exclude<UnaryOperator, "negate"> | "and" | "or" | "forall" | "exists";

export interface Operator {
  readonly name: OperatorName;
  /** Every spelling, ASCII first. */
  readonly ascii: string;
  readonly unicode: readonly string[];
  /** How tightly an infix operator binds: 1 is loosest. Absent for those that only stand before an operand. */
  readonly level?: number;
  /** Of a connective: `a ⇒ b ⇒ c` needs no parentheses, and groups to the right. */
  readonly chains?: boolean;
  /** It can stand before an operand: `¬x`, `-x`. */
  readonly prefix?: boolean;
  /** Before an operand it begins a list. */
  readonly list?: boolean;
}

/** The levels of the grammar, loosest first. */
export const level = {
  /** `⇒ ⇔ ⇝ until`: languages differ in their order, so here they have none. */
  connective: 1,
  or: 2,
  and: 3,
  relation: 4,
  range: 5,
  sum: 6,
  product: 7,
} as const;

type Level = (typeof level)[keyof typeof level];
type Row = Omit<Operator, "name" | "level" | "chains"> &
  (
    | { readonly level: typeof level.connective; readonly chains: boolean }
    | { readonly level?: Exclude<Level, typeof level.connective> }
  );

const relation = level.relation;

const table: Readonly<Record<OperatorName, Row>> = {
  iff: { ascii: "<=>", unicode: ["≡", "⇔"], level: level.connective, chains: false },
  leadsto: { ascii: "leadsto", unicode: ["⇝"], level: level.connective, chains: false },
  until: { ascii: "until", unicode: [], level: level.connective, chains: false },
  implies: { ascii: "=>", unicode: ["→", "⇒"], level: level.connective, chains: true },
  or: { ascii: "or", unicode: ["∨"], level: level.or, list: true },
  and: { ascii: "and", unicode: ["∧"], level: level.and, list: true },
  "=": { ascii: "=", unicode: [], level: relation },
  "!=": { ascii: "!=", unicode: ["≠"], level: relation },
  "<": { ascii: "<", unicode: [], level: relation },
  "<=": { ascii: "<=", unicode: ["≤"], level: relation },
  ">": { ascii: ">", unicode: [], level: relation },
  ">=": { ascii: ">=", unicode: ["≥"], level: relation },
  in: { ascii: "in", unicode: ["∈"], level: relation },
  notin: { ascii: "notin", unicode: ["∉"], level: relation },
  subset: { ascii: "subset", unicode: ["⊆"], level: relation },
  "..": { ascii: "..", unicode: [], level: level.range },
  "+": { ascii: "+", unicode: [], level: level.sum },
  "-": { ascii: "-", unicode: [], level: level.sum, prefix: true },
  union: { ascii: "union", unicode: ["∪"], level: level.sum },
  intersect: { ascii: "intersect", unicode: ["∩"], level: level.sum },
  minus: { ascii: "minus", unicode: ["∖"], level: level.sum },
  "*": { ascii: "*", unicode: [], level: level.product },
  div: { ascii: "div", unicode: [], level: level.product },
  mod: { ascii: "mod", unicode: [], level: level.product },
  not: { ascii: "not", unicode: ["¬"], prefix: true },
  always: { ascii: "always", unicode: ["□"], prefix: true },
  eventually: { ascii: "eventually", unicode: ["◇"], prefix: true },
  forall: { ascii: "forall", unicode: ["∀"] },
  exists: { ascii: "exists", unicode: ["∃"] },
};

export const operators: readonly Operator[] = Object.entries(table).map(([name, row]) => ({
  name: name as OperatorName,
  ...row,
}));

const bySpelling: ReadonlyMap<string, Operator> = new Map(
  operators.flatMap((operator) =>
    [operator.ascii, ...operator.unicode].map((spelling): [string, Operator] => [spelling, operator]),
  ),
);

/** The operator that `spelling` writes. */
export function operatorSpelt(spelling: string): Operator | undefined {
  return bySpelling.get(spelling);
}

/** `symbol` in the wanted spelling; as it is when nothing is wanted or it is spelt so already. */
export function respell(symbol: string, spelling: "ascii" | "unicode" | undefined): string {
  const operator = spelling && bySpelling.get(symbol);
  if (!operator) return symbol;
  if (spelling === "ascii") return operator.ascii;
  return operator.unicode.includes(symbol) ? symbol : (operator.unicode[0] ?? symbol);
}
