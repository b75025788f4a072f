/**
 * Computes the in-flight messages of a model state and those that must be in flight after an implementation step. They
 * are compared by their texts.
 */
import { cached } from "../../../base/support/index.ts";
import { messageText, valueFormatter } from "../../../checker/counterexample/index.ts";
import {
  type Envelope,
  ImmutableSet,
  List,
  type Machine,
  type State,
  type Step,
  type Value,
} from "../../../checker/interpreter/index.ts";
import {
  type Attacker,
  type Expr,
  type Field,
  type Message,
  marksDuplicates,
  mentions,
  type Type,
} from "../../../language/ir/index.ts";
import { inputValues } from "./input-domains.ts";

const noProcesses = ImmutableSet<Value>();

/** A message that the attacker forged. It is delivered independently of any equal message in the network. */
interface InjectedEnvelope extends Envelope {
  readonly isInjected: true;
}

export const isInjected = (envelope: Envelope): boolean => "isInjected" in envelope;

export class InFlightMessages {
  /** Whether every network retains all messages forever. */
  readonly retainsAll: boolean;
  readonly #machine: Machine;
  readonly #texts = new WeakMap<State, readonly string[]>();
  readonly #envelopeTexts = new WeakMap<Envelope, string>();
  /** Caches forged messages by Byzantine set and recipients. */
  readonly #forgeries = new Map<string, readonly Envelope[]>();
  /** Interns the attacker's messages by their text. */
  readonly #injected = new Map<string, InjectedEnvelope>();

  constructor(machine: Machine) {
    this.#machine = machine;
    const { networks, actions } = machine.model;
    this.retainsAll =
      networks.every(({ discipline }) => discipline === "set") &&
      !actions.some(({ affectedMessages }) => affectedMessages);
  }

  /** Returns the distinct messages that may be delivered to these processes now, including forged ones. */
  deliverable(state: State, receivers: readonly string[]): readonly Envelope[] {
    return [...this.sentTo(state, receivers), ...this.forged(state, receivers)].filter(
      (envelope) => !this.isSynchronous(envelope) && this.isConnected(state, envelope),
    );
  }

