/** The entries of a map that the code may omit, because it does not know which keys the model's bounds allow. */
import {
  createMachine,
  ImmutableMap,
  type List,
  type MapValue,
  none,
  type Value,
} from "../../../checker/interpreter/index.ts";
import { cardinality, type Model, type Type } from "../../../language/ir/index.ts";
import { variablesOf } from "../../matching/index.ts";

const defaultEntriesCache = new WeakMap<Type, ImmutableMap<Value, Value>>();

/**
 * Returns the default entries of a map. A map from numbers or names to options may omit keys whose value is `None`,
 * because an implementation does not know which keys the model's bounds allow.
 */
export function defaultEntries(type: Extract<Type, { kind: "map" }>): ImmutableMap<Value, Value> {
  const blank =
    defaultEntriesCache.get(type) ??
    ImmutableMap<Value, Value>(type.value.kind === "option" ? keysOf(type.key).map((key) => [key, none]) : []);
  defaultEntriesCache.set(type, blank);
  return blank;
}

function keysOf(type: Type): readonly Value[] {
  // A model with a larger map has no initial state, which its caller reports.
  if (cardinality(type) > 2 ** 20) return [];
  if (type.kind === "int") return Array.from({ length: cardinality(type) }, (_, at) => type.low + at);
  if (type.kind === "process") return type.kinds.flatMap(({ members }) => members);
  return type.kind === "symmetric" ? type.members : [];
}

/**
 * Makes the initial value the default for each key that a map in a variable has in `raised` but not in `original`, or
 * for every key if there is no `original`.
 */
export function allowOmittingAddedKeys(raised: Model, original?: Model): void {
  for (const { name, process, type, initial } of raised.variables) {
    if (initial.mode !== "value" || variablesOf(initial.value).size > 0) continue;
    const before = original?.variables.find((one) => one.name === name && one.process?.name === process?.name)?.type;
    const earlierMaps = before ? mapsIn(before) : [];
    for (const [at, { map, select }] of mapsIn(type).entries()) {
      const keys = earlierMaps[at]?.map.key;
      const isSame = original && (!keys || cardinality(keys) === cardinality(map.key));
      if (map.value.kind === "option" || isSame) continue;
      const machine = createMachine(raised);
      const whole = machine.value(initial.value, machine.stateWith([], []), undefined, undefined, process?.members[0]);
      const added = select(whole)?.entries.filter((_, key) => !keys || !machine.isOfType(keys, key));
      if (added) defaultEntriesCache.set(map, added);
    }
  }
}

interface InnerMap {
  readonly map: Extract<Type, { kind: "map" }>;
  /** Returns one such map from a value of the whole type, if it has any. */
  select(whole: Value | undefined): MapValue | undefined;
}

function mapsIn(type: Type): readonly InnerMap[] {
  const within = <Whole>(part: Type, get: (whole: Whole) => Value | undefined): readonly InnerMap[] =>
    mapsIn(part).map(({ map, select }) => ({ map, select: (whole) => select(whole && get(whole as Whole)) }));
  switch (type.kind) {
    case "map":
      return [
        { map: type, select: (whole) => whole as MapValue | undefined },
        ...within<MapValue>(type.value, ({ entries }) => entries.first()),
      ];
    case "seq":
      return within<List<Value>>(type.item, (items) => items.last());
    case "tuple":
      return type.items.flatMap((item, at) => within<List<Value>>(item, (items) => items.get(at)));
    case "record":
      return type.fields.flatMap((one) => within<ImmutableMap<string, Value>>(one.type, (all) => all.get(one.name)));
    default:
      return [];
  }
}
