/**
 * Evaluates constant expressions over parameters: type sizes, process ranges, capacities, budgets and assumptions. It
 * works on the syntax tree, because types need these values before any expression can be type-checked.
 */

import type { Span } from "../../../base/source/index.ts";
import { cached, unreachable } from "../../../base/support/index.ts";
import type { BinaryOperator, DefineDeclaration, Expression, UnaryOperator } from "../../syntax/tree.ts";
import { bitwise, isBitFunction } from "../model/bits.ts";
import type { Size } from "../model/code.ts";

export type Constant = number | boolean;

/** Resolves a name to a constant, to the body of a parameterless definition, or to the size of a named set. */
export interface ConstantNames {
  constant(name: string, span: Span): Constant | Expression | undefined;
  size(name: string): number | undefined;
  /** The definition with parameters that has this name, and the names that its body sees. */
  callee(name: string, span: Span): { readonly node: DefineDeclaration; readonly names: ConstantNames } | undefined;
  /** Whether this is the name of a case with fields, which hides a built-in function. */
  isConstructor(name: string, span: Span): boolean;
  /** The names that a theory exports. */
  theory(name: string, span: Span): ConstantNames | undefined;
  /** When lowering for a proof: the size behind `constant(name)`. */
  formula(name: string, span: Span): Size | undefined;
  /** When lowering for a proof: the size behind `size(name)`. */
  formulaOfCount(name: string): Size | undefined;
  /** Set when lowering for a proof. */
  readonly sizes?: { folded(node: Expression, names: ConstantNames): void };
}

/** Euclidean division, whose remainder is never negative. */
export function euclidean(a: number, b: number): { readonly quotient: number; readonly remainder: number } {
  const rest = a % b;
  // Subtract the remainder first, so that the quotient is exact even for large numbers.
  const quotient = (a - rest) / b;
  if (rest >= 0) return { quotient: quotient + 0, remainder: rest + 0 };
  return { quotient: b > 0 ? quotient - 1 : quotient + 1, remainder: rest + Math.abs(b) };
}

const maxDepth = 200;
/** For each definition. */
const maxKnownCalls = 1000;

interface Frame {
  readonly locals: ReadonlyMap<string, Constant>;
  /** The definitions being evaluated. A recursive call is not a constant expression. */
  readonly active: readonly DefineDeclaration[];
  /** The values of the definitions so far, by scope, body and arguments. Each may be used many times. */
  readonly known: Map<ConstantNames, Map<Expression, Map<string, Constant | undefined>>>;
}

/**
 * The value of `node`. Undefined if it is not a constant expression or divides by zero. When lowering for a proof, it
 * pins the parameters that it reads.
 */
export function evaluateConstant(node: Expression, names: ConstantNames): Constant | undefined {
  names.sizes?.folded(node, names);
  return evaluateUnpinned(node, names);
}

function valueOfBody(body: Expression, names: ConstantNames, depth: number, frame: Frame): Constant | undefined {
  const bodies = cached(frame.known, names, () => new Map());
  const values = cached(bodies, body, () => new Map());
  const key = [...frame.locals.values()].join();
  if (values.has(key)) return values.get(key);
  const value = evaluateUnpinned(body, names, depth, frame);
  if (values.size < maxKnownCalls) values.set(key, value);
  return value;
}

/** `evaluateConstant` for a caller that records the size of `node`, or on whose result no proof depends. */
export function evaluateUnpinned(
  node: Expression,
  names: ConstantNames,
  depth = 0,
  frame: Frame = { locals: new Map(), active: [], known: new Map() },
): Constant | undefined {
  if (depth > maxDepth) return undefined;
  const value = (inner: Expression) => evaluateUnpinned(inner, names, depth + 1, frame);
  const number = (inner: Expression) => {
    const result = value(inner);
    return typeof result === "number" ? result : undefined;
  };
  switch (node.kind) {
    case "integer":
    case "boolean":
      return node.value;
    case "paren":
      return value(node.inner);
    case "name": {
      const found = frame.locals.get(node.name) ?? names.constant(node.name, node.span);
      return typeof found === "object" ? valueOfBody(found, names, depth + 1, { ...frame, locals: new Map() }) : found;
    }
    case "unary":
      return unary(node.operator, value(node.operand));
    case "junction": {
      const items = node.items.map(value);
      if (items.some((item) => typeof item !== "boolean")) return undefined;
      return node.operator === "and" ? items.every(Boolean) : items.some(Boolean);
    }
    case "if": {
      const condition = value(node.condition);
      return typeof condition === "boolean" ? value(condition ? node.then : node.otherwise) : undefined;
    }
    case "letIn": {
      const bound = node.local.type ? undefined : value(node.local.value);
      if (bound === undefined) return undefined;
      const locals = new Map(frame.locals).set(node.local.name.text, bound);
      return evaluateUnpinned(node.body, names, depth + 1, { ...frame, locals });
    }
    case "field": {
      const found = qualified(node, names);
      const outside = { ...frame, locals: new Map(), active: [] };
      return found && evaluateUnpinned({ kind: "name", name: found.name, span: node.span }, found.home, 0, outside);
    }
    case "call": {
      const found = qualified(node.callee, names);
      const callee = found?.home.callee(found.name, node.callee.span);
      if (!callee) return call(node.callee, node.arguments, names, number);
      const { parameters = [], value: body } = callee.node;
      const given = node.arguments.map(value);
      if (given.length !== parameters.length || given.includes(undefined) || frame.active.includes(callee.node))
        return undefined;
      const locals = new Map(parameters.map(({ name }, at) => [name.text, given[at]!]));
      return valueOfBody(body, callee.names, depth + 1, { ...frame, locals, active: [...frame.active, callee.node] });
    }
    case "binary":
      return binary(node.operator, value(node.left), value(node.right));
    case "is":
    case "at":
    case "quantifier":
    case "choose":
    case "match":
    case "sent":
    case "aggregate":
    case "fold":
    case "openSlice":
    case "tuple":
    case "set":
    case "setOf":
    case "record":
    case "typeValues":
    case "map":
    case "mapOf":
    case "sequence":
    case "sequenceOf":

    case "index":
    case "with":
      return undefined;
    default:
      return unreachable(node);
  }
}

