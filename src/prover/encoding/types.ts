/**
 * Translates a model's types and size expressions. There are two cases:
 *
 * - A model with `sizes` stands for all values of its arbitrary parameters. Only declared bounds are used, because an
 *   inferred range holds for one configuration only. The members of a type of arbitrary size are a sort of their own.
 * - Any other model is an instance. Its numbers are exact, and all its shapes are listed.
 */
import { cached } from "../../base/support/index.ts";
import type {
  Expr,
  Model,
  ProcessKind,
  Size,
  SizeOperator,
  SymmetricType,
  Type,
  Variable,
} from "../../language/ir/index.ts";
import {
  all,
  and,
  any,
  apply,
  axiom,
  between,
  call,
  Int,
  implies,
  ite,
  literal,
  maximum,
  minimum,
  minus,
  not,
  numberOf,
  plus,
  type Sort,
  same,
  type Term,
  uniqueSuffix,
} from "../logic/index.ts";
import { calculate, compare } from "./arithmetic.ts";
import { hasMaximum } from "./counting.ts";
import { refuse } from "./limits.ts";
import { maxListed } from "./quantifiers.ts";
import {
  booleans,
  erased,
  integers,
  isBounded,
  listedIntegers,
  noValues,
  productShape,
  type ScalarShape,
  type Shape,
  type SumShape,
  tupleShape,
} from "./shapes.ts";
import { arm, type Value } from "./values.ts";

type Members = ProcessKind | SymmetricType;

/** The range in which an instance looks for an integer of unbounded type. */
const unboundedRange = { low: -2, high: 12 };

/** The fields of a record in the order in which the interpreter compares them. */
export const byName = <T>(fields: readonly (readonly [string, T])[]): readonly (readonly [string, T])[] =>
  fields.toSorted(([a], [b]) => (a < b ? -1 : 1));

export class Types {
  /** The outermost model, whose `sizes` also cover its abstract models. */
  readonly model: Model;
  readonly #declared = new Map<Type, Shape>();
  readonly #variables = new Map<Variable, Shape>();
  readonly #members = new Map<Members, ScalarShape>();
  readonly #memberSorts = new Map<Sort, ScalarShape>();

  /**
   * Whether `isQuorum` compares sizes, which is exact but slower (see `containsMajority`). With `of parts`, it does so
   * only for the majorities of a set that is not a whole type.
   */
  readonly countsQuorums: boolean | "of parts";
  /** Set once a formula has such a majority. */
  hasMajorityOfPart = false;

  constructor(model: Model, countsQuorums: Types["countsQuorums"]) {
    this.model = model;
    this.countsQuorums = countsQuorums;
  }

  get isInstance(): boolean {
    return !this.model.sizes;
  }

  size(size: Size): Term {
    if (typeof size !== "object") return literal(size);
    if ("parameter" in size) return call(`parameter ${size.parameter}`, Int, [], { role: "parameter" });
    const operands = size.operands.map((one) => this.size(one));
    return operate(size.operator, operands);
  }

  literal(expr: Extract<Expr, { kind: "literal" }>): Term {
    return this.size(this.model.sizes?.ofLiteral(expr) ?? expr.value);
  }

  /** The shape of a variable, a message field, a `checked` node or a `domain` node. */
  declared(type: Type): Shape {
    return cached(this.#declared, type, () => this.#translate(type));
  }

  /** The shape of a variable's slot, which for a process type is a map from its members. */
  ofVariable(variable: Variable): Shape {
    return cached(this.#variables, variable, () => {
      const value = this.declared(variable.type);
      if (!isBounded(value)) refuse(`the variable ${variable.name}, whose range is not declared`, variable.span);
      if (!variable.process) return value;
      return { kind: "map", key: this.processes([variable.process]), value, isTotal: true, isListed: this.isInstance };
    });
  }

  /** A shape that includes the values of an expression of this type. */
  inferred(type: Type): Shape {
    return this.isInstance ? this.declared(type) : erased(this.declared(type));
  }

  /** The integers from `low` to `high`. */
  integers(low: Term, high: Term): ScalarShape {
    const [first, last] = [numberOf(low), numberOf(high)];
    const isShort = first !== undefined && last !== undefined && (this.isInstance || last - first < maxListed);
    return isShort ? listedIntegers(first, last) : { ...integers, bounds: { low, high } };
  }

  processes(kinds: readonly ProcessKind[]): SumShape {
    const cases = kinds.map((kind) => [this.tagOf(kind), { name: kind.name, shape: this.members(kind) }] as const);
    return { kind: "sum", cases: new Map(cases.sort(([a], [b]) => a - b)) };
  }

  tagOf(kind: ProcessKind): number {
    const tag = this.model.processes.indexOf(kind);
    return tag < 0 ? refuse(`the process type ${kind.name} of another model`) : tag;
  }

