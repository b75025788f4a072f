/**
 * The column of a store that is a real server. A value of it is a state of the server, together with the connection that
 * owns each of its sessions. A request that blocks stays in flight, and arrives again when it can go on.
 */

import { Interner } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import { type Reply, type StateFacts, wireProtocols } from "../databases/index.ts";
import { type ConnectionAnswer, decode, encode, type Runtime } from "../runtime/index.ts";
import { type Request, type StoreStep, timesIn } from "../stores/index.ts";
import type { ServerSearch } from "./server-search.ts";

type Session = StateFacts["sessions"][number];

/** An attempt to connect during an outage: the index of the node, and the virtual time. */
interface Refusal {
  readonly node: number;
  readonly time: number;
}

interface Contents {
  /** Set during an outage. */
  readonly refusals?: readonly Refusal[] | undefined;
  /** The virtual time of the latest request, if it has stored or returned a timestamp and such requests take time. */
  readonly stampTime?: number | undefined;
  readonly state: StateFacts;
  readonly connections: readonly string[];
  /** Requests such as BEGIN that have been answered, but are not yet part of `state`. That saves the server many states. */
  readonly deferred: readonly {
    readonly request: Request;
    readonly now: number;
    readonly session: Session | undefined;
  }[];
}

interface Value extends Contents {
  /** By request and time. */
  readonly steps: Map<string, ServerTableStep>;
}

export interface ServerTableStep extends StoreStep {
  readonly reply: Reply;
}

export const isClose = ({ method }: { readonly method: string }): boolean => method === "close" || method === "reset";

/** Whether a call opens a connection to a server. A store of the user's may have a method of the same name. */
export const isConnect = ({ method, connection }: Partial<Pick<Request, "method" | "connection">>): boolean =>
  connection !== undefined && method === "connect";

export const bytesOf = ({ args }: { readonly args: string }): string => (decode(args) as string[])[2] ?? "";

const noReply: Reply = { bytes: "", summary: "" };

export class ServerTable {
  readonly name: string;
  readonly search: ServerSearch;
  readonly isExact: boolean;
  hasUsedRandom = false;
  readonly #seed: number;
  readonly #runtime: Runtime;
  readonly #times = new Map<number, readonly number[]>();
  readonly #values = new Interner<Value>();
  readonly #viewIds = new Map<string, number>();

  /** The initial value is number 0. */
  constructor(search: ServerSearch, mayMerge: boolean, seed: number, runtime: Runtime) {
    this.#runtime = runtime;
    this.name = search.name;
    this.search = search;
    this.isExact = search.isExact || !mayMerge;
    this.#seed = seed;
    this.#idOf({ state: search.initial(this.isExact), connections: [], deferred: [] });
  }

  stateOf(id: number): StateFacts {
    return this.#values.values[id]!.state;
  }

  /** Undefined if the server holds nothing for the connection. */
  sessionOf(id: number, connection: string): Session | undefined {
    const { state, connections, deferred } = this.#values.values[id]!;
    return (
      state.sessions[connections.indexOf(connection)] ??
      deferred.find(({ request }) => request.connection === connection)?.session
    );
  }

