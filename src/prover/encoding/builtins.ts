/** Encodes the built-in functions. Their arguments are already evaluated. */
import { unreachable } from "../../base/support/index.ts";
import type { Expr, ProcessKind, SymmetricType, Type } from "../../language/ir/index.ts";
import { literal, maximum, minus, type Term } from "../logic/index.ts";
import { combineBags, combineSets, concat, extremumOf, firstPositionOf, slice, withoutFirst } from "./collections.ts";
import { containsMajority, hasMoreThanHalf, lengthOf, totalOf } from "./counting.ts";
import { refuse } from "./limits.ts";
import { bagOf, every, itemsOf, sequenceOf, setOf } from "./quantifiers.ts";
import { operate, type Types } from "./types.ts";
import { type Collection, expect, firstOf, type Value } from "./values.ts";

const termOf = (value: Value): Term => expect("term", value);

export function applyBuiltin(expr: Extract<Expr, { kind: "builtin" }>, values: readonly Value[], types: Types): Value {
  const [first, second] = values as readonly [Value, Value];
  const { name } = expr;
  switch (name) {
    case "len":
      return lengthOf(first as Collection);
    case "min":
    case "max":
      if (first.kind === "term") return operate(name, values.map(termOf));
      return extremumOf(name, itemsOf(first as Collection));
    case "abs":
      return maximum(termOf(first), minus(literal(0), termOf(first)));
    case "subsets": {
      const { item, has } = expect("set", first);
      return {
        kind: "set",
        item: { kind: "set", item, isListed: types.isInstance },
        has: (subset) => every(expect("set", subset), has),
      };
    }
    case "isQuorum": {
      const [set, whole] = [expect("set", first), expect("set", second)];
      const members = expr.isSubset ? set : combineSets("intersect", set, whole);
      types.hasMajorityOfPart ||= !whole.isDomain;
      const isCounted = types.countsQuorums === "of parts" ? !whole.isDomain : types.countsQuorums;
      return (isCounted ? hasMoreThanHalf : containsMajority)(members, whole);
    }
    case "sum":
      return totalOf(expect("set", first), termOf);
    case "index":
      if (first.kind === "term") return types.indexOf(first);
      return firstOf(
        [...expect("sum", first).arms.values()].map(({ is, value }) => [is, types.indexOf(termOf(value))]),
      );
    case "memberAt":
      return types.memberAt(membersOf(expr.type), termOf(first));
    case "head":
    case "last": {
      const { at, length } = expect("seq", first);
      return at(name === "head" ? literal(1) : length);
    }
    case "tail":
      return slice(expect("seq", first), literal(2), expect("seq", first).length);
    case "indexOf":
      return firstPositionOf(expect("seq", first), second);
    case "concat":
      return concat(expect("seq", first), expect("seq", second));
    case "toSet":
      return itemsOf(first as Collection);
    case "append":
    case "insert":
    case "remove": {
      const [item, operator] = [
        types.inferred(expr.arguments[1]!.type),
        name === "remove" ? "minus" : "union",
      ] as const;
      if (first.kind === "set") return combineSets(operator, first, setOf([second], item));
      if (first.kind === "bag") return combineBags(operator, first, bagOf([second], item));
      const sequence = expect("seq", first);
      return name === "remove" ? withoutFirst(sequence, second) : concat(sequence, sequenceOf([second], item));
    }
    case "bitAnd":
    case "bitOr":
    case "bitXor":
    case "closure":
      return refuse(`\`${name}\``);
    default:
      return unreachable(name);
  }
}

/** The members among which `memberAt` looks. */
export function membersOf(type: Type): ProcessKind | SymmetricType {
  if (type.kind === "symmetric") return type;
  return type.kind === "process" && type.kinds.length === 1
    ? type.kinds[0]!
    : refuse("an index into several process types");
}
