/** Helpers shared by the rules: membership, majorities, and the handling of a newer term (§5.1). */
import type { ServerName, ServerState, Turn } from "./types.ts";

const configurationOf = ({ state, me }: Turn) => state.configuration ?? [me.nodes.Server];

export const isMember = (turn: Turn, server: ServerName): boolean =>
  configurationOf(turn).some((members) => members.includes(server));

export const otherMembers = (turn: Turn): readonly ServerName[] => turn.me.peers.filter((peer) => isMember(turn, peer));

/** Whether these servers form a quorum for elections and commits. */
export const isMajority = (turn: Turn, servers: readonly ServerName[]): boolean =>
  configurationOf(turn).every((members) => 2 * members.filter((one) => servers.includes(one)).length > members.length);

/** §5.1: a server that sees a newer term adopts it and becomes a follower. */
export function observeTerm(turn: Turn, term: number): void {
  if (term <= turn.state.currentTerm) return;
  turn.keep({ currentTerm: term, votedFor: null });
  becomeFollower(turn);
}

/**
 * §5.1, §5.2: follows a leader unless its term is stale, and returns whether it did. A candidate that hears from a
 * leader steps down.
 */
export function follows(turn: Turn, term: number, leader: ServerName): boolean {
  observeTerm(turn, term);
  if (term < turn.state.currentTerm) return false;
  becomeFollower(turn);
  turn.update({ leader });
  turn.later({ type: "timeout", after: "election" });
  return true;
}

export const becomeFollower = ({ update, me }: Turn): void => update(followerState(me.nodes.Server));

/** The state of a follower that knows no leader, with the initial values of the fields of candidates and leaders. */
export const followerState = (servers: readonly string[]) => ({
  role: "Follower" as const,
  leader: null,
  votesGranted: [],
  nextIndex: forAll(servers, 1),
  matchIndex: forAll(servers, 0),
});

export const forAll = (servers: readonly string[], index: number): ServerState["nextIndex"] =>
  Object.fromEntries(servers.map((server) => [server, index]));
