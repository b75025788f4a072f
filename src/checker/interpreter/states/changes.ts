/**
 * Records the changes that steps made, so that they can be applied to other states. If everything that the steps depend
 * on is the same there, the result is the same as executing them, but much cheaper, and it shares the value objects.
 * The caller is responsible for knowing what the steps depend on.
 */
import { assert } from "../../../base/support/index.ts";
import { equal, type Value } from "../values/values.ts";
import { insert, lose, networkOf, takeOut } from "./network.ts";
import { type Branch, parcel, StoredState } from "./state.ts";
import type { Parcel, Step } from "./steps.ts";
import type { Universe } from "./universe.ts";

export interface Changes {
  readonly slots: readonly (readonly [slot: number, value: Value])[];
  /** Messages taken and sent, in order. */
  readonly parcels: readonly (readonly [what: "taken" | "lost" | "sent", parcel: Parcel])[];
}

export function changesOf(universe: Universe, before: StoredState, steps: readonly Step[]): Changes {
  const after = steps.at(-1)?.target ?? before;
  assert(after instanceof StoredState, "the state must come from the interpreter");
  const parcels: Changes["parcels"][number][] = [];
  for (const { label, sent } of steps) {
    const { action, envelope, forged } = label;
    const isTaken = envelope && !forged && networkOf(universe.model, envelope.message).discipline !== "set";
    assert(
      !envelope || action.kind === "handler" || action.kind === "loss",
      `${action.name} is not a step of a process`,
    );
    if (isTaken) {
      const taken = parcelOf(universe, envelope);
      // Losing a message that these steps have sent undoes the send. An equal message may be ahead of it in its queue.
      const at =
        action.kind === "loss"
          ? parcels.findLastIndex(([what, { text }]) => what === "sent" && text === taken.text)
          : -1;
      if (at >= 0) parcels.splice(at, 1);
      else parcels.push([action.kind === "loss" ? "lost" : "taken", taken]);
    }
    for (const one of sent) if (!one.dropped) parcels.push(["sent", parcelOf(universe, one.envelope)]);
  }
  const slots = after.slots.flatMap((value, slot) => (value === before.slots[slot] ? [] : [[slot, value] as const]));
  return { slots, parcels };
}

/** Returns `state` itself if nothing changes, so that what is cached for it stays valid. */
export function applyChanges(universe: Universe, state: StoredState, { slots, parcels }: Changes): StoredState {
  const now = state.slots.slice();
  for (const [slot, value] of slots) now[slot] = value;
  const into: Pick<Branch, "networks"> = { networks: state.networks.slice() };
  for (const [what, item] of parcels) {
    const network = networkOf(universe.model, item.envelope.message);
    if (what === "sent") insert(universe, network, into, item, network.span);
    else {
      const position = into.networks[network.id]!.findIndex(({ text }) => text === item.text);
      assert(position >= 0, "a message must be in flight to be taken");
      (what === "lost" ? lose : takeOut)(network, into, position);
    }
  }
  const isSame =
    into.networks.every((list, id) => list === state.networks[id]) &&
    slots.every(([slot, value]) => equal(value, state.slots[slot]!));
  return isSame ? state : new StoredState(universe, now, into.networks);
}

const parcelOf = (universe: Universe, { message, from, to, fields }: Step["sent"][number]["envelope"]): Parcel =>
  parcel(universe, message, from, to, fields);
