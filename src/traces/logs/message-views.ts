/**
 * Relates logged messages to model messages: which envelopes a logged message can match, how to format both, and which
 * in-flight messages are closest to one that is missing.
 */

import type { MessageView } from "../../base/log/index.ts";
import { type Envelope, equal, List, type Machine, type State, type Value } from "../../checker/interpreter/index.ts";
import type { Message } from "../../language/ir/index.ts";
import { showJson } from "../input/index.ts";
import type { Mapping } from "./model/mapping.ts";
import { ConversionError } from "./model-value.ts";
import type { ValueReader } from "./values.ts";

/** A pattern built from a logged message. Omitted fields match any value. */
export interface LoggedMessage {
  readonly message: Message;
  readonly from: string;
  readonly to: string;
  readonly fields: readonly (Value | undefined)[];
  fits(envelope: Envelope): boolean;
  /** The number of logged parts (sender, receiver, fields) in which the envelope differs. */
  distance(envelope: Envelope): number;
  text(): string;
}

/** Returns the only envelope that fits a pattern, if all fields are logged. */
export const onlyEnvelopeOf = ({ message, from, to, fields }: LoggedMessage): Envelope | undefined =>
  fields.includes(undefined) ? undefined : { message, from, to, fields: List(fields as readonly Value[]) };

export class MessageViews {
  readonly #machine: Machine;
  readonly #mapping: Mapping;
  readonly #values: ValueReader;
  readonly #messages: ReadonlyMap<string, Message>;
  /** An event's received message is needed several times in a row. */
  #last: { readonly view: MessageView; readonly pattern: LoggedMessage } | undefined;

  constructor(machine: Machine, mapping: Mapping, values: ValueReader) {
    this.#machine = machine;
    this.#mapping = mapping;
    this.#values = values;
    this.#messages = new Map(machine.model.messages.map((message) => [message.name, message]));
  }

  #messageOf({ message }: MessageView): Message | undefined {
    return this.#messages.get(this.#mapping.messages?.[message] ?? message);
  }

  #member(node: string): string {
    return this.#mapping.nodes?.[node] ?? node;
  }

  /** Whether every field of the message is logged. */
  isComplete(view: MessageView): boolean {
    return this.#messageOf(view)?.fields.every(({ name }) => view.fields[name] !== undefined) ?? false;
  }

  pattern(view: MessageView): LoggedMessage {
    if (this.#last?.view !== view) this.#last = { view, pattern: this.#convert(view) };
    return this.#last.pattern;
  }

  /** Drops the cached pattern, whose fields depend on which member each logged id stands for. */
  forgetPattern(): void {
    this.#last = undefined;
  }

  #convert(view: MessageView): LoggedMessage {
    const message = this.#messageOf(view);
    if (!message) throw new ConversionError(`\`${view.message}\` is not a message in the model`);
    const unknownField = Object.keys(view.fields).find((logged) => !message.fields.some(({ name }) => name === logged));
    if (unknownField !== undefined) throw new ConversionError(`\`${unknownField}\` is not a field of ${message.name}`);
    const fields = message.fields.map(({ name, type }) => {
      const logged = view.fields[name];
      return logged === undefined ? undefined : this.#values.read(type, logged);
    });
    const [from, to] = [this.#member(view.from), this.#member(view.to)];
    const differs = (envelope: Envelope) => (field: (typeof fields)[number], at: number) =>
      field !== undefined && !equal(field, envelope.fields.get(at)!);
    return {
      message,
      from,
      to,
      fields,
      fits: (envelope) =>
        envelope.message === message && envelope.from === from && envelope.to === to && !fields.some(differs(envelope)),
      distance: (envelope) =>
        Number(envelope.from !== from) + Number(envelope.to !== to) + fields.filter(differs(envelope)).length,
      text: () => this.#showView(view),
    };
  }

  /** Like `pattern`, but returns undefined if the logged message does not fit the model. */
  patternIfValid(view: MessageView): LoggedMessage | undefined {
    try {
      return this.pattern(view);
    } catch (problem) {
      if (problem instanceof ConversionError) return undefined;
      throw problem;
    }
  }

  /** Returns the in-flight messages of the same type, addressed to `to`, that differ least from the pattern. */
  nearest(pattern: LoggedMessage, to: string, state: State): readonly Envelope[] {
    const { message } = pattern;
    const candidates = state
      .envelopes(message.network)
      .map(({ envelope }) => envelope)
      .filter((envelope) => envelope.message === message && envelope.to === to);
    const least = Math.min(...candidates.map(pattern.distance));
    return candidates.filter((envelope) => pattern.distance(envelope) === least);
  }

  /**
   * Converts a logged message to an envelope. Returns undefined unless the model has the message and every field is
   * logged and valid.
   */
  envelope(view: MessageView): Envelope | undefined {
    const message = this.#messageOf(view);
    if (!message || !this.isComplete(view)) return undefined;
    try {
      const fields = message.fields.map(({ name, type }) => this.#values.read(type, view.fields[name] ?? null));
      return { message, from: this.#member(view.from), to: this.#member(view.to), fields: List(fields) };
    } catch (problem) {
      if (problem instanceof ConversionError) return undefined;
      throw problem;
    }
  }

  show({ message, from, to, fields }: Envelope): string {
    const shown = message.fields.map(({ name }, at) => `${name}: ${this.#machine.show(fields.get(at)!)}`).join(", ");
    return `${message.name}${shown === "" ? "" : ` {${shown}}`} from ${from} to ${to}`;
  }

  #showView(view: MessageView): string {
    const known = this.#messageOf(view);
    const shown = Object.entries(view.fields).map(([name, value]) => {
      const type = known?.fields.find((field) => field.name === name)?.type;
      return `${name}: ${type ? this.#machine.show(this.#values.read(type, value)) : showJson(value)}`;
    });
    return `${view.message}${shown.length === 0 ? "" : ` {${shown.join(", ")}}`} from ${view.from} to ${view.to}`;
  }
}
