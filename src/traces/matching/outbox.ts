/** Tracks which of the messages that the code sent in one step have been sent by the model steps taken so far. */
import { type Envelope, equal, type Machine, type Step, type Value } from "../../checker/interpreter/index.ts";
import type { Message } from "../../language/ir/index.ts";

/** A message that the code sent. An undefined field matches any value. */
export interface SentMessage {
  readonly message: Message;
  readonly from: string;
  readonly to: string;
  readonly fields: readonly (Value | undefined)[];
  /** False if the model may send the message but need not. */
  readonly isRequired: boolean;
}

export interface OutboxRules {
  readonly machine: Machine;
  readonly messages: readonly SentMessage[];
  /** Whether the model may also send messages that are not in `messages`. */
  readonly allowsOthers: boolean;
  /** Whether the required messages of a FIFO channel must be sent in the order of `messages`. */
  readonly isOrdered: boolean;
  /** Whether the network already held the message before the step, and retains it. */
  readonly isRetained: (envelope: Envelope) => boolean;
  /** The processes among which the model may exchange messages within the step, without the code sending them. */
  readonly internal: readonly string[];
}

export interface Outbox {
  /** For each of the code's messages, whether the model has sent it. */
  readonly done: readonly boolean[];
  /** The internal messages that have been sent but not yet handled. */
  readonly pending: readonly Envelope[];
  /** Describes the changes to the network that `done` and `pending` do not determine. */
  readonly notes: readonly string[];
  /** The number of messages that the model must not send. */
  readonly invented: number;
}

export const emptyOutbox = ({ messages }: OutboxRules): Outbox => ({
  done: messages.map(() => false),
  pending: [],
  notes: [],
  invented: 0,
});

export const isComplete = ({ fields }: SentMessage): boolean => !fields.includes(undefined);

const disciplineOf = ({ machine }: OutboxRules, { network }: Message) => machine.model.networks[network]?.discipline;

const textOf = ({ machine }: OutboxRules, { message, from, to, fields }: Envelope): string =>
  `${message.id} ${from}>${to} ${machine.show(fields)}`;

type Address = Pick<Envelope, "message" | "from" | "to">;

const sharesChannel = (one: Address, other: Address): boolean =>
  one.to === other.to && one.from === other.from && one.message.network === other.message.network;

export const hasSameAddress = (one: Address, other: Address): boolean =>
  one.message.id === other.message.id && sharesChannel(one, other);

const fits = (wanted: SentMessage, envelope: Envelope): boolean =>
  hasSameAddress(wanted, envelope) &&
  wanted.fields.every((field, at) => field === undefined || equal(field, envelope.fields.get(at)!));

/** Whether no other outstanding message must or may precede this one in a FIFO channel. */
export function isNextInChannel(rules: OutboxRules, done: readonly boolean[], index: number): boolean {
  const { messages, isOrdered } = rules;
  const wanted = messages[index]!;
  const mayPrecede = (other: SentMessage, at: number) => (isOrdered ? at < index && other.isRequired : at !== index);
  return (
    disciplineOf(rules, wanted.message) !== "fifo" ||
    !messages.some((other, at) => !done[at] && mayPrecede(other, at) && sharesChannel(other, wanted))
  );
}

/**
 * Returns the outbox after a step. If `isTolerant`, a message with the wrong contents counts as the code's message of
 * the same type and recipient.
 */
export function afterStep(rules: OutboxRules, before: Outbox, { label, sent }: Step, isTolerant: boolean): Outbox {
  if (sent.length === 0 && !label.envelope) return before;
  const { messages, internal } = rules;
  const [done, pending, notes] = [[...before.done], [...before.pending], [...before.notes]];
  let { invented } = before;
  if (label.envelope) {
    const received = textOf(rules, label.envelope);
    const at = pending.findIndex((other) => textOf(rules, other) === received);
    if (at >= 0) pending.splice(at, 1);
    if (at < 0 || disciplineOf(rules, label.envelope.message) === "set") notes.push(`received ${received}`);
  }
  for (const { envelope, dropped } of sent) {
    const discipline = disciplineOf(rules, envelope.message);
    const isOnce = discipline === "set" || discipline === "synchronous";
    const note = () => {
      const channel = discipline === "fifo" ? `${envelope.message.network} ${envelope.from}>${envelope.to} ` : "";
      const position = channel === "" ? "" : notes.filter((other) => other.startsWith(channel)).length;
      const text = `${channel}${position} ${dropped} ${textOf(rules, envelope)}`;
      if (!isOnce || !notes.includes(text)) notes.push(text);
    };
    const fitting = messages.flatMap((wanted, at) => (fits(wanted, envelope) ? [at] : []));
    if (fitting.length === 0 && internal.includes(envelope.from) && internal.includes(envelope.to)) {
      const text = textOf(rules, envelope);
      const isRepeated =
        isOnce && (notes.includes(`received ${text}`) || pending.some((one) => textOf(rules, one) === text));
      if (!dropped && !isRepeated) pending.push(envelope);
      continue;
    }
    if (discipline === "set" && rules.isRetained(envelope)) continue;
    const open = fitting.filter((at) => !done[at] && (!rules.isOrdered || isNextInChannel(rules, done, at)));
    const exact = open.find((at) => isComplete(messages[at]!));
    const similar = () => messages.findIndex((wanted, at) => !done[at] && hasSameAddress(wanted, envelope));
    const index = exact ?? open[0] ?? (isTolerant && fitting.length === 0 ? similar() : -1);
    for (const at of isOnce ? fitting : []) done[at] = true;
    if (index >= 0) done[index] = true;
    else if (isOnce && fitting.some((at) => isComplete(messages[at]!))) continue;
    else if (!rules.allowsOthers) invented++;
    const isPositionOpen = discipline === "fifo" && (!rules.isOrdered || messages.some((one) => !one.isRequired));
    if (exact === undefined || dropped || isPositionOpen) note();
  }
  return { done, pending, notes, invented };
}

/** Returns the distinct held messages of which the steps so far have not received every copy. */
export function unreceived(rules: OutboxRules, { notes }: Outbox, held: readonly Envelope[]): readonly Envelope[] {
  const texts = held.map((envelope) => `received ${textOf(rules, envelope)}`);
  const count = (list: readonly string[], text: string) => list.filter((other) => other === text).length;
  return held.filter(
    (_one, at) => texts.indexOf(texts[at]!) === at && count(notes, texts[at]!) < count(texts, texts[at]!),
  );
}

/**
 * On a network without a capacity, nothing else would keep a node from queueing messages to itself without end. This
 * never affects a log, which has no `internal` processes, and so no pending messages.
 */
const maxPendingCopies = 2;

/** Whether a step has queued more copies of an internal message than the search follows. */
export function queuesTooMany(rules: OutboxRules, before: Outbox, after: Outbox): boolean {
  const copies = ({ pending }: Outbox, text: string) => pending.filter((one) => textOf(rules, one) === text).length;
  return before.pending.some((one) => {
    if (rules.machine.model.networks[one.message.network]!.capacity !== undefined) return false;
    const text = textOf(rules, one);
    return copies(after, text) > Math.max(maxPendingCopies, copies(before, text));
  });
}

/** Returns a string that is equal only for outboxes that leave the network in the same state. */
export function outboxKey(rules: OutboxRules, { done, pending, notes }: Outbox): string {
  let key = "";
  for (const isDone of done) key += isDone ? "1" : "0";
  for (const envelope of pending) key += `|${textOf(rules, envelope)}`;
  return notes.length === 0 ? key : `${key}|${notes.toSorted().join("|")}`;
}
