/** Finds the key types of maps that a log has made so large that each state is slow to build and to quantify over. */
import { cardinality, declaredSizeOf, type Model, placeKey, type Type } from "../../../language/ir/index.ts";
import { limitText, storedTypesOf, typesIn } from "./sized-types.ts";

const maxSmallKeys = 1000;

/** By the place of their declaration. */
const largeKeysOf = (model: Model): ReadonlyMap<string, Type> =>
  new Map(
    storedTypesOf(model)
      .flatMap(typesIn)
      .flatMap((type) => (type.kind === "map" ? type.key : []))
      .filter((key) => key.kind === "int" && declaredSizeOf(key) && cardinality(key) > maxSmallKeys)
      .map((key) => [placeKey(declaredSizeOf(key)!.declaration), key]),
  );

/** Names the ranges that are large keys in `fitted`, but not in `written`. */
export function grownKeyTypes(fitted: Model, written: Model): readonly string[] {
  const asWritten = largeKeysOf(written);
  return [...largeKeysOf(fitted)].flatMap(([place, key]) => (asWritten.has(place) ? [] : limitText(key)));
}

export const largeKeyAdvice = (key: string): string =>
  `the key type ${key} has grown large; if its values are only ids, use a \`symmetric\` type, which is much faster`;

/** Adds that advice to the reason why a model is too large to start. */
export const withLargeKeyAdvice = (limit: string, keys: readonly string[] = []): string =>
  [limit, ...keys.map(largeKeyAdvice)].join("; ");
