/** The messages of the registry, and what its servers add to the state and the log entries of Raft. */
import type * as lockstep from "lockstep";
import type * as raft from "../raft/types.ts";
import type { AuditEvent, Change, Machine, Members, Request } from "./machine.ts";

/** What a client can read: one setting, all members, or the last page of the `count` events up to a revision. */
export type Query =
  | { readonly of: "setting"; readonly key: string }
  | { readonly of: "members" }
  | { readonly of: "audit"; readonly count: number; readonly upTo?: number };

interface Read {
  readonly type: "read";
  readonly client: string;
  readonly sequence: number;
  readonly query: Query;
}

/** Raft treats these entries as blank, because they have no `value`. `from` is the address that gets the answer. */
export interface Entry extends raft.Entry {
  readonly command?: Change | Read;
  readonly from?: string;
}

export type LinkStatus = "Untested" | "Probing" | "Overdue" | "Healthy" | "Slow" | "Broken";

export interface ServerState extends Omit<raft.ServerState, "log" | "store"> {
  readonly log: readonly Entry[];
  readonly store: Machine;
  /** The number of the latest probe of each link, and its result. */
  readonly rounds: { readonly [server: string]: number };
  readonly links: { readonly [server: string]: LinkStatus };
  /** On the leader: the live members that have sent no heartbeat since the last sweep. */
  readonly silent: readonly string[];
  /** The number of client requests that this server has appended to its log since it started. */
  readonly submitted: number;
  /** The revision after which each watcher waits for events. */
  readonly waiting: { readonly [watcher: string]: number | null };
}

interface Heartbeat {
  readonly type: "Heartbeat";
  readonly generation: number;
  readonly service: string | null;
}

/** The two answers to a watch: the events that follow a revision, or the whole membership if they are gone. */
export type Notification =
  | { readonly type: "Changes"; readonly after: number; readonly events: readonly AuditEvent[] }
  | { readonly type: "Reset"; readonly revision: number; readonly members: Members };

type ServerInput =
  | Request
  | Read
  | Heartbeat
  | { readonly type: "Watch"; readonly after: number }
  | { readonly type: "ping" };

export type Turn = Omit<lockstep.Turn, "state" | "update"> & {
  readonly state: ServerState;
  update(changes: Partial<ServerState>): void;
};

export type Input<T> = ServerInput & { readonly type: T; readonly from: string };
