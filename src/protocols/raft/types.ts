/**
 * The types that the code adds to the model (`model.ts`): commands as values, the store, and replies to clients. The
 * optional fields are used by `../raft-membership` and `../raft-compaction`, which build on these rules.
 */
import type * as lockstep from "lockstep";
import type { Server } from "./model.ts";
import type { Command, Result, Session, Store } from "./store.ts";

export type ServerName = Server["name"];

/**
 * §6: the sets of servers that must each supply a majority. Normally there is one; a joint configuration has the old
 * and the new set.
 */
export type Configuration = readonly (readonly ServerName[])[];

/** A log entry, which holds a client's command, a configuration (§6), or nothing (§8). */
export interface Entry {
  readonly term: number;
  readonly value?: Command;
  readonly configuration?: Configuration;
}

/** §7: the state that results from the entries up to `lastIndex`. */
export interface Snapshot {
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly configuration: Configuration | null;
  readonly values: { readonly [key: string]: string };
  readonly sessions: { readonly [client: string]: Session };
  /** The number of entries per term. No rule uses it; it tells the model which entries the snapshot replaces. */
  readonly terms: { readonly [term: number]: number };
}

/** Figure 2, persistent state: updated on stable storage before the server responds. */
export interface PersistentState extends Required<Omit<Server["disk"], "log">> {
  readonly log: readonly Entry[];
  readonly snapshot?: Snapshot;
}

export interface ServerState extends PersistentState, Omit<Server["state"], keyof PersistentState> {
  /** The result of applying the log up to `lastApplied`. */
  readonly store: Store;
  /** The number of items in the snapshot, if there is one. Counting them for each applied entry would be too slow. */
  readonly snapshotSize?: number;
  /** §8: the leader of the current term, if this server follows it. */
  readonly leader: ServerName | null;
  /** §6: the latest configuration in the log. If there is none, all servers are members. */
  readonly configuration?: Configuration;
  /** §6: whether the server has heard from a leader within the minimum election timeout. */
  readonly hearsLeader?: boolean;
}

/**
 * A reply to a client. `to` and `sequence` identify the command, because a reply may arrive after the client has issued
 * another.
 */
export type Answer =
  | { readonly type: "done"; readonly to: string; readonly sequence: number; readonly result: Result }
  | { readonly type: "notLeader"; readonly to: string; readonly sequence: number; readonly leader: ServerName | null };

type WithEntries<M> = M extends { readonly entries: unknown }
  ? Omit<M, "entries"> & { readonly entries: readonly Entry[] }
  : M;

interface Kind extends Omit<Server, "inputs" | "sends"> {
  readonly inputs: WithEntries<Server<Command>["inputs"]>;
  readonly sends: WithEntries<Server<Command>["sends"]>;
}

/** The additional inputs and messages of an extended server. */
interface Extension {
  readonly inputs: { readonly type: string };
  readonly sends: { readonly type: string; readonly to: string };
}

interface Own<M extends Extension> {
  readonly state: ServerState;
  readonly disk: PersistentState;
  readonly inputs: M["inputs"];
  readonly sends: Answer | M["sends"];
}

export type ServerProcess<M extends Extension = never> = lockstep.Process<Kind, Own<M>>;
export type Rules<M extends Extension = never> = lockstep.Rules<Kind, Own<M>>;
export type Turn<M extends Extension = never> = lockstep.Turn<Kind, Own<M>>;
export type ServerStep = lockstep.Step<Kind, Own<never>>;
export type ServerInput<M extends Extension = never> = Parameters<ServerProcess<M>["step"]>[1];
export type ServerMe = lockstep.NodeContext<Kind>;
/** The input with this type. */
export type Input<T> = Extract<ServerInput, { readonly type: T }>;

/** Untyped, because each extension has its own inputs and messages. */
type AnyInput = lockstep.Call["input"];

/** The parts of a server, for extensions to build on. */
export interface ServerParts {
  readonly recover: ServerProcess["recover"];
  readonly rules: { readonly [type: string]: ((turn: AnyInput, input: AnyInput) => void) | undefined };
}
