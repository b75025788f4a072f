/**
 * What can still come: until which of its events a node may send a message of some kind. When nobody else can send any more
 * of what an event may receive, all that it can ever receive is there: its node can go on before all others, and when it
 * can't be explained now, it never will be.
 */

import type { HeaderLine } from "../../base/log/index.ts";
import type { Action, Message } from "../../language/ir/index.ts";
import type { Survey } from "./log/survey.ts";
import type { LogPosition } from "./log-position.ts";
import { ownSteps } from "./matcher.ts";
import { eachStatement } from "./model/reads.ts";

export class Outlook {
  /** By node, in the header's order: the number of the last event that may send each message. */
  private readonly last: readonly ReadonlyMap<Message, number>[];
  /** Messages may also come from what no event tells of: gaps, restarts. Then nothing is certain. */
  private readonly isVague: boolean;

  /** `actionsOf`: what an event with this name may be. */
  constructor(
    { nodes }: HeaderLine,
    survey: Survey,
    actions: readonly Action[],
    actionsOf: (node: string, name: string | null) => readonly Action[],
  ) {
    const known = nodes.map((node) => survey.nodes.get(node));
    const hasGaps = known.some((node) => !node || node.openGap || node.events.size < node.known.last);
    const others = actions.some((action) => !ownSteps.has(action.kind) && messagesOf(action).size > 0);
    this.isVague = hasGaps || others;
    this.last = nodes.map((node, at) => {
      const last = new Map<Message, number>();
      for (const [name, number] of known[at]?.lastOf ?? [])
        for (const action of actionsOf(node, name))
          for (const message of messagesOf(action)) last.set(message, Math.max(number, last.get(message) ?? 0));
      return last;
    });
  }

  /** Whether another node may still send one of these. */
  mayCome(messages: ReadonlySet<Message>, { reached }: LogPosition, node: number): boolean {
    if (messages.size === 0) return false;
    if (this.isVague) return true;
    return this.last.some(
      (last, other) =>
        other !== node && [...messages].some((message) => (last.get(message) ?? 0) > (reached[other] ?? 0)),
    );
  }
}

/** Messages that an action may send. */
export function messagesOf({ body }: Action): ReadonlySet<Message> {
  const sent = new Set<Message>();
  eachStatement(body, (statement) => {
    if (statement.kind === "send") sent.add(statement.message);
  });
  return sent;
}
