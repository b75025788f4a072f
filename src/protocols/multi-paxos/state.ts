/** What a node keeps, in its memory and on its disk, and what its roles read off that. */

import type * as lockstep from "lockstep";
import type { PersistentMap } from "lockstep";
import type { Acceptor, Server } from "./model.ts";
import type { Command, Result, Store } from "./store.ts";

/** What is chosen for a slot: a client's command, or nothing, which fills a gap. */
export type Value = "NoOp" | { readonly Do: readonly [Command] };

export interface Proposal {
  readonly number: number;
  readonly value: Value;
}

type BySlot<Item> = PersistentMap<number, Item>;

/** Its lists only grow, so that a write costs the same however long the log is. Of two records of a slot, the later one counts. */
interface Disk {
  readonly round: number;
  readonly promised: number;
  readonly accepted: readonly (readonly [slot: number, proposal: Proposal])[];
  readonly log: readonly (readonly [slot: number, value: Value])[];
}

/** What a proposer knows under one number. */
export interface Ballot {
  readonly phase: Server["state"]["phase"];
  readonly promises: readonly string[];
  /** The highest-numbered proposals that the promises speak of. */
  readonly highest: BySlot<Proposal>;
  /** The slot for the next command. */
  readonly next: number;
  /** Proposed, and not known to be chosen. */
  readonly pending: BySlot<Value>;
}

/** The model has nothing to compare `quorum`, `pending`, `tallies`, `executed` and `store` with. */
export interface State extends Ballot {
  /** So many acceptors are a majority. */
  readonly quorum: number;
  readonly round: number;
  readonly promised: number;
  readonly accepted: BySlot<Proposal>;
  /** What is known to be chosen. It may have gaps. */
  readonly log: BySlot<Value>;
  /** Of the other slots: the latest proposal heard of, and who has accepted it. */
  readonly tallies: BySlot<{ readonly number: number; readonly acceptors: readonly string[] }>;
  /** So many slots have made the store: all before the first gap. */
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

/** §2.5: each server has numbers of its own, one in each round. The first of three has 1, 4, 7, … */
export const ownNumber = ({ state, me }: Turn): number =>
  (state.round - 1) * me.nodes.Server.length + me.nodes.Server.indexOf(me.names.Server!) + 1;

/** A leader is deposed as soon as its own acceptor has promised more. */
export const leads = (turn: Turn): boolean => turn.state.phase === "Leading" && ownNumber(turn) >= turn.state.promised;

export const including = (names: readonly string[], name: string): readonly string[] =>
  [...new Set([...names, name])].sort();

/** §2.4: a server tries to lead only when nobody else has for a while. */
export function awaitLeader({ me, later }: Turn): void {
  if (me.names.Server) later({ type: "timeout", after: "election" });
}