  members(of: Members): ScalarShape {
    return cached(this.#members, of, () => {
      const first = of.firstIndex;
      const declared = this.model.sizes?.boundsOf(of) ?? { low: 1, high: of.members.length };
      const high = plus(this.size(declared.high), minus(literal(first), this.size(declared.low)));
      const indices: ScalarShape = { ...this.integers(literal(first), high), isMember: true };
      if (numberOf(high) !== undefined) return indices;
      const sort: Sort = { name: `${of.name}${uniqueSuffix()}`, role: "single" in of ? "process" : "other" };
      return this.#memberSorts.set(sort, { ...indices, sort }).get(sort)!;
    });
  }

  /** The member with this name, which has this type. */
  member(type: Type, name: string): Value {
    const of = type.kind === "process" ? type.kinds.find(({ members }) => members.includes(name)) : type;
    if (!of || !("members" in of)) refuse(`the member ${name}`);
    return this.memberAt(of, literal(of.firstIndex + of.members.indexOf(name)));
  }

  memberAt(of: Members, index: Term): Value {
    const shape = this.members(of);
    const member = shape.sort === Int ? index : numbering(shape).at(index);
    return "single" in of ? arm(this.tagOf(of), member) : member;
  }

  readonly indexOf = (member: Term): Term =>
    member.sort === Int ? member : numbering(this.#memberSorts.get(member.sort)!).indexOf(member);

  #translate(type: Type): Shape {
    const isListed = this.isInstance;
    const bounds = this.model.sizes?.boundsOf(type);
    switch (type.kind) {
      case "never":
        return noValues;
      case "bool":
        return booleans;
      case "int":
        if (!this.isInstance) return bounds ? this.integers(this.size(bounds.low), this.size(bounds.high)) : integers;
        return Number.isFinite(type.high - type.low)
          ? listedIntegers(type.low, type.high)
          : { ...integers, listed: unboundedRange };
      case "symmetric":
        return this.members(type);
      case "process":
        return this.processes(type.kinds);
      case "record":
        return productShape(byName(type.fields.map((field) => [field.name, this.declared(field.type)])));
      case "tuple":
        return tupleShape(type.items.map((item) => this.declared(item)));
      case "option":
      case "variant": {
        const cases = casesOf(type).map(({ name, types }) => ({
          name,
          shape: tupleShape(types.map((one) => this.declared(one))),
        }));
        return { kind: "sum", cases: new Map(cases.entries()) };
      }
      case "map": {
        const key = this.declared(type.key);
        // `fits` would require an entry for the larger ones too.
        if (!isListed && hasMaximum(key)) refuse("a map whose keys are sets or bags with a maximum size");
        return { kind: "map", key, value: this.declared(type.value), isTotal: true, isListed };
      }
      case "set":
      case "seq":
      case "bag": {
        const max = this.isInstance ? (Number.isFinite(type.max) ? type.max : undefined) : bounds?.high;
        return {
          kind: type.kind,
          item: this.declared(type.item),
          max: max === undefined ? max : this.size(max),
          isListed,
        };
      }
    }
  }
}

export function casesOf(type: Extract<Type, { kind: "option" | "variant" }>): { name: string; types: Type[] }[] {
  if (type.kind === "variant")
    return type.cases.map(({ name, fields }) => ({ name, types: fields.map((one) => one.type) }));
  return [{ name: "None", types: [] }, ...(type.item.kind === "never" ? [] : [{ name: "Some", types: [type.item] }])];
}

/** The members of a sort correspond one to one to their indices. */
function numbering({ sort, bounds }: ScalarShape): { indexOf(member: Term): Term; at(index: Term): Term } {
  const isIndex = (index: Term) => between(bounds!.low, index, bounds!.high);
  const indexOf = (member: Term): Term =>
    call("index", Int, [member], {
      axioms: (symbol) => [
        axiom([sort], (one) => {
          const index = apply(symbol, [one]);
          return { triggers: [[index]], body: and(isIndex(index), same(at(index), one)) };
        }),
      ],
    });
  const at = (index: Term): Term =>
    call("member", sort, [index], {
      axioms: (symbol) => [
        axiom([Int], (one) => {
          const member = apply(symbol, [one]);
          return { triggers: [[member]], body: implies(isIndex(one), same(indexOf(member), one)) };
        }),
      ],
    });
  return { indexOf, at };
}

/** The operators of size expressions, which expressions have too. */
export function operate(operator: SizeOperator, operands: readonly Term[]): Term {
  const [first, second, third] = operands as readonly [Term, Term, Term];
  switch (operator) {
    case "and":
      return all(operands);
    case "or":
      return any(operands);
    case "implies":
      return implies(first, second);
    case "iff":
      return same(first, second);
    case "not":
      return not(first);
    case "negate":
      return minus(literal(0), first);
    case "if":
      return ite(first, second, third);
    case "min":
    case "max":
      return operands.reduce((a, b) => (operator === "min" ? minimum(a, b) : maximum(a, b)));
    case "+":
    case "-":
    case "*":
    case "div":
    case "mod":
      return calculate(operator, first, second);
    case "=":
    case "!=":
    case "<":
    case "<=":
    case ">":
    case ">=":
      return compare(operator, first, second, (index) => index);
  }
}
