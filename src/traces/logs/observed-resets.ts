/**
 * Explains connection resets in a log that records received messages. Each end is checked by itself: a node may receive
 * the notice `disconnect` from a connected peer at any time, and on a FIFO channel, messages from that peer may be
 * missing only directly after a notice. This needs no search for the moment of the reset.
 */
import { type Envelope, ImmutableSet, type Machine, type Step } from "../../checker/interpreter/index.ts";
import { type Action, notifiedOfResets, resettableConnections } from "../../language/ir/index.ts";
import { isSameEnvelope } from "./implementation-steps.ts";
import type { Item } from "./log/items.ts";
import type { LoggedMessage, MessageViews } from "./message-views.ts";
import type { SearchNode } from "./search-node.ts";

/** The steps of a reset that precede an event, and the channels that may still begin with discarded messages. */
export interface ResetEffects {
  readonly steps: readonly Step[];
  readonly resets: ImmutableSet<string>;
}

type Position = Pick<SearchNode, "state" | "resets">;

const channelOf = (network: number, { from, to }: Pick<Envelope, "from" | "to">): string => `${network} ${from} ${to}`;

export class ObservedResets {
  readonly #machine: Machine;
  readonly #views: MessageViews;
  readonly #discard: Action | undefined;
  readonly #notify: Action | undefined;
  readonly #notified: ReadonlySet<string>;
  readonly #connections: readonly (readonly string[])[];

  constructor(machine: Machine, views: MessageViews) {
    const actions = machine.model.actions.filter(({ kind }) => kind === "disconnect");
    this.#machine = machine;
    this.#views = views;
    this.#discard = actions.find(({ affectedMessages }) => affectedMessages);
    this.#notify = actions.find((action) => action !== this.#discard);
    this.#notified = notifiedOfResets(machine.model);
    this.#connections = resettableConnections(machine.model);
  }

  /** Returns what a reset must have done for the item to receive its message, or undefined if no reset is involved. */
  before(item: Item, searchNode: SearchNode): ResetEffects | undefined {
    if (!this.#discard || item.kind !== "event") return undefined;
    const { received = [], finished = [], released = [], held = [] } = item.event.msg ?? {};
    const all = [received, finished, released, held].flat().flatMap((view) => this.#views.patternIfValid(view) ?? []);
    // The event may handle any of the messages that its node holds, and none of them has been discarded.
    const fits = (envelope: Envelope) => all.some((one) => one.fits(envelope));
    let effects: ResetEffects | undefined;
    for (const one of all) {
      const state = effects?.steps.at(-1)?.target ?? searchNode.state;
      const next = this.#before({ ...one, fits }, { state, resets: effects?.resets ?? searchNode.resets });
      if (next) effects = { steps: [...(effects?.steps ?? []), ...next.steps], resets: next.resets };
    }
    return effects;
  }

  #before(envelope: LoggedMessage, searchNode: Position): ResetEffects | undefined {
    if (!this.#connections.some((ends) => ends.includes(envelope.from) && ends.includes(envelope.to))) return undefined;
    if (envelope.from === envelope.to) return undefined;
    return envelope.message.isNotice ? this.#notice(envelope, searchNode) : this.#skipTo(envelope, searchNode);
  }

  #notice({ from, to }: LoggedMessage, { state, resets = ImmutableSet() }: Position): ResetEffects {
    const parameters = new Map([
      ["from", from],
      ["to", to],
    ]);
    return {
      steps: this.#machine.take(state, { action: this.#notify!, parameters }).steps,
      resets: resets.union(this.#machine.model.networks.map(({ id }) => channelOf(id, { from, to }))),
    };
  }

  /**
   * Discards the messages ahead of the first one that matches. If several match, a later one may have been received, so
   * the channel may go on with discarded messages.
   */
  #skipTo(wanted: LoggedMessage, { state, resets = ImmutableSet() }: Position): ResetEffects | undefined {
    const { networks } = this.#machine.model;
    const { network } = wanted.message;
    const channel = channelOf(network, wanted);
    const isNotified = this.#notified.has(wanted.to);
    if (networks[network]!.discipline !== "fifo" || (isNotified && !resets.has(channel))) return undefined;
    const queue = state
      .envelopes(network)
      .map(({ envelope }) => envelope)
      .filter(({ from, to }) => from === wanted.from && to === wanted.to);
    const first = queue.findIndex(wanted.fits);
    if (first < 0) return undefined;
    const steps: Step[] = [];
    for (const head of queue.slice(0, first)) {
      const filter = { action: this.#discard!, envelope: (other: Envelope) => isSameEnvelope(other, head) };
      steps.push(this.#machine.take(steps.at(-1)?.target ?? state, filter).steps[0]!);
    }
    return { steps, resets: queue.findLastIndex(wanted.fits) > first ? resets : resets.delete(channel) };
  }
}
