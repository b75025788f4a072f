/**
 * Compares values part by part. The parts of a value are the entries of a map, the fields of a record, the members of a
 * set, and the items of a tuple or of a sequence that keeps its length. Two actions that update different rows of one map
 * are then as independent as two that update different variables.
 */
import {
  equal,
  ImmutableMap,
  ImmutableSet,
  List,
  type MapValue,
  type Value,
  type Variant,
} from "../../checker/interpreter/index.ts";

/** Undefined stands for an entry that a map lacks. */
type Part = Value | undefined;

type Show = (value: Value) => string;

interface Composite {
  /** Only values of the same shape are compared part by part. */
  readonly shape: string;
  readonly parts: ImmutableMap<Value, Value>;
}

const isSame = (one: Part, other: Part): boolean =>
  one === undefined || other === undefined ? one === other : equal(one, other);

function compositeOf(value: Part): Composite | undefined {
  if (typeof value !== "object") return undefined;
  if (ImmutableSet.isSet(value)) return { shape: "set", parts: (value as ImmutableSet<Value>).toMap() };
  if (ImmutableMap.isMap(value)) return { shape: "record", parts: value as ImmutableMap<Value, Value> };
  if (List.isList(value)) return { shape: `list ${value.size}`, parts: (value as List<Value>).toMap() };
  const other = value as Variant | MapValue;
  return other.kind === "variant"
    ? { shape: `case ${other.tag}`, parts: other.arguments.toMap() }
    : { shape: "map", parts: other.entries };
}

/** Lists the corresponding parts of some values. Undefined if the values can only be compared as a whole. */
function alignedParts(values: readonly Part[]): { readonly key: Value; readonly parts: readonly Part[] }[] | undefined {
  const composites = values.flatMap((value) => compositeOf(value) ?? []);
  if (composites.length < values.length || composites.some(({ shape }) => shape !== composites[0]!.shape))
    return undefined;
  const keys = ImmutableSet(composites.flatMap(({ parts }) => [...parts.keys()]));
  return Array.from(keys, (key) => ({ key, parts: composites.map(({ parts }) => parts.get(key)) }));
}

/** Whether every part of `value` is as in `before` or as in `after`. */
export function isMixtureOf(value: Part, before: Part, after: Part): boolean {
  if (isSame(value, before) || isSame(value, after)) return true;
  return alignedParts([value, before, after])?.every(({ parts }) => isMixtureOf(parts[0], parts[1], parts[2])) ?? false;
}

export interface PartDifference {
  /** The accessors that lead to the part, such as `[o1].status`. Empty for the whole value. */
  readonly path: string;
  readonly one: string;
  readonly other: string;
}

/** Lists the smallest parts in which two values differ. Without `show`, only their number is meaningful. */
export function differingParts(one: Part, other: Part, show: Show = () => "", path = ""): readonly PartDifference[] {
  if (isSame(one, other)) return [];
  const textOf = (part: Part) => (part === undefined ? "absent" : show(part));
  const accessor = (key: Value) => (ImmutableMap.isMap(one) ? `.${key}` : `[${show(key)}]`);
  return (
    alignedParts([one, other])?.flatMap(({ key, parts }) =>
      differingParts(parts[0], parts[1], show, path + accessor(key)),
    ) ?? [{ path, one: textOf(one), other: textOf(other) }]
  );
}

/**
 * Whether `after` takes back the change from `before` to `value`: each part is as before, or is a number that has moved
 * in the opposite direction.
 */
export function isUndone(value: Part, before: Part, after: Part): boolean {
  if (isSame(before, after)) return true;
  if (typeof value === "number" && typeof before === "number" && typeof after === "number")
    return (value - before) * (after - value) < 0;
  return alignedParts([value, before, after])?.every(({ parts }) => isUndone(parts[0], parts[1], parts[2])) ?? false;
}
