/**
 * Which losses are worth assuming in queues. Where a log tells what each event receives, a message may as well be lost at the last
 * moment: when its receiver takes one from behind it. Of equal messages the first one arrives, since the others can still be lost.
 */

import type { HeaderLine } from "../../base/log/index.ts";
import type { Envelope, State } from "../../checker/interpreter/index.ts";
import type { Action, Model } from "../../language/ir/index.ts";
import { isSameEnvelope } from "./code-steps.ts";
import type { Item } from "./log/items.ts";
import type { MessageViews } from "./message-views.ts";
import { looksFurther } from "./model/reads.ts";

/** The head of a queue, if the item receives something from behind it; `any` where the log leaves open what it receives. */
export function inTheWayOf(item: Item | undefined, state: State, views: MessageViews): Envelope | "any" | undefined {
  if (item?.kind === "gap") return "any";
  const received = item?.kind === "event" ? item.event.msg?.received : undefined;
  if (!received) return undefined;
  const wanted = views.envelope(received);
  if (!wanted) return "any";
  const queue = state
    .envelopes(wanted.message.network)
    .map(({ envelope }) => envelope)
    .filter(({ from, to }) => from === wanted.from && to === wanted.to);
  return queue.findIndex((envelope) => isSameEnvelope(envelope, wanted)) > 0 ? queue[0] : undefined;
}

/** Whether all messages are in queues, and nothing but their arrival, which the log tells of, depends on them. */
export const canPutOffLosses = (
  { networks, actions }: Model,
  { logged }: HeaderLine,
  silent: readonly Action[],
): boolean =>
  logged.msg &&
  networks.every(({ discipline }) => discipline === "fifo") &&
  !silent.some(({ receives }) => receives) &&
  !actions.some(
    (action) => action.urgent || looksFurther([action.conditions, action.guard, action.parameters, action.body]),
  );
