/** Reference semantics of networks: sending, delivery, loss and duplication. */
import { overheard } from "./attacker.ts";
import { bagOf, combined, type Env, type Envelope, includes, type State, subsetsOf, type Value } from "./state.ts";
import { valuesOf } from "./types.ts";
import type { Message, Network, World } from "./world.ts";

const textOf = (envelope: Envelope): string => JSON.stringify(envelope);

const channelOf = ({ from, to }: Envelope): string => `${from} ${to}`;

const changed = ({ at, networks }: State, number: number, envelopes: readonly Envelope[]): State => ({
  at,
  networks: networks.map((other, position) => (position === number ? envelopes : other)),
});

/** Puts in-flight messages in canonical order. Only the order within a FIFO channel is preserved. */
export function arranged(
  { discipline }: Pick<Network, "discipline">,
  envelopes: readonly Envelope[],
): readonly Envelope[] {
  if (discipline !== "fifo") return bagOf(envelopes as unknown as readonly Value[]) as unknown as readonly Envelope[];
  const channels = [...new Set(envelopes.map(channelOf))].sort();
  return channels.flatMap((channel) => envelopes.filter((envelope) => channelOf(envelope) === channel));
}

/** The remaining capacity for messages like this one. */
function freeCapacity(network: Network, inFlight: readonly Envelope[], envelope: Envelope): number {
  if (network.capacity === undefined) return Number.POSITIVE_INFINITY;
  const isAlike = (other: Envelope) =>
    channelOf(other) === channelOf(envelope) && (network.discipline === "fifo" || other.message === envelope.message);
  return network.capacity - (network.each ? inFlight.filter(isAlike) : inFlight).length;
}

export const isHandshake = ({ networks }: World, { network }: Message): boolean => networks[network]!.capacity === 0;

/** The pending handshake message of a step in progress. */
export const offered = ({ networks }: World, state: State): Envelope | undefined =>
  state.networks.filter((_envelopes, at) => networks[at]!.capacity === 0).flat()[0];

/** Sends the message to each receiver. There are several outcomes if only some copies fit and the rest are dropped. */
export function send(
  world: World,
  env: Env,
  message: Message,
  to: readonly string[],
  fields: Envelope["fields"],
): readonly Env[] {
  const network = world.networks[message.network]!;
  const byzantine = env.state.at["!byzantine"] ?? [];
  const envelopes = to
    .filter((member) => !includes(byzantine, member))
    .map((member): Envelope => ({ message: message.name, from: env.self!, to: member, fields }));
  const inFlight = env.state.networks[message.network]!;
  const isNew = (envelope: Envelope) =>
    network.discipline !== "set" || !inFlight.some((other) => textOf(other) === textOf(envelope));
  const arriving = envelopes.filter(isNew);
  const heard = to.length > 0 ? overheard(world, env.state, message, fields) : env.state;
  const sending = (kept: readonly Envelope[]): Env => ({
    ...env,
    state: changed(heard, message.network, arranged(network, [...inFlight, ...kept])),
  });
  if (network.capacity === 0)
    return [arriving.length > 0 && offered(world, env.state) ? { ...env, flow: "failed" } : sending(arriving)];
  if (network.discipline === "synchronous") {
    // A channel holds one message of each type per round. Repeating it has no effect, and sending a different one is an
    // error.
    const others = (envelope: Envelope) =>
      inFlight.filter((other) => other.message === message.name && channelOf(other) === channelOf(envelope));
    const isOther = (envelope: Envelope) => others(envelope).some((other) => textOf(other) !== textOf(envelope));
    if (arriving.some(isOther)) return [{ ...env, flow: "failed" }];
    return [sending(arriving.filter((envelope) => others(envelope).length === 0))];
  }
  const isRefilled = world.faults.some(
    ({ kind, total, messages }) =>
      kind === "duplication" && total === undefined && messages.some((one) => one.network === message.network),
  );
  // Under unlimited duplication, a step may leave the network as far beyond its capacity as it found it.
  const room = (envelope: Envelope) =>
    freeCapacity(network, inFlight, envelope) -
    (isRefilled ? Math.min(0, freeCapacity(network, env.before.networks[message.network]!, envelope)) : 0);
  const fits = network.each
    ? arriving.filter((envelope) => room(envelope) > 0)
    : arriving.slice(0, Math.max(0, arriving[0] ? room(arriving[0]) : 0));
  if (fits.length === arriving.length) return [sending(arriving)];
  env.notes.wasFull = true;
  switch (network.overflow) {
    case "error":
      return [{ ...env, flow: "failed" }];
    case "bound":
      return [{ ...env, flow: "cut" }];
    case "block":
      return [];
    case "drop":
      if (network.each) return [sending(fits)];
      return subsetsOf(arriving)
        .filter(({ length }) => length === fits.length)
        .map(sending);
  }
}

/** The deliverable messages. In a FIFO network, only the first of each channel is deliverable. */
export const heads = ({ discipline }: Network, inFlight: readonly Envelope[]): readonly Envelope[] =>
  distinct(
    discipline === "fifo"
      ? inFlight.filter(
          (envelope, at) => inFlight.findIndex((other) => channelOf(other) === channelOf(envelope)) === at,
        )
      : inFlight,
  );

const distinct = (envelopes: readonly Envelope[]): readonly Envelope[] => [
  ...new Map(envelopes.map((envelope) => [textOf(envelope), envelope])).values(),
];

/** The positions at which loss or duplication gives distinct results: the first of each run of equal messages. */
export const distinctPositions = (inFlight: readonly Envelope[]): readonly number[] =>
  [...inFlight.keys()].filter((at) => at === 0 || textOf(inFlight[at - 1]!) !== textOf(inFlight[at]!));

export function without(state: State, number: number, position: number): State {
  return changed(state, number, state.networks[number]!.toSpliced(position, 1));
}

/** Removes a delivered message, except from a `set` network. */
export function received({ networks }: World, state: State, number: number, envelope: Envelope): State {
  if (networks[number]!.discipline === "set") return state;
  const position = state.networks[number]!.findIndex((other) => textOf(other) === textOf(envelope));
  return without(state, number, position);
}

/** Inserts a copy next to the message. Returns undefined if the capacity plus the fault's allowance is used up. */
export function duplicated(
  network: Network,
  state: State,
  number: number,
  position: number,
  allowance: number,
): State | undefined {
  const inFlight = state.networks[number]!;
  const envelope = inFlight[position]!;
  if (network.discipline === "set" || network.discipline === "synchronous") return state;
  if (freeCapacity(network, inFlight, envelope) + allowance <= 0) return undefined;
  return changed(state, number, inFlight.toSpliced(position, 0, envelope));
}

export const emptied = (state: State, number: number): State => changed(state, number, []);

/** All possible field values of a message. */
export function contentsOf({ fields }: Message): readonly Envelope["fields"][] {
  const names = Object.keys(fields);
  return combined(names.map((name) => valuesOf(fields[name]!))).map((row) =>
    Object.fromEntries(names.map((name, at) => [name, row[at]!])),
  );
}
