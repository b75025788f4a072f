/**
 * A column that holds the in-flight messages to one node, or to one process that the model plays. The network is split
 * by recipient because a recipient has far fewer distinct inboxes than the network has states.
 */

import { Interner, PairMemo } from "../../../base/row-search/index.ts";
import { cached } from "../../../base/support/index.ts";
import type { Envelope, Machine, Parcel } from "../../../checker/interpreter/index.ts";
import type { Network } from "../../../language/ir/index.ts";
import type { Content } from "../code/sender.ts";
import type { ReadSet } from "../memo/read-set.ts";
import type { Trigger } from "../product/successors.ts";
import type { Column } from "./column.ts";

/** One distinct message, with the payload that the code adds to it. A marked duplicate differs from its original. */
export interface Message {
  /** Identifies the message within its column. */
  readonly id: number;
  readonly envelope: Envelope;
  /** The delivery of the message. */
  readonly trigger: Trigger;
  /** A single copy, as the interpreter stores it. */
  readonly parcel: Parcel;
  readonly content: Content | undefined;
  readonly discipline: Network["discipline"];
  /**
   * The interpreter lists messages by ascending rank. Messages of equal rank have the same sender and recipient, and
   * are ordered by their fields or, in a queue, as they were sent.
   */
  readonly rank: number;
}

export interface Inbox {
  /** The messages in the interpreter's order, with one element for each copy. */
  readonly messages: readonly Message[];
  /** The distinct messages that are not behind another one in a queue. */
  readonly deliverable: readonly Message[];
  /** The number of messages that take room in each network. */
  readonly counts: readonly number[];
}

interface Edit {
  readonly removed: readonly Message[];
  readonly added: readonly Message[];
}

export class InboxColumn implements Column {
  /** The names of the recipients. */
  readonly recipients: readonly string[];
  readonly values: readonly Inbox[];
  readonly edited = new PairMemo((edit, value) => this.#apply(this.#edits.values[edit]!, value));
  readonly #machine: Machine;
  readonly #processes: readonly string[];
  readonly #messages = new Interner<Message>();
  readonly #byEnvelope = new Map<Envelope, Message>();
  readonly #values = new Interner<Inbox>();
  readonly #edits = new Interner<Edit>();

  constructor(recipients: readonly string[], machine: Machine) {
    this.recipients = recipients;
    this.values = this.#values.values;
    this.#machine = machine;
    this.#processes = machine.model.processes.flatMap(({ members }) => members);
  }

  /** Returns one copy of the parcel's message. */
  messageOf(parcel: Parcel, content: Content | undefined, isDuplicate: boolean): Message {
    const known = isDuplicate ? undefined : this.#byEnvelope.get(parcel.envelope);
    if (known && known.content === content) return known;
    return this.#messages.intern(`${isDuplicate} ${parcel.text}\n${content?.key}`, (id) => {
      const { envelope } = parcel;
      const { discipline } = this.#machine.model.networks[envelope.message.network]!;
      const message = {
        id,
        envelope,
        trigger: { kind: "message", envelope } as const,
        parcel: { ...parcel, count: 1, duplicates: Number(isDuplicate) },
        content,
        discipline,
        rank: this.rankOf(envelope),
      };
      if (!isDuplicate) this.#byEnvelope.set(envelope, message);
      return message;
    });
  }

  /** See `Message.rank`. */
  rankOf({ message, from, to }: Envelope): number {
    const { networks, messages } = this.#machine.model;
    const names = this.#processes;
    const type =
      message.network * messages.length + (networks[message.network]!.discipline === "fifo" ? 0 : message.id);
    return (type * names.length + names.indexOf(from)) * names.length + names.indexOf(to);
  }

  /** Returns the value for messages in the interpreter's order. `likely` is a value that is tried first. */
  encode(messages: readonly Message[], likely?: number): number {
    if (likely !== undefined && isSameList(messages, this.values[likely]!.messages)) return likely;
    return this.#values.idOf(keyOf(messages), () => {
      const deliverable = messages.filter((message, at) =>
        message.discipline === "fifo"
          ? messages[at - 1]?.rank !== message.rank
          : messages[at - 1]?.parcel.text !== message.parcel.text,
      );
      const counts = this.#machine.model.networks.map(
        ({ id }) =>
          messages.filter(({ envelope, parcel }) => envelope.message.network === id && !parcel.duplicates).length,
      );
      return { messages, counts, deliverable: deliverable.length === messages.length ? messages : deliverable };
    });
  }

  projection(reads: ReadSet): ((value: number) => string) | undefined {
    if (!reads.hasMessages) return undefined;
    // Messages of equal rank share the capacity of a channel.
    const textOf = ({ id, rank, envelope, parcel }: Message) =>
      reads.hasMessage(envelope) ? `${id},` : reads.hasRoomOf(envelope) && !parcel.duplicates ? `#${rank},` : "";
    const texts = new Map<Message, string>();
    return (value) => this.values[value]!.messages.map((one) => cached(texts, one, () => textOf(one))).join("");
  }

  editOf(before: number, after: number): number {
    const [from, to] = [this.values[before]!.messages, this.values[after]!.messages];
    const [removed, added]: [Message[], Message[]] = [[], []];
    for (const rank of new Set([...from, ...to].map((message) => message.rank))) {
      const [old, now] = [from, to].map((all) => all.filter((message) => message.rank === rank)) as [
        Message[],
        Message[],
      ];
      if (isSameList(old, now)) continue;
      const isQueue = (old[0] ?? now[0])!.discipline === "fifo";
      const edit = isQueue ? queueEdit(old, now) : difference(old, now);
      removed.push(...edit[0]!);
      added.push(...edit[1]!);
    }
    return this.#edits.idOf(`${keyOf(removed)} ${keyOf(added)}`, () => ({ removed, added }));
  }

  #apply({ removed, added }: Edit, value: number): number {
    const messages = without(this.values[value]!.messages, removed);
    for (const message of added) {
      let at = messages.length;
      while (at > 0 && this.#compare(messages[at - 1]!, message) > 0) at--;
      messages.splice(at, 0, message);
    }
    return this.encode(messages);
  }

  #compare(one: Message, other: Message): number {
    if (one.rank !== other.rank || one.discipline === "fifo") return one.rank - other.rank;
    return (
      this.#machine.compare(one.envelope.fields, other.envelope.fields) ||
      one.parcel.duplicates - other.parcel.duplicates
    );
  }
}

function keyOf(messages: readonly Message[]): string {
  return messages.map(({ id }) => id).join();
}

const isSameList = (one: readonly Message[], other: readonly Message[]): boolean =>
  one.length === other.length && one.every((message, at) => message === other[at]);

/** A step that does not read a queue can only remove its head or append to it. Any other step may replace all of it. */
function queueEdit(old: readonly Message[], now: readonly Message[]): readonly (readonly Message[])[] {
  if (isSameList(old, now.slice(0, old.length))) return [[], now.slice(old.length)];
  return isSameList(old.slice(1), now) ? [[old[0]!], []] : [old, now];
}

/** Returns what only the first bag has, and what only the second has. */
const difference = (one: readonly Message[], other: readonly Message[]) => [without(one, other), without(other, one)];

/** Removes the first occurrence of each of `removed`. */
function without(messages: readonly Message[], removed: readonly Message[]): Message[] {
  const left = [...messages];
  for (const message of removed) {
    const at = left.indexOf(message);
    if (at >= 0) left.splice(at, 1);
  }
  return left;
}
