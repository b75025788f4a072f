/**
 * Reports connection resets to the code of a node, for a model with `fault disconnect`. Whenever messages to a peer may
 * have been lost, both nodes get the input `disconnect` before the peer gets a later message.
 */
import { type Model, noticeName, notifiedOfResets, resettableConnections } from "../../../language/ir/index.ts";
import { processesOf } from "../../compare/index.ts";
import type { NodeContext } from "../../protocol/definition/index.ts";
import type { TypedData } from "../../protocol/runtime/index.ts";
import type { Link } from "../network/link.ts";

/** The first frame on a connection if earlier messages may have been lost. */
const resetFrame = { reset: true };

export const isResetFrame = (value: unknown): boolean => (value as Partial<typeof resetFrame> | null)?.reset === true;

/**
 * Returns the inputs that a node gets when its connection to a peer is reset, or undefined if the model never resets
 * that connection.
 */
export function resetNoticesOf(model: Model, me: NodeContext, peer: NodeContext): readonly TypedData[] | undefined {
  const [own, others] = [processesOf(me), processesOf(peer)];
  const channels = resettableConnections(model)
    .flatMap(([one, other]) => [[one, other] as const, [other, one] as const])
    .filter(([from, to]) => others.includes(from) && own.includes(to));
  if (channels.length === 0) return undefined;
  const notified = notifiedOfResets(model);
  return channels
    .filter(([, to]) => notified.has(to))
    .map(([from, to]) => ({ type: noticeName, from, ...(own.length > 1 ? { to } : {}) }));
}

/** Tracks whether the link to one peer has lost messages. */
export class ConnectionResets {
  /** Gives the node's code its notices. */
  readonly notify: () => void;
  /** How often the connection has closed. */
  closings = 0;
  #mayHaveLost: boolean;

  /** A node that `hasRestarted` may have lost messages that it sent before. */
  constructor(hasRestarted: boolean, notify: () => void) {
    this.#mayHaveLost = hasRestarted;
    this.notify = notify;
  }

  /** The link has dropped a message. A connection must not go on after a gap, so an open one is closed. */
  dropped(link: Link | undefined): void {
    this.#mayHaveLost = true;
    if (link?.isUp) link.reset();
  }

  closed(): void {
    this.closings++;
    this.#mayHaveLost = true;
    this.notify();
  }

  /** The link is connected. The code is notified again, because what it sent in the meantime was dropped. */
  opened(link: Link): void {
    if (!this.#mayHaveLost) return;
    this.#mayHaveLost = false;
    link.send(resetFrame);
    this.notify();
  }
}
