/**
 * A search through all objects of a model, for what may also occur outside its code: in types, scenarios and temporal
 * formulas. To search expressions and statements, use `traversal.ts`.
 */

import type { SymmetricType } from "./types.ts";

type ModelNode = Readonly<Record<string, unknown>>;

/** Yields each object that is reachable from `start`, once. */
export function* reachableFrom(start: unknown): Generator<ModelNode> {
  const seen = new Set<object>();
  const waiting: unknown[] = [start];
  while (waiting.length > 0) {
    const value = waiting.pop();
    if (typeof value !== "object" || value === null || seen.has(value)) continue;
    seen.add(value);
    if (!Array.isArray(value)) yield value as ModelNode;
    const keys = Object.keys(value);
    for (let at = keys.length - 1; at >= 0; at--)
      if (keys[at] !== "span") waiting.push((value as ModelNode)[keys[at]!]);
  }
}

/** The symmetric types in these parts of a model, in order of occurrence. A model has no list of its types. */
export const symmetricTypesIn = (parts: unknown): readonly SymmetricType[] =>
  [...reachableFrom(parts)].filter(({ kind }) => kind === "symmetric") as unknown as readonly SymmetricType[];
