/** Deep equality of states and messages, for contracts and invariants. */
import { isPlainObject } from "../../../base/support/index.ts";
import { canonicalText } from "./plain-data.ts";

/**
 * Whether two values are deeply equal. Field order is ignored, and so are fields that are `undefined`. Sets and maps
 * are compared by contents. Throws on a class instance that has no `toJSON`.
 *
 * @example
 * isSame({ term: 1, vote: undefined }, { term: 1 }); // true
 */
export function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || !one || !other) return Object.is(one, other);
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSame(item, other[at]));
  if (!isPlainObject(one) || !isPlainObject(other))
    return canonicalText(one, "an argument of `isSame`") === canonicalText(other, "an argument of `isSame`");
  // Every object inherits a `__proto__` that looks like `{}`.
  if (Object.hasOwn(one, "__proto__") !== Object.hasOwn(other, "__proto__")) return false;
  for (const name in one) if (!isSame(one[name as keyof object], other[name as keyof object])) return false;
  for (const name in other) if (other[name as keyof object] !== undefined && !Object.hasOwn(one, name)) return false;
  return true;
}
