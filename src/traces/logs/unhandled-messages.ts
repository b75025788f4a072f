/** Checks the message that an event logs as received, if no handler of the model takes it. */
import type { HeaderLine } from "../../base/log/index.ts";
import type { Step } from "../../checker/interpreter/index.ts";
import { isForged } from "./byzantine.ts";
import type { Item } from "./log/items.ts";
import type { Matcher } from "./matcher.ts";
import type { MessageTracker } from "./message-tracker.ts";
import type { LoggedMessage } from "./message-views.ts";
import type { SearchNode } from "./search-node.ts";

interface Context {
  readonly header: HeaderLine;
  readonly matcher: Matcher;
  readonly messages: MessageTracker;
}

const wasSentTo = (
  { matcher, messages }: Context,
  { state, sends }: SearchNode,
  logged: LoggedMessage,
  node: string,
): boolean =>
  logged.to === matcher.member(node) &&
  (logged.message.isNotice || isForged(messages.model, state, logged) || messages.wasSent(logged, sends));

/** Returns an error message if an event that names no handler receives a message that was never sent to its node. */
export function unsentProblem(context: Context, from: SearchNode, item: Item): string | undefined {
  const logged = context.matcher.unhandledMessage(item);
  if (!logged || item.kind !== "event" || wasSentTo(context, from, logged, item.event.node)) return undefined;
  return `it receives ${logged.text()}, which has not been sent to ${item.event.node}`;
}

/** Returns the warning about an event's received message, given the steps that explain the event. */
export function unhandledWarning(
  context: Context,
  from: SearchNode,
  item: Item,
  steps: readonly Step[],
): string | undefined {
  if (item.kind !== "event" || !item.event.msg?.received || steps.some(({ label }) => label.action.receives))
    return undefined;
  const { header, matcher, messages } = context;
  const { node, action } = item.event;
  if (action === null) {
    // In any other order, the search may take a step that ignores a message before the one that sends it.
    const isCausal = header.order.includes("vc") || header.order.includes("lines");
    const logged = matcher.views.patternIfValid(item.event.msg.received);
    if (!isCausal || !logged || wasSentTo(context, from, logged, node)) return undefined;
    return `a step without an effect receives a ${logged.message.name} that has not been sent; log the event that sends it`;
  }
  const message = matcher.unhandledMessage(item)?.message;
  // An empty list of actions says that the message was dropped, and a `set` network keeps it anyway.
  if (!message || action.length === 0 || messages.model.networks[message.network]?.discipline === "set")
    return undefined;
  return `an event receives ${message.name}, but none of its actions is a handler; add \`on ${message.name}\` to its \`action\`, or remove \`msg.received\``;
}
