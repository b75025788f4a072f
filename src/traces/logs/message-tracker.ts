/**
 * Tracks which event sent each in-flight message, so that vector clocks can determine which messages an event can have
 * received and which it most likely did. Logged duplications are applied as soon as the original is sent, which is
 * equivalent to applying them later.
 */

import type { MessageView, VectorClock } from "../../base/log/index.ts";
import {
  type Envelope,
  type ImmutableMap,
  List,
  type Machine,
  type State,
  type Step,
} from "../../checker/interpreter/index.ts";
import type { Action, Message, Model } from "../../language/ir/index.ts";
import { isSameEnvelope } from "./implementation-steps.ts";
import type { Matcher } from "./matcher.ts";

type Sends = ImmutableMap<string, List<number>>;

/** Whether the message's network is unordered: any message can be received, and receiving removes it. */
export const isUnordered = (model: Model, message: Message): boolean =>
  model.networks[message.network]?.discipline === "unordered";

/** A string key that uniquely identifies an envelope's contents. */
export const envelopeKey = (machine: Machine, { message, from, to, fields }: Envelope): string =>
  `${message.name} ${from}>${to} ${machine.show(fields)}`;

/**
 * Counts the occurrences of each message in a list of logged messages, ignoring those that do not convert to envelopes.
 */
export function countEnvelopes(matcher: Matcher, views: readonly MessageView[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const view of views) {
    const envelope = matcher.views.envelope(view);
    if (!envelope) continue;
    const text = envelopeKey(matcher.machine, envelope);
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  return counts;
}

export class MessageTracker {
  readonly #machine: Machine;
  readonly #duplication: Action | undefined;
  /** The number of logged duplications of each message. */
  readonly #copies: ReadonlyMap<string, number>;
  /** The number of logged losses of each message. */
  readonly #losses: ReadonlyMap<string, number>;

  constructor(machine: Machine, copies: ReadonlyMap<string, number>, losses: ReadonlyMap<string, number>) {
    this.#machine = machine;
    this.#copies = copies;
    this.#losses = losses;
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

  /** Whether the logged losses could account for every in-flight copy of the message. */
  probablyLost(envelope: Envelope, sends: Sends): boolean {
    const text = this.#keyOf(envelope);
    return sends.get(text, List<number>()).size <= (this.#losses.get(text) ?? 0);
  }

  earliest(envelope: Envelope, sends: Sends): number {
    return sends.get(this.#keyOf(envelope), List<number>()).first() ?? -1;
  }

  /**
   * Updates `sends` for a sequence of steps: removes received messages, and adds sent ones with their logged
   * duplicates. `number` is the sequence number of the sending event.
   */
  follow(steps: readonly Step[], state: State, sends: Sends, number: number) {
    let [next, target] = [sends, state];
    const copied: Step[] = [];
    for (const { label, sent } of steps) {
      if (label.envelope && isUnordered(this.model, label.envelope.message)) next = this.#without(label.envelope, next);
      for (const { envelope, dropped } of sent) {
        if (dropped) continue;
        const text = this.#keyOf(envelope);
        const first = !next.has(text);
        next = next.update(text, List<number>(), (numbers) => numbers.push(number));
        const copies = first ? (this.#copies.get(text) ?? 0) : 0;
        for (let copy = 0; copy < copies; copy++) {
          const step = this.#copy(target, envelope);
          if (!step) break;
          copied.push(step);
          target = step.target;
          next = next.update(text, List<number>(), (numbers) => numbers.push(number));
        }
      }
    }
    return { sends: next, state: target, copied };
  }

  #copy(state: State, sought: Envelope): Step | undefined {
    if (!this.#duplication) return undefined;
    return this.#machine.take(state, {
      action: this.#duplication,
      sought,
      envelope: (envelope) => isSameEnvelope(envelope, sought),
    }).steps[0];
  }

  /**
   * Removes the oldest send, which loses nothing because all later receivers know of it too. An empty entry is kept so
   * that duplicates are added only once.
   */
  #without(envelope: Envelope, sends: Sends): Sends {
    return sends.update(this.#keyOf(envelope), List<number>(), (numbers) => numbers.shift());
  }
}