/** Splits `name` or `Theory.name` into the name and the tables in which to look it up. */
export function qualified(node: Expression, names: ConstantNames): { home: ConstantNames; name: string } | undefined {
  if (node.kind === "name") return { home: names, name: node.name };
  if (node.kind !== "field" || node.object.kind !== "name") return undefined;
  const home = names.theory(node.object.name, node.object.span);
  return home && { home, name: node.field.text };
}

function call(
  callee: Expression,
  parameters: readonly Expression[],
  names: ConstantNames,
  number: (node: Expression) => number | undefined,
): Constant | undefined {
  if (callee.kind !== "name" || names.isConstructor(callee.name, callee.span)) return undefined;
  const [first] = parameters;
  if (callee.name === "len" && parameters.length === 1 && first?.kind === "name") return names.size(first.name);
  if (isBitFunction(callee.name) && parameters.length === 2) {
    const [a, b] = parameters.map(number);
    return a === undefined || b === undefined ? undefined : bitwise(callee.name, a, b);
  }
  if (callee.name !== "min" && callee.name !== "max") return undefined;
  const values = parameters.map(number);
  if (values.length === 0 || values.some((item) => item === undefined)) return undefined;
  const numbers = values.filter((item) => item !== undefined);
  return callee.name === "min" ? Math.min(...numbers) : Math.max(...numbers);
}

function unary(operator: UnaryOperator, operand: Constant | undefined): Constant | undefined {
  switch (operator) {
    case "negate":
      return typeof operand === "number" ? -operand : undefined;
    case "not":
      return typeof operand === "boolean" ? !operand : undefined;
    case "always":
    case "eventually":
      return undefined;
    default:
      return unreachable(operator);
  }
}

export function binary(
  operator: BinaryOperator,
  left: Constant | undefined,
  right: Constant | undefined,
): Constant | undefined {
  if (left === undefined || right === undefined) return undefined;
  const onBooleans = (apply: (a: boolean, b: boolean) => boolean) =>
    typeof left === "boolean" && typeof right === "boolean" ? apply(left, right) : undefined;
  const onNumbers = (apply: (a: number, b: number) => Constant) =>
    typeof left === "number" && typeof right === "number" ? apply(left, right) : undefined;
  const exact = (apply: (a: number, b: number) => number) => {
    const result = onNumbers(apply);
    return Number.isSafeInteger(result) ? result : undefined;
  };
  switch (operator) {
    case "=":
      return left === right;
    case "!=":
      return left !== right;
    case "implies":
      return onBooleans((a, b) => !a || b);
    case "iff":
      return onBooleans((a, b) => a === b);
    case "+":
      return exact((a, b) => a + b);
    case "-":
      return exact((a, b) => a - b);
    case "*":
      return exact((a, b) => a * b);
    case "div":
      return right === 0 ? undefined : onNumbers((a, b) => euclidean(a, b).quotient);
    case "mod":
      return right === 0 ? undefined : onNumbers((a, b) => euclidean(a, b).remainder);
    case "<":
      return onNumbers((a, b) => a < b);
    case "<=":
      return onNumbers((a, b) => a <= b);
    case ">":
      return onNumbers((a, b) => a > b);
    case ">=":
      return onNumbers((a, b) => a >= b);
    case "leadsto":
    case "until":
    case "in":
    case "notin":
    case "subset":
    case "union":
    case "intersect":
    case "minus":
    case "..":
      return undefined;
    default:
      return unreachable(operator);
  }
}
