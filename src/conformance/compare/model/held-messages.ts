/**
 * Relates the messages that a node holds to the model's network. A held message is in flight until the model handles
 * it, but it is not delivered again.
 */
import type { Envelope, State, Step } from "../../../checker/interpreter/index.ts";
import { type InFlightMessages, isInjected } from "./in-flight-messages.ts";

/** A message that the code has received and the model has not handled. */
export interface UnhandledMessage {
  readonly envelope: Envelope;
  /** Whether the code is done with it, so that the model must handle it as soon as its channel allows. */
  readonly isFinished: boolean;
}

/**
 * What a sequence of model steps has done with a message: it is `handled`, still `held`, or `due`: finished by the code
 * and not blocked by an earlier message.
 */
export type Fate = "handled" | "held" | "due";

const sharesChannel = (one: Envelope, other: Envelope): boolean =>
  one.from === other.from && one.to === other.to && one.message.network === other.message.network;

export class HeldMessages {
  readonly #inFlight: InFlightMessages;

  constructor(inFlight: InFlightMessages) {
    this.#inFlight = inFlight;
  }

  /** Returns the fate of each message. Among equal messages, the finished ones count as handled first. */
  fatesOf(messages: readonly UnhandledMessage[], steps: readonly Step[]): readonly Fate[] {
    const { textOf, blocksChannel } = this.#inFlight;
    const fates = messages.map((): Fate => "held");
    for (const { label } of steps) {
      const text = label.envelope && textOf(label.envelope);
      const open = [...messages.keys()].filter((at) => fates[at] === "held" && textOf(messages[at]!.envelope) === text);
      const at = open.find((one) => messages[one]!.isFinished || blocksChannel(label.envelope!)) ?? open[0];
      if (at !== undefined) fates[at] = "handled";
    }
    for (const [at, { envelope, isFinished }] of messages.entries()) {
      const blocks = (other: UnhandledMessage, index: number) =>
        index < at && fates[index] === "held" && sharesChannel(other.envelope, envelope);
      if (fates[at] === "held" && isFinished && !(blocksChannel(envelope) && messages.some(blocks))) fates[at] = "due";
    }
    return fates;
  }

  /**
   * Returns the message that arrives when the model offers `envelope` to a node that holds `held`: the same one, or on
   * a FIFO channel the first that is not held. Undefined if all of them are held.
   */
  next(state: State, held: readonly Envelope[], envelope: Envelope): Envelope | undefined {
    if (this.#inFlight.leavesNetworkUnchanged(state, envelope)) return envelope;
    const competes = this.#competesWith(envelope);
    return this.#copies(state, envelope, competes)[held.filter(competes).length];
  }

  /** Whether the model could still deliver all of these messages. A fault may have lost one, or cut its channel. */
  areDeliverable(state: State, held: readonly Envelope[]): boolean {
    const inFlight = this.#inFlight;
    return held.every((envelope, at) => {
      if (!inFlight.isConnected(state, envelope)) return false;
      if (inFlight.isForged(state, envelope)) return true;
      const competes = this.#competesWith(envelope);
      const position = inFlight.retains(envelope) ? 0 : held.slice(0, at).filter(competes).length;
      const found = this.#copies(state, envelope, competes)[position];
      return found !== undefined && inFlight.textOf(found) === inFlight.textOf(envelope);
    });
  }

  /** Tests whether a message takes its turn with this one: it is in the same queue, or else is equal to it. */
  #competesWith(envelope: Envelope): (other: Envelope) => boolean {
    const { textOf, blocksChannel } = this.#inFlight;
    return (other) =>
      !isInjected(other) &&
      (blocksChannel(envelope) ? sharesChannel(other, envelope) : textOf(other) === textOf(envelope));
  }

  #copies(state: State, { message }: Envelope, competes: (other: Envelope) => boolean): readonly Envelope[] {
    return state
      .envelopes(message.network)
      .flatMap(({ envelope, count }) => (competes(envelope) ? new Array<Envelope>(count).fill(envelope) : []));
  }
}
