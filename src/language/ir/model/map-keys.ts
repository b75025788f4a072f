/**
 * Compares the key types of maps. A map has exactly the keys of its type, so map types with different keys have no value
 * in common, and no common supertype.
 */
import { join } from "./relations.ts";
import { cardinality } from "./type-facts.ts";
import { fieldNamed, never, type Type } from "./types.ts";

/** `type`, in which `choose` replaces each key type, given also the one at the same place in `other`. */
function replaceKeys(type: Type, other: Type, choose: (own: Type, other: Type) => Type): Type {
  const inner = (own: Type, theirs: Type = never): Type => replaceKeys(own, theirs, choose);
  if (type === other) return type;
  switch (type.kind) {
    case "map":
      if (other.kind !== "map") return type;
      return { kind: "map", key: choose(type.key, other.key), value: inner(type.value, other.value) };
    case "record": {
      if (other.kind !== "record") return type;
      const fields = type.fields.map((field, at) => ({
        ...field,
        type: inner(field.type, fieldNamed(other.fields, field.name, at)?.type),
      }));
      return { ...type, fields };
    }
    case "tuple":
      if (other.kind !== "tuple") return type;
      return { ...type, items: type.items.map((item, at) => inner(item, other.items[at])) };
    case "option":
    case "set":
    case "seq":
    case "bag":
      return "item" in other ? { ...type, item: inner(type.item, other.item) } : type;
    case "bool":
    case "int":
    case "process":
    case "symmetric":
    case "variant":
    case "never":
      return type;
  }
}

/** `type` with the keys that its maps have in the compatible type `other`. */
export const withKeysOf = (type: Type, other: Type): Type => replaceKeys(type, other, (_own, key) => key);

/** The key types at the same places in two compatible types, except for identical ones. */
export function pairedKeys(a: Type, b: Type): readonly (readonly [Type, Type])[] {
  const pairs: [Type, Type][] = [];
  replaceKeys(a, b, (own, other) => {
    if (own !== other) pairs.push([own, other]);
    return own;
  });
  return pairs;
}

/** Whether the maps in two compatible types have the same keys, at every depth. */
export const haveSameKeys = (a: Type, b: Type): boolean =>
  pairedKeys(a, b).every(([one, other]) => haveSameValues(one, other));

/** Whether two compatible types have the same values, as `Set<Bool>` and `Set<Bool, 2>` do. */
export function haveSameValues(a: Type, b: Type): boolean {
  const count = cardinality(a);
  return count === cardinality(b) && (count === 0 || (haveSameKeys(a, b) && count === cardinality(join(a, b))));
}
