/** Relates what an event says about the message that its handler received to the matcher's messages. */

import type { EventLine, MessageView } from "../../../base/log/index.ts";
import type { State } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { isForged } from "../byzantine.ts";
import type { Matcher } from "../matcher.ts";
import { loggedNameOf, type Mapping } from "../model/mapping.ts";

/** `message` is the model's name, and `from` the log's. An omitted sender or field may have any value. */
export interface ReceivedMessage extends Pick<MessageView, "message" | "fields"> {
  readonly from?: string;
}

type Receipt = { readonly event: EventLine };

/** Returns the message once for each process that may have sent it. */
export function viewsOf(model: Model, mapping: Mapping, received: ReceivedMessage, to: string): readonly MessageView[] {
  const { message, from, fields } = received;
  const members = model.messages.find(({ name }) => name === message)!.from.kinds.flatMap((kind) => kind.members);
  const senders = from === undefined ? members.map((member) => loggedNameOf(mapping.nodes, member)) : [from];
  return senders.map((from) => ({ message: loggedNameOf(mapping.messages, message), from, to, fields }));
}

/** Whether an event names a message that is not in flight and cannot be forged. */
export function lacksMessage(
  { machine, views }: Matcher,
  { event }: Receipt,
  state: State,
  mayForge: boolean,
): boolean {
  const pattern = event.msg?.received && views.patternIfValid(event.msg.received);
  if (!pattern) return false;
  const isInFlight = state.envelopes(pattern.message.network).some(({ envelope }) => pattern.fits(envelope));
  return !isInFlight && !(mayForge && isForged(machine.model, state, pattern));
}

const maxShown = 4;

/** Says that the message of an event is not in flight, and which messages of its type are, closest first. */
export function missingMessageText({ views }: Matcher, items: readonly Receipt[], state: State): string {
  const sought = items.map(({ event }) => event.msg!.received!);
  const patterns = sought.map((view) => views.pattern(view));
  const { message, text } = patterns[0]!;
  const isFixed = (end: "from" | "to") => sought.every((view) => view[end] === sought[0]![end]);
  const [content] = text().split(` from ${sought[0]!.from} to `);
  const ends = (["from", "to"] as const).filter(isFixed).map((end) => ` ${end} ${patterns[0]![end]}`);
  const others = state
    .envelopes(message.network)
    .filter(({ envelope }) => envelope.message === message)
    .map(({ envelope }) => ({ envelope, distance: Math.min(...patterns.map((one) => one.distance(envelope))) }))
    .sort((one, other) => one.distance - other.distance)
    .map(({ envelope }) => views.show(envelope));
  const shown = others.length > maxShown ? [...others.slice(0, maxShown), `${others.length - maxShown} more`] : others;
  const rest = others.length === 0 ? "" : `. In flight: ${shown.join("; ")}`;
  return `No ${content}${ends.join("")} is in flight${rest}.`;
}
