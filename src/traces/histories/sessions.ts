/**
 * A session is the sequence of one client's successful operations. As in Elle, an operation that failed or timed out
 * belongs to no session.
 */
import { cached } from "../../base/support/index.ts";
import type { Operation } from "./operation.ts";

/** Groups items by the session of their operation. Each group is in the order of the invocations. */
export function sessionsOf<Item>(items: readonly Item[], operationOf: (item: Item) => Operation): readonly Item[][] {
  const sessions = new Map<string, Item[]>();
  for (const item of items.toSorted((a, b) => operationOf(a).begin - operationOf(b).begin)) {
    const { client, outcome } = operationOf(item);
    if (outcome === "ok") cached(sessions, client, () => []).push(item);
  }
  return [...sessions.values()];
}

/** Whether a client invoked an operation before its previous one had completed. */
export const hasOverlapInSession = (operations: readonly Operation[]): boolean =>
  sessionsOf(operations, (one) => one).some((session) =>
    session.some(({ begin }, at) => at > 0 && begin < session[at - 1]!.end),
  );

/** Makes each session a chain, so that a linearization keeps the order of its invocations. */
export function withSessionChains(operations: readonly Operation[]): readonly Operation[] {
  const chained = sessionsOf(operations, (one) => one).flatMap((session, chain) =>
    session.map((one) => ({ ...one, chain })),
  );
  return [...chained, ...operations.filter(({ outcome }) => outcome !== "ok")].sort((a, b) => a.begin - b.begin);
}
