/** What messages in flight hold in the code, where that is more than the model's network carries: a part of each pair. */

import { cached } from "../../../base/source/index.ts";
import type { Envelope, State } from "../../../checker/interpreter/index.ts";
import { Complaint } from "../../protocol/runtime/index.ts";
import type { Mail } from "../model/mail.ts";
import { exactText } from "../purity/exact-text.ts";
import type { CodeNode, Input } from "./node.ts";
import type { Content, SentEnvelope } from "./sender.ts";

/** By the text of the model's message. */
export type Cargo = ReadonlyMap<string, Content> | undefined;

/** When these have been sent, and the model has come to this state. */
export function cargoAfter(before: Cargo, sent: readonly SentEnvelope[], state: State, mail: Mail): Cargo {
  if (!before && !sent.some(({ content }) => content)) return undefined;
  let cargo = before ?? new Map<string, Content>();
  for (const envelope of sent) {
    const { content, from, message } = envelope;
    if (!content) continue;
    const text = mail.textOf(envelope);
    const other = cargo.get(text) ?? content;
    const shown = ({ text, fields }: Content) => (other.text === content.text ? exactText(fields) : text);
    if (other.key !== content.key)
      throw new Complaint(`${from} has two ${message.name} in flight that differ, and are the same to the model`, [
        `one    ${shown(other)}`,
        `other  ${shown(content)}`,
        "why    the model says which one arrives: it needs a field that tells them apart",
      ]);
    if (!cargo.has(text) && !mail.byzantine(state).has(envelope.to)) cargo = new Map(cargo).set(text, content);
  }
  if (cargo === before && mail.keepsAll) return before;
  const inFlight = new Set(mail.inFlight(state));
  const left = [...cargo].filter(([text]) => inFlight.has(text));
  return left.length > 0 ? new Map(left) : undefined;
}

/** Equal for equal cargo. Its texts are long, and most steps leave it as it is. */
export class CargoKeys {
  private readonly keys = new WeakMap<object, string>();
  private readonly numbers = new Map<Content | string, number>();

  of(cargo: Cargo): string {
    if (!cargo) return "";
    return cached(this.keys, cargo, () =>
      [...cargo]
        .map(([message, content]) => this.numberOf(message, content))
        .sort((one, other) => one - other)
        .join(),
    );
  }

  /** A content belongs to one message. */
  private numberOf(message: string, content: Content): number {
    const { numbers } = this;
    return cached(numbers, content, () => cached(numbers, `${message}\n${content.key}`, () => numbers.size));
  }
}

/** Messages as nodes get them. Of equal ones in flight there are few, and each is one object. */
export class ArrivingInputs {
  private readonly mail: Mail;
  private readonly inputs = new WeakMap<Envelope | Content, Input>();

  constructor(mail: Mail) {
    this.mail = mail;
  }

  at(node: CodeNode, envelope: Envelope, cargo: Cargo): Input {
    const content = cargo?.get(this.mail.textOf(envelope));
    return cached(this.inputs, content ?? envelope, () => node.inputOf(envelope, content?.fields));
  }
}
