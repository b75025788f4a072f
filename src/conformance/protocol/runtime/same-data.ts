/** Equality of states, messages and their parts, as contracts and properties ask for it. */
import { dataText, isPlain } from "./plain-data.ts";

/** Whether two pieces of data are equal. The order of fields does not count, nor does a field that is undefined. */
export function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || !one || !other) return Object.is(one, other);
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSame(item, other[at]));
  if (!isPlain(one) || !isPlain(other))
    return dataText(one, "what is compared") === dataText(other, "what is compared");
  for (const name in one) if (!isSame(one[name as keyof object], other[name as keyof object])) return false;
  for (const name in other) if (other[name as keyof object] !== undefined && !Object.hasOwn(one, name)) return false;
  return true;
}
