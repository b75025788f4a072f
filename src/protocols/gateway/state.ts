/** The gateway's state, its inputs, and the queries and updates that its parts share. */
import type { Turn } from "lockstep";
import type { Backend, Gateway } from "./model.ts";

export type BackendName = Backend["name"];

export type Operation = { readonly kind: "read" } | { readonly kind: "add"; readonly value: number };

export const isValid = (operation: Operation | undefined): boolean =>
  operation?.kind === "read" || (operation?.kind === "add" && Number.isFinite(operation.value));

/** An idempotency key. A client repeats it when it retries. */
export interface Key {
  readonly session: string;
  readonly sequence: number;
}

export interface Request extends Key {
  readonly client: string;
  readonly operation: Operation;
  readonly attempts: number;
  /** The attempt that the gateway is waiting for. */
  readonly current: { readonly id: number; readonly backend: BackendName; readonly isProbe: boolean } | null;
  /** The backend of the last failed attempt. */
  readonly failedAt: BackendName | null;
  readonly isBackingOff: boolean;
}

/** What the gateway knows about one backend. */
export interface Upstream {
  readonly name: BackendName;
  readonly status: "Stopped" | "Starting" | "Ready" | "Ejected" | "Draining";
  /** The id of its current start, or 0 while it is stopped. */
  readonly instance: number;
  /** The number of health checks since its last answer. */
  readonly missed: number;
  readonly breaker: "Closed" | "Open" | "HalfOpen";
  readonly failures: number;
  /** Its current weight in weighted round robin. */
  readonly credit: number;
  /** Its attempts since the gateway started. */
  readonly counters: { readonly forwarded: number; readonly succeeded: number; readonly failed: number };
}

export interface State {
  readonly reserved: number;
  readonly issued: number;
  /** The number of backends that the operator wants to keep running. */
  readonly wanted: number;
  /** The users who may call, sorted. `null` stands for everyone. */
  readonly allowed: readonly (string | null)[];
  /** In order of arrival. */
  readonly requests: readonly Request[];
  readonly tokens: number;
  readonly upstreams: readonly Upstream[];
  /** The index of the backend at which round robin continues. */
  readonly cursor: number;
  /** The largest number of concurrent requests in the current scaling window. */
  readonly peak: number;
  /** The result of the last read, which serves as the fallback. */
  readonly cached: number | null;
}

export interface Answer {
  readonly type: "answer";
  readonly sequence: number;
  /** A fallback has a stale value or none, and leaves open whether the operation took effect. */
  readonly isFallback: boolean;
  /** An addition gets `true`, or `false` if the counter would overflow. */
  readonly result: number | boolean | null;
}

export interface Refusal {
  readonly type: "refused";
  readonly sequence: number;
  readonly reason: string;
}

/** The answer to an operator's request. */
export interface Report extends Pick<State, "wanted" | "allowed"> {
  readonly type: "report";
  readonly sequence: number;
  readonly backends: readonly Pick<Upstream, "name" | "counters">[];
}

type Input<Type> = Extract<Gateway<string, string>["inputs"], { readonly type: Type }>;

/** The model's types, with the data that requests and replies carry in the code. */
export type Names = Omit<Gateway<string, string>, "inputs"> & {
  readonly inputs:
    | (Input<"request"> & { readonly operation: Operation; readonly user?: string })
    | (Input<"resize" | "setAccess"> & Pick<Key, "sequence">)
    | (Input<"Reply"> & Pick<Answer, "result">)
    | Input<"Healthy">;
};

export interface Own {
  readonly state: State;
  readonly inputs:
    | ({ readonly type: "backoff" } & Key)
    | { readonly type: "timeout"; readonly id: number }
    | { readonly type: "cooldown" | "interval"; readonly backend: BackendName }
    | { readonly type: "inspect"; readonly sequence: number }
    | { readonly type: "window" };
  readonly sends: (
    | Answer
    | Refusal
    | Report
    | ({ readonly type: "Forward"; readonly id: number; readonly operation: Operation } & Key)
  ) & {
    readonly to: string;
  };
  readonly readings: {
    readonly Reply: { readonly jitter: number };
    readonly timeout: { readonly jitter: number };
  };
}

export type GatewayTurn = Turn<Names, Own>;

export const hasKey = (one: Key, other: Key): boolean =>
  one.session === other.session && one.sequence === other.sequence;

export const upstreamOf = ({ upstreams }: State, backend: BackendName): Upstream =>
  upstreams.find(({ name }) => name === backend)!;

/** The requests that wait for an attempt at this backend. */
export const requestsAt = ({ requests }: State, backend: BackendName): readonly Request[] =>
  requests.filter(({ current }) => current?.backend === backend);

export function updateUpstream(turn: GatewayTurn, backend: BackendName, changes: Partial<Upstream>): void {
  turn.update({ upstreams: turn.state.upstreams.map((one) => (one.name === backend ? { ...one, ...changes } : one)) });
}

export function countAttempt(turn: GatewayTurn, backend: BackendName, counter: keyof Upstream["counters"]): void {
  const { counters } = upstreamOf(turn.state, backend);
  updateUpstream(turn, backend, { counters: { ...counters, [counter]: counters[counter] + 1 } });
}

export function updateRequest(turn: GatewayTurn, key: Key, changes: Partial<Request>): void {
  turn.update({ requests: turn.state.requests.map((one) => (hasKey(one, key) ? { ...one, ...changes } : one)) });
}

/** Returns an id that was never used, even before a crash. Ids are reserved in blocks, so that few need a write. */
export function issueId(turn: GatewayTurn): number {
  const { reserved } = turn.state;
  const issued = turn.state.issued + 1;
  if (issued > reserved) turn.keep({ reserved: reserved + turn.me.parameters.IdBlock });
  turn.update({ issued });
  return issued;
}
