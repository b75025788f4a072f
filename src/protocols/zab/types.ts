/**
 * The state of a server, and the types that it adds to the model (`model.ts`): commands as values, a store, and replies
 * to clients.
 */
import type * as lockstep from "lockstep";
import type { Server } from "./model.ts";
import type { Command, Result, Store } from "./store.ts";

export type Name = Server["name"];
type Numbers = { readonly [server in Name]: number };

/**
 * The persistent state of §IV: f.p, the last promised epoch; f.a, the last epoch whose leader was accepted; and the
 * history.
 */
type Disk = Server<Command>["disk"];
export type History = Disk["history"];

export interface State extends Disk {
  readonly ensemble: readonly Name[];
  readonly phase: Server["state"]["phase"];
  /** The server's own name if it is the leader. */
  readonly leader: Name | null;
  /** The number of transactions of the history that have been applied to the store. */
  readonly delivered: number;
  readonly store: Store;
  readonly leadership: Leadership | null;
}

/** What a leader has received from its followers, which include the leader itself. */
export interface Leadership {
  /** CEPOCH: each follower's last promised epoch, collected until there is a quorum. */
  readonly promises: Numbers;
  /** ACK-E: the set Q, to which the leader sends its history and proposals. */
  readonly followers: readonly Name[];
  /** The best history received so far. Null until the leader has proposed an epoch. */
  readonly best: Omit<Disk, "acceptedEpoch"> | null;
  /** ACK-LD and ACK: the length of the leader's history that each follower has on disk. */
  readonly accepted: Numbers;
  /** The followers that have responded since the last complete quorum. */
  readonly alive: readonly Name[];
}

/**
 * A reply to a client. `sequence` identifies the command, because a reply may arrive after the client has issued
 * another.
 */
export type Answer = { readonly to: string; readonly sequence: number } & (
  | { readonly type: "done"; readonly result: Result }
  | { readonly type: "notPrimary"; readonly leader: Name | null }
);

interface Own {
  readonly state: State;
  readonly sends: Answer;
}

export type Process = lockstep.Process<Server<Command>, Own>;
export type Rules = lockstep.Rules<Server<Command>, Own>;
export type Turn = lockstep.Turn<Server<Command>, Own>;
