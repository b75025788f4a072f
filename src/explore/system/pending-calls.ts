/**
 * The calls that one node has in flight, as an immutable list in a canonical order.
 *
 * On ordered connections, the calls to one target arrive in the order in which they were made, and their answers return
 * in the order in which they were given. A failure or a crash ends a connection, so a call that it abandons does not
 * hold up the calls that are made afterwards. The calls on one connection to a server are always ordered.
 *
 * An HTTP request can have several answers, one for each part of its response. If its caller abandons it while a node serves
 * it, it stays in the list as `closing`, and its arrival tells that node that the connection has ended.
 */

import { abandoned } from "../runtime/index.ts";
import type { Answer, Request } from "../stores/index.ts";

export interface PendingCall {
  /** The caller's number for the call, or `abandoned`. */
  readonly call: number;
  /** The index of a store or node. */
  readonly target: number;
  readonly request: Request;
  readonly phase: "sent" | "accepted" | "answered" | "closing";
  /** While a node serves the call, its number for it. For an abandoned call in flight, how many later calls it holds up. */
  readonly slot: number;
  readonly answer: NumberedAnswer | undefined;
  /** The parts of an HTTP response that wait behind `answer`. */
  readonly laterAnswers: readonly NumberedAnswer[] | undefined;
  /**
   * The fault that has hit an HTTP request. After a `crash` of its server, it may fail (see `http-failures.ts`). After `fail`,
   * the network is broken, so the server may never notice that the connection has ended. An attempt to connect
   * has `crash` if an outage has begun after it.
   */
  readonly damage: "crash" | "fail" | undefined;
  /** If the clock has passed the call, the number of that delay (see `clock.ts`), and otherwise 0. */
  readonly delay: number;
  /** Whether it was made in the caller's running poll phase, which cannot see its answer. */
  readonly isDeferred: boolean;
  /** Whether it was sent before its target's running poll phase began, which can therefore see it. */
  readonly isPolled: boolean;
}

export interface NumberedAnswer extends Answer {
  readonly id: number;
}

export type PendingCalls = readonly PendingCall[];

/** The `slot` of a call that has reached a node, until that node has given it a number. */
export const arriving = -1;

const phases = { answered: 0, accepted: 1, closing: 2, sent: 3 };

export function keyOfCall(pending: PendingCall): string {
  const { call, target, request, phase, slot, answer, laterAnswers, damage, delay, isDeferred, isPolled } = pending;
  const flags = delay * 16 + phases[phase] * 4 + Number(isDeferred) * 2 + Number(isPolled);
  const key = `${call} ${target} ${request.id} ${slot} ${answer?.id ?? ""} ${flags}`;
  return request.isHttp || laterAnswers?.length || damage
    ? `${key} ${damage ?? ""} ${laterAnswers?.map(({ id }) => id).join(" ") ?? ""}`
    : key;
}

/** Whether a node has accepted a call, and has not given its last answer. */
export const isServed = ({ phase, answer, laterAnswers }: PendingCall): boolean =>
  phase === "answered" ? (laterAnswers?.at(-1) ?? answer!).isPartial === true : phase !== "sent";

const compareText = (one: string, other: string): number => (one < other ? -1 : Number(one > other));

/** The order does not depend on which states were visited before, so a seed always selects the same run. */
export function inCanonicalOrder(calls: PendingCalls, isOrdered: boolean): PendingCalls {
  if (calls.length < 2) return calls;
  return calls.toSorted((one, other) =>
    one.request.connection || other.request.connection
      ? compareText(one.request.connection ?? "", other.request.connection ?? "") ||
        phases[one.phase] - phases[other.phase]
      : isOrdered
        ? one.target - other.target ||
          phases[one.phase] - phases[other.phase] ||
          (one.phase === "accepted" || one.phase === "closing" ? one.slot - other.slot : 0)
        : one.call - other.call ||
          one.target - other.target ||
          phases[one.phase] - phases[other.phase] ||
          one.slot - other.slot ||
          compareText(one.request.method, other.request.method) ||
          compareText(one.request.args, other.request.args) ||
          one.delay - other.delay ||
          Number(other.isPolled) - Number(one.isPolled),
  );
}

