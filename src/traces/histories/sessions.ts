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

/** For each operation, the indexes of those that it directly follows by `chain` or `turn`, though they overlap it. */
export function predecessorsOf(operations: readonly Operation[]): readonly (readonly number[] | undefined)[] {
  const predecessors = new Array<number[] | undefined>(operations.length).fill(undefined);
  const lastOfChain = new Map<number, number>();
  const moments: { readonly position: number; readonly at: number }[] = [];
  for (const [at, { chain, turn, outcome }] of operations.entries()) {
    if (turn) moments.push({ position: turn[0], at }, { position: turn[1], at });
    if (chain === undefined || outcome !== "ok") continue;
    if (lastOfChain.has(chain)) predecessors[at] = [lastOfChain.get(chain)!];
    lastOfChain.set(chain, at);
  }
  /** For each client, the completed operations that no other completed one follows. */
  const latest = new Map<string, readonly number[]>();
  for (const { position, at } of moments.sort((a, b) => a.position - b.position)) {
    const { client, turn, begin } = operations[at]!;
    const others = latest.get(client) ?? [];
    if (position === turn![0]) {
      const overlapped = others.filter((other) => operations[other]!.end > begin);
      if (overlapped.length > 0) predecessors[at] = [...(predecessors[at] ?? []), ...overlapped];
    } else {
      const isBefore = (other: number) => operations[other]!.turn![1] < turn![0] || other === predecessors[at]?.[0];
      latest.set(client, [...others.filter((other) => !isBefore(other)), at]);
    }
  }
  return predecessors;
}
