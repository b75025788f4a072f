/**
 * Terms of many-sorted first-order logic with integers. Terms are interned, so equal terms are the same object, and the
 * constructors fold constants. There is no `or` and no `forall`: both are written with `not`.
 *
 * A bound variable is named by its depth. A formula that a step leaves alone is therefore the same term after the step.
 * A binder is always deeper than the free variables of its body, so substitution cannot capture a variable.
 */
import { assert, cached, unreachable } from "../../base/support/index.ts";

/** `role` guides the choice of triggers. Two sorts are the same if their names are. */
export interface Sort {
  readonly name: string;
  readonly role: "builtin" | "process" | "set" | "other";
}

export const Bool: Sort = { name: "Bool", role: "builtin" };
export const Int: Sort = { name: "Int", role: "builtin" };

/** `∀ variables: body`. The solver instantiates it when all terms of one of the `triggers` occur. */
export interface Axiom {
  readonly variables: readonly Term[];
  readonly triggers: readonly (readonly Term[])[];
  readonly body: Term;
  /** Set if `body` must not be rewritten, because it defines a result of the rewriting. */
  readonly isVerbatim?: true;
  /** Set if instances create values that trigger much else. The solver then adds them only when it has no others. */
  readonly isLazy?: true;
  /** Whether the quantifiers in `body` are lazy if their own instances can trigger them. */
  readonly defersCycles?: boolean;
}

export interface SymbolFacts {
  /** A `parameter` is the same in all states. A `message` symbol says whether, or how often, a message is in flight. */
  readonly role?: "parameter" | "message";
  /** The values that an integer has in a well-typed state, if they are listed. No proof assumes this. */
  readonly range?: { readonly low: number; readonly high: number } | undefined;
  /**
   * All that the solver knows about the symbol. Each must be true of the symbol's intended meaning. `coefficients` are
   * the literals by which the query multiplies parameters, as in `10 * N`.
   */
  readonly axioms?: (symbol: FunctionSymbol, coefficients?: readonly Term[]) => readonly Axiom[];
}

/** An uninterpreted function. A part of its name of the form `#12` only makes the name unique, and is not printed. */
export interface FunctionSymbol extends SymbolFacts {
  readonly id: number;
  readonly name: string;
  readonly parameters: readonly Sort[];
  readonly sort: Sort;
}

export type ArithmeticOperator = "+" | "-" | "*" | "div" | "mod";
type Operator = "literal" | "variable" | "call" | "not" | "and" | "ite" | "=" | "<=" | "exists" | ArithmeticOperator;

export interface Term {
  readonly kind: "term";
  readonly id: number;
  readonly operator: Operator;
  readonly sort: Sort;
  /** For `exists`: the variable and the body. */
  readonly operands: readonly Term[];
  /** The value of a literal, or the name of a variable. */
  readonly value?: number | boolean | string;
  readonly symbol?: FunctionSymbol;
  readonly free: readonly Term[];
  /** Unlike `id`, it does not depend on what was built earlier. It orders operands, so that queries repeat. */
  readonly hash: number;
}

const terms = new Map<string, Term>();
const symbols = new Map<string, FunctionSymbol>();
let lastId = 0;
let users = 0;

/** Runs `work`, which may build terms. They are released when no such work is left, and must not be used after that. */
export async function withTerms<T>(work: () => Promise<T>): Promise<T> {
  users += 1;
  try {
    return await work();
  } finally {
    if (--users === 0) for (const table of [terms, symbols]) table.clear();
  }
}

