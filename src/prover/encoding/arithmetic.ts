/**
 * The operators on integers, Booleans and ordered values. Z3 rarely decides a product or remainder of two unknowns
 * under a quantifier, so these become functions with the few axioms that protocols need.
 */
import type { ArithmeticOperator, ComparisonOperator } from "../../language/ir/index.ts";
import {
  type Axiom,
  and,
  andThen,
  any,
  apply,
  arithmetic,
  atMost,
  axiom,
  Bool,
  below,
  between,
  call,
  False,
  type FunctionSymbol,
  Int,
  implies,
  isLiteral,
  isSize,
  literal,
  minus,
  not,
  or,
  plus,
  same,
  type Term,
} from "../logic/index.ts";
import { refuse } from "./limits.ts";
import { equal } from "./quantifiers.ts";
import { expect, fieldOf, isCase, payloadOf, type Value } from "./values.ts";

export function calculate(operator: ArithmeticOperator, left: Term, right: Term): Term {
  if (operator === "+" || operator === "-" || isLiteral(right)) return arithmetic(operator, left, right);
  if (operator === "mod") return call("remainder", Int, [left, right], { axioms: remainderAxioms });
  if (operator === "div") return call("quotient", Int, [left, right], { axioms: quotientAxioms });
  if (isLiteral(left)) return arithmetic(operator, left, right);
  return call("product", Int, isSize(left) && !isSize(right) ? [right, left] : [left, right], {
    axioms: productAxioms,
  });
}

/** Enough for proposal numbers of the form `round * Proposers + index`, and for a sum of equal summands. */
function productAxioms(symbol: FunctionSymbol, coefficients: readonly Term[] = []): readonly Axiom[] {
  const times = (a: Term, b: Term) => apply(symbol, [a, b]);
  const [zero, one] = [literal(0), literal(1)];
  return [
    axiom([Int, Int], (a, factor) => ({
      triggers: [[times(a, factor)]],
      body: and(
        same(times(a, factor), times(factor, a)),
        implies(same(a, zero), same(times(a, factor), zero)),
        implies(same(a, one), same(times(a, factor), factor)),
        ...coefficients.map((known) => implies(same(a, known), same(times(a, factor), arithmetic("*", known, factor)))),
        implies(and(atMost(one, a), atMost(zero, factor)), atMost(factor, times(a, factor))),
      ),
    })),
    axiom([Int, Int, Int], (a, b, factor) => ({
      triggers: [[times(a, factor), times(b, factor)]],
      body: and(
        implies(same(b, plus(a, 1)), same(times(b, factor), plus(times(a, factor), factor))),
        implies(and(below(a, b), atMost(zero, factor)), atMost(plus(times(a, factor), factor), times(b, factor))),
      ),
    })),
  ];
}

/** Enough for the neighbours in a ring, `(i + 1) mod N` and `(i - 1) mod N`. */
const remainderAxioms = (symbol: FunctionSymbol) => [
  axiom([Int, Int], (a, divisor) => {
    const remainder = apply(symbol, [a, divisor]);
    const isRemainder = (value: Term) => between(literal(0), value, minus(divisor, 1));
    const nearby = [a, minus(a, divisor), plus(a, divisor)].map((one) =>
      implies(isRemainder(one), same(remainder, one)),
    );
    return {
      triggers: [[remainder]],
      body: and(implies(atMost(literal(1), divisor), isRemainder(remainder)), ...nearby),
    };
  }),
];

const quotientAxioms = (symbol: FunctionSymbol) => [
  axiom([Int, Int], (a, divisor) => {
    const quotient = apply(symbol, [a, divisor]);
    const whole = plus(calculate("*", quotient, divisor), calculate("mod", a, divisor));
    const isSmaller = implies(atMost(literal(0), a), between(literal(0), quotient, a));
    return { triggers: [[quotient]], body: implies(atMost(literal(1), divisor), and(same(a, whole), isSmaller)) };
  }),
];

/** The index of a member, or an integer itself. */
export type Numbering = (member: Term) => Term;

export function compare(operator: ComparisonOperator, left: Value, right: Value, indexOf: Numbering): Term {
  if (operator === "=" || operator === "!=") return operator === "=" ? equal(left, right) : not(equal(left, right));
  const isLess =
    operator === "<" || operator === ">=" ? precedes(left, right, indexOf) : precedes(right, left, indexOf);
  return operator === "<" || operator === ">" ? isLess : not(isLess);
}

/** The interpreter's order of values. */
export function precedes(a: Value, b: Value, indexOf: Numbering): Term {
  if (a.kind === "nothing" || b.kind === "nothing") return False;
  if (a.kind === "term") {
    const other = expect("term", b);
    return a.sort === Bool ? and(not(a), other) : below(indexOf(a), indexOf(other));
  }
  if (a.kind === "product")
    return [...a.fields].reduceRight(
      (later, [name, field]) =>
        or(precedes(field, fieldOf(b, name), indexOf), and(equal(field, fieldOf(b, name)), later)),
      False,
    );
  if (a.kind !== "sum") refuse("the order of collections");
  const tags = [...expect("sum", b).arms.keys()];
  return any(
    [...a.arms].map(([tag, { is, value }]) => {
      const isLaterCase = any(tags.filter((other) => other > tag).map((other) => isCase(b, other)));
      return andThen(is, () => or(isLaterCase, and(isCase(b, tag), precedes(value, payloadOf(b, tag), indexOf))));
    }),
  );
}
