/** §5.2 and §5.4.1: leader election. */

import { lastIndexOf, termAt } from "./log.ts";
import { replicateNow } from "./replication.ts";
import { forAll, isMajority, isMember, observeTerm, otherMembers } from "./state.ts";
import type { Rules, Turn } from "./types.ts";

export const election: Rules = {
  /** §5.2: a follower that hears from no leader, or a candidate whose election has no result, starts a new election. */
  timeout(turn) {
    const { state, me, later } = turn;
    if (state.role !== "Leader") {
      turn.keep({ currentTerm: state.currentTerm + 1, votedFor: me.name });
      turn.update({ role: "Candidate", leader: null, votesGranted: [me.name] });
      for (const peer of otherMembers(turn)) later({ type: "requestVote", peer, after: 0 });
    }
    later({ type: "timeout", after: "election" });
  },

  /** §5.2: a candidate requests a peer's vote, and retries until it is granted. */
  requestVote(turn, { peer }) {
    const { state, send, later } = turn;
    const { role, votesGranted, currentTerm: term } = state;
    if (role !== "Candidate" || votesGranted.includes(peer) || !isMember(turn, peer)) return;
    const lastLogIndex = lastIndexOf(state);
    send({ type: "RequestVote", to: peer, term, lastLogIndex, lastLogTerm: termAt(state, lastLogIndex) });
    later({ type: "requestVote", peer, after: "retry" });
  },

  /**
   * §5.2 and §5.4.1: a server grants one vote per term, first come first served, and only to a candidate whose log is
   * at least as up-to-date as its own.
   */
  RequestVote(turn, { from: candidate, term, lastLogIndex, lastLogTerm }) {
    observeTerm(turn, term);
    const { currentTerm, votedFor } = turn.state;
    const ownLogIndex = lastIndexOf(turn.state);
    const ownLogTerm = termAt(turn.state, ownLogIndex);
    const isUpToDate = lastLogTerm > ownLogTerm || (lastLogTerm === ownLogTerm && lastLogIndex >= ownLogIndex);
    const voteGranted = term === currentTerm && (votedFor === null || votedFor === candidate) && isUpToDate;
    if (voteGranted && votedFor === null) turn.keep({ votedFor: candidate });
    turn.send({ type: "RequestVoteResponse", to: candidate, term: currentTerm, voteGranted });
    if (voteGranted) turn.later({ type: "timeout", after: "election" });
  },

  /** §5.2: a candidate becomes leader once a majority has voted for it. */
  RequestVoteResponse(turn, { from: voter, term, voteGranted }) {
    observeTerm(turn, term);
    const { role, currentTerm, votesGranted } = turn.state;
    if (role !== "Candidate" || term !== currentTerm || !voteGranted) return;
    const votes = [...new Set([...votesGranted, voter])].sort();
    turn.update({ votesGranted: votes });
    if (isMajority(turn, votes)) becomeLeader(turn);
  },
};

export function becomeLeader(turn: Turn): void {
  const servers = turn.me.nodes.Server;
  turn.update({
    role: "Leader",
    votesGranted: [],
    nextIndex: forAll(servers, lastIndexOf(turn.state) + 1),
    matchIndex: forAll(servers, 0),
  });
  replicateNow(turn);
}
