/**
 * Estimates whether a blocked event only waits for another node. It decides which line a report blames, never a
 * verdict.
 */

import { actionNamesOf } from "../model/mapping.ts";
import type { SearchNode } from "../search-node.ts";
import { messagesOf } from "../send-lookahead.ts";
import { contentOf, type KeyEvent } from "./key-event.ts";
import type { KeySearch } from "./key-search.ts";

/**
 * Whether an event of another node that may precede `waiting`, and has not been taken, can send what it waits for.
 * Logged values with the same name must agree: a vote in term 8 is not taken for the source of a `Vote` with `term: 7`.
 */
export function mayStillBeSent(
  { model, order, allowance }: KeySearch,
  { within }: SearchNode,
  waiting: KeyEvent,
): boolean {
  const { node, args, received } = contentOf(waiting);
  const wanted = Object.entries({ ...args, ...received?.fields });
  const latest = order.rankOf(waiting) + allowance.slack;
  const memberOf = (name: string | undefined) => name && model.moves.context.matcher.member(name);
  const maySend = (event: KeyEvent): boolean => {
    const other = contentOf(event);
    if (other.node === node || (received?.from && memberOf(received.from) !== memberOf(other.node))) return false;
    const values: Record<string, unknown> = { ...other.args, ...other.received?.fields };
    if (wanted.some(([name, value]) => name in values && JSON.stringify(values[name]) !== JSON.stringify(value)))
      return false;
    const names = actionNamesOf(model.settings.mapping, other.action);
    return model.machine.model.actions
      .flatMap((action) => (names.includes(action.name) ? [...messagesOf(action)] : []))
      .some(({ name }) => !received || name === received.message);
  };
  return order.events.some(
    (event, index) =>
      index >= within[0]! && order.rankOf(event) <= latest && !within.includes(index, 1) && maySend(event),
  );
}
