/**
 * The column of a store that is a real server. A value of it is a state of the server, together with the connection that
 * owns each of its sessions. A request that blocks stays in flight, and arrives again when it can go on.
 */
import { cached } from "../../../base/source/index.ts";
import type { Reply, StateFacts } from "../../databases/index.ts";
import { Interner } from "../../search/index.ts";
import { type ConnectionAnswer, decode, encode, type Runtime } from "../runtime/index.ts";
import { type Request, type StoreStep, timesIn } from "../stores/index.ts";
import type { ServerSearch } from "./server-search.ts";

interface Value {
  readonly state: StateFacts;
  readonly connections: readonly string[];
  /** By request and time. */
  readonly steps: Map<string, ServerTableStep>;
}

export interface ServerTableStep extends StoreStep {
  readonly reply: Reply;
}

export const isClose = ({ method }: { readonly method: string }): boolean => method === "close" || method === "reset";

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
    this.#idOf(search.initial(this.isExact), []);
  }

  stateOf(id: number): StateFacts {
    return this.#values.values[id]!.state;
  }

  /** Undefined if the server holds nothing for the connection. */
  sessionOf(id: number, connection: string): StateFacts["sessions"][number] | undefined {
    const { state, connections } = this.#values.values[id]!;
    return state.sessions[connections.indexOf(connection)];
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
    const { state, connections } = this.#values.values[id]!;
    const [connection, settings = "", bytes = ""] = decode(request.args) as string[];
    const session = connections.indexOf(connection!);
    if (session < 0 && isClose(request)) return [id, noReply];
    const sending = state.sessions[session]?.resumesAt === undefined ? "send" : "resume";
    const kind = isClose(request) ? "close" : request.method === "send" ? sending : "receive";
    const step = this.search.step(state, {
      kind,
      session,
      settings,
      bytes,
      now: this.search.startTime + now,
      seed: this.#seed,
    });
    this.hasUsedRandom ||= step.reply.usesRandom ?? false;
    return [
      this.#idOf(
        step.state,
        step.origins.map((at) => connections[at] ?? connection!),
      ),
      step.reply,
    ];
  }

  #idOf(state: StateFacts, connections: readonly string[]): number {
    return this.#values.idOf(`${state.id} ${connections}`, () => ({ state, connections, steps: new Map() }));
  }
}
