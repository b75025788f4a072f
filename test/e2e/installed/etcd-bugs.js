/** One-line bugs in etcd's Raft library, for the tests and the benchmark of `examples/etcd-raft`. */

export const library = "/usr/share/gocode/src/go.etcd.io/etcd/raft";

/** `edit` is a file, a text in it and its replacement. `report` is what the counterexample of the `search` must say. */
export const plantedBugs = [
  {
    what: "an entry of an earlier term is committed by counting replicas",
    edit: ["log.go", " && l.zeroTermOnErrCompacted(l.term(maxIndex)) == term {", " {"],
    search: "second-leader",
    report: ["`log[n].term = currentTerm` or"],
  },
  {
    what: "the vote is left out of the state to be stored",
    edit: ["raft.go", "Vote:   r.Vote,", ""],
    search: "small",
    report: ["s1.votedFor None Some(s1)"],
  },
  {
    what: "a server votes for a candidate with an outdated log",
    edit: ["raft.go", "if canVote && r.raftLog.isUpToDate(m.Index, m.LogTerm) {", "if canVote {"],
    search: "elections",
    report: ["`upToDate` is false in the handler of RequestVote"],
  },
  {
    what: "two of five votes are a quorum",
    edit: ["quorum/majority.go", "q := len(c)/2 + 1", "q := len(c) / 2"],
    search: "five-servers",
    report: ["s1.role Leader"],
  },
  {
    what: "a follower keeps a conflicting entry",
    edit: ["log.go", "if !l.matchTerm(ne.Index, ne.Term) {", "if ne.Index > l.lastIndex() {"],
    search: "elections",
    report: ["s1.log [{term: 1, value: v1}] [{term: 2, value: v1}]"],
  },
  {
    what: "a heartbeat commits entries that the follower may lack",
    edit: ["raft.go", "min(r.prs.Progress[to].Match, r.raftLog.committed)", "r.raftLog.committed"],
    search: "commands",
    report: ["messages in flight", "Heartbeat{term: 1, leaderCommit: 1}"],
  },
];