  /** The connections for which this one waits. */
  holdersFor(id: number, connection: string): readonly string[] {
    return this.sessionOf(id, connection)?.waitsFor.map((at) => this.#values.values[id]!.connections[at]!) ?? [];
  }

  /** Whether a call can arrive. `followsRequest` says whether a `send` of its connection is still in flight before it. */
  accepts(id: number, { method, connection }: Request, followsRequest: boolean, now: number): boolean {
    const { resumesAt, hasOutput = false, closing } = this.sessionOf(id, connection!) ?? {};
    if (method === "receive") return hasOutput;
    const isWaiting = resumesAt !== undefined && resumesAt > this.search.startTime + now;
    if (method === "send") return !followsRequest && !isWaiting;
    return closing !== "deferred" && (method === "reset" || !followsRequest || isWaiting);
  }

  /** The next virtual time at which a blocked request times out. */
  dueAfter(id: number, now: number): number {
    let due = Number.POSITIVE_INFINITY;
    for (const { resumesAt = Number.POSITIVE_INFINITY } of this.stateOf(id).sessions) {
      const time = resumesAt - this.search.startTime;
      if (time > now) due = Math.min(due, time);
    }
    return due;
  }

  /** The next virtual time at which a key or a field expires. */
  expiryAfter(id: number, now: number): number {
    return this.stateOf(id)
      .expiries.map((time) => time - this.search.startTime)
      .reduce((first, time) => (time > now && time < first ? time : first), Number.POSITIVE_INFINITY);
  }

  stampTimeIn(id: number): number | undefined {
    return this.#values.values[id]!.stampTime;
  }

  /** The attempts that the current outage has refused. Undefined if the server is up. */
  refusalsIn(id: number): readonly Refusal[] | undefined {
    return this.#values.values[id]!.refusals;
  }

  afterOutage(id: number, time: number): number {
    const now = this.search.startTime + time;
    const request = { kind: "outage", session: -1, settings: "", bytes: "", now, seed: this.#seed } as const;
    const { state } = this.search.step(this.stateOf(id), request);
    return this.#idOf({ state, connections: [], deferred: [], refusals: [] });
  }

  afterRefusal(id: number, refusal: Refusal): number {
    return this.#idOf({ ...this.#values.values[id]!, refusals: [...this.refusalsIn(id)!, refusal] });
  }

  afterRecovery(id: number): number {
    return this.#idOf({ ...this.#values.values[id]!, refusals: undefined });
  }

  step(id: number, request: Request, now: number): ServerTableStep {
    return cached(this.#values.values[id]!.steps, `${request.id} ${now}`, () => {
      const [state, reply] = this.#learn(id, request, now);
      const value = encode([reply.bytes, reply.listens ?? false] satisfies ConnectionAnswer);
      return {
        state,
        answer: { ok: true, value },
        error: undefined,
        readsClock: true,
        isBlocked: reply.isBlocked,
        isPaused: reply.isPaused,
        reply,
      };
    });
  }

  /** The committed data. */
  view(id: number, now: number): object {
    return this.search.view(this.stateOf(id), now);
  }

  /** The expiry times, and the values that could be points in time. */
  timesIn(id: number): readonly number[] {
    const { view, expiries } = this.stateOf(id);
    return cached(this.#times, view, () => [...expiries, ...timesIn(this.#runtime, this.view(id, 0), false)]);
  }

  viewId(id: number, now: number): number {
    const { view, expiries } = this.stateOf(id);
    if (expiries.length === 0) return view;
    const expired = expiries.filter((time) => time <= this.search.startTime + now).length;
    return cached(this.#viewIds, `${view} ${expired}`, () => -1 - this.#viewIds.size);
  }

  #learn(id: number, request: Request, now: number): readonly [number, Reply] {
    let value: Contents = this.#values.values[id]!;
    const first = value.deferred.find((one) => one.request.connection === request.connection);
    const deferred = value.deferred.filter((one) => one !== first);
    const isNew = !value.connections.includes(request.connection!);
    if (isNew && isClose(request)) return [this.#idOf({ ...value, deferred }), noReply];
    const { isDeferrable } = wireProtocols[this.search.server.kind];
    // BEGIN chooses the time of its transaction.
    const mayDefer = !this.isExact && !this.search.needs.tracked.includes("clock");
    if (first) [value] = this.#run(value, first.request, first.now);
    else if (isNew && mayDefer && isDeferrable?.(bytesOf(request))) {
      const [{ state }, reply] = this.#run(this.#values.values[0]!, request, now);
      deferred.push({ request, now, session: state.sessions[0] });
      return [this.#idOf({ ...value, deferred }), reply];
    }
    const [next, reply] = this.#run(value, request, now);
    const takesTime = this.search.takesTime && !reply.isBlocked && reply.counters?.includes("clock");
    return [this.#idOf({ ...next, deferred, stampTime: takesTime ? now : undefined }), reply];
  }

  #run({ state, connections, deferred }: Contents, request: Request, time: number): readonly [Contents, Reply] {
    const [connection, settings = "", bytes = ""] = decode(request.args) as string[];
    const session = connections.indexOf(connection!);
    const sending = state.sessions[session]?.resumesAt === undefined ? "send" : "resume";
    const kind = isClose(request) ? "close" : request.method === "send" ? sending : "receive";
    const now = this.search.startTime + time;
    const step = this.search.step(state, { kind, session, settings, bytes, now, seed: this.#seed });
    this.hasUsedRandom ||= step.reply.usesRandom ?? false;
    return [
      { state: step.state, connections: step.origins.map((at) => connections[at] ?? connection!), deferred },
      step.reply,
    ];
  }

  #idOf({ state, connections, deferred, refusals, stampTime }: Contents): number {
    const outage = refusals?.map(({ node, time }) => `${node} ${time}`).sort() ?? "up";
    const key = `${state.id} ${stampTime} ${outage};${connections} ${deferred.map(({ request, now }) => `${request.id} ${now}`).sort()}`;
    return this.#values.idOf(key, () => ({ state, connections, deferred, refusals, stampTime, steps: new Map() }));
  }
}
