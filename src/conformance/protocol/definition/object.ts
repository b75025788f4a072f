/** Derives client operations from a protocol's `object`, with random arguments of the declared types. */

import type { Json } from "../../../base/log/index.ts";
import { distinct } from "../../../base/support/index.ts";
import { cardinality, type Field, type Type } from "../../../language/ir/index.ts";
import type { Specification } from "../../../traces/histories/index.ts";
import { hasRole } from "../../../traces/histories/objects/index.ts";
import { type ArgumentSource, type ClientObject, objectKindOf } from "../runtime/index.ts";
import type { Protocol } from "./protocol.ts";

/** `specification` is not needed for the built-in objects, which clients know by name. */
export function clientObjectOf({ object: wanted }: Protocol, specification?: Specification): ClientObject | undefined {
  const kind = objectKindOf(wanted);
  if (kind || !specification) return kind;
  const { object, open } = specification.first;
  const indexes = object.fields.flatMap(({ type }) =>
    type.kind === "map" ? [type.key] : type.kind === "set" ? [type.item] : [],
  );
  return object.operations.map(({ name, parameters }) => ({
    name,
    // The history records the caller, so it needs no argument.
    parameters: parameters
      .filter((parameter) => !hasRole("Client", parameter))
      .map(({ name, type }) => ({
        // The field `kind` holds the operation's name. A history passes `value` to the parameter that has no field of
        // its own.
        name: name === "kind" ? "value" : name,
        draw: (source) => randomValue(type, { open, indexes, source }),
      })),
  }));
}

interface RandomValueContext {
  /** Types that are declared without a definition. */
  readonly open: ReadonlySet<Type>;
  /** The types that the object uses as keys. They get few distinct values, so that clients contend. */
  readonly indexes: readonly Type[];
  readonly source: ArgumentSource;
}

/** For ranges larger than this, small numbers are drawn instead. */
const maxIntegers = 1000;

/** Draws a random value of `type`, encoded as in a log. */
function randomValue(type: Type, context: RandomValueContext): Json {
  const { random, fresh, answered } = context.source;
  const below = (count: number) => Math.floor(random() * count);
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)]!;
  const inner = (type: Type) => randomValue(type, context);
  const record = (fields: readonly Field[]) => Object.fromEntries(fields.map(({ name, type }) => [name, inner(type)]));
  const again = random() < 0.5 ? answered : undefined;
  switch (type.kind) {
    case "bool":
      return random() < 0.5;
    case "int": {
      const count = cardinality(type);
      const wanted = again ?? (count <= maxIntegers ? type.low + below(count) : 1 + below(3));
      return Math.max(type.low, Math.min(type.high, wanted));
    }
    case "symmetric":
      if (!context.open.has(type)) return pick(type.members);
      return context.indexes.includes(type) ? pick(["x", "y"]) : (again ?? fresh());
    case "process":
      return pick(type.kinds.flatMap(({ members }) => members));
    case "option":
      return random() < 0.2 ? null : inner(type.item);
    case "variant": {
      const { name, fields } = pick(type.cases);
      return fields.length === 0 ? name : { kind: name, ...record(fields) };
    }
    case "record":
      return record(type.fields);
    case "tuple":
      return type.items.map(inner);
    case "seq":
    case "bag":
    case "set": {
      const items = Array.from({ length: Math.min(1 + below(3), type.max ?? Infinity) }, () => inner(type.item));
      return type.kind === "set" ? distinct(items, JSON.stringify) : items;
    }
    case "map": {
      // A map needs every key. With this many draws, a missing one is very unlikely.
      const length = 30 * Math.min(maxIntegers, cardinality(type.key));
      const keys = Array.from({ length }, () => randomValue(type.key, { ...context, indexes: [...context.open] }));
      return distinct(keys, JSON.stringify).map((key) => [key, inner(type.value)]);
    }
    case "never":
      return null;
  }
}
