/**
 * Assigns the steps of a trace with statements to lanes, so that concurrent requests to one node are drawn side by side.
 * A request uses the lane of its caller if that is only a client, and otherwise a lane such as `shop→bank`. A later
 * request reuses a lane that is free again.
 */
import { cached } from "../../../base/support/index.ts";
import type { SourceLine, TraceCall } from "../../../explore/index.ts";
import { methodText, type ShownStep } from "../../report/explore/index.ts";
import type { OperationData } from "../run/data.ts";

export interface RequestLanes {
  /** The lane of each step, unless it is the clock's. */
  readonly ofSteps: readonly (string | undefined)[];
  /** The lanes of a call's caller and callee. */
  endsOf(call: TraceCall): readonly [from: string, to: string];
  readonly spans: readonly OperationData[];
}

/** A call that a node serves. It ends when it has been answered or has crashed, or with a later step on its behalf. */
interface Request {
  readonly call: TraceCall;
  readonly begin: number;
  end?: number;
}

type Timer = { readonly ms: number; readonly task?: string; readonly source?: SourceLine };

const timerKey = (actor: string | undefined, { ms, task, source }: Timer): string =>
  JSON.stringify([actor, ms, task, source]);

/** A statement names its request. Any other step continues the request whose step has made its call or set its timer. */
function followRequests(steps: readonly ShownStep[], nodes: readonly string[]) {
  const requests = new Map<number, Request>();
  const byCall = new Map<number, Request | undefined>();
  const byConnection = new Map<number, Request | undefined>();
  const byTimer = new Map<string, (Request | undefined)[]>();
  function requestOf({ actor = "", event }: ShownStep, number: number): Request | undefined {
    if (event.kind === "timer") return byTimer.get(timerKey(actor, event))?.shift();
    if (!("call" in event)) return undefined;
    const { id, method, statement } = event.call;
    if (statement) {
      if (method === "send") byConnection.set(statement.connection, requests.get(statement.request ?? 0));
      return method === "receive" ? undefined : byConnection.get(statement.connection);
    }
    if (event.kind === "answer" || event.kind === "fail") return byCall.get(id);
    if (event.kind === "lose" || !nodes.includes(actor)) return requests.get(id);
    return cached(requests, id, () => ({ call: event.call, begin: number }));
  }
  const bySteps = steps.map((step, at) => {
    const { actor, event, effects } = step;
    const request = requestOf(step, at + 1);
    if (request?.end !== undefined) request.end = at + 1;
    if (event.kind === "crash") for (const open of requests.values()) if (open.call.to === actor) open.end ??= at + 1;
    const node = "call" in event && event.call.statement ? event.call.from : actor;
    for (const effect of effects) {
      if (effect.kind === "call") byCall.set(effect.call.id, request);
      else if (effect.kind === "setTimer") cached(byTimer, timerKey(node, effect), () => []).push(request);
      else if (effect.kind === "clearTimer") forgetTimer(byTimer, node, effect, request);
      else if (effect.kind === "reply" && !("isPartial" in effect.answer) && requests.has(effect.call.id))
        requests.get(effect.call.id)!.end = at + 1;
    }
    return request;
  });
  return { requests, byCall, bySteps };
}

/** Of several equal timers, a request is assumed to clear its own. */
function forgetTimer(
  byTimer: ReadonlyMap<string, (Request | undefined)[]>,
  node: string | undefined,
  timer: Timer,
  request: Request | undefined,
): void {
  const owners = byTimer.get(timerKey(node, timer)) ?? [];
  owners.splice(Math.max(0, owners.indexOf(request)), 1);
}

/** `requests` are in the order of their arrival. */
function allocate(requests: Iterable<Request>, isClient: (node: string) => boolean): ReadonlyMap<Request, string> {
  const lanes = new Map<Request, string>();
  const busyUntil = new Map<string, number>();
  for (const request of requests) {
    const { from, to } = request.call;
    const nameOf = (rank: number) => (rank === 0 ? from : `${from}→${to}${rank > 1 ? ` ${rank}` : ""}`);
    let rank = isClient(from) ? 0 : 1;
    while ((busyUntil.get(nameOf(rank)) ?? 0) >= request.begin) rank++;
    busyUntil.set(nameOf(rank), request.end ?? Number.POSITIVE_INFINITY);
    lanes.set(request, nameOf(rank));
  }
  return lanes;
}

export function requestLanes(steps: readonly ShownStep[], nodes: readonly string[]): RequestLanes {
  const { requests, byCall, bySteps } = followRequests(steps, nodes);
  /** The sessions with statements that belong to no request, by node. */
  const sessions = new Map<string, Set<string>>();
  for (const [at, { event }] of steps.entries())
    if ("call" in event && event.call.statement && !bySteps[at])
      cached(sessions, event.call.from, () => new Set()).add(event.call.statement.session);
  const servers = new Set(Array.from(requests.values(), ({ call }) => call.to));
  const isClient = (node: string) => !servers.has(node) && !sessions.has(node);
  const lanes = allocate(requests.values(), isClient);
  const laneOf = (request: Request | undefined) => request && lanes.get(request);
  function laneWithoutRequest({ actor, event }: ShownStep): string | undefined {
    if (!("call" in event) || !event.call.statement) return actor;
    const { from, statement } = event.call;
    return sessions.get(from)!.size > 1 ? statement.session : from;
  }
  return {
    ofSteps: steps.map((step, at) => laneOf(bySteps[at]) ?? laneWithoutRequest(step)),
    endsOf: ({ id, from, to }) => [
      laneOf(byCall.get(id)) ?? from,
      laneOf(requests.get(id)) ?? (isClient(from) && nodes.includes(to) ? from : to),
    ],
    spans: Array.from(lanes, ([{ call, begin, end }, client]) => ({
      kind: "request",
      client,
      text: methodText(call),
      begin,
      end,
    })),
  };
}
