/** The entries of a map that the code may omit, because it does not know which keys the model's bounds allow. */
import { createMachine, ImmutableMap, type MapValue, none, type Value } from "../../../checker/interpreter/index.ts";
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
  if (type.kind === "int") return Array.from({ length: cardinality(type) }, (_, at) => type.low + at);
  if (type.kind === "process") return type.kinds.flatMap(({ members }) => members);
  return type.kind === "symmetric" ? type.members : [];
}

/** Makes the initial value the default for each key that a map variable has in `raised` but not in `original`. */
export function allowOmittingAddedKeys(raised: Model, original: Model): void {
  for (const { name, process, type, initial } of raised.variables) {
    if (
      type.kind !== "map" ||
      type.value.kind === "option" ||
      initial.mode !== "value" ||
      variablesOf(initial.value).size > 0
    )
      continue;
    const before = original.variables.find((one) => one.name === name && one.process?.name === process?.name)?.type;
    if (before?.kind !== "map" || cardinality(before.key) === cardinality(type.key)) continue;
    const machine = createMachine(raised);
    const value = machine.value(initial.value, machine.stateWith([], []), undefined, undefined, process?.members[0]) as
      | MapValue
      | undefined;
    if (value)
      defaultEntriesCache.set(
        type,
        value.entries.filter((_, key) => !machine.isOfType(before.key, key)),
      );
  }
}
