/**
 * The representation of states. A state is an array of slots, with one value per variable and member, plus one list of
 * parcels per network. A `StoredState` is immutable. A `Branch` is the mutable copy that one execution of an action
 * works on. Expressions read both through the `View` interface.
 */
import type { List } from "immutable";
import type { Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import { countsDuplicates, type Expr, type Message, type Network, type Variable } from "../../../language/ir/index.ts";
import { equal, type Value } from "../values/values.ts";
import type { Choices } from "./choices.ts";
import type { Parcel, Picked, State, Step, StoredEnvelope } from "./steps.ts";
import type { Universe } from "./universe.ts";

export interface View {
  readonly slots: readonly Value[];
  /** Indexed by network id. `network.ts` defines the order of the parcels. */
  readonly networks: readonly (readonly Parcel[])[];
  /** Returns the parcels of one message type, whose network must be a set. */
  parcelsOf(message: Message): readonly Parcel[];
}

/** Uses binary search, because a set network is sorted by message type and can become large in a long run. */
function parcelsIn({ networks }: View, { id, network }: Message): readonly Parcel[] {
  const parcels = networks[network]!;
  const startOf = (wanted: number) => partitionPoint(parcels, ({ envelope }) => envelope.message.id < wanted);
  return parcels.slice(startOf(id), startOf(id + 1));
}

/** Returns the number of leading parcels that satisfy `isEarly`, by binary search. No later parcel may satisfy it. */
export function partitionPoint(parcels: readonly Parcel[], isEarly: (parcel: Parcel) => boolean): number {
  let low = 0;
  let high = parcels.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isEarly(parcels[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class StoredState implements State, View {
  readonly slots: readonly Value[];
  readonly networks: readonly (readonly Parcel[])[];
  readonly #universe: Universe;

  constructor(universe: Universe, slots: readonly Value[], networks: readonly (readonly Parcel[])[]) {
    this.#universe = universe;
    this.slots = slots;
    this.networks = networks;
  }

  get(variable: Variable, owner?: string): Value {
    return this.slots[this.#universe.slot(variable, owner)]!;
  }

  envelopes(network: number): readonly Parcel[] {
    return this.networks[network] ?? [];
  }

  parcelsOf(message: Message): readonly Parcel[] {
    return parcelsIn(this, message);
  }
}

/** One execution of an action: its copy of the state, and a record of what it chose and sent. */
export class Branch implements View {
  readonly slots: Value[];
  readonly networks: (readonly Parcel[])[];
  readonly choices: Choices;
  readonly picks: Picked[] = [];
  readonly sent: Step["sent"][number][] = [];
  discarded?: Step["discarded"];
  handshake?: Step["label"]["handshake"];
  /** Set when the branch is blocked. */
  blocked?: { readonly reason: string; readonly span: Span };
  /** The network that had no room for a message, if that blocked or cut the branch. */
  full?: Network;
  /** The condition that cut the branch: no fresh value was left, or the `bound` of a handshake's handler is false. */
  exhausted?: Expr;

  constructor(from: Pick<View, "slots" | "networks">, choices: Choices) {
    this.slots = from.slots.slice();
    this.networks = from.networks.slice();
    this.choices = choices;
  }

  parcelsOf(message: Message): readonly Parcel[] {
    return parcelsIn(this, message);
  }
}

/**
 * How statements ended. `next`: continue. `leave`: the procedure or step ends here. `blocked`: the branch is disabled.
 * `cut`: a bound excludes the branch from the search.
 */
export type Flow = "next" | "leave" | "blocked" | "cut";

export function parcel(universe: Universe, message: Message, from: string, to: string, fields: List<Value>): Parcel {
  const text = `${message.id} ${from}>${to} ${universe.order.text(fields)}`;
  return { envelope: { message, from, to, fields }, text, count: 1, duplicates: 0 };
}

/** Lists each copy of the envelopes in a network, as `Machine.stateWith` takes them. Originals precede their duplicates. */
export function storedEnvelopes(state: State, network: number): readonly StoredEnvelope[] {
  // `flatMap` and `Array.from` would take most of the time of converting a state for the engine.
  const copies: StoredEnvelope[] = [];
  for (const { envelope, count, duplicates } of state.envelopes(network))
    for (let left = count; left > 0; left--)
      copies.push(left > duplicates ? envelope : { ...envelope, isDuplicate: true });
  return copies;
}

const ghostSlots = new WeakMap<Universe, ReadonlySet<number>>();

export const ghostSlotsOf = (universe: Universe): ReadonlySet<number> =>
  cached(ghostSlots, universe, () => {
    const ghosts = universe.model.variables.filter(({ storage }) => storage === "ghost");
    return new Set(
      ghosts.flatMap((ghost) => (ghost.process?.members ?? [undefined]).map((owner) => universe.slot(ghost, owner))),
    );
  });

export function haveSameValues(
  { slots, networks }: View,
  other: Pick<View, "slots" | "networks">,
  ignoredSlots?: ReadonlySet<number>,
): boolean {
  const areSame = (parcels: readonly Parcel[], others: readonly Parcel[]): boolean =>
    parcels === others ||
    (parcels.length === others.length &&
      parcels.every(({ text, count }, at) => text === others[at]!.text && count === others[at]!.count));
  return (
    slots.every((value, at) => equal(value, other.slots[at]!) || ignoredSlots?.has(at)) &&
    networks.every((parcels, at) => areSame(parcels, other.networks[at]!))
  );
}

/** Whether a step between these states changes nothing, apart from the marks and the count of duplicates. */
export function isStuttering(universe: Universe, before: StoredState, after: StoredState): boolean {
  const counter = universe.model.variables.find(countsDuplicates);
  const slots = counter ? after.slots.with(universe.slot(counter, undefined), before.get(counter)) : after.slots;
  return haveSameValues(before, { slots, networks: after.networks });
}

/** Returns a string that is equal for two states exactly if they are equal. */
export function keyOf(universe: Universe, view: View): string {
  let key = "";
  for (const value of view.slots) key += `${universe.order.text(value)};`;
  for (const parcels of view.networks) {
    key += "|";
    for (const { text, count, duplicates } of parcels) {
      key += count === 1 ? `${text};` : `${count}*${text};`;
      if (duplicates > 0) key += `${duplicates} marked;`;
    }
  }
  return key;
}
