/** The parts of a variable's values that can be wrong alone: the whole, and each entry, field or member, at any depth. */
import { type MapOrBag, type recordValue, setValue, type Value } from "../../checker/interpreter/index.ts";
import type { Type } from "../../language/ir/index.ts";

export interface Part {
  of(whole: Value): Value;
  replaced(whole: Value, part: Value): Value;
}

const whole: Part = { of: (value) => value, replaced: (_, value) => value };

/** `values` are all those that the variable takes. */
export function partsOf(type: Type, values: readonly Value[]): readonly Part[] {
  const below = childrenOf(type, values).flatMap(([childType, child]) =>
    (childType ? partsOf(childType, values.map(child.of)) : [whole]).map(
      (part): Part => ({
        of: (value) => part.of(child.of(value)),
        replaced: (value, other) => child.replaced(value, part.replaced(child.of(value), other)),
      }),
    ),
  );
  return [whole, ...below];
}

type RecordValue = ReturnType<typeof recordValue>;
type SetValue = ReturnType<typeof setValue>;
type TupleValue = Extract<Value, { readonly push: unknown }>;

/** Whether a set has a member is a part without a type. */
function childrenOf(type: Type, values: readonly Value[]): readonly (readonly [Type | undefined, Part])[] {
  if (type.kind === "record")
    return type.fields.map(({ name, type }) => [
      type,
      { of: (one) => (one as RecordValue).get(name)!, replaced: (one, part) => (one as RecordValue).set(name, part) },
    ]);
  if (type.kind === "tuple")
    return type.items.map((item, at) => [
      item,
      { of: (one) => (one as TupleValue).get(at)!, replaced: (one, part) => (one as TupleValue).set(at, part) },
    ]);
  if (type.kind === "map") {
    const keys = setValue((values as readonly MapOrBag[]).flatMap(({ entries }) => [...entries.keys()]));
    return [...keys].map((key) => [
      type.value,
      {
        of: (one) => (one as MapOrBag).entries.get(key) ?? (one as MapOrBag).rest!.value,
        replaced: (one, part) => (one as MapOrBag).with(key, part),
      },
    ]);
  }
  if (type.kind !== "set") return [];
  const sets = values as readonly SetValue[];
  // A larger set than any real one may exceed the capacity of its type.
  const maxSize = sets.reduce((most, { size }) => Math.max(most, size), 0);
  const replaced = (set: SetValue, member: Value, isIn: Value): Value =>
    !isIn ? set.remove(member) : set.size < maxSize ? set.add(member) : set;
  return [...setValue(sets.flatMap((set) => [...set]))].map((member) => [
    undefined,
    {
      of: (one) => (one as SetValue).has(member),
      replaced: (one, isIn) => replaced(one as SetValue, member, isIn),
    },
  ]);
}
