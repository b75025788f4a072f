/**
 * Tracks the extra payload of in-flight messages: data that the implementation sends but the model's network does not
 * carry, or the form in which it was sent. It is part of each product state.
 */

import { cached } from "../../../base/support/index.ts";
import type { Envelope, State } from "../../../checker/interpreter/index.ts";
import { UncheckableError } from "../../protocol/runtime/index.ts";
import type { InFlightMessages } from "../model/in-flight-messages.ts";
import type { CodeNode, Input } from "./node.ts";
import type { Content, SentEnvelope } from "./sender.ts";

/** The extra payloads, keyed by the text of the model's message. */
export type ExtraPayloads = ReadonlyMap<string, Content> | undefined;

/** Returns the extra payloads after `sent` has been sent and the model has reached `state`. */
export function extraPayloadsAfter(
  before: ExtraPayloads,
  sent: readonly SentEnvelope[],
  state: State,
  mail: InFlightMessages,
): ExtraPayloads {
  if (!before && !sent.some(({ content }) => content)) return undefined;
  let extraPayloads = before ?? new Map<string, Content>();
  for (const envelope of sent) {
    const { content, from, message } = envelope;
    if (!content) continue;
    const text = mail.textOf(envelope);
    const other = extraPayloads.get(text);
    if (other?.isProjected && content.isProjected && other.text !== content.text)
      throw new UncheckableError(
        `${from} has two different ${message.name} messages in flight that the model cannot distinguish`,
        [
          `one    ${other.text}`,
          `other  ${content.text}`,
          "why    the model chooses which message arrives, so it needs a field that distinguishes them",
        ],
      );
    const all = other ? withForm(other, content) : content;
    if (all !== other && !mail.byzantine(state).has(envelope.to)) extraPayloads = new Map(extraPayloads).set(text, all);
  }
  if (extraPayloads === before && mail.retainsAll) return before;
  const inFlight = new Set(mail.inFlight(state));
  const left = [...extraPayloads].filter(([text]) => inFlight.has(text));
  return left.length > 0 ? new Map(left) : undefined;
}

const unions = new WeakMap<Content, WeakMap<Content, Content>>();

/** Adds a form to those of a message. The model cannot tell its copies apart, so each may arrive in any of the forms. */
function withForm(content: Content, form: Content): Content {
  const before = content.forms ?? [content];
  if (before.some(({ key }) => key === form.key)) return content;
  const known = cached(unions, content, () => new WeakMap<Content, Content>());
  return cached(known, form, () => {
    const forms = [...before, form].sort((one, other) => (one.text + one.key < other.text + other.key ? -1 : 1));
    return { ...forms[0]!, key: forms.map(({ key }) => key).join("\n"), forms };
  });
}

/** Returns the extra payloads without those of the messages that a round has consumed. */
export function withoutSynchronous(payloads: ExtraPayloads, state: State, mail: InFlightMessages): ExtraPayloads {
  const left = [...(payloads ?? [])].filter(([text]) => {
    const envelope = mail.find(state, text);
    return envelope && !mail.isSynchronous(envelope);
  });
  return left.length > 0 ? new Map(left) : undefined;
}

/**
 * Computes a key that is equal for equal extra payloads. Keys are cached, because the texts are long and most steps
 * leave them unchanged.
 */
export class ExtraPayloadKeys {
  readonly #keys = new WeakMap<object, string>();
  readonly #numbers = new Map<Content | string, number>();

  of(extraPayloads: ExtraPayloads): string {
    if (!extraPayloads) return "";
    return cached(this.#keys, extraPayloads, () =>
      [...extraPayloads]
        .map(([message, content]) => this.#numberOf(message, content))
        .sort((one, other) => one - other)
        .join(),
    );
  }

  /** Each `Content` object belongs to a single message, so it can be cached by identity. */
  #numberOf(message: string, content: Content): number {
    const numbers = this.#numbers;
    return cached(numbers, content, () => cached(numbers, `${message}\n${content.key}`, () => numbers.size));
  }
}

/** Converts in-flight messages to the inputs that nodes receive, reusing one object per distinct message. */
export class ArrivingInputs {
  readonly #mail: InFlightMessages;
  readonly #inputs = new WeakMap<Envelope | Content, readonly Input[]>();

  constructor(mail: InFlightMessages) {
    this.#mail = mail;
  }

  /** Returns one input for each form in which the message is in flight. */
  at(node: CodeNode, envelope: Envelope, extraPayloads: ExtraPayloads): readonly Input[] {
    const content = extraPayloads?.get(this.#mail.textOf(envelope));
    return cached(this.#inputs, content ?? envelope, () =>
      (content?.forms ?? [content]).map((form) => node.inputOf(envelope, form?.fields)),
    );
  }
}
