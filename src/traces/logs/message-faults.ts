/**
 * The losses and duplications that a log records. Their lines say neither when they happened nor to which of several
 * equal messages, so a path counts them for each message, and must agree with the log at its end.
 */
import type { MessageView } from "../../base/log/index.ts";
import type { Envelope, Machine } from "../../checker/interpreter/index.ts";
import { byzantineNodes } from "./byzantine.ts";
import { isAlwaysLogged } from "./log/logged.ts";
import type { Survey } from "./log/survey.ts";
import type { Matcher } from "./matcher.ts";
import type { SearchNode } from "./search-node.ts";

type Kind = "loss" | "duplication";
type Counts = SearchNode["faults"];

/** A string key that uniquely identifies an envelope's contents. */
export const envelopeKey = (machine: Machine, envelope: Envelope): string =>
  keyPrefix(envelope) + machine.show(envelope.fields);

/** The part of `envelopeKey` before the fields. */
export const keyPrefix = ({ message, from, to }: Omit<Envelope, "fields">): string => `${message.name} ${from}>${to} `;

export class MessageFaults {
  readonly #machine: Machine;
  readonly #survey: Survey;
  /** The number of lines of each kind, by `envelopeKey`. */
  readonly #logged = new Map<string, { readonly envelope: Envelope } & Record<Kind, number>>();
  /** The kinds of which a line omits fields of its message. */
  readonly #vague = new Set<Kind>();

  constructor({ machine, views }: Matcher, survey: Survey) {
    this.#machine = machine;
    this.#survey = survey;
    const enter = (kind: Kind, view: MessageView): void => {
      if (!survey.nodes.has(view.from) || !survey.nodes.has(view.to)) return;
      const envelope = views.envelope(view);
      if (envelope) {
        const key = envelopeKey(machine, envelope);
        const known = this.#logged.get(key) ?? { envelope, loss: 0, duplication: 0 };
        this.#logged.set(key, { ...known, [kind]: known[kind] + 1 });
      } else if (views.patternIfValid(view)) this.#vague.add(kind);
    };
    for (const view of survey.duplications) enter("duplication", view);
    for (const view of survey.losses) enter("loss", view);
  }

  /** The number of logged faults of a message that a path has not taken. */
  remaining(kind: Kind, key: string, counts: Counts): number {
    const logged = this.#logged.get(key);
    return logged ? logged[kind] - counts.get(`${kind} ${key}`, 0) : 0;
  }

  /** Counts a fault of a message that has a line. A `disconnect` is a copy that a connection reset discarded. */
  count(kind: Kind | "disconnect", key: string, counts: Counts): Counts {
    return this.#logged.has(key) ? counts.update(`${kind} ${key}`, 0, (count) => count + 1) : counts;
  }

  /** Whether a `loss` line omits fields of its message. */
  get hasVagueLosses(): boolean {
    return this.#vague.has("loss");
  }

  /**
   * Checks the faults that a path has not taken by its end: their messages must still be in flight. Returns an error
   * message otherwise.
   */
  validate({ state, sends, faults }: SearchNode): string | undefined {
    // Unless received messages are logged, which copy was received is a guess, and so is which one was lost.
    if (!this.#survey.header.logged.msg || this.#logged.size === 0) return undefined;
    const { model } = this.#machine;
    const inFlight = new Map<string, number>();
    for (const { envelope, count } of model.networks.flatMap(({ id }) => state.envelopes(id))) {
      const key = envelopeKey(this.#machine, envelope);
      inFlight.set(key, (inFlight.get(key) ?? 0) + count);
    }
    const byzantine = byzantineNodes(model, state);
    for (const [key, { envelope, loss, duplication }] of this.#logged) {
      const { message, from, to } = envelope;
      // A copy that the attacker delivered is matched with the original, even if that was lost.
      if (byzantine.has(from) || byzantine.has(to) || model.attacker?.forgeries.has(message.id)) continue;
      const losses = `the log records ${loss === 1 ? "a loss" : `${loss} losses`} of ${key}`;
      const duplications = `the log records ${duplication === 1 ? "a duplication" : `${duplication} duplications`} of ${key}`;
      if (!sends.has(key)) return `${loss > 0 ? losses : duplications}, which was never sent`;
      const { discipline } = model.networks[message.network]!;
      if (discipline !== "fifo" && discipline !== "unordered") continue;
      const unreceived = (inFlight.get(key) ?? 0) + faults.get(`disconnect ${key}`, 0);
      const copies = Math.max(0, this.remaining("duplication", key, faults));
      const spare = unreceived + copies - this.remaining("loss", key, faults);
      if (spare < 0 && !this.#vague.has("duplication")) return `${losses}, but only ${loss + spare} can have been lost`;
      if (copies > 0 && spare > 0 && unreceived === 0 && this.#accountsForCopies(message))
        return `${duplications}, but a copy was neither received nor lost before the messages behind it`;
    }
    return undefined;
  }

  /** Whether the model can duplicate the message, and a copy cannot disappear without a line. */
  #accountsForCopies(message: Envelope["message"]): boolean {
    const allows = (fault: Kind): boolean =>
      this.#machine.model.actions.some(
        ({ kind, affectedMessages }) => kind === fault && affectedMessages?.includes(message),
      );
    const mayDisappear = this.hasVagueLosses || (allows("loss") && !isAlwaysLogged("loss", this.#survey));
    // A step of code may ignore a copy.
    return allows("duplication") && !mayDisappear && !this.#survey.header.logged.steps;
  }
}
