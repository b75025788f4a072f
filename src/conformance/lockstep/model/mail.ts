/** Messages in flight, as the model has them and as the code must have left them: compared by their texts. */
import {
  type Envelope,
  ImmutableSet,
  List,
  type Machine,
  type State,
  type Step,
  type Value,
} from "../../../checker/interpreter/index.ts";
import type { Expr, Message } from "../../../language/ir/index.ts";

const nobody = ImmutableSet<Value>();

export class Mail {
  /** Whether nothing that was sent is ever gone. */
  readonly keepsAll: boolean;
  private readonly machine: Machine;
  private readonly texts = new WeakMap<State, readonly string[]>();
  private readonly envelopeTexts = new WeakMap<Envelope, string>();
  /** By liars and receivers. */
  private readonly lies = new Map<string, readonly Envelope[]>();

  constructor(machine: Machine) {
    this.machine = machine;
    const { networks, actions } = machine.model;
    this.keepsAll = networks.every(({ discipline }) => discipline === "set") && !actions.some(({ befalls }) => befalls);
  }

  /** Messages to these processes that may arrive now, each once: also those that a byzantine process may have made up. */
  deliverable(state: State, receivers: readonly string[]): readonly Envelope[] {
    return [...this.sentTo(state, receivers), ...this.forged(state, receivers)].filter(
      (envelope) => !this.isOfRound(envelope) && this.isConnected(state, envelope),
    );
  }

  /** What is first in a queue, and all that is elsewhere. */
  sentTo(state: State, receivers: readonly string[]): readonly Envelope[] {
    return this.machine.model.networks.flatMap(({ id, discipline }) => {
      const mine = state.envelopes(id).filter(({ envelope }) => receivers.includes(envelope.to));
      if (discipline !== "fifo") return mine.map(({ envelope }) => envelope);
      const channels = mine.map(({ envelope: { from, to } }) => `${from}>${to}`);
      const first = (_one: unknown, at: number) => channels.indexOf(channels[at]!) === at;
      return mine.filter(first).map(({ envelope }) => envelope);
    });
  }

  /** Whether it arrives with the next round, and not by itself. */
  isOfRound = ({ message }: Envelope): boolean =>
    this.machine.model.networks[message.network]?.discipline === "synchronous";

  /** Whether the network has the message still after it was received. */
  keeps = ({ message }: Envelope): boolean => this.machine.model.networks[message.network]?.discipline === "set";

  /** Whether a set has it already: sending it again changes nothing. */
  isKept = (state: State, envelope: Envelope): boolean =>
    this.keeps(envelope) && this.inFlight(state).includes(this.textOf(envelope));

  /** Whether others can't arrive before it is received. */
  isAhead = ({ message }: Envelope): boolean => this.machine.model.networks[message.network]?.discipline === "fifo";

  /** Whether the network is the same after it was received: it was never there when a byzantine process has made it up. */
  isUnmoved = (state: State, envelope: Envelope): boolean =>
    this.keeps(envelope) || this.byzantine(state).has(envelope.from);

  /** What must be in flight when `taken` have been received and these have been sent. */
  after(before: State, taken: readonly Envelope[], sent: readonly Envelope[]): readonly string[] {
    const texts = [...this.inFlight(before)];
    const byzantine = this.byzantine(before);
    for (const envelope of taken) {
      const at = this.isUnmoved(before, envelope) ? -1 : texts.indexOf(this.textOf(envelope));
      if (at >= 0) texts.splice(at, 1);
    }
    for (const envelope of sent) {
      const text = this.textOf(envelope);
      // Nothing that a byzantine process does depends on what it is sent.
      if (byzantine.has(envelope.to)) continue;
      const isOnce = this.keeps(envelope) || this.isOfRound(envelope);
      if (!isOnce || !texts.includes(text)) texts.push(text);
    }
    return this.arranged(texts);
  }

