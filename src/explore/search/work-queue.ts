/**
 * The scheduler of the delay-bounded search. Pending work forms a queue, and the first item that is enabled runs. A delay
 * sends that item to the back instead.
 */
import { groupBy } from "../../base/support/index.ts";
import { abandoned, httpMethodOf } from "../runtime/index.ts";
import type { NodeMove } from "../system/node-column.ts";
import type { PendingCall } from "../system/pending-calls.ts";
import type { Row } from "../system/rows.ts";
import type { System } from "../system/system.ts";

/**
 * Where new work joins the queue. With `forward` and `backward` it goes to the front, so a request runs to its end before the
 * next one begins, in the order of `nodes` or against it. With `turns` it goes to the back, so requests take turns.
 */
export const baseOrders = ["forward", "turns", "backward"] as const;
export type BaseOrder = (typeof baseOrders)[number];

/** The keys of the items of work, from front to back. */
export type WorkQueue = readonly string[];

const callKey = (node: number, { call, phase, target, request, slot }: PendingCall): string =>
  call === abandoned
    ? `${node} abandoned ${target} ${phase === "closing" ? `closing ${slot}` : request.id}`
    : `${node} ${phase} ${call}`;

/**
 * Identifies the work that a move completes, in every row in which that work is pending. The arrival of a call has the same
 * key as its failure and its loss, and so do the acceptance and the refusal of a connection.
 */
export function workKeyOf(move: NodeMove): string {
  const { kind, owner, call, argument } = move;
  if (!owner) return kind;
  if (kind === "disconnect") return owner.connectionOf(move);
  if (call) return callKey(owner.index, call);
  return kind === "start" || kind === "crash" ? `${owner.index} ${kind}` : `${owner.index} timer ${argument}`;
}

/** The regular moves that the system has listed last, by the key of their work. The end of a pause is no work. */
export function enabledWork({ enabled: { moves, regularCount } }: System): ReadonlyMap<string, readonly NodeMove[]> {
  const work = moves.slice(0, regularCount).filter(({ kind }) => kind !== "resume");
  return groupBy(work, workKeyOf);
}

/** The keys of all work of the nodes in a row, whether or not it is enabled. */
export function pendingWork(system: System, row: Row): ReadonlySet<string> {
  const pending = new Set<string>();
  for (const node of system.nodes) {
    const { state, calls, ended } = node.valueIn(row);
    if (state.status === "new") pending.add(`${node.index} start`);
    for (const call of calls) pending.add(callKey(node.index, call));
    for (const connection of ended) pending.add(connection);
    for (const { timer } of state.timers) pending.add(`${node.index} timer ${timer}`);
  }
  return pending;
}

/** The keys of the slow waits that have just started. Being slow is a delay, so they join the queue at the back. */
export const newWaits = (system: System, row: Row): readonly string[] =>
  system.nodes.flatMap((node) => {
    const { newWait } = node.valueIn(row).loop;
    return newWait === undefined ? [] : `${node.index} timer ${newWait}`;
  });

/** The keys of the HTTP requests that wait for their server to listen. */
export const earlyRequests = (system: System, row: Row): readonly string[] =>
  system.nodes.flatMap((node) =>
    node.valueIn(row).calls.flatMap((call) => {
      const server = call.phase === "sent" ? system.nodeAt(call.target) : undefined;
      const isHttp = server && call.request.method === httpMethodOf(server.name);
      return isHttp && !server.valueIn(row).state.takesHttp ? callKey(node.index, call) : [];
    }),
  );

/**
 * Adds the work that is enabled for the first time, and removes work that has gone. Work that is disabled for a while keeps
 * its place. For example, a delayed answer stays at the back while its node runs immediates and cannot take it.
 *
 * `early` requests join at the back, so that their server finishes starting first. At the front, each would run until it
 * had to wait for the rest of the start, and a sequential order would interleave them.
 */
export function updatedQueue(
  queue: WorkQueue,
  order: BaseOrder,
  enabled: readonly string[],
  pending: ReadonlySet<string>,
  early: readonly string[],
): WorkQueue {
  const kept = queue.filter((key) => pending.has(key) || enabled.includes(key));
  const added = enabled.filter((key) => !queue.includes(key));
  const waiting = early.filter((key) => !queue.includes(key) && !enabled.includes(key));
  if (order === "backward") for (const keys of [added, waiting]) keys.reverse();
  return order === "turns" ? [...kept, ...added] : [...added, ...kept, ...waiting];
}
