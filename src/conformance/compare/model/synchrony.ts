/**
 * Synchronous rounds in the model. A round is one step of all processes, each of which receives the messages sent in
 * the previous round.
 */
import {
  crossesPartition,
  type Envelope,
  equal,
  ImmutableMap,
  type Machine,
  none,
  type State,
  some,
} from "../../../checker/interpreter/index.ts";
import type { Observe } from "../../../traces/matching/index.ts";
import type { Explained } from "./adversary.ts";
import type { AttemptCauses, Bound } from "./bound.ts";
import type { InFlightMessages } from "./in-flight-messages.ts";

export class Synchrony {
  readonly #machine: Machine;
  readonly #messages: InFlightMessages;
  readonly #causes: AttemptCauses;

  constructor(machine: Machine, messages: InFlightMessages, causes: AttemptCauses) {
    this.#machine = machine;
    this.#messages = messages;
    this.#causes = causes;
  }

  /** Returns every possible outcome of the next round, or none after the last round. */
  outcomes(
    states: readonly State[],
    observe?: Observe,
  ): { readonly outcomes: readonly Explained[]; readonly cuts: readonly Bound[] } {
    const outcomes: Explained[] = [];
    const cuts: Bound[] = [];
    for (const action of this.#machine.model.actions.filter(({ kind }) => kind === "round"))
      for (const state of states) {
        const attempt = this.#machine.take(state, { action, observe });
        cuts.push(...this.#causes.ofAttempt(attempt, action));
        outcomes.push(...attempt.steps.map((step) => ({ state: step.target, steps: [step] })));
      }
    return { outcomes, cuts };
  }

  /** The number of the next round. */
  next(state: State): unknown {
    const variable = this.#machine.model.variables.find(({ role }) => role === "round");
    return variable && state.get(variable);
  }

  /**
   * Returns the possible inboxes of these processes: the messages sent to them, plus each combination of forged
   * messages.
   */
  inboxes(state: State, receivers: readonly string[]): readonly (readonly Envelope[])[] {
    const arrives = (envelope: Envelope): boolean =>
      this.#messages.isSynchronous(envelope) && !crossesPartition(this.#machine.model, state, envelope);
    const sent = this.#messages.sentTo(state, receivers).filter(arrives);
    // Nothing can have been sent before the first round.
    if (this.next(state) === 0) return [sent];
    const forgeries = new Map<string, Envelope[]>();
    for (const forgery of this.#messages.forged(state, receivers).filter(arrives))
      forgeries.set(channelOf(forgery), [...(forgeries.get(channelOf(forgery)) ?? []), forgery]);
    return [...forgeries.values()].reduce<readonly (readonly Envelope[])[]>(
      (rows, some) => rows.flatMap((row) => [row, ...some.map((forgery) => [...row, forgery])]),
      [sent],
    );
  }

  /**
   * Returns the messages that must be in flight after a round that sent `sent`. The previous round's messages are gone.
   */
  after(before: State, sent: readonly Envelope[]): readonly string[] {
    const allProcesses = this.#machine.model.processes.flatMap(({ members }) => members);
    return this.#messages.after(
      before,
      this.#messages.sentTo(before, allProcesses).filter(this.#messages.isSynchronous),
      sent,
    );
  }

  /**
   * Whether the model's processes received the same forged messages. The model records this only for messages that they
   * inspect.
   */
  isReceived({ steps }: Explained, received: readonly Envelope[], receivers: readonly string[]): boolean {
    const picks = steps.flatMap(({ label }) => label.picks);
    return picks.every(({ name, value }) => {
      const to = / from \S+ to (\S+)$/.exec(name)?.[1];
      if (to === undefined || !receivers.includes(to)) return true;
      const envelope = received.find((one) => channelOf(one) === name);
      const content = envelope?.message.fields.map((field, at) => [field.name, envelope.fields.get(at)!] as const);
      return equal(value, content ? some(ImmutableMap(content)) : none);
    });
  }
}

/** The interpreter's name for the choice of what a Byzantine process sends on a channel. The two must match exactly. */
const channelOf = ({ message, from, to }: Envelope): string => `${message.name} from ${from} to ${to}`;
