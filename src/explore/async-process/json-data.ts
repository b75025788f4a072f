/** Converts what a service shows, sends and stores to JSON data, in the form in which Lockstep reads a model's values. */
import { isNativeMap, isNativeSet } from "../../base/support/index.ts";

/** Sets become arrays, maps become objects, and `undefined` becomes `null`. */
export function toJsonData(value: unknown): unknown {
  return JSON.parse(
    JSON.stringify(value ?? null, (_key, part: unknown) => {
      if (isNativeSet(part)) return [...part];
      if (isNativeMap(part)) return Object.fromEntries(part);
      return part ?? null;
    }),
  );
}
