/**
 * Records how the numbers of a model depend on its parameters, while it is lowered for a proof. A site either records
 * the size behind a number, or pins the parameters that it reads. `evaluateConstant` pins, so that is the default.
 */

import { type Span, spanText } from "../../../base/source/index.ts";
import { shorten } from "../../../base/support/index.ts";
import type { Expression, Unit } from "../../syntax/tree.ts";
import { bitwise, isBitFunction } from "../model/bits.ts";
import type { Size, SizeAssumption, SizeBounds, SizeOperator, Sizes } from "../model/model.ts";
import { reachableFrom } from "../model/nodes.ts";
import { showType } from "../model/relations.ts";
import { boundedPartsOf, innerTypesOf } from "../model/type-facts.ts";
import type { ProcessKind, Type } from "../model/types.ts";
import { type Constant, type ConstantNames, evaluateUnpinned, qualified } from "./constants.ts";
import { divisorConditions, evaluateSize, operation, parametersIn, showSize } from "./size-expressions.ts";

interface Pin {
  /** Undefined for all parameters. */
  readonly parameters: readonly string[] | undefined;
  readonly reason: string;
  readonly span: Span | undefined;
}

interface RecordedParameter {
  readonly span: Span;
  readonly shown: string;
  readonly size?: Size;
  readonly reason?: string;
}

/** A larger formula is given up, so that its parameters are pinned. */
const maxFormulaParts = 100_000;

/** Everything in it still names the parameters that are pinned. `finishSizes` substitutes them. */
export class SizeRecorder {
  /** The values of the parameters that are arbitrary unless they are pinned. */
  readonly values = new Map<string, number>();
  readonly parameters = new Map<string, RecordedParameter>();
  readonly pins: Pin[] = [];
  readonly assumptions: SizeAssumption[] = [];
  readonly bounds = new Map<object, SizeBounds>();
  readonly faults = new Map<string, ReturnType<Sizes["ofFault"]>>();
  readonly units = new Set<Unit>();
  /** Replaces the cache of imported types, because those of other lowerings have no bounds here. */
  readonly sharedTypes = new WeakMap<Unit, Map<string, ReadonlyMap<string, Type>>>();
  /** The values of the settings that fix their parameters. */
  readonly fixedSettings: ReadonlySet<Expression>;
  /** The values of parameters that stand for another size than their text says. */
  readonly standsFor = new Map<Expression, Size>();
  /** The expressions that are being translated, to detect cycles. */
  readonly #open = new Set<Expression>();
  /** The parts so far of the outermost one. */
  #parts = 0;

  constructor(fixedSettings: ReadonlySet<Expression>) {
    this.fixedSettings = fixedSettings;
  }

  assume(condition: Size, span: Span): void {
    if (typeof condition !== "object" || "parameter" in condition) return;
    const { operator, operands } = condition;
    if (operator === "and") for (const operand of operands) this.assume(operand, span);
    else if (operator === "=" && operands.some((side) => typeof side === "number") && operands.some(isParameter))
      this.pin(condition, `the model requires \`${showSize(condition)}\``, span);
    else this.assumptions.push({ condition, span });
  }

  pin(size: Size, reason: string, span?: Span): void {
    this.pins.push({ parameters: parametersIn(size), reason, span });
  }

  pinAll(reason: string, span?: Span): void {
    this.pins.push({ parameters: undefined, reason, span });
  }

  /** Pins the parameters on which the values of `type` depend. For an inferred range, those may be any. */
  pinType(type: Type, reason: string, span: Span): void {
    if (boundedPartsOf(type).some((part) => !this.bounds.has(part))) this.pinAll(reason, span);
    for (const part of reachableFrom(type)) {
      const bounds = this.bounds.get(part);
      if (bounds) for (const size of [bounds.low, bounds.high]) this.pin(size, reason, span);
    }
  }

  /** Pins both types, unless their ranges and capacities are the same at all sizes. */
  requireSameBounds(one: Type, other: Type, reason: string, span: Span): void {
    const [own, theirs] = [one, other].map((type) => boundedPartsOf(type).map((part) => this.bounds.get(part)));
    const isAligned = own!.length === 0 || showType(one) === showType(other);
    if (!isAligned || own!.includes(undefined) || JSON.stringify(own) !== JSON.stringify(theirs))
      for (const type of [one, other]) this.pinType(type, reason, span);
  }

  /** Lowering checks a new value only if its maps have other keys than those of `type`, which must not vary. */
  requireSameKeys(type: Type, given: Type, span: Span): void {
    const keysIn = (one: Type): readonly (SizeBounds | undefined)[] =>
      one.kind === "map"
        ? [...boundedPartsOf(one.key).map((part) => this.bounds.get(part)), ...keysIn(one.value)]
        : innerTypesOf(one).flatMap(keysIn);
    const [own, other] = [keysIn(type), keysIn(given)];
    if (
      own.length > 0 &&
      other.length > 0 &&
      (own.includes(undefined) || JSON.stringify(own) !== JSON.stringify(other))
    )
      this.pinAll(`the keys of \`${excerpt(span)}\` must match those of the map that it replaces`, span);
  }

  /** Called by `evaluateConstant`. */
  folded(node: Expression, names: ConstantNames): void {
    this.pin(this.of(node, names), `\`${excerpt(node.span)}\` is used where a proof needs a fixed value`, node.span);
  }

  /** The size of a constant expression. Assumes that it does not divide by zero. */
  of(node: Expression, names: ConstantNames): Size {
    const value = evaluateUnpinned(node, names);
    // The caller reports that the expression is not constant.
    if (value === undefined) return 0;
    const size = this.translate(node, names);
    if (size === undefined || evaluateSize(size, this.values) !== value) {
      this.pinAll(`\`${excerpt(node.span)}\` has no formula`, node.span);
      return value;
    }
    for (const condition of divisorConditions(size)) this.assume(condition, node.span);
    return size;
  }

