/**
 * Finds the values of an integer at which conditions change, such as `total` for `cents = total`, by solving the
 * comparisons that are linear in it. It looks through `let`, definitions, quantifiers and constructors.
 */
import { literalOf, localOf } from "../model/builders.ts";
import { canFail } from "../model/failing.ts";
import { mentions } from "../model/mentions.ts";
import type { ArithmeticOperator, Binder, Expr, Local, Stmt } from "../model/model.ts";
import { asWritten, boundBy, mapParts, partsOf } from "../model/parts.ts";
import type { Boundary, Sampler } from "../model/sampling.ts";
import { cardinality } from "../model/type-facts.ts";
import { integer, type Type } from "../model/types.ts";

/** `x × times ÷ over + rest`. It is inexact if it ignores rounding, or if its parts may overflow. */
interface Linear {
  readonly times: number;
  readonly over: number;
  readonly rest: Expr;
  readonly isExact: boolean;
}

/** The names around a condition that have no value yet when the sample is taken. */
interface Surroundings {
  /** Those whose values can be listed. */
  readonly binders: readonly Binder[];
  /** The ids of all of them. */
  readonly unbound: ReadonlySet<number>;
  readonly lets: ReadonlyMap<number, Expr>;
}

const anyInteger = integer(-Infinity, Infinity);
/** Sums of integers below this do not overflow in practice. */
const maxExactOperand = 2 ** 48;
const maxListedValues = 256;
const maxBoundaries = 24;

const arithmetic = (operator: ArithmeticOperator, left: Expr, right: Expr): Expr => ({
  kind: "arithmetic",
  operator,
  left,
  right,
  type: anyInteger,
  span: left.span,
});
const scaled = (expr: Expr, operator: "*" | "div", factor: number): Expr =>
  factor === 1 ? expr : arithmetic(operator, expr, literalOf(factor, expr.span));
const constantOf = (expr: Expr): number | undefined =>
  expr.kind === "literal" && typeof expr.value === "number" ? expr.value : undefined;
const contains = (expr: Expr, test: (part: Expr) => boolean): boolean =>
  test(expr) || partsOf(expr).some((part) => contains(part, test));
const substituted = (expr: Expr, values: ReadonlyMap<number, Expr>): Expr =>
  expr.kind === "local" ? (values.get(expr.local.id) ?? expr) : mapParts(expr, (part) => substituted(part, values));

/** Replaces a `let` or a call with its body. Undefined for other expressions, and where that could change a value. */
function inlined(expr: Expr): Expr | undefined {
  if (expr.kind === "letIn") return substituted(expr.body, new Map([[expr.local.id, expr.value]]));
  if (expr.kind !== "apply" || (expr.self && expr.self.kind !== "self")) return undefined;
  const { parameters, body } = expr.define;
  if (contains(body, ({ kind }) => kind === "old")) return undefined;
  const calls = expr.arguments.some((argument) => contains(argument, ({ kind }) => kind === "apply"));
  if (calls && contains(body, (part) => boundBy(part).length > 0)) return undefined;
  return substituted(body, new Map(parameters.map(({ id }, at) => [id, expr.arguments[at]!])));
}

/** Whether both evaluators list the domain quickly, and fail at the same item if they do. */
function isListable(domain: Expr): boolean {
  const isSmall = domain.type.kind === "set" && cardinality(domain.type.item) <= maxListedValues;
  if (domain.kind === "setOf") return isSmall && !canFail(domain);
  return isSmall || !["domain", "range", "builtin", "apply"].includes(domain.kind);
}

export class BoundaryFinder {
  readonly boundaries: Boundary[] = [];
  grid: Sampler["grid"];
  readonly #own: ReadonlySet<number>;
  readonly #start: Surroundings;
  readonly #newLocal: (type: Type) => Local;

  /** `later` are the binders that follow `local` in its list. */
  constructor(local: Local, later: readonly Binder[], newLocal: (type: Type) => Local) {
    this.#own = new Set([local.id]);
    this.#newLocal = newLocal;
    this.#start = this.#within({ binders: [], unbound: this.#own, lets: new Map() }, later);
  }