  /**
   * Returns the messages addressed to these processes. On a FIFO network, only the head of each channel is included.
   */
  sentTo(state: State, receivers: readonly string[]): readonly Envelope[] {
    return this.#machine.model.networks.flatMap(({ id, discipline }) => {
      const mine = state.envelopes(id).filter(({ envelope }) => receivers.includes(envelope.to));
      if (discipline !== "fifo") return mine.map(({ envelope }) => envelope);
      const channels = mine.map(({ envelope: { from, to } }) => `${from}>${to}`);
      const first = (_one: unknown, at: number) => channels.indexOf(channels[at]!) === at;
      return mine.filter(first).map(({ envelope }) => envelope);
    });
  }

  /** Whether the message is delivered with the next synchronous round rather than individually. */
  isSynchronous = ({ message }: Envelope): boolean =>
    this.#machine.model.networks[message.network]?.discipline === "synchronous";

  /** Whether the network retains the message after delivery. */
  retains = ({ message }: Envelope): boolean => this.#machine.model.networks[message.network]?.discipline === "set";

  /** Whether a `set` network already contains the message, so that sending it again has no effect. */
  isAlreadyRetained = (state: State, envelope: Envelope): boolean =>
    this.retains(envelope) && this.inFlight(state).includes(this.textOf(envelope));

  /** Whether the message blocks later ones on its channel until it is received. */
  blocksChannel = ({ message }: Envelope): boolean =>
    this.#machine.model.networks[message.network]?.discipline === "fifo";

  /** Whether receiving the message leaves the network unchanged, because it is retained or was forged. */
  leavesNetworkUnchanged = (state: State, envelope: Envelope): boolean =>
    this.retains(envelope) || this.isForged(state, envelope);

  isForged = (state: State, envelope: Envelope): boolean =>
    isInjected(envelope) || this.byzantine(state).has(envelope.from);

  /** Returns the messages that must be in flight after receiving `taken` and sending `sent`. */
  after(before: State, taken: readonly Envelope[], sent: readonly Envelope[]): readonly string[] {
    const texts = [...this.inFlight(before)];
    const byzantine = this.byzantine(before);
    for (const envelope of taken) {
      const at = this.leavesNetworkUnchanged(before, envelope) ? -1 : texts.indexOf(this.textOf(envelope));
      if (at >= 0) texts.splice(at, 1);
    }
    for (const envelope of sent) {
      const text = this.textOf(envelope);
      // A Byzantine process ignores what it is sent.
      if (byzantine.has(envelope.to)) continue;
      const isOnce = this.retains(envelope) || this.isSynchronous(envelope);
      if (!isOnce || !texts.includes(text)) texts.push(text);
    }
    return this.#arranged(texts);
  }

  /**
   * Adjusts the expected messages for the model steps taken. It removes messages that the model's network dropped for
   * lack of capacity, and adds retained messages that the node sent to itself and handled at once, which the code need
   * not send.
   */
  settled(
    { messages: expected, sent: byCode }: { readonly messages: readonly string[]; readonly sent: readonly Envelope[] },
    steps: readonly Step[],
    isInner: (envelope: Envelope) => boolean,
  ) {
    const sent = steps.flatMap((step) => step.sent);
    if (!sent.some(({ dropped, envelope }) => dropped || isInner(envelope))) return expected;
    const received = steps.flatMap(({ label }) => (label.envelope ? [this.textOf(label.envelope)] : []));
    const texts = [...expected];
    // Only messages that the code sent can be dropped. An equal message that was already in flight stays, even if the
    // code crashed before sending its own.
    const droppable = byCode.map(this.textOf);
    for (const { envelope, dropped } of sent) {
      const text = this.textOf(envelope);
      // Among equal messages in a queue, the last is the one that did not fit.
      if (dropped) {
        if (removeLast(droppable, text)) removeLast(texts, text);
      } else if (isInner(envelope) && this.retains(envelope) && !texts.includes(text) && received.includes(text))
        texts.push(text);
    }
    return this.#arranged(texts);
  }

  find(state: State, text: string): Envelope | undefined {
    return this.#machine.model.networks
      .flatMap(({ id }) => state.envelopes(id))
      .find(({ envelope }) => this.textOf(envelope) === text)?.envelope;
  }

  /** Formats a message for a report. `textOf` omits the names of fields, to keep the keys of states short. */
  format = (envelope: Envelope): string =>
    `${envelope.from}→${envelope.to} ${messageText(envelope, valueFormatter(this.#machine))}`;

  /** Formats the message with this text, which a step sends or which is in flight around it. */
  describe(text: string, step: { readonly before: State; readonly sent: readonly Envelope[] }, after: State): string {
    const envelope =
      step.sent.find((one) => this.textOf(one) === text) ?? this.find(after, text) ?? this.find(step.before, text);
    return envelope ? this.format(envelope) : text;
  }

  textOf = (envelope: Envelope): string => {
    const known = this.#envelopeTexts.get(envelope);
    if (known !== undefined) return known;
    const { message, from, to, fields } = envelope;
    const queue = this.#machine.model.networks[message.network]?.discipline === "fifo" ? `#${message.network} ` : "";
    const content = message.fields.length === 0 ? "" : `${this.#machine.show(fields)}`;
    const text = `${queue}${from}→${to} ${message.name}${content}`;
    this.#envelopeTexts.set(envelope, text);
    return text;
  };

  /** Returns the texts of all in-flight messages, with duplicates. Queues keep their order. */
  inFlight(state: State): readonly string[] {
    let texts = this.#texts.get(state);
    if (!texts) {
      const all: string[] = [];
      for (const { id } of this.#machine.model.networks)
        for (const { envelope, count } of state.envelopes(id))
          for (let copy = 0; copy < count; copy++) all.push(this.textOf(envelope));
      texts = this.#arranged(all);
      this.#texts.set(state, texts);
    }
    return texts;
  }

  /** Returns a text that tells apart states with equal messages, of which different ones are duplicates. */
  marksOf(state: State): string {
    let text = "";
    for (const network of this.#machine.model.networks)
      if (marksDuplicates(network)) for (const { duplicates } of state.envelopes(network.id)) text += `${duplicates},`;
    return text;
  }

  /** Returns the Byzantine processes. */
  byzantine(state: State): ImmutableSet<Value> {
    const { byzantine } = this.#machine.model;
    return byzantine ? (state.get(byzantine.variable) as ImmutableSet<Value>) : noProcesses;
  }

  /** Returns every message that Byzantine processes or the attacker may send to these recipients. */
  forged(state: State, receivers: readonly string[]): readonly Envelope[] {
    const { byzantine, attacker } = this.#machine.model;
    if (attacker) return this.#injectable(attacker, state, receivers);
    const byzantineSet = this.byzantine(state);
    if (!byzantine || byzantineSet.size === 0) return [];
    const among = (names: readonly string[], { kinds }: Message["to"]) =>
      names.filter((name) => kinds.some(({ members }) => members.includes(name)));
    const key = `${byzantineSet.join()} ${receivers.join()}`;
    const forgeries =
      this.#forgeries.get(key) ??
      byzantine.forges.flatMap((message) => {
        const contents = this.#contentsOf(message, state);
        return among([...byzantineSet] as readonly string[], message.from).flatMap((from) =>
          among(receivers, message.to).flatMap((to) =>
            contents.map((fields) => ({ message, from, to, fields: List(fields) })),
          ),
        );
      });
    this.#forgeries.set(key, forgeries);
    return forgeries;
  }

  #injectable({ forgeries, knowledge }: Attacker, state: State, receivers: readonly string[]): readonly Envelope[] {
    const machine = this.#machine;
    const key = [receivers.join(), ...knowledge.map((variable) => machine.show(state.get(variable)))].join(" ");
    const members = ({ kinds }: Message["to"]) => kinds.flatMap((kind) => kind.members);
    const ofMessage = (message: Message): readonly Envelope[] => {
      const forgery = forgeries.get(message.id);
      const recipients = members(message.to).filter((name) => receivers.includes(name));
      if (!forgery || recipients.length === 0) return [];
      // Whether a field is derivable does not depend on the other fields.
      const rows = forgery.derivable.reduce<readonly (readonly Value[])[]>(
        (some, domain) => {
          const items = this.#fieldValues(message, domain, state);
          return some.flatMap((row) => items.map((item) => [...row, item]));
        },
        [[]],
      );
      return members(message.from).flatMap((from) =>
        recipients.flatMap((to) =>
          rows.map((row) => {
            const envelope: InjectedEnvelope = { message, from, to, fields: List(row), isInjected: true };
            return cached(this.#injected, this.textOf(envelope), () => envelope);
          }),
        ),
      );
    };
    return cached(this.#forgeries, key, () => machine.model.messages.flatMap(ofMessage));
  }

  /** Returns one example per sender of each message type that these processes can receive. */
  examples(state: State, receivers: readonly string[]): readonly Envelope[] {
    const members = ({ kinds }: Message["to"]) => kinds.flatMap((kind) => kind.members);
    return this.#machine.model.messages.flatMap((message) => {
      const fields = message.fields.flatMap(
        (field) => this.#contentsOf({ ...message, fields: [{ ...field, type: narrowed(field.type) }] }, state)[0] ?? [],
      );
      const to = receivers.filter((name) => members(message.to).includes(name));
      if (fields.length < message.fields.length) return [];
      return to.flatMap((name) =>
        members(message.from).map((from) => ({ message, from, to: name, fields: List(fields) })),
      );
    });
  }

  #fieldValues({ name }: Message, domain: Expr, state: State): readonly Value[] {
    return inputValues(domain, { machine: this.#machine, state }, `forged ${name}`, "use smaller types for its fields");
  }

  /** Enumerates all combinations of values for the message's fields. */
  #contentsOf(message: Message, state: State): readonly (readonly Value[])[] {
    const { fields, span } = message;
    return fields.reduce<readonly (readonly Value[])[]>(
      (rows, { type }) => {
        const domain: Expr = { kind: "domain", of: type, type: { kind: "set", item: type }, span };
        return rows.flatMap((row) => this.#fieldValues(message, domain, state).map((item) => [...row, item]));
      },
      [[]],
    );
  }

  /**
   * Whether no partition separates sender and recipient. This is read from the handler's conditions, ignoring its
   * guard.
   */
  isConnected(state: State, { message, from, to }: Envelope): boolean {
    const { actions, variables } = this.#machine.model;
    if (!variables.some(({ role }) => role === "side")) return true;
    const handler = actions.find(
      ({ receives, process }) => receives?.message === message && process?.members.includes(to),
    );
    if (!handler?.receives) return true;
    const sender = new Map([[handler.receives.sender.id, from]]);
    const content = new Set([handler.receives.content.id]);
    return handler.conditions.every(
      ({ condition }) => mentions(condition, content) || this.#machine.value(condition, state, undefined, sender, to),
    );
  }

  #arranged(texts: readonly string[]): readonly string[] {
    if (!texts.some((text) => text.startsWith("#"))) return texts.toSorted();
    const sortKey = (text: string) => (text.startsWith("#") ? (/^#\d+ \S+/.exec(text)?.[0] ?? text) : text);
    return [...texts].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : sortKey(a) > sortKey(b) ? 1 : 0));
  }
}