  /** The bounds of a range, which is assumed not to be empty. */
  range(low: Expression, high: Expression, names: ConstantNames, span: Span): SizeBounds {
    const bounds = { low: this.of(low, names), high: this.of(high, names) };
    this.assume(operation(">=", bounds.high, bounds.low), span);
    return bounds;
  }

  /** Records the indices of members. The first one determines their names, so it is pinned. */
  members(owner: Type | ProcessKind, { low, high }: SizeBounds): void {
    this.pin(low, "it determines the index of a first member");
    this.bounds.set(owner, { low: evaluateSize(low, this.values) ?? low, high });
  }

  countOf(kind: ProcessKind): Size {
    const bounds = this.bounds.get(kind);
    return bounds ? countIn(bounds) : kind.members.length;
  }

  /** Assumes that a member, which code names, exists. */
  named(member: string, type: Type, span: Span): void {
    const owner = type.kind === "process" ? type.kinds[0] : type.kind === "symmetric" ? type : undefined;
    const bounds = owner && this.bounds.get(owner);
    if (bounds) this.assume(operation(">=", bounds.high, Number(bounds.low) + owner.members.indexOf(member)), span);
  }

  /** Records the size of a parameter in one symbol table, if its value is a constant. */
  declare(written: Expression, value: Constant | undefined, names: ConstantNames): Size | undefined {
    if (value === undefined) {
      if (this.standsFor.has(written)) this.pinAll(`\`${excerpt(written.span)}\` has no formula`);
      return undefined;
    }
    const size = this.of(written, names);
    if (typeof value === "number") return size;
    this.pin(size, `it determines a Bool parameter, as \`${excerpt(written.span)}\``);
    return value;
  }

  /** The counterpart of `evaluateConstant`. Undefined if `node` is not constant. */
  translate(node: Expression, names: ConstantNames, locals: ReadonlyMap<string, Size> = new Map()): Size | undefined {
    if (this.#open.size === 0) this.#parts = 0;
    if (this.#open.has(node) || ++this.#parts > maxFormulaParts) return undefined;
    this.#open.add(node);
    const size = this.standsFor.get(node) ?? this.#translate(node, names, locals);
    this.#open.delete(node);
    return size;
  }

  #translate(node: Expression, names: ConstantNames, locals: ReadonlyMap<string, Size>): Size | undefined {
    const part = (inner: Expression) => this.translate(inner, names, locals);
    const all = (nodes: readonly Expression[]) => {
      const sizes = nodes.map(part);
      return sizes.every((size) => size !== undefined) ? sizes : undefined;
    };
    const apply = (operator: string, nodes: readonly Expression[]) => {
      const operands = sizeOperators.has(operator) ? all(nodes) : undefined;
      return operands && operation(operator as SizeOperator, ...operands);
    };
    const fixed = (size: Size) => {
      this.pin(size, `\`${excerpt(node.span)}\` has no formula`);
      return evaluateSize(size, this.values);
    };
    switch (node.kind) {
      case "integer":
      case "boolean":
        return node.value;
      case "paren":
        return part(node.inner);
      case "name":
        return locals.get(node.name) ?? names.formula(node.name, node.span);
      case "field": {
        const found = qualified(node, names);
        return found?.home.formula(found.name, node.span);
      }
      case "unary":
        return apply(node.operator, [node.operand]);
      case "binary":
        return apply(node.operator, [node.left, node.right]);
      case "junction":
        return node.items.length === 1 ? part(node.items[0]!) : apply(node.operator, node.items);
      case "if": {
        const [condition, then, otherwise] = [node.condition, node.then, node.otherwise].map(part);
        if (condition === undefined) return undefined;
        if (then !== undefined && otherwise !== undefined) return operation("if", condition, then, otherwise);
        return fixed(condition) ? then : otherwise;
      }
      case "letIn": {
        const bound = node.local.type ? undefined : part(node.local.value);
        if (bound === undefined) return undefined;
        return this.translate(node.body, names, new Map(locals).set(node.local.name.text, bound));
      }
      case "call": {
        const found = qualified(node.callee, names);
        const callee = found?.home.callee(found.name, node.callee.span);
        if (callee) {
          const { parameters = [], value } = callee.node;
          const given = all(node.arguments);
          if (given?.length !== parameters.length) return undefined;
          return this.translate(
            value,
            callee.names,
            new Map(parameters.map(({ name }, at) => [name.text, given[at]!])),
          );
        }
        const name = node.callee.kind === "name" ? node.callee.name : "";
        const [first] = node.arguments;
        if (name === "len") return first?.kind === "name" ? names.formulaOfCount(first.name) : undefined;
        if (!isBitFunction(name)) return name === "min" || name === "max" ? apply(name, node.arguments) : undefined;
        const [a, b] = all(node.arguments)?.map(fixed) ?? [];
        return typeof a === "number" && typeof b === "number" ? bitwise(name, a, b) : undefined;
      }
      default:
        // Without a formula, `of` pins every parameter, so a proof covers only their current values.
        return undefined;
    }
  }
}

const isParameter = (size: Size): boolean => typeof size === "object" && "parameter" in size;

const sizeOperators: ReadonlySet<string> = new Set(
  "+ - * div mod = != < <= > >= and or implies iff not negate min max".split(" "),
);

/** The number of values in a range. */
export function countIn({ low, high }: SizeBounds): Size {
  if (low === 1) return high;
  return operation("+", low === 0 ? high : operation("-", high, low), 1);
}

/** Source text for a reason. */
export const excerpt = (span: Span): string => shorten(spanText(span).replace(/\s+/g, " "), 40);