  /** Adds the boundaries of a condition. Returns whether its value is constant between them. */
  condition(expr: Expr, around = this.#start): boolean {
    return this.#search(around.lets.size > 0 ? substituted(expr, around.lets) : expr, around);
  }

  /** Adds the boundaries of the conditions in these statements. */
  statements(statements: readonly Stmt[], outer = this.#start): void {
    let around = outer;
    for (const statement of statements) {
      if (statement.kind === "let") around = this.#defining(around, [statement.local], [statement.value]);
      else if (statement.kind === "setLocal" && statement.declares) around = this.#hiding(around, [statement.local]);
      else if (statement.kind === "require" || statement.kind === "assert") this.condition(statement.condition, around);
      else if (statement.kind === "if") {
        this.condition(statement.condition, around);
        for (const block of [statement.then, statement.otherwise]) this.statements(block, around);
      } else if (statement.kind === "match") {
        for (const { binds, body } of statement.arms) this.statements(body, this.#hiding(around, binds));
      } else if (statement.kind === "for" || statement.kind === "pick") {
        const inner = this.#within(around, statement.binders);
        if (statement.where) this.condition(statement.where, inner);
        this.statements(statement.body, inner);
      } else if (statement.kind === "call") {
        const { parameters, body } = statement.procedure;
        this.statements(body, this.#defining(around, parameters, statement.arguments));
      }
    }
  }

  #hiding(around: Surroundings, locals: readonly (Local | undefined)[]): Surroundings {
    return { ...around, unbound: new Set([...around.unbound, ...locals.flatMap((local) => local?.id ?? [])]) };
  }

  #defining(around: Surroundings, locals: readonly Local[], values: readonly Expr[]): Surroundings {
    const added = locals.map(({ id }, at) => [id, substituted(values[at]!, around.lets)] as const);
    return { ...this.#hiding(around, locals), lets: new Map([...around.lets, ...added]) };
  }

  #within(around: Surroundings, binders: readonly Binder[]): Surroundings {
    return binders.reduce((outer, { local, domain }) => {
      const inner = this.#hiding(outer, [local]);
      const isListed = isListable(domain) && !mentions(domain, outer.unbound);
      return isListed ? { ...inner, binders: [...outer.binders, { local, domain }] } : inner;
    }, around);
  }

