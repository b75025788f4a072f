/** Measures how far apart two values of one type are, to tell whether a step approaches the code's value. */
import {
  equal,
  ImmutableMap,
  ImmutableSet,
  List,
  type MapValue,
  type Value,
  type Variant,
} from "../../checker/interpreter/index.ts";

/** Zero for equal values, and positive otherwise. Undefined stands for a missing item or entry. */
export function valueDistance(one: Value | undefined, other: Value | undefined): number {
  if (one === undefined || other === undefined) return 1;
  if (equal(one, other)) return 0;
  if (typeof one === "number" && typeof other === "number") return Math.abs(one - other);
  if (ImmutableSet.isSet(one) && ImmutableSet.isSet(other)) return one.subtract(other).size + other.subtract(one).size;
  const [left, right] = [partsOf(one), partsOf(other)];
  if (List.isList(one) && left.size !== right.size) return Math.abs(left.size - right.size);
  let sum = 0;
  for (const key of left.merge(right).keys()) sum += valueDistance(left.get(key), right.get(key));
  return Math.max(1, sum);
}

function partsOf(value: Value): ImmutableMap<Value, Value> {
  if (typeof value !== "object" || ImmutableSet.isSet(value)) return ImmutableMap();
  if (List.isList(value) || ImmutableMap.isMap(value)) return (value as List<Value>).toMap();
  return "arguments" in value ? partsOf((value as Variant).arguments) : (value as MapValue).entries;
}