/** A suffix that makes a name unique. */
export const uniqueSuffix = (): string => `#${++lastId}`;
export const printedName = (name: string): string => name.replace(/#\d+/g, "");

const closed: readonly Term[] = [];

function intern(
  operator: Operator,
  sort: Sort,
  operands: readonly Term[],
  leaf?: Term["value"] | FunctionSymbol,
): Term {
  const [symbol, value] = typeof leaf === "object" ? [leaf, undefined] : [undefined, leaf];
  let key = `${operator} ${operator === "variable" ? sort.name : ""} ${symbol?.id ?? value}`;
  for (const operand of operands) key += ` ${operand.id}`;
  const known = terms.get(key);
  if (known) return known;
  let hash = 0;
  for (const letter of `${operator}${symbol ? printedName(symbol.name) : value}`)
    hash = mix(hash, letter.charCodeAt(0));
  for (const operand of operands) hash = mix(hash, operand.hash);
  const term = { kind: "term" as const, id: ++lastId, operator, sort, operands, value, symbol, free: closed, hash };
  if (operator === "variable") term.free = [term];
  else if (operands.some(({ free }) => free.length > 0))
    term.free = [...new Set(operands.flatMap(({ free }) => free))].filter(
      (one) => operator !== "exists" || one !== operands[0],
    );
  terms.set(key, term);
  return term;
}

const mix = (hash: number, part: number): number => Math.imul(hash ^ (hash >>> 15) ^ part, 0x2c1b3c6d);

const truthValue = (value: boolean, id: number): Term => ({
  kind: "term",
  id,
  operator: "literal",
  sort: Bool,
  operands: [],
  value,
  symbol: undefined,
  free: closed,
  hash: id,
});
export const True: Term = truthValue(true, -1);
export const False: Term = truthValue(false, -2);

export function literal(value: number | boolean): Term {
  if (typeof value === "boolean") return value ? True : False;
  return intern("literal", Int, [], value + 0);
}

export const isLiteral = (term: Term): boolean => term.operator === "literal";
export const numberOf = (term: Term | undefined): number | undefined =>
  typeof term?.value === "number" ? term.value : undefined;

const nodeCounts = new WeakMap<Term, number>();

/** The size of a term, with each part counted as often as it occurs. */
export const nodeCountOf = (term: Term): number =>
  cached(nodeCounts, term, () => term.operands.reduce((total, part) => total + nodeCountOf(part), 1));

/** Whether the term depends only on parameters. */
export const isSize = (term: Term): boolean =>
  term.free.length === 0 && (term.symbol ? term.symbol.role === "parameter" : term.operands.every(isSize));

/** Applies the function with this name, these sorts and this `range`. Its first use provides its other `facts`. */
export function call(name: string, sort: Sort, operands: readonly Term[] = [], facts?: SymbolFacts): Term {
  const parameters = operands.map((operand) => operand.sort);
  const key = `${name}(${parameters.map((one) => one.name)})${sort.name} ${facts?.range?.low} ${facts?.range?.high}`;
  let symbol = symbols.get(key);
  if (!symbol) {
    symbol = { id: ++lastId, name, parameters, sort, ...facts };
    symbols.set(key, symbol);
  }
  return apply(symbol, operands);
}

export const apply = (symbol: FunctionSymbol, operands: readonly Term[]): Term =>
  intern("call", symbol.sort, operands, symbol);

export function not(term: Term): Term {
  if (isLiteral(term)) return literal(term === False);
  return term.operator === "not" ? term.operands[0]! : intern("not", Bool, [term]);
}

export const conjunctsOf = (term: Term): readonly Term[] => (term.operator === "and" ? term.operands : [term]);

export function all(formulas: readonly Term[]): Term {
  const parts = new Set<Term>();
  for (const formula of formulas) if (formula !== True) for (const part of conjunctsOf(formula)) parts.add(part);
  for (const part of parts)
    if (part === False || (part.operator === "not" && parts.has(part.operands[0]!))) return False;
  return parts.size > 1 ? intern("and", Bool, [...parts]) : ([...parts][0] ?? True);
}

export const any = (formulas: readonly Term[]): Term => not(all(formulas.map(not)));
export const and = (...formulas: readonly Term[]): Term => all(formulas);
export const or = (...formulas: readonly Term[]): Term => any(formulas);
export const implies = (premise: Term, conclusion: Term): Term => not(and(premise, not(conclusion)));
/** A conjunction that does not build its second operand if the first is false. */
export const andThen = (first: Term, rest: () => Term): Term => (first === False ? False : and(first, rest()));
/** An implication that does not build its conclusion if the premise is false. */
export const whenever = (premise: Term, conclusion: () => Term): Term => not(andThen(premise, () => not(conclusion())));

export function ite(condition: Term, then: Term, otherwise: Term): Term {
  assert(then.sort.name === otherwise.sort.name, "the branches of a term have different sorts");
  if (isLiteral(condition) || then === otherwise) return condition === False ? otherwise : then;
  if (then === True) return or(condition, otherwise);
  if (then === False) return and(not(condition), otherwise);
  if (otherwise === True) return implies(condition, then);
  if (otherwise === False) return and(condition, then);
  return intern("ite", then.sort, [condition, then, otherwise]);
}

export function same(left: Term, right: Term): Term {
  assert(left.sort.name === right.sort.name, "terms of different sorts are compared");
  if (isLiteral(left) && isLiteral(right)) return literal(left.value === right.value);
  if (left === right) return True;
  if (left.sort === Bool && isLiteral(left)) return ite(left, right, not(right));
  if (left.sort === Bool && isLiteral(right)) return ite(right, left, not(left));
  return intern("=", Bool, left.hash <= right.hash ? [left, right] : [right, left]);
}

export function atMost(left: Term, right: Term): Term {
  const [a, b] = [numberOf(left), numberOf(right)];
  if (a !== undefined && b !== undefined) return literal(a <= b);
  return left === right ? True : intern("<=", Bool, [left, right]);
}

export const below = (left: Term, right: Term): Term => not(atMost(right, left));
export const between = (low: Term, term: Term, high: Term): Term => and(atMost(low, term), atMost(term, high));

/** `div` and `mod` are Euclidean, as in SMT-LIB. Division by zero gives some integer. */
export function arithmetic(operator: ArithmeticOperator, left: Term, right: Term): Term {
  const [a, b] = [numberOf(left), numberOf(right)];
  if (a !== undefined && b !== undefined) {
    const remainder = a % b < 0 ? (a % b) + Math.abs(b) : a % b;
    const value = { "+": a + b, "-": a - b, "*": a * b, mod: remainder, div: (a - remainder) / b }[operator];
    if (Number.isSafeInteger(value)) return literal(value);
  }
  if (operator === "+" && a === 0) return right;
  return (operator === "+" || operator === "-") && b === 0 ? left : intern(operator, Int, [left, right]);
}

const termOf = (operand: Term | number): Term => (typeof operand === "number" ? literal(operand) : operand);
export const plus = (left: Term, right: Term | number): Term => arithmetic("+", left, termOf(right));
export const minus = (left: Term, right: Term | number): Term => arithmetic("-", left, termOf(right));
export const sum = (summands: readonly Term[]): Term => summands.reduce(plus, literal(0));
export const minimum = (left: Term, right: Term): Term => ite(atMost(left, right), left, right);
export const maximum = (left: Term, right: Term): Term => ite(atMost(left, right), right, left);
/** 1 if the condition holds, and otherwise 0. */
export const indicator = (condition: Term): Term => ite(condition, literal(1), literal(0));

export const variable = (sort: Sort, name: string): Term => intern("variable", sort, [], name);

let depth = 0;

/** Calls `use` with a variable that no enclosing binder uses. */
export function withVariable<T>(sort: Sort, use: (bound: Term) => T): T {
  const bound = variable(sort, `x${depth++}`);
  try {
    return use(bound);
  } finally {
    depth -= 1;
  }
}

/** Every sort has a value, so a quantifier whose body does not mention the variable is dropped. */
export const bind = (bound: Term, body: Term): Term =>
  body.free.includes(bound) ? intern("exists", Bool, [bound, body]) : body;

export const exists = (sort: Sort, body: (bound: Term) => Term): Term =>
  withVariable(sort, (bound) => bind(bound, body(bound)));

/** Builds an axiom about variables of these sorts. */
export function axiom(sorts: readonly Sort[], build: (...variables: Term[]) => Omit<Axiom, "variables">): Axiom {
  const variables = sorts.map((sort, at) => variable(sort, `p${at}`));
  return { variables, ...build(...variables) };
}

/** The term with the same operator and other operands, folded again. */
export function rebuild(term: Term, operands: readonly Term[]): Term {
  const [first, second, third] = operands as readonly [Term, Term, Term];
  switch (term.operator) {
    case "literal":
    case "variable":
      return term;
    case "call":
      return apply(term.symbol!, operands);
    case "not":
      return not(first);
    case "and":
      return all(operands);
    case "ite":
      return ite(first, second, third);
    case "=":
      return same(first, second);
    case "<=":
      return atMost(first, second);
    case "exists":
      return bind(first, second);
    case "+":
    case "-":
    case "*":
    case "div":
    case "mod":
      return arithmetic(term.operator, first, second);
    default:
      return unreachable(term.operator);
  }
}

/** Replaces the free variable `bound` in `term`. */
export function substitute(term: Term, bound: Term, by: Term): Term {
  const done = new Map([[bound, by]]);
  const visit = (part: Term): Term => {
    if (!part.free.includes(bound)) return part;
    if (!done.has(part)) done.set(part, rebuild(part, part.operands.map(visit)));
    return done.get(part)!;
  };
  return visit(term);
}

/** The functions that occur in these terms, or in their axioms. */
export function symbolsIn(roots: readonly Term[]): ReadonlySet<FunctionSymbol> {
  const parts = new Set(roots);
  const found = new Set<FunctionSymbol>();
  for (const { operands, symbol } of parts) {
    for (const operand of operands) parts.add(operand);
    if (!symbol || found.has(symbol)) continue;
    found.add(symbol);
    for (const { body } of symbol.axioms?.(symbol) ?? []) parts.add(body);
  }
  return found;
}
