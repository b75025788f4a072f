/** Reads the partition of a state. */
import type { Set as ImmutableSet } from "immutable";
import type { Model } from "../../../language/ir/index.ts";
import type { Envelope, State } from "./steps.ts";
import { membersOf } from "./universe.ts";

/** Whether a partition separates the sender of an envelope from its receiver. */
export function crossesPartition({ variables }: Model, state: State, { from, to }: Envelope): boolean {
  const side = variables.find(({ role }) => role === "side");
  if (side?.type.kind !== "set" || side.type.item.kind !== "process") return false;
  const [affected, cutOff] = [membersOf(side.type.item), state.get(side) as ImmutableSet<string>];
  return affected.includes(from) && affected.includes(to) && cutOff.has(from) !== cutOff.has(to);
}