/** Formats the messages that are in `these` but not in `those`. */
export function onlyIn(these: readonly string[], those: readonly string[], describe: (text: string) => string): string {
  const left = [...those];
  const only = these.filter((text) => {
    const at = left.indexOf(text);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
  return only.length === 0 ? "no others" : only.map(describe).join(", ");
}

/** Removes the last occurrence of a text. Returns whether there was one. */
function removeLast(texts: string[], text: string): boolean {
  const at = texts.lastIndexOf(text);
  if (at >= 0) texts.splice(at, 1);
  return at >= 0;
}

/** Returns a type with the same first value and few others, so that finding that value does not enumerate them all. */
function narrowed(type: Type): Type {
  const narrowedFields = (fields: readonly Field[]) => fields.map((one) => ({ ...one, type: narrowed(one.type) }));
  switch (type.kind) {
    case "bool":
    case "symmetric":
    case "process":
    case "never":
      return type;
    case "int":
      return { ...type, high: Math.min(type.low, type.high) };
    case "variant":
      return { ...type, cases: type.cases.slice(0, 1).map((one) => ({ ...one, fields: narrowedFields(one.fields) })) };
    case "record":
      return { ...type, fields: narrowedFields(type.fields) };
    case "tuple":
      return { ...type, items: type.items.map(narrowed) };
    case "map":
      return { ...type, value: narrowed(type.value) };
    case "option":
    case "set":
    case "seq":
    case "bag":
      return { ...type, item: { kind: "never" } };
  }
}
