/** Resolves type expressions to types: looks up names, evaluates sizes and reports invalid types. */

import { closest, didYouMean, foreignWordGuidance, type Span } from "../../../base/source/index.ts";
import type { CaseNode, Expression, TypeArgument, TypedName, TypeNode } from "../../syntax/tree.ts";
import { recordSize } from "../model/declared-sizes.ts";
import { extentOfType } from "../model/extent.ts";
import type { SizeBounds } from "../model/sizes.ts";
import { cardinality } from "../model/type-facts.ts";
import { bool, type Case, type Field, integer, never, type SymmetricType, type Type } from "../model/types.ts";
import { qualifiedAt } from "../program/component-names.ts";
import { evaluateUnpinned } from "../program/constants.ts";
import { operation } from "../program/size-expressions.ts";
import type { Context } from "./context.ts";
import type { Names } from "./names.ts";
import { resizedLimit } from "./resizing.ts";

/** The limit for capacities and member indices. */
const maxSize = 2 ** 31 - 1;
/** The largest integer that is represented exactly. */
const maxInteger = Number.MAX_SAFE_INTEGER;
/** A set over a type with up to this many values is a bit set. Larger ones need a maximum size. */
export const maxBitSetValues = 128;
/** Every member's name is allocated, so a mistyped range must not exhaust memory. */
export const maxMembers = 1_000_000;

/** Evaluates a constant integer expression, or reports an error. `what` describes it in the message. */
export function constantSize(context: Context, names: Names, node: Expression, what: string): number | undefined {
  context.sizes?.folded(node, names);
  return recordedSize(context, names, node, what);
}

/** `constantSize` for a caller that records the size of `node` when lowering for a proof. */
export function recordedSize(
  context: Context,
  names: Names,
  node: Expression,
  what: string,
  limit = maxSize,
): number | undefined {
  const value = evaluateUnpinned(node, names);
  if (typeof value === "number" && Number.isInteger(value) && Math.abs(value) <= limit) return value;
  context.report("constant-expected", node.span, `${what} must be a constant integer`, {
    expected: "an integer, or arithmetic on parameters",
    found: value === undefined ? "an expression that is not constant" : String(value),
  });
  return undefined;
}

/** Evaluates a constant, non-empty range `low..high`, or reports an error. The caller must record its `bounds`. */
export function constantRange(
  context: Context,
  names: Names,
  node: Expression,
  what: string,
): { low: number; high: number; bounds: SizeBounds } | undefined {
  let inner = node;
  while (inner.kind === "paren") inner = inner.inner;
  if (inner.kind !== "binary" || inner.operator !== "..") {
    context.report("constant-expected", node.span, `${what} must be a range`, { expected: "1..N" });
    return undefined;
  }
  const low = recordedSize(context, names, inner.left, what);
  const high = recordedSize(context, names, inner.right, what);
  if (low === undefined || high === undefined) return undefined;
  if (low > high) {
    context.report("empty-type", node.span, `the range ${low}..${high} for ${what} is empty`, {
      hint: "check the values of the parameters that it uses",
    });
    return undefined;
  }
  return { low, high, bounds: context.sizes?.range(inner.left, inner.right, names, node.span) ?? { low, high } };
}

/** Resolves `node` to a type, or to `never` after an error. `hint` is the name to give an inline variant. */
export function resolveType(context: Context, names: Names, node: TypeNode, hint: string): Type {
  const type = describedType(context, names, node, qualifiedAt(hint, node.span));
  context.listener?.typed(node.span, type);
  const size = type === never ? undefined : sizeSpanOf(node);
  if (size) recordSize(type, { declaration: node.span, size });
  return type;
}

/** The part of a type expression that gives the type's range, members or maximum size, if it has one. */
function sizeSpanOf(node: TypeNode): Span | undefined {
  if (node.kind === "rangeType" || node.kind === "memberType") return node.span;
  const isSized = node.kind === "namedType" && ["Set", "Seq", "Bag"].includes(node.name.text);
  return isSized && node.arguments[1] ? argumentSize(node.arguments[1]).span : undefined;
}

