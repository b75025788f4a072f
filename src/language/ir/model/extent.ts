/**
 * Measures code and types as if every definition, procedure and named type were written out where it is used, which is
 * how most passes see them. After `define b = a + a` and `define c = b + b`, `c` has four copies of `a`.
 */
import { cached } from "../../../base/support/index.ts";
import type { Define, Procedure } from "./model.ts";
import { bodyOf, type Code, childrenOf } from "./traversal.ts";
import { componentsOf } from "./type-facts.ts";
import type { Type } from "./types.ts";

export interface Extent {
  /** The number of expressions, statements or types. */
  readonly parts: number;
  /** The depth of their nesting. */
  readonly levels: number;
}

/** The most parts that a used definition, procedure or type may have. One pass over them takes several seconds. */
export const maxParts = 250_000_000;

const leaf: Extent = { parts: 1, levels: 1 };
const extents = new WeakMap<Define | Procedure | Type, Extent>();

function around(inner: readonly Extent[]): Extent {
  let [parts, levels] = [0, 0];
  for (const one of inner) {
    parts += one.parts;
    levels = Math.max(levels, one.levels);
  }
  return { parts: parts + 1, levels: levels + 1 };
}

function extentOfCode(code: Code): Extent {
  const inner = childrenOf(code).map(extentOfCode);
  const called = code.kind === "apply" ? code.define : code.kind === "call" ? code.procedure : undefined;
  if (called) inner.push(extentOfBody(called));
  return around(inner);
}

export const extentOfBody = (called: Define | Procedure): Extent =>
  cached(extents, called, () => around(bodyOf(called).map(extentOfCode)));

export function extentOfType(type: Type): Extent {
  if (type.kind === "bool" || type.kind === "int") return leaf;
  return cached(extents, type, () => around(componentsOf(type).map(extentOfType)));
}