  #search(lowered: Expr, around: Surroundings): boolean {
    const expr = asWritten(lowered);
    if (!mentions(expr, this.#own)) return true;
    const body = inlined(expr);
    if (body) return this.#search(body, around);
    if (expr.kind === "compare") return this.#compare(expr.left, expr.right, around);
    if (expr.kind === "setOperation" && (expr.operator === "in" || expr.operator === "notin"))
      return this.#member(expr.left, expr.right, around);
    const inner = this.#within(this.#hiding(around, boundBy(expr)), "binders" in expr ? expr.binders : []);
    const parts = partsOf(expr).map((part) => this.#search(part, inner));
    return ["not", "logic", "if"].includes(expr.kind) && parts.every(Boolean);
  }

  #member(item: Expr, set: Expr, around: Surroundings): boolean {
    const ends = endsOf(set);
    if (ends) return ends.map((end) => this.#compare(item, end, around)).every(Boolean);
    if (set.kind === "set") return set.items.map((one) => this.#compare(item, one, around)).every(Boolean);
    if (!("item" in set.type)) return false;
    const local = this.#newLocal(set.type.item);
    this.#compare(item, localOf(local, set.span), this.#within(around, [{ local, domain: set }]));
    return false;
  }

  #compare(one: Expr, other: Expr, around: Surroundings): boolean {
    const [left, right] = mentions(one, this.#own) ? [one, other] : [other, one];
    if (!mentions(left, this.#own)) return true;
    if (left.type.kind !== "int") return this.#compareParts(left, right, around);
    const modulus = left.kind === "arithmetic" && left.operator === "mod" ? constantOf(left.right) : undefined;
    const remainder = constantOf(right);
    if (modulus !== undefined && modulus > 1 && remainder !== undefined) this.grid ??= { modulus, remainder };
    const difference = this.#linear(arithmetic("-", right, left));
    if (!difference || difference.times === 0) {
      for (const part of [left, right]) this.#search(part, around);
      return false;
    }
    const value = scaled(scaled(difference.rest, "*", difference.over), "div", -difference.times);
    const binders = around.binders.filter(({ local }) => mentions(value, new Set([local.id])));
    const unknown = [...around.unbound].filter((id) => !binders.some(({ local }) => local.id === id));
    if (mentions(value, new Set(unknown)) || this.boundaries.length >= maxBoundaries) return false;
    this.boundaries.push({ binders, value });
    return difference.isExact && binders.length === 0;
  }

  /** Matches `Some(x)`, a record or a tuple with another value, part by part. */
  #compareParts(built: Expr, other: Expr, around: Surroundings): boolean {
    const { type, span } = other;
    if (built.kind === "construct" && type.kind === "option" && type.item.kind !== "never")
      return this.#compare(built.arguments[0]!, { kind: "valueOf", option: other, type: type.item, span }, around);
    const field = (name: string, part: Expr, of: Type | undefined) =>
      of !== undefined && this.#compare(part, { kind: "field", record: other, name, type: of, span }, around);
    if (built.kind === "tuple" && type.kind === "tuple")
      return built.items.map((item, at) => field(String(at), item, type.items[at])).every(Boolean);
    if (built.kind === "record" && type.kind === "record")
      return built.fields
        .map(({ name, value }) => field(name, value, type.fields.find((one) => one.name === name)?.type))
        .every(Boolean);
    for (const part of [built, other]) this.#search(part, around);
    return false;
  }

  #linear(expr: Expr): Linear | undefined {
    const { type, span } = expr;
    if (!mentions(expr, this.#own)) {
      const isExact = type.kind === "int" && Math.max(-type.low, type.high) <= maxExactOperand;
      return type.kind === "int" ? { times: 0, over: 1, rest: expr, isExact } : undefined;
    }
    if (expr.kind === "local") return { times: 1, over: 1, rest: literalOf(0, span), isExact: true };
    if (expr.kind === "negate") return this.#linear(arithmetic("-", literalOf(0, span), expr.operand));
    if (expr.kind !== "arithmetic") {
      const body = expr.kind === "checked" ? expr.operand : inlined(expr);
      return body && this.#linear(body);
    }
    const { operator } = expr;
    const [left, right] = [this.#linear(expr.left), this.#linear(expr.right)];
    if (!left || !right || operator === "mod") return undefined;
    let result: Linear;
    if (operator === "+" || operator === "-") {
      const times = left.times * right.over + (operator === "+" ? 1 : -1) * right.times * left.over;
      const rest = arithmetic(operator, left.rest, right.rest);
      result = { times, over: left.over * right.over, rest, isExact: left.isExact && right.isExact };
    } else {
      const isFactorFirst = operator === "*" && constantOf(expr.left) !== undefined;
      const [term, factor] = isFactorFirst ? [right, constantOf(expr.left)] : [left, constantOf(expr.right)];
      if (!factor) return undefined;
      const rest = scaled(term.rest, operator, factor);
      const isExact = term.isExact && operator === "*" && constantOf(term.rest) === 0;
      result =
        operator === "*"
          ? { ...term, times: term.times * factor, rest, isExact }
          : { ...term, over: term.over * factor, rest, isExact };
    }
    return Number.isSafeInteger(result.times) && Number.isSafeInteger(result.over) ? result : undefined;
  }
}

/** The lowest and highest value of a set that is written as a range or as an integer type. */
export function endsOf(set: Expr): readonly [Expr, Expr] | undefined {
  if (set.kind === "range") return [set.low, set.high];
  if (set.kind === "apply" && set.arguments.length === 0 && (set.self?.kind ?? "self") === "self")
    return endsOf(set.define.body);
  if (set.kind !== "domain" || set.of.kind !== "int" || !Number.isFinite(set.of.high - set.of.low)) return undefined;
  return [literalOf(set.of.low, set.span), literalOf(set.of.high, set.span)];
}