  /**
   * The same when the model has come there by these steps: without what its network had no room for, and with what the node has
   * told itself and answered at once, which the code need not send, where a network keeps it.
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
    // What was in flight before stays, also where the model drops its like and the code has failed before sending that.
    const droppable = byCode.map(this.textOf);
    for (const { envelope, dropped } of sent) {
      const text = this.textOf(envelope);
      // Of equal messages in a queue, the last one is the one that did not fit.
      if (dropped) {
        if (removeLast(droppable, text)) removeLast(texts, text);
      } else if (isInner(envelope) && this.keeps(envelope) && !texts.includes(text) && received.includes(text))
        texts.push(text);
    }
    return this.arranged(texts);
  }

  find(state: State, text: string): Envelope | undefined {
    return this.machine.model.networks
      .flatMap(({ id }) => state.envelopes(id))
      .find(({ envelope }) => this.textOf(envelope) === text)?.envelope;
  }

  textOf = (envelope: Envelope): string => {
    const known = this.envelopeTexts.get(envelope);
    if (known !== undefined) return known;
    const { message, from, to, fields } = envelope;
    const queue = this.machine.model.networks[message.network]?.discipline === "fifo" ? `#${message.network} ` : "";
    const content = message.fields.length === 0 ? "" : `${this.machine.show(fields)}`;
    const text = `${queue}${from}→${to} ${message.name}${content}`;
    this.envelopeTexts.set(envelope, text);
    return text;
  };

  /** Every message in flight, as often as it is; a queue in its order. */
  inFlight(state: State): readonly string[] {
    let texts = this.texts.get(state);
    if (!texts) {
      const all: string[] = [];
      for (const { id } of this.machine.model.networks)
        for (const { envelope, count } of state.envelopes(id))
          for (let copy = 0; copy < count; copy++) all.push(this.textOf(envelope));
      texts = this.arranged(all);
      this.texts.set(state, texts);
    }
    return texts;
  }

  /** Who is. */
  byzantine(state: State): ImmutableSet<Value> {
    const { byzantine } = this.machine.model;
    return byzantine ? (state.get(byzantine.variable) as ImmutableSet<Value>) : nobody;
  }

  /** All that byzantine processes may send them. */
  forged(state: State, receivers: readonly string[]): readonly Envelope[] {
    const { byzantine } = this.machine.model;
    const liars = this.byzantine(state);
    if (!byzantine || liars.size === 0) return [];
    const among = (names: readonly string[], { kinds }: Message["to"]) =>
      names.filter((name) => kinds.some(({ members }) => members.includes(name)));
    const key = `${liars.join()} ${receivers.join()}`;
    const lies =
      this.lies.get(key) ??
      byzantine.forges.flatMap((message) => {
        const contents = this.contentsOf(message, state);
        return among([...liars] as readonly string[], message.from).flatMap((from) =>
          among(receivers, message.to).flatMap((to) =>
            contents.map((fields) => ({ message, from, to, fields: List(fields) })),
          ),
        );
      });
    this.lies.set(key, lies);
    return lies;
  }

  /** Of each message that they may ever receive, one from each sender. */
  examples(state: State, receivers: readonly string[]): readonly Envelope[] {
    const members = ({ kinds }: Message["to"]) => kinds.flatMap((kind) => kind.members);
    return this.machine.model.messages.flatMap((message) => {
      const fields = message.fields.flatMap(
        (field) => this.contentsOf({ ...message, fields: [field] }, state)[0] ?? [],
      );
      const to = receivers.filter((name) => members(message.to).includes(name));
      if (fields.length < message.fields.length) return [];
      return to.flatMap((name) =>
        members(message.from).map((from) => ({ message, from, to: name, fields: List(fields) })),
      );
    });
  }

  /** Everything that fits into the message's fields. */
  private contentsOf({ fields, span }: Message, state: State): readonly (readonly Value[])[] {
    return fields.reduce<readonly (readonly Value[])[]>(
      (rows, { type }) => {
        const domain: Expr = { kind: "domain", of: type, type: { kind: "set", item: type }, span };
        return rows.flatMap((row) => (this.machine.items(domain, state) ?? []).map((item) => [...row, item]));
      },
      [[]],
    );
  }

  /** No partition stands between the two: the conditions of a handler say so, whatever its guard asks. */
  private isConnected(state: State, { message, from, to }: Envelope): boolean {
    const { actions, variables } = this.machine.model;
    if (!variables.some(({ role }) => role === "side")) return true;
    const handler = actions.find(
      ({ receives, process }) => receives?.message === message && process?.members.includes(to),
    );
    if (!handler?.receives) return true;
    const sender = new Map([[handler.receives.sender.id, from]]);
    return handler.conditions.every(({ condition }) => this.machine.value(condition, state, undefined, sender, to));
  }

  private arranged(texts: readonly string[]): readonly string[] {
    if (!texts.some((text) => text.startsWith("#"))) return texts.toSorted();
    const place = (text: string) => (text.startsWith("#") ? (/^#\d+ \S+/.exec(text)?.[0] ?? text) : text);
    return [...texts].sort((a, b) => (place(a) < place(b) ? -1 : place(a) > place(b) ? 1 : 0));
  }
}

/** What one side has that the other lacks. */
export function onlyIn(these: readonly string[], those: readonly string[]): string {
  const left = [...those];
  const only = these.filter((text) => {
    const at = left.indexOf(text);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
  return only.length === 0 ? "no others" : only.map((text) => text.replace(/^#\d+ /, "")).join(", ");
}

/** Whether there was one. */
function removeLast(texts: string[], text: string): boolean {
  const at = texts.lastIndexOf(text);
  if (at >= 0) texts.splice(at, 1);
  return at >= 0;
}
