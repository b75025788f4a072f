/**
 * Decides when a dead envelope may be removed. Although no handler reacts to it, it takes up capacity, and its delivery,
 * or on a `network set` the sending of it, is a step that rules out a deadlock.
 *
 * - If overflow is a model error, a reduced behaviour stands for the real one that never delivers a dead message, which
 *   fills the network most. A counter keeps their number.
 * - With `block` or `bound`, it stands for the real one that disposes of each dead message at once. More room disables
 *   no step.
 * - With `block`, a message that is deliverable now may get stuck later and cause a deadlock. So it must be deliverable
 *   in every later control state.
 * - With `drop`, a message that a dead one would have crowded out is lost in a further step.
 */
import { unreachable } from "../../../../base/support/index.ts";
import type { Action, Message, Model, Network } from "../../model/model.ts";
import { accessesOf } from "../accesses.ts";
import { proofOfLoop } from "../loop-order.ts";

/**
 * What must hold besides that the envelope is dead:
 * - `dead`: nothing
 * - `never delivered`: no handler can ever accept it
 * - `deliverable`: a handler certainly accepts it now
 * - `always deliverable`: a handler certainly accepts it now and in every later state
 */
export type RemovalRule = "dead" | "never delivered" | "deliverable" | "always deliverable";

/** Whether removed envelopes must still be counted against the capacity, so that no overflow is missed. */
export const countsRemoved = ({ capacity, overflow }: Network): boolean =>
  capacity !== undefined && overflow === "error";

export const isUnlimitedLoss = ({ kind, conditions }: Action): boolean => kind === "loss" && conditions.length === 0;

/** Returns undefined if the envelopes of this message must stay. `queried` are the messages that formulas ask about. */
export function removalRuleOf(
  message: Message,
  model: Model,
  queried: ReadonlySet<Message>,
  canDeadlock: boolean,
): RemovalRule | undefined {
  const network = model.networks[message.network]!;
  if (network.handshake || queried.has(message)) return undefined;
  switch (network.discipline) {
    case "fifo":
    case "synchronous":
      return undefined;
    case "set":
      if (network.capacity !== undefined) return undefined;
      return canDeadlock ? "never delivered" : "dead";
    case "unordered":
      break;
    default:
      return unreachable(network.discipline);
  }
  if (network.capacity === undefined) return "dead";
  const carried = model.messages.filter((other) => other.network === network.id);
  // Whether the order of such a loop matters can depend on how full the network is.
  const isOrderChecked = accessesOf(model.actions).loops.some(
    (loop) => carried.some((one) => accessesOf(loop).sent.has(one)) && proofOfLoop(loop, model) !== "text",
  );
  if (isOrderChecked) return undefined;
  const canBeLost = (one: Message) =>
    model.actions.some((action) => isUnlimitedLoss(action) && action.affectedMessages?.includes(one));
  switch (network.overflow) {
    case "error": {
      const changesCount = model.actions.some(({ kind }) => kind === "duplication" || kind === "disconnect");
      return network.each || changesCount ? undefined : "dead";
    }
    case "drop":
      // A message that the dead one would have crowded out is lost a step later instead, which nothing may observe.
      return carried.every((one) => canBeLost(one) && !queried.has(one)) ? "dead" : undefined;
    case "block":
    case "bound":
      // If it is not delivered at once, it may get stuck and block a sender for ever.
      if (network.overflow === "block" && canDeadlock) return "always deliverable";
      return canBeLost(message) ? "dead" : "deliverable";
    default:
      return unreachable(network.overflow);
  }
}
