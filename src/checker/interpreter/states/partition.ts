/** Reads the partition of a state. */
import { type Set as ImmutableSet, List } from "immutable";
import type { Model, Variable } from "../../../language/ir/index.ts";
import type { Value } from "../values/values.ts";
import type { Envelope, State } from "./steps.ts";
import { membersOf } from "./universe.ts";

/** The failed links in the value of the variable of a partial partition, each once. Undefined for a two-sided one. */
export function failedLinks({ type }: Variable, value: Value): readonly (readonly string[])[] | undefined {
  if (type.kind !== "set" || type.item.kind !== "tuple" || type.item.items[0]?.kind !== "process") return undefined;
  const members = membersOf(type.item.items[0]);
  const pairs = value as ImmutableSet<Value>;
  return members.flatMap((one, at) =>
    members.slice(at + 1).flatMap((other) => (pairs.has(List([one, other])) ? [[one, other]] : [])),
  );
}

/** Whether a partition separates the sender of an envelope from its receiver. */
export function crossesPartition({ variables }: Model, state: State, { from, to }: Envelope): boolean {
  const side = variables.find(({ role }) => role === "side");
  if (side?.type.kind !== "set") return false;
  const cutOff = state.get(side) as ImmutableSet<Value>;
  if (side.type.item.kind !== "process") return cutOff.has(List([from, to]));
  const affected = membersOf(side.type.item);
  return affected.includes(from) && affected.includes(to) && cutOff.has(from) !== cutOff.has(to);
}