function describedType(context: Context, names: Names, node: TypeNode, hint: string): Type {
  switch (node.kind) {
    case "rangeType": {
      const low = recordedSize(context, names, node.low, "the lower bound of a range", maxInteger);
      const high = recordedSize(context, names, node.high, "the upper bound of a range", maxInteger);
      if (low === undefined || high === undefined) return never;
      if (low > high) {
        context.report("empty-type", node.span, `the range ${low}..${high} is empty`, {
          hint: "check the values of the parameters that it uses",
        });
        return never;
      }
      const type = integer(
        resizedLimit(context.resizing, node.span, "low", low),
        resizedLimit(context.resizing, node.span, "high", high),
      );
      context.sizes?.bounds.set(type, context.sizes.range(node.low, node.high, names, node.span));
      return type;
    }
    case "recordType":
      return { kind: "record", fields: resolveFields(context, names, node.fields) };
    case "tupleType":
      return { kind: "tuple", items: node.items.map((item, i) => resolveType(context, names, item, `${hint}${i}`)) };
    case "variantType":
      return variant(context, names, node.cases, hint);
    case "symmetricType": {
      const members = node.members.map((member) => member.text);
      return declareMembers(context, names, { name: hint, members, ordered: false, firstIndex: 1 }, node.span);
    }
    case "memberType": {
      const range = constantRange(context, names, node.range, `the members of ${hint}`);
      if (!range) return never;
      if (range.high - range.low >= maxMembers) {
        const message = `${hint} has more than ${maxMembers.toLocaleString("en")} members`;
        context.report("too-many-members", node.span, message, { hint: "use an integer range instead" });
        return never;
      }
      const members = Array.from(
        { length: resizedLimit(context.resizing, node.span, "high", range.high - range.low + 1) },
        (_, i) => `${node.prefix.text}${range.low + i}`,
      );
      const declared = { name: hint, members, ordered: node.ordered, firstIndex: range.low };
      const type = declareMembers(context, names, declared, node.span);
      context.sizes?.members(type, range.bounds);
      return type;
    }
    case "namedType":
      return named(context, names, node);
  }
}

export function resolveFields(context: Context, names: Names, fields: readonly TypedName[]): readonly Field[] {
  const seen = new Set<string>();
  return fields.map((field) => {
    if (seen.has(field.name.text))
      context.report("duplicate-name", field.name.span, `the field \`${field.name.text}\` is declared twice`);
    seen.add(field.name.text);
    const { text, span } = field.name;
    if (field.ghost)
      context.report("ghost-field", field.ghost.span, "a field of a record or a case cannot be a ghost", {
        hint: "declare it as a `ghost` of the message, the process or the model",
      });
    return context.withSpan({ name: text, type: resolveType(context, names, field.type, text) }, span);
  });
}

function variant(context: Context, names: Names, nodes: readonly CaseNode[], name: string): Type {
  const cases: Case[] = [];
  const type: Type = { kind: "variant", name, cases };
  const seen = new Set<string>();
  for (const node of nodes) {
    if (seen.has(node.name.text)) {
      context.report("duplicate-name", node.name.span, `the case \`${node.name.text}\` is declared twice in ${name}`);
    }
    seen.add(node.name.text);
    if (node.name.text === "None" || node.name.text === "Some") {
      context.report("duplicate-name", node.name.span, `\`${node.name.text}\` is a case of Option`, {
        hint: "choose another name",
      });
    }
    cases.push(
      context.withSpan({ name: node.name.text, fields: resolveFields(context, names, node.fields) }, node.name.span),
    );
    const others = names.cases.get(node.name.text);
    if (others) others.push(type);
    else names.cases.set(node.name.text, [type]);
  }
  return type;
}

