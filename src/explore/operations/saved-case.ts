/** The part of a saved failure that says in which case of `operations` it has happened. */
import type { SavedCase } from "../outcome/outcome.ts";

const isNames = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.length <= 2 && value.every((name) => typeof name === "string");

/** `data` is the field `case` of a saved failure. */
export function readSavedCase(data: unknown): SavedCase | { readonly problem: string } {
  if (data === undefined)
    return { problem: "the saved failure is from a system without `operations`; save the failure again" };
  const { operations, serialOrder, delays } = Object(data);
  const isValid =
    isNames(operations) &&
    operations.length > 0 &&
    (serialOrder === undefined || isNames(serialOrder)) &&
    (delays === "all" || (Number.isSafeInteger(delays) && delays >= 0));
  return isValid
    ? { operations, serialOrder, delays }
    : { problem: "the saved failure is damaged: `case` must have `operations` and `delays`" };
}
