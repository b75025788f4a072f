/**
 * Evaluates the expressions that inspect their operands, when those may be symbolic. The interpreter handles all
 * others. A result that is not linear becomes a new unknown, which keeps every solution but may add false ones.
 */
import { Set as ImmutableSet, List } from "immutable";
import type { Expr } from "../../../language/ir/index.ts";
import { someAssignment } from "../expressions/bind.ts";
import { applyBuiltin } from "../expressions/builtins.ts";
import { contains } from "../expressions/membership.ts";
import { calculate, combine, compareBy } from "../expressions/operators.ts";
import { evaluate, type Scope } from "../expressions/scope.ts";
import { MapOrBag, type Value } from "../values/values.ts";
import type { SymbolicPath } from "./path.ts";
import { isSymbolic, isTerm, plus, type Term, Unsupported } from "./terms.ts";

type Of<Kind extends Expr["kind"]> = Extract<Expr, { kind: Kind }>;

/** Returns undefined for an expression that the interpreter can evaluate. */
export function operate(expr: Expr, scope: Scope, path: SymbolicPath): Value | Term | undefined {
  const term = (part: Expr): Term => evaluate(part, scope) as Term;
  switch (expr.kind) {
    case "negate":
      return plus(0, term(expr.operand), -1);
    case "arithmetic":
      return arithmetic(expr, term(expr.left), term(expr.right), scope, path);
    case "compare":
      return compare(expr, scope, path);
    case "setOperation":
      return setOperation(expr, scope, path);
    case "builtin":
      return builtin(expr, scope, path);
    case "aggregate": {
      let sum: Term = 0;
      someAssignment(expr.binders, expr.where, scope, () => {
        sum = plus(sum, expr.operator === "sum" ? term(expr.value!) : 1);
        return false;
      });
      return sum;
    }
    default:
      // The interpreter only moves terms, or uses `SymbolicHooks`. Calculating with one throws `Unsupported`.
      return undefined;
  }
}

function arithmetic(expr: Of<"arithmetic">, left: Term, right: Term, scope: Scope, path: SymbolicPath): Term {
  const { operator } = expr;
  const { constraints } = path;
  if (typeof left === "number" && typeof right === "number") return calculate(expr, left, right, scope);
  if (operator === "+" || operator === "-") return plus(left, right, operator === "+" ? 1 : -1);
  if (operator === "*" && typeof left === "number") return plus(0, right, left);
  if (typeof right !== "number") return operator === "*" ? path.product(left, right) : path.anyInteger();
  if (operator === "*") return plus(0, left, right);
  path.require(right !== 0);
  const [quotient, remainder] = [constraints.unknown(), constraints.unknown(0, Math.abs(right) - 1)];
  path.require(constraints.equate(left, plus(remainder, quotient, right)));
  return operator === "div" ? quotient : remainder;
}

function compare(expr: Of<"compare">, scope: Scope, path: SymbolicPath): boolean {
  const { operator } = expr;
  const [left, right] = [evaluate(expr.left, scope), evaluate(expr.right, scope)];
  if (!isSymbolic(left) && !isSymbolic(right)) return compareBy(expr, left, right, scope);
  if (operator === "=" || operator === "!=") return path.isEqual(left, right) === (operator === "=");
  if (!isTerm(left) || !isTerm(right)) throw new Unsupported();
  const [lower, higher] = operator.startsWith("<") ? [left, right] : [right, left];
  return path.isAtMost(plus(lower, operator.endsWith("=") ? 0 : 1), higher);
}

/** `value ∈ collection`. */
export function isIn(collection: Expr, value: Value, scope: Scope, path: SymbolicPath): boolean {
  const isBetween = (low: Term, high: Term): boolean =>
    path.isAtMost(low, value as Term) && path.isAtMost(value as Term, high);
  if (collection.kind === "range")
    return isBetween(evaluate(collection.low, scope) as Term, evaluate(collection.high, scope) as Term);
  if (collection.kind === "domain" && !isSymbolic(value)) return contains(collection, value, scope);
  if (collection.kind === "domain" && collection.of.kind === "int")
    return isBetween(collection.of.low, collection.of.high);
  const items = evaluate(collection, scope);
  const set = ImmutableSet(items instanceof MapOrBag ? items.entries.keys() : (items as List<Value>));
  return path.find(set, value) !== undefined;
}

/** Adds items to a set, except those that equal one of its items on this path. */
export function union(set: ImmutableSet<Value>, items: Iterable<Value>, path: SymbolicPath): ImmutableSet<Value> {
  return [...items].reduce<ImmutableSet<Value>>((all, item) => all.add(path.find(all, item) ?? item), set);
}

function setOperation(expr: Of<"setOperation">, scope: Scope, path: SymbolicPath): Value {
  const { operator } = expr;
  const left = evaluate(expr.left, scope);
  if (operator === "in" || operator === "notin") return isIn(expr.right, left, scope, path) === (operator === "in");
  const right = evaluate(expr.right, scope);
  if (!isSymbolic(left) && !isSymbolic(right)) return combine(operator, left, right);
  const [own, other] = [left as ImmutableSet<Value>, right as ImmutableSet<Value>];
  const aligned = other.toArray().map((item) => path.find(own, item) ?? item);
  return combine(operator, own, ImmutableSet(aligned));
}

/** The functions that move the items of a sequence without looking at them. */
const structural: readonly string[] = ["len", "head", "last", "tail", "concat", "append"];

function builtin(expr: Of<"builtin">, scope: Scope, path: SymbolicPath): Value | Term {
  const { name } = expr;
  const values = expr.arguments.map((argument) => evaluate(argument, scope));
  const [first, second] = values as [Value, Value];
  if (!values.some(isSymbolic) || (List.isList(first) && structural.includes(name)))
    return applyBuiltin(expr, values, scope);
  if (ImmutableSet.isSet(first) && name === "len") return first.size;
  if (ImmutableSet.isSet(first) && (name === "insert" || name === "remove"))
    return applyBuiltin(expr, [first, path.find(first as ImmutableSet<Value>, second) ?? second], scope);
  if (name === "abs") return plus(0, first as Term, path.isAtMost(0, first as Term) ? 1 : -1);
  if (name === "min" || name === "max" || name === "sum") {
    const terms = (isTerm(first) ? values : [...(first as List<Value>)]) as Term[];
    if (name === "sum") return terms.reduce((sum, term) => plus(sum, term));
    return terms.reduce((best, term) => (path.isAtMost(best, term) === (name === "min") ? best : term));
  }
  if (expr.type.kind === "int") return path.anyInteger();
  throw new Unsupported();
}