function declareMembers(context: Context, names: Names, declared: Omit<SymmetricType, "kind">, span: Span): Type {
  const type: Type = { kind: "symmetric", ...declared };
  for (const member of type.members) {
    if (names.members.has(member)) context.report("duplicate-name", span, `the member \`${member}\` is declared twice`);
    names.members.set(member, type);
  }
  return type;
}

const collections = {
  Set: "Set<T>",
  Map: "Map<K, V>",
  Seq: "Seq<T, max>",
  Bag: "Bag<T, max>",
  Option: "Option<T>",
} as const;

function named(context: Context, names: Names, node: Extract<TypeNode, { kind: "namedType" }>): Type {
  const word = node.name.text;
  if (word === "Bool" && node.arguments.length === 0) return bool;
  if (word === "Int" && node.arguments.length === 0) return integer(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
  if (Object.hasOwn(collections, word)) return collection(context, names, node, word as keyof typeof collections);
  const known = names.resolve(node.name);
  if (known) {
    if (node.arguments.length > 0) context.report("type-arguments", node.span, `${word} takes no type arguments`);
    return context.expansion.allowsUse(word, extentOfType(known), node.span) ? known : never;
  }
  const near = closest(word, [...names.typeNames(), ...Object.keys(collections), "Bool"]);
  context.report(
    "unknown-name",
    node.name.span,
    `unknown type \`${word}\``,
    names.imports.advice(word) ?? foreignWordGuidance(node.name.span, "type") ?? didYouMean(near, node.name.span),
  );
  return never;
}

function collection(
  context: Context,
  names: Names,
  node: Extract<TypeNode, { kind: "namedType" }>,
  word: keyof typeof collections,
): Type {
  const [first, second] = node.arguments;
  const wrong = () => {
    context.report("type-arguments", node.span, `wrong type arguments for ${word}`, { expected: collections[word] });
    return never;
  };
  const item = first && argumentType(context, names, first);
  if (!item || node.arguments.length > 2) return wrong();
  const max = () => {
    if (!second) return undefined;
    const value = recordedSize(context, names, argumentSize(second), `the maximum size of a ${word}`);
    if (value !== undefined && value < 0)
      context.report("empty-type", node.span, `a ${word} cannot have a maximum size of ${value}`);
    return value === undefined ? undefined : resizedLimit(context.resizing, node.span, "high", value);
  };
  const limited = (type: Type): Type => {
    if (!context.sizes || !second) return type;
    const high = context.sizes.of(argumentSize(second), names);
    context.sizes.assume(operation(">=", high, 0), node.span);
    context.sizes.bounds.set(type, { low: 0, high });
    return type;
  };
  switch (word) {
    case "Option":
      return second ? wrong() : { kind: "option", item };
    case "Set": {
      const limit = max();
      if (limit === undefined && !context.largeSets && cardinality(item) > maxBitSetValues) {
        context.report(
          "large-set",
          node.span,
          `a set over a type with more than ${maxBitSetValues} values needs a maximum size`,
          {
            expected: "Set<T, max>",
          },
        );
      }
      return limit === undefined ? { kind: "set", item } : limited({ kind: "set", item, max: limit });
    }
    case "Map": {
      const value = second && argumentType(context, names, second);
      return value ? { kind: "map", key: item, value } : wrong();
    }
    case "Seq":
      return second ? limited({ kind: "seq", item, max: max() ?? 0 }) : wrong();
    case "Bag":
      return second ? limited({ kind: "bag", item, max: max() ?? 0 }) : wrong();
  }
}

function argumentType(context: Context, names: Names, argument: TypeArgument): Type | undefined {
  return argument.kind === "type" ? resolveType(context, names, argument.type, "item") : undefined;
}

/** A bare name is parsed as a type. Converts it to an expression where a size is expected. */
function argumentSize(argument: TypeArgument): Expression {
  if (argument.kind === "size") return argument.size;
  const { type } = argument;
  const name = type.kind === "namedType" ? type.name.text : "";
  return { kind: "name", name, span: type.span };
}