/** Whether a call may arrive, or its answer be delivered, before the others in the list. */
export function isNext(calls: PendingCalls, index: number, isOrdered: boolean): boolean {
  const { target, phase, call, request, damage } = calls[index]!;
  if (phase === "closing") return true;
  // The server decides which of its calls may arrive.
  if (request.connection) return phase === "sent" || isFirstOfConnection(calls, index);
  if (!isOrdered) {
    // Of equal abandoned calls, the one that is not delayed arrives first.
    const previous = calls[index - 1];
    return !(
      call === abandoned &&
      previous?.call === abandoned &&
      previous.phase === phase &&
      previous.damage === damage &&
      previous.target === target &&
      previous.request === request
    );
  }
  for (let at = index - 1; at >= 0 && calls[at]!.target === target && calls[at]!.phase === phase; at--)
    if (calls[at]!.call !== abandoned || at + calls[at]!.slot >= index) return false;
  return true;
}

/** True of any call that does not go to a server. */
export function isFirstOfConnection(calls: PendingCalls, index: number): boolean {
  const { connection } = calls[index]!.request;
  return connection === undefined || calls[index - 1]?.request.connection !== connection;
}

/** Whether an earlier request on a call's connection is still in flight. */
export const followsRequest = (calls: PendingCalls, call: PendingCall): boolean =>
  call !==
  calls.find(
    (one) =>
      one === call ||
      (one.phase === "sent" && one.request.method === "send" && one.request.connection === call.request.connection),
  );

/** The caller stops waiting for the calls that `isChosen` selects. Those that have not arrived stay in flight. */
export function abandon(
  calls: PendingCalls,
  isChosen: (call: PendingCall) => boolean,
  isOrdered: boolean,
  isFailure = false,
): PendingCalls {
  return calls.flatMap((call, at): PendingCall | PendingCalls => {
    if (call.call === abandoned || !isChosen(call)) return call;
    const damage = isFailure && call.request.isHttp ? "fail" : undefined;
    const left = { ...call, call: abandoned, damage, isDeferred: false } as const;
    if (call.request.isHttp && isServed(call))
      return { ...left, phase: "closing", answer: undefined, laterAnswers: undefined, delay: 0 };
    if (call.phase !== "sent" || (call.request.connection && call.request.method !== "send")) return [];
    const later =
      isOrdered && !call.request.connection
        ? calls.slice(at + 1).filter(({ target }) => target === call.target).length
        : 0;
    return { ...left, slot: later };
  });
}

/** Gives an answer to the calls that `isChosen` selects. */
export function answer(
  calls: PendingCalls,
  isChosen: (call: PendingCall) => boolean,
  given: NumberedAnswer,
): PendingCalls {
  if (!calls.some(isChosen)) return calls;
  const answered = calls.filter(isChosen).flatMap((call): PendingCall | PendingCalls => {
    if (call.phase === "closing") return given.isPartial ? call : [];
    const slot = given.isPartial ? call.slot : 0;
    if (call.phase === "answered") return { ...call, slot, laterAnswers: [...(call.laterAnswers ?? []), given] };
    return { ...call, phase: "answered", slot, answer: given };
  });
  return [...calls.filter((call) => !isChosen(call)), ...answered];
}

/** The caller has received a part of an HTTP response, and waits for the next one. */
export function afterPart(calls: PendingCalls, call: PendingCall): PendingCalls {
  const [next, ...laterAnswers] = call.laterAnswers ?? [];
  const phase = next ? "answered" : "accepted";
  return calls.with(calls.indexOf(call), { ...call, phase, answer: next, laterAnswers, delay: next ? call.delay : 0 });
}
