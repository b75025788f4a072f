/**
 * Tracks which event sent each in-flight message, so that vector clocks can determine which messages an event can have
 * received and which it most likely did. Logged duplications are applied as soon as the original is sent, which is
 * equivalent to applying them later, unless a FIFO queue gets several equal messages.
 */

import type { VectorClock } from "../../base/log/index.ts";
import {
  type Envelope,
  type ImmutableMap,
  List,
  type Machine,
  type State,
  type Step,
} from "../../checker/interpreter/index.ts";
import type { Action, Model } from "../../language/ir/index.ts";
import { isSameEnvelope } from "./implementation-steps.ts";
import { envelopeKey, keyPrefix, type MessageFaults } from "./message-faults.ts";
import { type LoggedMessage, onlyEnvelopeOf } from "./message-views.ts";
import type { Guessing } from "./model/guesses.ts";
import type { SearchNode } from "./search-node.ts";

type Sends = ImmutableMap<string, List<number>>;
type Tracked = Pick<SearchNode, "state" | "sends" | "faults">;

export class MessageTracker {
  readonly faults: MessageFaults;
  readonly #machine: Machine;
  readonly #duplication: Action | undefined;
  readonly #guessing: Guessing | undefined;

  /** With `guessing`, a logged duplication in a FIFO queue applies to the first such message. */
  constructor(machine: Machine, faults: MessageFaults, guessing: Guessing | undefined) {
    this.#machine = machine;
    this.faults = faults;
    this.#guessing = guessing;
    this.#duplication = machine.model.actions.find(({ kind }) => kind === "duplication");
  }

  #keyOf(envelope: Envelope): string {
    return envelopeKey(this.#machine, envelope);
  }

  get model(): Model {
    return this.#machine.model;
  }

  /**
   * Whether an event with this clock can have received the message, that is, whether a send of it happened before the
   * event.
   */
  canReceive(envelope: Envelope, sends: Sends, nodeOf: ReadonlyMap<string, string>, clock: VectorClock): boolean {
    const sender = nodeOf.get(envelope.from);
    if (sender === undefined) return true;
    const known = clock[sender] ?? 0;
    return sends.get(this.#keyOf(envelope), List<number>()).some((number) => number <= known);
  }

  /**
   * Returns the number of the latest send of the message that is not after `known`, or -1. Used to try the likeliest
   * message first.
   */
  latest(envelope: Envelope, sends: Sends, known: number): number {
    return sends
      .get(this.#keyOf(envelope), List<number>())
      .reduce((best, number) => (number <= known ? Math.max(best, number) : best), -1);
  }

  /** Whether such a message has ever been sent. Unless all its fields are logged, none is compared. */
  wasSent(pattern: LoggedMessage, sends: Sends): boolean {
    const envelope = onlyEnvelopeOf(pattern);
    return envelope ? sends.has(this.#keyOf(envelope)) : sends.some((_, key) => key.startsWith(keyPrefix(pattern)));
  }

  /** Whether the logged losses could account for every in-flight copy of the message. */
  probablyLost(envelope: Envelope, { sends, faults }: Tracked): boolean {
    const key = this.#keyOf(envelope);
    return sends.get(key, List<number>()).size <= this.faults.remaining("loss", key, faults);
  }

  /** Whether the log has a `loss` line that may be about the message, and that the path has not used. */
  hasLossLine(envelope: Envelope, { faults }: Tracked): boolean {
    return this.faults.hasVagueLosses || this.faults.remaining("loss", this.#keyOf(envelope), faults) > 0;
  }

  /** Whether a step is a loss or duplication for which the log has a line that the path has not used. */
  isLogged({ label: { action, envelope } }: Step, { faults }: Tracked): boolean {
    const { kind } = action;
    return (
      (kind === "loss" || kind === "duplication") && this.faults.remaining(kind, this.#keyOf(envelope!), faults) > 0
    );
  }

  earliest(envelope: Envelope, sends: Sends): number {
    return sends.get(this.#keyOf(envelope), List<number>()).first() ?? -1;
  }

  /**
   * Updates `sends` for a sequence of steps: removes received messages, and adds sent ones with their logged
   * duplicates. `number` is the sequence number of the sending event.
   */
  follow(
    from: Tracked,
    steps: readonly Step[],
    target: State,
    number: number,
  ): Tracked & { readonly copied: readonly Step[] } {
    let { state, sends, faults } = from;
    const added: Envelope[] = [];
    const copied: Step[] = [];
    // An empty entry of `sends` is kept, and shows that the message has been sent.
    const update = (key: string, change: (numbers: List<number>) => List<number>): void => {
      const numbers = sends.get(key);
      if (numbers) sends = sends.set(key, change(numbers));
    };
    const take = (step: Step): void => {
      const { action, envelope, forged } = step.label;
      const { kind } = action;
      if (envelope && !forged && this.#disciplineOf(envelope) !== "set") {
        const key = this.#keyOf(envelope);
        if (kind === "loss" || kind === "duplication" || kind === "disconnect") {
          const [first, last] = this.#affectedCopies(envelope, state, step.target);
          update(key, (all) => (kind === "duplication" ? all.insert(first, all.get(first, 0)) : all.delete(last)));
          faults = this.faults.count(kind, key, faults);
        } else {
          // Receiving the oldest copy loses nothing, because all later receivers know of it too.
          update(key, (all) => all.shift());
        }
      }
      for (const discarded of step.discarded ?? []) {
        update(this.#keyOf(discarded), (all) => all.shift());
        faults = this.faults.count("disconnect", this.#keyOf(discarded), faults);
      }
      for (const { envelope, dropped } of step.sent) {
        if (dropped) continue;
        const key = this.#keyOf(envelope);
        sends = sends.update(key, List<number>(), (all) => all.push(number));
        if (this.faults.remaining("duplication", key, faults) > 0) added.push(envelope);
      }
      state = step.target;
    };
    for (const step of steps) take(step);
    state = target;
    for (const envelope of added) {
      const isGuess = this.#disciplineOf(envelope) === "fifo";
      if (isGuess && !this.#guessing) continue;
      for (let left = this.faults.remaining("duplication", this.#keyOf(envelope), faults); left > 0; left--) {
        const step = this.#copy(state, envelope);
        if (!step) break;
        if (isGuess) this.#guessing!.isUsed = true;
        copied.push(step);
        take(step);
      }
    }
    return { state, sends, faults, copied };
  }

  #disciplineOf({ message }: Envelope): string {
    return this.model.networks[message.network]!.discipline;
  }

  /**
   * Returns the first and the last of the copies of a message to which a fault may have happened, as indexes into its
   * sends. In a FIFO queue, those are adjacent.
   */
  #affectedCopies(envelope: Envelope, before: State, after: State): readonly [number, number] {
    if (this.#disciplineOf(envelope) !== "fifo") return [0, -1];
    const [old, changed] = [before.envelopes(envelope.message.network), after.envelopes(envelope.message.network)];
    let [copies, adjacent] = [0, 0];
    for (let at = 0; at < old.length && old[at]!.text === changed[at]?.text; at++) {
      const isCopy = isSameEnvelope(old[at]!.envelope, envelope);
      copies += Number(isCopy);
      adjacent = isCopy ? adjacent + 1 : 0;
    }
    return [copies - adjacent, copies];
  }

  #copy(state: State, sought: Envelope): Step | undefined {
    if (!this.#duplication) return undefined;
    return this.#machine.take(state, {
      action: this.#duplication,
      sought,
      envelope: (envelope) => isSameEnvelope(envelope, sought),
    }).steps[0];
  }
}
