/** The entries of a map that the code may omit, because it does not know which keys the model's bounds allow. */
import { cached } from "../../../base/support/index.ts";
import {
  createMachine,
  ImmutableMap,
  type List,
  type Machine,
  type MapValue,
  mapValue,
  maxEnumeratedValues,
  none,
  type Value,
} from "../../../checker/interpreter/index.ts";
import {
  cardinality,
  declaredSizeOf,
  type Model,
  recordSize,
  showType,
  type Type,
} from "../../../language/ir/index.ts";
import { variablesOf } from "../../matching/index.ts";
import { storedTypesOf, typesIn } from "../sizes/sized-types.ts";

type MapType = Extract<Type, { kind: "map" }>;

const defaults = new WeakMap<Type, MapValue>();

/**
 * Returns the default entries of a map. A map from numbers or names to options may omit keys whose value is `None`,
 * because an implementation does not know which keys the model's bounds allow.
 */
export const defaultEntries = (type: MapType): MapValue =>
  cached(defaults, type, () => {
    if (type.value.kind !== "option") return mapValue(ImmutableMap());
    if (cardinality(type.key) > maxEnumeratedValues) return mapValue(ImmutableMap(), { keys: type.key, value: none });
    return mapValue(ImmutableMap(keysOf(type.key).map((key): [Value, Value] => [key, none])));
  });

function keysOf(type: Type): readonly Value[] {
  if (type.kind === "int") return Array.from({ length: cardinality(type) }, (_, at) => type.low + at);
  if (type.kind === "process") return type.kinds.flatMap(({ members }) => members);
  return type.kind === "symmetric" ? type.members : [];
}

/**
 * Makes the initial value the default for each key that a map in a variable has in `raised` but not in `original`, or
 * for every key if there is no `original`. A map without such a value, as in a message, takes the defaults of a variable
 * of the same type. Call it before `raised` is used, because it gives each variable a type of its own.
 */
export function allowOmittingAddedKeys(raised: Model, original?: Model): void {
  let machine: Machine | undefined;
  const byType = new Map<string, MapValue>();
  for (const variable of raised.variables) {
    const { name, process, initial } = variable;
    if (initial.mode !== "value" || variablesOf(initial.value).size > 0) continue;
    const before = original?.variables.find((one) => one.name === name && one.process?.name === process?.name)?.type;
    const earlierMaps = before ? mapsIn(before) : [];
    const type = withOwnMaps(variable.type);
    for (const [at, { map, select }] of mapsIn(type).entries()) {
      const keys = earlierMaps[at]?.map.key;
      const isSame = original && (!keys || cardinality(keys) === cardinality(map.key));
      if (map.value.kind === "option" || isSame) continue;
      machine ??= createMachine({ ...raised, allowsLargeMaps: true });
      const first = select(
        machine.value(initial.value, machine.stateWith([], []), undefined, undefined, process?.members[0]),
      );
      if (!first) continue;
      const added = mapValue(
        first.entries.filter((_, key) => !keys || !machine!.isOfType(keys, key)),
        first.rest,
      );
      Object.assign(variable, { type });
      defaults.set(map, added);
      byType.set(showType(map), added);
    }
  }
  const parameters = raised.actions.flatMap((action) => action.parameters.map(({ local }) => local.type));
  for (const type of byType.size > 0 ? [...storedTypesOf(raised), ...parameters].flatMap(typesIn) : []) {
    const added = type.kind === "map" && !defaults.has(type) && byType.get(showType(type));
    if (added) defaults.set(type, added);
  }
}

/** An equal type in which each map is a new object. Two variables of one named type may start with different values. */
function withOwnMaps(type: Type): Type {
  if (type.kind === "map") return { ...type, value: withOwnMaps(type.value) };
  if (type.kind === "tuple") return { ...type, items: type.items.map(withOwnMaps) };
  if (type.kind === "record")
    return { ...type, fields: type.fields.map((one) => ({ ...one, type: withOwnMaps(one.type) })) };
  if (type.kind !== "seq") return type;
  const [copy, declared] = [{ ...type, item: withOwnMaps(type.item) }, declaredSizeOf(type)];
  if (declared) recordSize(copy, declared);
  return copy;
}

interface InnerMap {
  readonly map: MapType;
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
        ...within<MapValue>(type.value, ({ entries, rest }) => rest?.value ?? entries.first()),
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
