/** Queries on types: cardinality, maximum size, symmetry and ordering. */
import { cached, unreachable } from "../../../base/support/index.ts";
import { reachableFrom } from "./nodes.ts";
import { integer, never, type ProcessKind, type SymmetricType, type Type } from "./types.ts";

/** The maximum duration of a timer of this type, in ticks. */
export const maxTicks = (type: Type): number =>
  type.kind === "option" && type.item.kind === "int" ? type.item.high : 0;

const cardinalities = new WeakMap<Type, number>();

/** The number of values of a type. Inexact above 2^53, and possibly Infinity. */
export const cardinality = (type: Type): number =>
  // These have several parts, which may all be the same type.
  type.kind === "record" || type.kind === "tuple" || type.kind === "variant" || type.kind === "map"
    ? cached(cardinalities, type, () => countValues(type))
    : countValues(type);

function countValues(type: Type): number {
  switch (type.kind) {
    case "bool":
      return 2;
    case "int":
      return Math.max(0, type.high - type.low + 1);
    case "variant":
      return type.cases.reduce(
        (sum, one) => sum + one.fields.reduce((product, field) => product * cardinality(field.type), 1),
        0,
      );
    case "symmetric":
      return type.members.length;
    case "process":
      return type.kinds.reduce((sum, kind) => sum + kind.members.length, 0);
    case "record":
      return type.fields.reduce((product, field) => product * cardinality(field.type), 1);
    case "tuple":
      return type.items.reduce((product, item) => product * cardinality(item), 1);
    case "option":
      return 1 + cardinality(type.item);
    case "set":
      return type.max === undefined
        ? 2 ** cardinality(type.item)
        : sums(cardinality(type.item), type.max, (n, k) => choose(n, k));
    case "map":
      return cardinality(type.value) ** cardinality(type.key);
    case "seq":
    case "bag": {
      const items = cardinality(type.item);
      if (items <= 1) return 1 + items * type.max;
      return sums(items, type.max, (n, k) => (type.kind === "seq" ? n ** k : choose(n + k - 1, k)));
    }
    case "never":
      return 0;
  }
}

function sums(items: number, maxSize: number, count: (items: number, size: number) => number): number {
  let sum = 0;
  for (let size = 0; size <= maxSize && sum < Number.MAX_SAFE_INTEGER; size++) sum += count(items, size);
  return sum;
}

function choose(n: number, k: number): number {
  let result = 1;
  for (let i = 1; i <= k; i++) result = (result * (n - k + i)) / i;
  return Math.max(0, result);
}

/** Whether values of the type can contain interchangeable members. With `mayGrow`, at any size of the model. */
export function hasInterchangeable(type: Type, mayGrow?: (members: ProcessKind | SymmetricType) => boolean): boolean {
  const isIn = (part: Type) => hasInterchangeable(part, mayGrow);
  const areSeveral = (of: ProcessKind | SymmetricType) => !of.ordered && (of.members.length > 1 || !!mayGrow?.(of));
  switch (type.kind) {
    case "process":
      return type.kinds.some(areSeveral);
    case "symmetric":
      return areSeveral(type);
    case "record":
      return type.fields.some((field) => isIn(field.type));
    case "variant":
      return type.cases.some(({ fields }) => fields.some((field) => isIn(field.type)));
    case "tuple":
      return type.items.some(isIn);
    case "option":
    case "set":
    case "seq":
    case "bag":
      return isIn(type.item);
    case "map":
      return isIn(type.key) || isIn(type.value);
    case "bool":
    case "int":
    case "never":
      return false;
    default:
      return unreachable(type);
  }
}

/** The types of the components of a type. A variant has none, because its fields are checked on construction. */
export function innerTypesOf(type: Type): readonly Type[] {
  if (type.kind === "record") return type.fields.map((field) => field.type);
  if (type.kind === "tuple") return type.items;
  if (type.kind === "map") return [type.key, type.value];
  return "item" in type ? [type.item] : [];
}

/** Like `innerTypesOf`, but with the fields of a variant's cases. */
export const componentsOf = (type: Type): readonly Type[] =>
  type.kind === "variant" ? type.cases.flatMap(({ fields }) => fields.map((field) => field.type)) : innerTypesOf(type);

type BoundedType = Extract<Type, { kind: "int" | "set" | "seq" | "bag" }>;

/** The ranges and the collections with a maximum size in a type, which are what a `checked` node tests. */
export function boundedPartsOf(type: Type): readonly BoundedType[] {
  if (type.kind === "int") return Number.isFinite(type.low) || Number.isFinite(type.high) ? [type] : [];
  const inner = innerTypesOf(type).flatMap(boundedPartsOf);
  return "max" in type && Number.isFinite(type.max) ? [type, ...inner] : inner;
}

/** Whether the type is a bag or contains one. */
export const hasBag = (type: Type): boolean => [...reachableFrom(type)].some(({ kind }) => kind === "bag");

const optionCaseIndices: ReadonlyMap<string, number> = new Map([
  ["None", 0],
  ["Some", 1],
]);
const variantCaseIndices = new WeakMap<Type, ReadonlyMap<string, number>>();

/** Maps the case names of a variant or option to their indices. Undefined for other types. */
export function caseIndicesOf(type: Type): ReadonlyMap<string, number> | undefined {
  if (type.kind === "option") return optionCaseIndices;
  if (type.kind !== "variant") return undefined;
  const indices = variantCaseIndices.get(type) ?? new Map(type.cases.map(({ name }, at) => [name, at]));
  variantCaseIndices.set(type, indices);
  return indices;
}

/** Whether the type's members are ordered and have indices. */
export function isOrderedType(type: Type): boolean {
  if (type.kind === "symmetric") return type.ordered;
  return type.kind === "process" && type.kinds.length === 1 && (type.kinds[0]?.ordered ?? false);
}

/** The maximum number of elements in a collection of this type. */
export function sizeOf(type: Type): number {
  if (type.kind === "set") return Math.min(type.max ?? Number.POSITIVE_INFINITY, cardinality(type.item));
  if (type.kind === "map") return cardinality(type.key);
  if (type.kind === "seq" || type.kind === "bag") return type.max;
  return 0;
}

/** The indices of the members of an ordered type. */
export function indexRange(type: Type): Type {
  const of = type.kind === "process" ? type.kinds[0] : type.kind === "symmetric" ? type : undefined;
  return of ? integer(of.firstIndex, of.firstIndex + of.members.length - 1) : never;
}
