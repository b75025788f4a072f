/** Implements the built-in functions. Their arguments are already evaluated. */
import { Set as ImmutableSet, List } from "immutable";
import { spanText } from "../../../base/source/index.ts";
import { assert, InternalError, unreachable } from "../../../base/support/index.ts";
import { bitwise, cardinality, type Expr } from "../../../language/ir/index.ts";
import { fail, failToEnumerate, ModelFailure } from "../states/failure.ts";
import { membersOf } from "../states/universe.ts";
import { bagValue, equal, MapOrBag, type Value } from "../values/values.ts";
import { contributingValues } from "./contributing-values.ts";
import { sumOf } from "./operators.ts";
import type { Scope } from "./scope.ts";

type BuiltinCall = Extract<Expr, { kind: "builtin" }>;

export function applyBuiltin(expr: BuiltinCall, values: readonly Value[], scope: Scope): Value {
  const first = values[0]!;
  const second = values[1]!;
  switch (expr.name) {
    case "len":
      return sizeOfCollection(first);
    case "min":
    case "max": {
      const numbers = (typeof first === "number" ? values : scope.universe.order.items(first)) as readonly number[];
      if (numbers.length === 0)
        fail(
          "missing",
          `${spanText(expr.span)} is undefined, because the set is empty`,
          expr.span,
          contributingValues(expr, scope),
        );
      return numbers.reduce((best, number) => Math[expr.name as "min" | "max"](best, number));
    }
    case "abs":
      return Math.abs(first as number);
    case "subsets":
      return subsetsOf(first as ImmutableSet<Value>, expr, scope);
    case "isQuorum": {
      const whole = second as ImmutableSet<Value>;
      return 2 * (first as ImmutableSet<Value>).count((item) => whole.has(item)) > whole.size;
    }
    case "sum":
      return sumOf(scope.universe.order.items(first) as readonly number[], expr, scope);
    case "index":
      return scope.universe.number(first as string);
    case "memberAt":
      return memberAt(expr, first as number, scope);
    case "head":
    case "last": {
      const list = first as List<Value>;
      const item = expr.name === "head" ? list.first() : list.last();
      if (item === undefined) failEmpty(expr, scope);
      return item;
    }
    case "tail":
      if ((first as List<Value>).isEmpty()) failEmpty(expr, scope);
      return (first as List<Value>).shift();
    case "indexOf":
      return indexOf(first as List<Value>, second, expr, scope);
    case "concat":
      return (first as List<Value>).concat(second as List<Value>);
    case "bitAnd":
    case "bitOr":
    case "bitXor":
      return (
        bitwise(expr.name, first as number, second as number) ??
        fail(
          "range",
          `${spanText(expr.span)} is undefined, because ${expr.name} requires non-negative integers`,
          expr.span,
          contributingValues(expr, scope),
        )
      );
    case "closure":
      return closureOf(first as ImmutableSet<List<Value>>);
    case "toSet":
      return scope.universe.order.setOf(first);
    case "append":
    case "insert":
      return add(first, second);
    case "remove":
      return removeFrom(first, second);
    default:
      return unreachable(expr.name);
  }
}

function closureOf(pairs: ImmutableSet<List<Value>>): Value {
  const edges = pairs.toList().groupBy((pair) => pair.get(0)!);
  const closure = ImmutableSet<Value>().asMutable();
  for (const source of edges.keys()) {
    const reached = [source];
    for (const node of reached)
      for (const edge of edges.get(node) ?? []) {
        const pair = edge.set(0, source);
        if (!closure.has(pair)) reached.push(edge.get(1)!);
        closure.add(pair);
      }
  }
  return closure.asImmutable();
}

function indexOf(list: List<Value>, item: Value, expr: BuiltinCall, scope: Scope): number {
  const position = list.findIndex((candidate) => equal(candidate, item));
  if (position >= 0) return position + 1;
  const [q, x] = expr.arguments.map(({ span }) => spanText(span));
  fail(
    "missing",
    `${spanText(expr.span)} is undefined, because the item is not in the sequence; check \`${x} ∈ ${q}\` first`,
    expr.span,
    contributingValues(expr, scope),
  );
}

function failEmpty(expr: BuiltinCall, scope: Scope): never {
  fail(
    "missing",
    `${spanText(expr.span)} is undefined, because the sequence is empty`,
    expr.span,
    contributingValues(expr, scope),
  );
}

export function sizeOfCollection(value: Value): number {
  if (!(value instanceof MapOrBag)) return (value as ImmutableSet<Value> | List<Value>).size;
  if (value.kind === "map") return value.rest ? cardinality(value.rest.keys) : value.entries.size;
  return value.entries.reduce((sum, count) => sum + (count as number), 0);
}

const knownSubsets = new WeakMap<ImmutableSet<Value>, ImmutableSet<Value>>();

function subsetsOf(set: ImmutableSet<Value>, expr: BuiltinCall, scope: Scope): ImmutableSet<Value> {
  if (set.size > 20)
    failToEnumerate(
      `${spanText(expr.span)}: a set of ${set.size} items has too many subsets`,
      expr.span,
      contributingValues(expr, scope),
    );
  let subsets = knownSubsets.get(set);
  if (!subsets) {
    // Most of the work is to sort the subsets, with `size` comparisons of up to `size` items for each.
    scope.evaluator.observer?.working?.(2 ** set.size * set.size ** 2);
    let lists: readonly (readonly Value[])[] = [[]];
    for (const item of scope.universe.order.items(set)) lists = lists.flatMap((list) => [list, [...list, item]]);
    subsets = ImmutableSet<Value>(lists.map((list) => ImmutableSet(list)));
    knownSubsets.set(set, subsets);
  }
  return subsets;
}

function memberAt(expr: BuiltinCall, number: number, scope: Scope): Value {
  const { type } = expr;
  assert(type.kind === "process" || type.kind === "symmetric", "only members have an index");
  const members = type.kind === "process" ? membersOf(type) : type.members;
  const member = members.find((candidate) => scope.universe.number(candidate) === number);
  if (member === undefined) {
    const name = type.kind === "process" ? type.kinds.map((kind) => kind.name).join(" | ") : type.name;
    const [message, values] = [`there is no ${name} number ${number}`, contributingValues(expr, scope)];
    const isBeyond = type.kind === "symmetric" && number > scope.universe.number(members.at(-1)!);
    const exceeded = isBeyond ? expr.type : undefined;
    throw new ModelFailure({ kind: "error", rule: "missing", message, span: expr.span, values, exceeded });
  }
  return member;
}

function add(collection: Value, item: Value): Value {
  if (List.isList(collection)) return collection.push(item);
  if (ImmutableSet.isSet(collection)) return collection.add(item);
  if (collection instanceof MapOrBag) {
    return bagValue(collection.entries.update(item, 0, (count) => (count as number) + 1));
  }
  throw new InternalError("an item can be added only to a collection");
}

/** Removes one occurrence of an item. Removing an absent item is not an error. */
function removeFrom(collection: Value, item: Value): Value {
  if (ImmutableSet.isSet(collection)) return collection.remove(item);
  if (List.isList(collection)) {
    const position = collection.findIndex((candidate) => equal(candidate as Value, item));
    return position < 0 ? collection : collection.delete(position);
  }
  if (collection instanceof MapOrBag) {
    const count = collection.entries.get(item, 0) as number;
    return bagValue(count > 1 ? collection.entries.set(item, count - 1) : collection.entries.delete(item));
  }
  throw new InternalError("an item can be removed only from a collection");
}
