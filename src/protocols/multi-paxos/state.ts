/** The volatile and persistent state of a node, and helpers shared by its three roles. */

import type * as lockstep from "lockstep";
import type { PersistentMap } from "lockstep";
import type { Acceptor, Server } from "./model.ts";
import type { Command, Result, Store } from "./store.ts";

/** The value of a slot: a client command, or a no-op that fills a gap. */
export type Value = "NoOp" | { readonly Do: readonly [Command] };

interface Proposal {
  readonly number: number;
  readonly value: Value;
}

type BySlot<Item> = PersistentMap<number, Item>;

/**
 * The persistent state. Its lists are append-only, so the cost of a write is independent of the log length. If a slot
 * has two records, the later one wins.
 */
interface Disk {
  readonly round: number;
  readonly promised: number;
  readonly accepted: readonly (readonly [slot: number, proposal: Proposal])[];
  readonly log: readonly (readonly [slot: number, value: Value])[];
}

/** The proposer's state for one proposal number. */
export interface Ballot {
  readonly phase: Server["state"]["phase"];
  readonly promises: readonly string[];
  /** The highest-numbered proposal that the promises report for each slot. */
  readonly highest: BySlot<Proposal>;
  /** The slot for the next command. */
  readonly next: number;
  /** Values that were proposed but are not yet known to be chosen. */
  readonly pending: BySlot<Value>;
}

/** `quorum`, `pending`, `tallies`, `executed` and `store` have no counterpart in the model. */
export interface State extends Ballot {
  /** The number of acceptors in a majority. */
  readonly quorum: number;
  readonly round: number;
  readonly promised: number;
  readonly accepted: BySlot<Proposal>;
  /** The values known to be chosen. The log may have gaps. */
  readonly log: BySlot<Value>;
  /** For each undecided slot, the latest proposal seen and the acceptors that accepted it. */
  readonly tallies: BySlot<{ readonly number: number; readonly acceptors: readonly string[] }>;
  /** The number of slots applied to the store: all slots before the first gap. */
  readonly executed: number;
  readonly store: Store;
}

export type Answer =
  | { readonly type: "done"; readonly to: string; readonly sequence: number; readonly result: Result }
  | { readonly type: "tryAgain"; readonly to: string; readonly leader: string | undefined };

interface Own {
  readonly state: State;
  readonly disk: Disk;
  readonly inputs: { readonly type: "timeout" };
  readonly sends: Answer;
}

type Roles = Server<Command> | Acceptor<Command>;
export type Node = lockstep.Process<Roles, Own>;
export type Rules = lockstep.Rules<Roles, Own>;
export type Turn = lockstep.Turn<Roles, Own>;

/**
 * The current proposal number. Servers use disjoint numbers, one per round (§2.5): the first of three servers uses 1,
 * 4, 7, …
 */
export const ownNumber = ({ state, me }: Turn): number =>
  (state.round - 1) * me.nodes.Server.length + me.nodes.Server.indexOf(me.names.Server!) + 1;

/** Whether this node is the leader. It is deposed as soon as its own acceptor promises a higher number. */
export const leads = (turn: Turn): boolean => turn.state.phase === "Leading" && ownNumber(turn) >= turn.state.promised;

export const including = (names: readonly string[], name: string): readonly string[] =>
  [...new Set([...names, name])].sort();

/** Restarts the election timer. A server tries to lead only after it has not heard from a leader for a while (§2.4). */
export function awaitLeader({ me, later }: Turn): void {
  if (me.names.Server) later({ type: "timeout", after: "election" });
}
