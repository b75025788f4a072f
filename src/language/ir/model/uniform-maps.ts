/** Recognizes a map that can be stored without listing its keys. */

import { mentions } from "./mentions.ts";
import type { Expr } from "./model.ts";
import { includes } from "./relations.ts";

const isConstant = ({ type }: Expr): boolean => type.kind === "int" && type.low === type.high;

/** Whether a comprehension has the form `{ k: … for k in Key }`. */
export function rangesOverKeys({ binders, where, key, type }: Extract<Expr, { kind: "mapOf" }>): boolean {
  if (binders.length !== 1 || where || type.kind !== "map" || key.kind !== "local") return false;
  const { local, domain } = binders[0]!;
  const isWhole = domain.kind === "domain" || (domain.kind === "range" && [domain.low, domain.high].every(isConstant));
  const hasAllKeys = isWhole && includes(type.key, local.type) && includes(local.type, type.key);
  return hasAllKeys && key.local === local;
}

/** Whether a comprehension gives every key of its type the same value, as `{ k: 0 for k in Key }` does. */
export const isUniformMap = (map: Extract<Expr, { kind: "mapOf" }>): boolean =>
  rangesOverKeys(map) && !mentions(map.value, new Set([map.binders[0]!.local.id]));
