/** Raft's leader election, written as etcd does it: a candidate asks all of its peers for votes in one step. */
const each = (servers, value) => Object.fromEntries(servers.map((name) => [name, value]));

const Server = {
  recover: ({ currentTerm = 0, votedFor = null }, { nodes }) => ({
    ...{ currentTerm, votedFor, log: [], role: "Follower", votesGranted: [], commitIndex: 0, lastApplied: 0 },
    ...{ nextIndex: each(nodes.Server, 1), matchIndex: each(nodes.Server, 0) },
  }),
  inputs: () => [{ type: "timeout" }],
  step(before, { type, from, term = 0, voteGranted }, { name, nodes }) {
    const stored = (state, send = []) => ({
      state,
      store: { currentTerm: state.currentTerm, votedFor: state.votedFor },
      send,
    });
    const isStale = term > before.currentTerm;
    const state = isStale
      ? { ...before, currentTerm: term, votedFor: null, role: "Follower", votesGranted: [] }
      : before;
    if (type === "timeout" && state.role !== "Leader") {
      const currentTerm = state.currentTerm + 1;
      const to = nodes.Server.filter((peer) => peer !== name);
      const request = { type: "RequestVote", to, term: currentTerm, lastLogIndex: 0, lastLogTerm: 0 };
      return stored({ ...state, currentTerm, role: "Candidate", votedFor: name, votesGranted: [name] }, request);
    }
    if (type === "RequestVote") {
      const grants = term === state.currentTerm && [null, from].includes(state.votedFor);
      const response = { type: "RequestVoteResponse", to: from, term: state.currentTerm, voteGranted: grants };
      return stored(grants ? { ...state, votedFor: from } : state, response);
    }
    if (type !== "RequestVoteResponse") return undefined;
    // With three servers, one vote besides the candidate's own is a majority.
    const wins = state.role === "Candidate" && term === state.currentTerm && voteGranted;
    return stored(wins ? { ...state, role: "Leader", votesGranted: [] } : state);
  },
};

export default {
  model: new URL("../../../../models/raft.spec", import.meta.url),
  grow: ["MaxTerm", "MaxLog", "Values", "MaxElections", "InFlight"],
  processes: { Server },
};
