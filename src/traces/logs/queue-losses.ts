/**
 * Limits the message losses to consider on FIFO networks. If the log records what each event receives, a loss can be
 * deferred until the receiver takes a message queued behind it. Among equal messages the first is delivered, since the
 * others can still be lost.
 */

import type { HeaderLine } from "../../base/log/index.ts";
import type { Envelope, State } from "../../checker/interpreter/index.ts";
import type { Action, Model } from "../../language/ir/index.ts";
import { readsBeyondVariables } from "../matching/index.ts";
import { isSameEnvelope } from "./implementation-steps.ts";
import type { Item } from "./log/items.ts";
import type { MessageViews } from "./message-views.ts";

/**
 * Returns the head of the queue if the item receives a message queued behind it, or `any` if the log does not determine
 * what the item receives.
 */
export function blockingMessage(
  item: Item | undefined,
  state: State,
  views: MessageViews,
): Envelope | "any" | undefined {
  if (item?.kind === "gap") return "any";
  const { received, held = [], finished = [], released = [] } = (item?.kind === "event" && item.event.msg) || {};
  if (held.length + finished.length + released.length > 0) return "any";
  if (!received) return undefined;
  const wanted = views.envelope(received);
  if (!wanted) return "any";
  const queue = state
    .envelopes(wanted.message.network)
    .map(({ envelope }) => envelope)
    .filter(({ from, to }) => from === wanted.from && to === wanted.to);
  return queue.findIndex((envelope) => isSameEnvelope(envelope, wanted)) > 0 ? queue[0] : undefined;
}

/**
 * Whether losses can be deferred: all networks are FIFO, no attacker can overtake a queue, and messages affect nothing
 * but their own logged delivery.
 */
export const canDeferLosses = (
  { networks, actions, attacker }: Model,
  { logged }: HeaderLine,
  silent: readonly Action[],
): boolean =>
  logged.msg &&
  !attacker &&
  networks.every(({ discipline }) => discipline === "fifo") &&
  !silent.some(({ receives }) => receives) &&
  !actions.some(
    (action) =>
      action.urgent || readsBeyondVariables([action.conditions, action.guard, action.parameters, action.body]),
  );
