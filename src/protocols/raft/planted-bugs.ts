/**
 * Planted bugs for Raft, organized by the rules of the paper. A `link` points to a real implementation that had the
 * bug.
 */

import { persistentMap } from "lockstep";
import { termAt } from "./log.ts";
import { server } from "./server.ts";
import type { Input, ServerInput, ServerMe, ServerProcess, ServerState, ServerStep } from "./types.ts";

type Steps = readonly ServerStep[];
type CorrectStep<T> = (state: ServerState, input: Input<T>, me?: ServerMe) => Steps;

/** Returns the correct server with its handling of one input type replaced. */
const withBug = <T extends ServerInput["type"]>(
  type: T,
  step: (correct: CorrectStep<T>, state: ServerState, input: Input<T>, me: ServerMe) => Steps,
): ServerProcess => ({
  ...server,
  step(state, input, me) {
    if (input.type !== type) return server.step(state, input, me);
    const correct: CorrectStep<T> = (...given) =>
      [server.step(given[0], given[1] as ServerInput, given[2] ?? me) ?? []].flat();
    return step(correct, state, input as Input<T>, me);
  },
});

const overriding = (steps: Steps, changes: ServerStep): Steps => steps.map((step) => ({ ...step, ...changes }));

export const plantedBugs = {
  "a vote is granted without being stored": {
    rule: "figure 2, persistent state",
    processes: {
      Server: withBug("RequestVote", (correct, state, input) =>
        overriding(correct(state, input), { store: { currentTerm: input.term } }),
      ),
    },
    shows: "s2.votedFor on disk None Some(s1)",
    by: "both",
  },
  "a candidate does not store its new term": {
    rule: "figure 2, persistent state",
    processes: {
      Server: withBug("timeout", (correct, state, input) => overriding(correct(state, input), { store: undefined })),
    },
    shows: "s1.votedFor on disk None Some(s1)",
    by: "both",
  },
  "a server votes twice in a term": {
    rule: "figure 2, RequestVote 2",
    processes: {
      Server: withBug("RequestVote", (correct, state, input) => correct({ ...state, votedFor: null }, input)),
    },
    shows: "RequestVoteResponse{term: 1, voteGranted: True} voteGranted: False}",
    search: 1,
    by: "both",
  },
  "votes from an older term are counted": {
    rule: "§5.1",
    processes: {
      Server: withBug("RequestVoteResponse", (correct, state, input) =>
        correct(state, { ...input, term: state.currentTerm }),
      ),
    },
    shows: "s1.role Leader Candidate",
    search: 1,
  },
  "a refused vote is counted as granted": {
    rule: "§5.2",
    processes: {
      Server: withBug("RequestVoteResponse", (correct, state, input) =>
        correct(state, { ...input, voteGranted: true }),
      ),
    },
    shows: "s1.role Leader Candidate",
    by: "both",
    search: 1,
  },
  "a vote is granted without checking that the log is up to date": {
    rule: "§5.4.1",
    processes: {
      Server: withBug("RequestVote", (correct, state, input) =>
        correct(state, { ...input, lastLogTerm: Number.POSITIVE_INFINITY }),
      ),
    },
    shows: "s1.votedFor Some(s2) None",
    by: "both",
    search: 1,
    seed: 7,
  },
  "an entry of an older term is committed by counting replicas": {
    rule: "§5.4.2",
    processes: {
      Server: withBug("AppendEntriesResponse", (correct, state, input) =>
        correct(state, input).map((step) =>
          step.state && input.success ? { ...step, state: { ...step.state, commitIndex: input.matchIndex } } : step,
        ),
      ),
    },
    shows: "s2.commitIndex 1 0",
    search: 1,
    by: "both",
  },
  "entries are accepted without checking the previous entry's term": {
    rule: "figure 2, AppendEntries 2",
    processes: {
      Server: withBug("AppendEntries", (correct, state, input) =>
        correct(state, { ...input, prevLogTerm: termAt(state, input.prevLogIndex) }),
      ),
    },
    shows: "the log of s2 differs from that of s1",
    search: 3,
    by: "both",
    seed: 40,
  },
  "a conflicting entry is kept": {
    rule: "figure 2, AppendEntries 3",
    processes: {
      Server: withBug("AppendEntries", (correct, state, input) =>
        correct(state, {
          ...input,
          entries: input.entries.map((entry, at) => state.log[input.prevLogIndex + at] ?? entry),
        }),
      ),
    },
    shows: "s1.log [{term: 1, value: v1}] [{term: 2, value: v1}]",
    search: 3,
    by: "both",
    seed: 9,
  },
  "matching entries are replaced too, along with all that follow": {
    rule: "figure 2, AppendEntries 4",
    processes: {
      Server: withBug("AppendEntries", (correct, state, input) =>
        correct({ ...state, log: state.log.slice(0, input.prevLogIndex) }, input).map((step) =>
          step.append && input.prevLogIndex < state.log.length
            ? { ...step, store: { ...step.store, log: state.log.slice(0, input.prevLogIndex) } }
            : step,
        ),
      ),
    },
    shows: "s2 rewrites unchanged state",
    search: 2,
    by: "both",
  },
  "entries are acknowledged without being stored": {
    rule: "figure 2, persistent state",
    processes: {
      Server: withBug("AppendEntries", (correct, state, input) =>
        overriding(correct(state, input), { append: undefined }),
      ),
    },
    shows: "s2.log on disk [] [{term: 1, value: v1}]",
    by: "both",
  },
  "a server follows the leader of an older term": {
    rule: "figure 2, AppendEntries 1",
    processes: {
      Server: withBug("AppendEntries", (correct, state, input) =>
        correct(state, { ...input, term: state.currentTerm }),
      ),
    },
    shows: "s2.role Follower Candidate",
    by: "both",
    search: 1,
  },
  "the leader does not decrement nextIndex after a rejection": {
    rule: "§5.3",
    processes: {
      Server: withBug("AppendEntriesResponse", (correct, state, input) =>
        correct(state, input).map((step) =>
          step.state?.role === "Leader" && !input.success
            ? { ...step, state: { ...step.state, nextIndex: state.nextIndex } }
            : step,
        ),
      ),
    },
    shows: "s1.nextIndex {s1: 2, s2: 2} {s1: 2, s2: 1}",
    search: 1,
    by: "both",
  },
  "a restarted server forgets its vote": {
    rule: "figure 2, persistent state",
    processes: {
      Server: {
        ...server,
        recover: (disk: Parameters<ServerProcess["recover"]>[0], me: ServerMe) =>
          server.recover({ ...disk, votedFor: null }, me),
      },
    },
    shows: "s1.votedFor on disk None Some(s1)",
    by: "both",
  },
  "a candidate of an older term gets a vote": {
    rule: "figure 2, RequestVote 1",
    edits: [["election.ts", "term === currentTerm && (votedFor", "(votedFor"]],
    shows: "RequestVoteResponse{term: 2, voteGranted: True} voteGranted: False}",
    search: 4,
  },
  "a leader ignores a newer term in a response": {
    rule: "figure 2, all servers",
    edits: [["replication.ts", "    observeTerm(turn, term);\n", ""]],
    shows: "s1.currentTerm 1 2",
    search: 1,
  },
  "a follower treats every received entry as committed": {
    rule: "figure 2, AppendEntries 5",
    edits: [["replication.ts", "Math.min(leaderCommit, matchIndex)", "matchIndex"]],
    shows: "s2.commitIndex 1 0",
  },
  "a vote is forgotten on hearing from the leader (Zeebe)": {
    link: "https://github.com/camunda/camunda/pull/5368",
    edits: [
      ["state.ts", "  return true;", "  if (turn.state.votedFor) turn.keep({ votedFor: null });\n  return true;"],
    ],
    shows: "s2.votedFor None Some(s1)",
  },
  "a repeated request for a granted vote is refused (willemt/raft)": {
    link: "https://github.com/willemt/raft/pull/116",
    edits: [["election.ts", " || votedFor === candidate", ""]],
    shows: "RequestVoteResponse{term: 1, voteGranted: False} voteGranted: True}",
  },
  "a heartbeat does not advance the commit index (Amino.Run)": {
    link: "https://github.com/amino-os/Amino.Run/pull/143",
    edits: [["replication.ts", "commitUpTo(turn, Math", "if (entries.length > 0) commitUpTo(turn, Math"]],
    shows: "s2.commitIndex 0 1",
  },

  "a retried command is executed again": {
    rule: "§8",
    processes: {
      Server: withBug("apply", (correct, state, input) =>
        correct({ ...state, store: { ...state.store, sessions: persistentMap() } }, input),
      ),
    },
    shows: "the store of s1 does not match a replay of 2 entries",
    search: 2,
    by: "both",
  },
  "a client is answered before its entry is committed": {
    rule: "§5.3",
    processes: {
      Server: withBug("clientRequest", (correct, state, { ...input }) => {
        const { client: to, sequence } = input.value;
        const done = { type: "done", to, sequence, result: { kind: "written" } } as const;
        return state.role === "Leader" ? overriding(correct(state, input), { send: done }) : correct(state, input);
      }),
    },
    shows: "s1 sends an unexpected done to c1",
    by: "both",
  },
  "followers also reply to clients": {
    rule: "figure 2, leaders",
    processes: {
      Server: withBug("apply", (correct, state, input) =>
        correct({ ...state, role: "Leader" }, input).map((step) =>
          step.state ? { ...step, state: { ...step.state, role: state.role } } : step,
        ),
      ),
    },
    shows: "s2 sends an unexpected done to c1",
    by: "both",
  },
  "a non-leader does not reply `notLeader`": {
    rule: "§8",
    processes: {
      Server: withBug("clientRequest", (correct, state, input) =>
        state.role === "Leader" ? correct(state, input) : [],
      ),
    },
    shows: "s1 does not send the expected notLeader to c1",
    by: "both",
  },
  "a refusal names the server that got the vote, which may have lost": {
    rule: "§8",
    edits: [["replication.ts", "leader: state.leader", "leader: state.votedFor"]],
    shows: "does not send the expected notLeader to c1",
    by: "both",
  },
  "unchanged state is written again": {
    processes: {
      Server: withBug("requestVote", (correct, state, input) =>
        overriding(correct(state, input), { store: { currentTerm: state.currentTerm } }),
      ),
    },
    shows: "s1 rewrites unchanged state",
    by: "both",
  },
  "a new leader sends no heartbeat until a retry": {
    rule: "§5.2",
    processes: {
      Server: withBug("RequestVoteResponse", (correct, state, input) =>
        overriding(correct(state, input), { later: undefined }),
      ),
    },
    shows: "s1 does not start the timer `appendEntries s2` (now)",
    by: "both",
  },
  "a leader waits for the retry timer after a rejection": {
    rule: "§5.3",
    processes: {
      Server: withBug("AppendEntriesResponse", (correct, state, input) =>
        correct(state, input).map((step) =>
          step.later && !input.success
            ? { ...step, later: { type: "appendEntries", follower: input.from, after: "retry" } }
            : step,
        ),
      ),
    },
    shows: "s1 does not start the timer `appendEntries s2` (now)",
    by: "both",
  },
  "a leader sends another message after every successful response": {
    processes: {
      Server: withBug("AppendEntriesResponse", (correct, state, input) => [
        ...correct(state, input),
        ...(input.success ? [{ later: { type: "appendEntries", follower: input.from, after: 0 } } as const] : []),
      ]),
    },
    shows: "s1 starts the timer `appendEntries s2` (now) unnecessarily",
    by: "both",
  },
  "lost messages are not retransmitted": {
    rule: "§5.5",
    processes: {
      Server: withBug("appendEntries", (correct, state, input) =>
        overriding(correct(state, input), { later: undefined }),
      ),
    },
    shows: "s1 does not start the timer `appendEntries s2` (retry)",
    by: "both",
  },
  "a failed election is never retried": {
    rule: "figure 2, candidates",
    processes: {
      Server: withBug("timeout", (correct, state, input, { peers }) =>
        overriding(correct(state, input), { later: peers.map((peer) => ({ type: "requestVote", peer, after: 0 })) }),
      ),
    },
    shows: "s1 does not start the timer `timeout` (election)",
    lacks: "there is no leader",
    by: "both",
  },
  "a new server never starts its election timer": {
    rule: "figure 2, followers",
    processes: { Server: withBug("start", () => []) },
    shows: "s1 does not start the timer `timeout` (election)",
    lacks: "there is no leader",
    by: "both",
  },
  "a follower does not apply committed entries": {
    rule: "figure 2, all servers",
    processes: {
      Server: withBug("AppendEntries", (correct, state, input) =>
        correct(state, input).map((step) =>
          step.later ? { ...step, later: { type: "timeout", after: "election" } } : step,
        ),
      ),
    },
    shows: "s2 does not start the timer `apply` (now)",
    lacks: "s2 has applied 0 of",
    by: "both",
  },
  "a batch has one entry too many": {
    edits: [["replication.ts", "limitsOf(turn.me).BatchSize);", "limitsOf(turn.me).BatchSize + 1);"]],
    shows: "AppendEntries",
    search: "batches",
  },
  "a leader backs up further than twice its distance": {
    edits: [["replication.ts", "? distance : 1", "? distance + 1 : 1"]],
    shows: "s1.nextIndex",
    search: "batches",
  },
} as const;
