/**
 * Computes, for each node and message type, the last event that may send it. Once no other node can send anything that
 * an event may receive, all candidate messages are in flight. The event's node can then advance before all others, and
 * if the event cannot be explained now, it never can.
 */

import type { HeaderLine } from "../../base/log/index.ts";
import { type Action, eachStatement, type Message } from "../../language/ir/index.ts";
import { nodeActionKinds } from "./event-parser.ts";
import type { Survey } from "./log/survey.ts";
import type { SearchNode } from "./search-node.ts";

export class SendLookahead {
  /** For each node, in header order: the sequence number of the last event that may send each message type. */
  readonly #last: readonly ReadonlyMap<Message, number>[];
  /** True if unlogged steps (gaps, restarts) may send messages, in which case any message may still arrive. */
  readonly #hasUnloggedSends: boolean;

  /** `actionsOf` returns the model actions that an event with a given name may take. */
  constructor(
    { nodes }: HeaderLine,
    survey: Survey,
    actions: readonly Action[],
    actionsOf: (node: string, name: string | null) => readonly Action[],
  ) {
    const known = nodes.map((node) => survey.nodes.get(node));
    const hasGaps = known.some((node) => !node || node.parts.some(({ kind }) => kind === "gap"));
    const others = actions.some((action) => !nodeActionKinds.has(action.kind) && messagesOf(action).size > 0);
    this.#hasUnloggedSends = hasGaps || others;
    this.#last = nodes.map((node, at) => {
      const last = new Map<Message, number>();
      for (const [name, number] of known[at]?.lastOf ?? [])
        for (const action of actionsOf(node, name))
          for (const message of messagesOf(action)) last.set(message, Math.max(number, last.get(message) ?? 0));
      return last;
    });
  }

  /** Whether another node may still send one of these message types. */
  mayArrive(messages: ReadonlySet<Message>, { reached }: SearchNode, node: number): boolean {
    if (messages.size === 0) return false;
    if (this.#hasUnloggedSends) return true;
    return this.#last.some(
      (last, other) =>
        other !== node && [...messages].some((message) => (last.get(message) ?? 0) > (reached[other] ?? 0)),
    );
  }
}

/** Returns the message types that an action may send. */
export function messagesOf({ body }: Action): ReadonlySet<Message> {
  const sent = new Set<Message>();
  eachStatement(body, (statement) => {
    if (statement.kind === "send") sent.add(statement.message);
  });
  return sent;
}
