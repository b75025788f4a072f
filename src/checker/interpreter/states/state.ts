/**
 * States. A state is a row of values, one for every variable (and member), and one list of parcels for every network. A
 * `StoredState` never changes; a `Branch` is the copy that one run of an action's statements works on. Both can be looked
 * at as a `View`, which is all that expressions know of a state.
 */
import type { List } from "immutable";
import type { Span } from "../../../base/source/index.ts";
import type { Message, Variable } from "../../../language/ir/index.ts";
import type { Value } from "../values/values.ts";
import type { Choices } from "./choices.ts";
import type { Envelope, Named, State, Step } from "./steps.ts";
import type { Universe } from "./universe.ts";

/** Equal envelopes in flight, with how many there are. `text` is equal for equal envelopes only. */
export interface Parcel {
  readonly envelope: Envelope;
  readonly text: string;
  readonly count: number;
}

export interface View {
  readonly slots: readonly Value[];
  /** By the network's number; ordered as `network.ts` says. */
  readonly networks: readonly (readonly Parcel[])[];
  /** Those of one message, whose network is a set. */
  parcelsOf(message: Message): readonly Parcel[];
}

/** A set is sorted by message first, and after a long run it is large. */
function parcelsIn({ networks }: View, { id, network }: Message): readonly Parcel[] {
  const parcels = networks[network]!;
  const startOf = (wanted: number) => partitionPoint(parcels, ({ envelope }) => envelope.message.id < wanted);
  return parcels.slice(startOf(id), startOf(id + 1));
}

/** By binary search: how many parcels at the start are like this, where no later one is. */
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

/** One run of an action: its copy of the state, and what happened on the way. */
export class Branch implements View {
  readonly slots: Value[];
  readonly networks: (readonly Parcel[])[];
  readonly choices: Choices;
  readonly picks: Named[] = [];
  readonly sent: Step["sent"][number][] = [];
  handshake?: Step["label"]["handshake"];
  /** Why it is blocked, once it is. */
  blocked?: { readonly reason: string; readonly span: Span };

  constructor(from: Pick<View, "slots" | "networks">, choices: Choices) {
    this.slots = from.slots.slice();
    this.networks = from.networks.slice();
    this.choices = choices;
  }

  parcelsOf(message: Message): readonly Parcel[] {
    return parcelsIn(this, message);
  }
}

/** next: go on; leave: the procedure or step ends here; blocked: this branch does not exist; cut: nor is it looked at. */
export type Flow = "next" | "leave" | "blocked" | "cut";

export function parcel(universe: Universe, message: Message, from: string, to: string, fields: List<Value>): Parcel {
  const text = `${message.id} ${from}>${to} ${universe.order.text(fields)}`;
  return { envelope: { message, from, to, fields }, text, count: 1 };
}

/** A text that is equal for equal states and different for different ones. */
export function keyOf(universe: Universe, view: View): string {
  let key = "";
  for (const value of view.slots) key += `${universe.order.text(value)};`;
  for (const parcels of view.networks) {
    key += "|";
    for (const { text, count } of parcels) key += count === 1 ? `${text};` : `${count}*${text};`;
  }
  return key;
}
