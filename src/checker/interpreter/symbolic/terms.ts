/** Symbolic values: ordinary values in which some integers are linear terms over unknowns. */
import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { cached } from "../../../base/support/index.ts";
import { CaseValue, equal, MapOrBag, mapValue, type Value } from "../values/values.ts";

/** Thrown if symbolic execution meets an operation that it cannot represent. Nothing is known about that path. */
export class Unsupported extends Error {}

/** A constant plus a multiple of each of one or more unknowns. An unknown is identified by a number. */
export class Linear {
  readonly constant: number;
  readonly factors: ReadonlyMap<number, number>;

  constructor(constant: number, factors: ReadonlyMap<number, number>) {
    this.constant = constant;
    this.factors = factors;
  }

  /** Whether the terms are written alike. Different terms may still have the same value. */
  equals(other: unknown): boolean {
    return other instanceof Linear && plus(this, other, -1) === 0;
  }

  hashCode(): number {
    return this.constant | 0;
  }

  /** Stops any part of the interpreter that would calculate with the term as if it were a number. */
  [Symbol.toPrimitive](): never {
    throw new Unsupported();
  }
}

export type Term = number | Linear;

/** Terms pass through the interpreter in the place of integers. */
export const asValue = (term: Term): Value => term as Value;
export const isTerm = (value: unknown): value is Term => typeof value === "number" || value instanceof Linear;

function exact(result: number): number {
  if (!Number.isSafeInteger(result)) throw new Unsupported();
  return result + 0;
}

/** Returns `left + factor * right`. */
export function plus(left: Term, right: Term, factor = 1): Term {
  const constantOf = (term: Term): number => (typeof term === "number" ? term : term.constant);
  const constant = exact(constantOf(left) + exact(factor * constantOf(right)));
  const factors = new Map(typeof left === "number" ? [] : left.factors);
  for (const [unknown, own] of typeof right === "number" ? [] : right.factors) {
    const sum = exact((factors.get(unknown) ?? 0) + exact(factor * own));
    if (sum === 0) factors.delete(unknown);
    else factors.set(unknown, sum);
  }
  return factors.size === 0 ? constant : new Linear(constant, factors);
}

const symbolic = new WeakMap<object, boolean>();

/** Whether a value contains an unknown, at any depth. */
export function isSymbolic(value: Value): boolean {
  if (typeof value !== "object") return false;
  if (value instanceof Linear) return true;
  return cached(symbolic, value, () => {
    if (value instanceof CaseValue) return value.arguments.some(isSymbolic);
    if (value instanceof MapOrBag && value.rest && isSymbolic(value.rest.value)) return true;
    if (value instanceof MapOrBag) return value.entries.some((item, key) => isSymbolic(key) || isSymbolic(item));
    return (value as List<Value>).some(isSymbolic);
  });
}

/** Replaces each integer or term in a value, except in the keys of a map and in bags. */
export function mapTerms(value: Value, change: (term: Term) => Term): Value {
  if (isTerm(value)) return asValue(change(value));
  const inner = (part: Value): Value => mapTerms(part, change);
  if (value instanceof CaseValue) return new CaseValue(value.tag, value.index, value.arguments.map(inner));
  if (value instanceof MapOrBag) {
    const { kind, entries, rest } = value;
    if (kind === "bag") return value;
    const [items, other] = [entries.map(inner), rest && inner(rest.value)];
    return mapValue(items, rest && !equal(other!, rest.value) ? { keys: rest.keys, value: other! } : rest);
  }
  const isCollection = List.isList(value) || ImmutableSet.isSet(value) || ImmutableMap.isMap(value);
  return isCollection ? (value as List<Value>).map(inner) : value;
}

/** A map as one value that most keys have, and the other keys. A table with few used rows has few of those. */
export interface SparseMap {
  readonly usual: Value;
  readonly keys: readonly Value[];
}

const sparseMaps = new WeakMap<MapOrBag, SparseMap>();

export const sparseOf = (map: MapOrBag): SparseMap =>
  cached(sparseMaps, map, () => {
    if (map.rest) return { usual: map.rest.value, keys: [...map.entries.keys()] };
    const groups = map.entries.groupBy((item) => item);
    const largest = groups.maxBy(({ size }) => size)!;
    return { usual: largest.first()!, keys: [...map.entries.keys()].filter((key) => !largest.has(key)) };
  });
