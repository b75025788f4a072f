/**
 * Converts the messages that an implementation sends to model envelopes, with a sender and one envelope per recipient.
 */

import type { Envelope } from "../../../checker/interpreter/index.ts";
import type { Message, Model } from "../../../language/ir/index.ts";
import { ConversionError } from "../../../traces/logs/index.ts";
import { canonicalText, ImplementationError, projectFields, type StepPart } from "../../protocol/runtime/index.ts";
import type { Actor } from "../model/adversary.ts";
import type { Values } from "./values.ts";

/** The implementation's fields of a message, where they may differ from those that the model sees. */
export interface Content {
  readonly type: string;
  readonly from: string;
  readonly fields: object;
  readonly text: string;
  /** A key that is equal for equivalent contents. */
  readonly key: string;
  /** Whether the model sees the fields through the definition's `messages`. */
  readonly isProjected: boolean;
  /** If the copies of the message were sent in several forms: all of them. `fields` is the first, and `key` covers all. */
  readonly forms?: readonly Content[];
}

export type SentEnvelope = Envelope & { readonly content?: Content };

export class Sender {
  readonly #node: Actor;
  readonly #model: Model;
  readonly #values: Values;

  constructor(node: Actor, model: Model, values: Values) {
    this.#node = node;
    this.#model = model;
    this.#values = values;
  }

  /** Returns one envelope per recipient, or none if the message goes to a client outside the model. */
  envelopesOf({ type, to, ...given }: (StepPart & { readonly kind: "send" })["message"]): readonly SentEnvelope[] {
    const receivers = (Array.isArray(to) ? to : [to]).filter((name) =>
      this.#model.processes.some(({ members }) => members.includes(name as string)),
    ) as readonly string[];
    const message = this.#model.messages.find(({ name, isNotice }) => name === type && !isNotice);
    const { from, fields } = this.sent(message, given);
    const what = `${from} sends ${type} ${to === undefined ? "without `to`" : `to ${(receivers.length > 0 ? receivers : [to]).map(String).join(", ")}`}`;
    if (!message) {
      if (receivers.length === 0) return [];
      throw new ImplementationError(`${what}, but the model has no such message`);
    }
    if (receivers.length === 0 && !isEmpty(to))
      throw new ImplementationError(to === undefined ? what : `${what}, which is not a process in the model`);
    const seen = projectFields(this.#values.views, type, fields);
    return receivers.map((receiver) => {
      if (!isOf(message.from, from) || !isOf(message.to, receiver))
        throw new ImplementationError(
          `${what}; in the model it goes from ${kindsOf(message.from)} to ${kindsOf(message.to)}`,
        );
      try {
        const envelope = { message, from, to: receiver, fields: this.#values.readFields(message.fields, seen) };
        const isProjected = seen !== fields;
        const carried = isProjected
          ? fields
          : this.#values.forms.record(
              type,
              receiver,
              fields,
              this.#values.writeFields(message.fields, envelope.fields),
            );
        if (!carried) return envelope;
        const text = canonicalText(carried, type);
        const { key } = this.#values.payloads.of({ type, ...carried });
        return { ...envelope, content: { type, from, fields: carried, text, key, isProjected } };
      } catch (problem) {
        if (problem instanceof ConversionError)
          throw new ImplementationError(`${what} with an invalid value: ${problem.message}`);
        throw problem;
      }
    });
  }

  /**
   * Determines which of the node's processes sends a message. The code can say so with `from`, which is optional if
   * only one of them can send it.
   */
  sent(message: Message | undefined, given: object): { readonly from: string; readonly fields: object } {
    const { from, ...fields } = given as { readonly from?: unknown };
    if (
      typeof from === "string" &&
      this.#node.parts.some(({ name }) => name === from) &&
      !message?.fields.some(({ name }) => name === "from")
    )
      return { from, fields };
    const able = this.#node.parts.find(({ name }) => message && isOf(message.from, name));
    return { from: able?.name ?? this.#node.name, fields: given };
  }
}

const isEmpty = (to: unknown): boolean => Array.isArray(to) && to.length === 0;
const isOf = ({ kinds }: Message["to"], name: string) => kinds.some(({ members }) => members.includes(name));
const kindsOf = ({ kinds }: Message["to"]): string => kinds.map(({ name }) => name).join(" or ");
