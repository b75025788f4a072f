/** Reference semantics of networks: sending, delivery, loss and duplication. */
import { overheard } from "./attacker.ts";
import { bagOf, combined, type Env, type Envelope, includes, type State, subsetsOf, type Value } from "./state.ts";
import { valuesOf } from "./types.ts";
import type { Fault, Message, Network, World } from "./world.ts";

export const unmarked = ({ isCopy: _, ...envelope }: Envelope): Envelope => envelope;

const textOf = (envelope: Envelope): string => JSON.stringify(unmarked(envelope));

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

export const hasConnections = ({ discipline, capacity }: Network): boolean =>
  capacity !== 0 && (discipline === "fifo" || discipline === "unordered");

/** The number of messages that use the capacity which this one needs. */
function load(network: Network, inFlight: readonly Envelope[], envelope: Envelope): number {
  const isAlike = (other: Envelope) =>
    channelOf(other) === channelOf(envelope) && (network.discipline === "fifo" || other.message === envelope.message);
  return inFlight.filter((other) => !other.isCopy && (!network.each || isAlike(other))).length;
}

/** The networks that carry a message which the fault can duplicate. */
const duplicatedBy = ({ networks }: World, fault: Fault | undefined): readonly Network[] =>
  networks.filter((one, at) => hasConnections(one) && fault?.messages.some(({ network }) => network === at));

/** The number of messages that a network takes. Without an `overflow` clause, duplicates raise it. */
function roomIn(world: World, network: Network): number {
  const { capacity = Number.POSITIVE_INFINITY, overflow } = network;
  const fault = world.faults.find(({ kind }) => kind === "duplication");
  const duplicated = duplicatedBy(world, fault);
  if (overflow !== "error" || !hasConnections(network) || duplicated.length === 0) return capacity;
  const { total } = fault!;
  if (total === undefined) return capacity * (2 + 2 * duplicated.length);
  return capacity * (1 + total) + (duplicated.includes(network) ? total : 0);
}

/** Whether unlimited duplication has to count its first two duplicates, which it makes however full the networks are. */
export const countsFirstDuplicates = (world: World, { kind, total }: Fault): boolean =>
  kind === "duplication" &&
  total === undefined &&
  world.networks.some((one) => roomIn(world, one) > (one.capacity ?? Number.POSITIVE_INFINITY));

export const isBeyondCapacity = ({ networks }: World, state: State): boolean =>
  networks.some(
    (one, at) =>
      hasConnections(one) &&
      state.networks[at]!.some(
        (envelope, _, all) => load(one, all, envelope) > (one.capacity ?? Number.POSITIVE_INFINITY),
      ),
  );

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
  const room = (envelope: Envelope) => roomIn(world, network) - load(network, inFlight, envelope);
  const fits = network.each
    ? arriving.filter((envelope) => room(envelope) > 0)
    : arriving.slice(0, Math.max(0, arriving[0] ? room(arriving[0]) : 0));
  if (fits.length === arriving.length) return [sending(arriving)];
  env.notes.wasFull = true;
  switch (network.overflow) {
    case "error":
      return [{ ...env, flow: "failed" }];
    case "bound":
      if (!env.notes.ignoresBounds) return [{ ...env, flow: "cut" }];
      if (network.discipline === "set") env.notes.hasOverfilledSet = true;
      return [sending(arriving)];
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
  ...new Map(envelopes.map((envelope) => [textOf(envelope), unmarked(envelope)])).values(),
];

/** The positions of the messages that equal the one at `position`. In a queue, they must be adjacent to it. */
function equalsOf({ discipline }: Network, inFlight: readonly Envelope[], position: number): readonly number[] {
  const isEqual = (envelope: Envelope) => textOf(envelope) === textOf(inFlight[position]!);
  return [...inFlight.keys()].filter((at) =>
    discipline === "fifo"
      ? inFlight.slice(Math.min(at, position), Math.max(at, position) + 1).every(isEqual)
      : isEqual(inFlight[at]!),
  );
}

/** The positions at which loss or duplication gives distinct results: the first of each group of equal messages. */
export const distinctPositions = (network: Network, inFlight: readonly Envelope[]): readonly number[] =>
  [...inFlight.keys()].filter((at) => equalsOf(network, inFlight, at)[0] === at);

/** Loses a message. Of equal ones, that is the last original. */
export function lost(network: Network, state: State, number: number, position: number): State {
  const inFlight = state.networks[number]!;
  return without(
    state,
    number,
    equalsOf(network, inFlight, position).findLast((at) => !inFlight[at]!.isCopy) ?? position,
  );
}

function without(state: State, number: number, position: number): State {
  return changed(state, number, state.networks[number]!.toSpliced(position, 1));
}

/** Removes a delivered message, except from a `set` network. */
export function received({ networks }: World, state: State, number: number, envelope: Envelope): State {
  if (networks[number]!.discipline === "set") return state;
  // A bag is sorted by length, so an original comes before its duplicates.
  const position = state.networks[number]!.findIndex((other) => textOf(other) === textOf(envelope));
  return without(state, number, position);
}

/** Inserts a copy behind the equal messages. Returns undefined if no more can wait. */
export function duplicated(
  network: Network,
  state: State,
  number: number,
  position: number,
  total: number | undefined,
): State | undefined {
  const inFlight = state.networks[number]!;
  if (!hasConnections(network)) return state;
  if (total === undefined && inFlight.filter(({ isCopy }) => isCopy).length === 2) return undefined;
  const isMarked = network.capacity !== undefined && (total === undefined || network.overflow !== "error");
  const copy: Envelope = { ...inFlight[position]!, ...(isMarked && { isCopy: true }) };
  const behind = equalsOf(network, inFlight, position).at(-1)! + 1;
  return changed(state, number, arranged(network, inFlight.toSpliced(behind, 0, copy)));
}

export const emptied = (state: State, number: number): State => changed(state, number, []);

/** All possible field values of a message. */
export function contentsOf({ fields }: Message): readonly Envelope["fields"][] {
  const names = Object.keys(fields);
  return combined(names.map((name) => valuesOf(fields[name]!))).map((row) =>
    Object.fromEntries(names.map((name, at) => [name, row[at]!])),
  );
}
