use "raft.spec"

/// Raft with membership changes, from chapter 4 of Ongaro's thesis ("Consensus: Bridging Theory and Practice", 2014). It
/// extends `raft.spec` with single-server changes (§4.1, §4.2) and with arbitrary changes through joint consensus (§4.3).
///
/// A leader must commit an entry in its own term before a single-server change. Ongaro added this rule after the thesis
/// (raft-dev, 10 July 2015), and `known-bugs/raft-single-server-change.spec` shows what goes wrong without it.
model RaftMembership from Raft
  cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "chapter 4"
  cites "Ongaro, raft-dev, 10 July 2015", "bug in single-server membership changes"
  cites "分布式系统深度分析", "Raft算法"
  cites "分布式架构理论", "§5.2"

type Method = SingleServer | JointConsensus

/// The number of servers in the initial configuration.
param Founders = 3
param method: Method = SingleServer
replace param MaxLog = 2
/// The maximum number of membership changes. This bounds the search; the protocol has no such limit.
param MaxChanges = 1
/// Whether servers may ignore vote requests (§4.2.3). To other servers this is just message loss, so it is off by default.
param Loyal = False

type Members = Set<Server>
/// §4.3: under a joint configuration, agreement requires separate majorities of the old and the new members.
type Configuration = Simple(members: Members) | Joint(oldMembers: Members, newMembers: Members)
type Content = Command(value: Value) | Change(configuration: Configuration)
/// §4.1: configurations are stored as log entries, alongside commands.
replace type Entry = { term: Term, content: Content }

/// The initial configuration, which applies until a log contains a configuration entry.
state founders: Members in { some for some in subsets(Server) where len(some) = Founders }
state changes: 0..MaxChanges = 0

process Server {
  /// §4.1: a server always uses the latest configuration in its log, whether or not it is committed.
  define configurationIndex = max({0} ∪ { i for i in 1..lastLogIndex where log[i].content is Change })
  define configuration: Configuration =
    if configurationIndex = 0
      then Simple(founders)
      else match log[configurationIndex].content { Change(latest): latest, Command(_): Simple(founders) }
  replace define members: Members = match configuration {
    Simple(all): all,
    Joint(oldMembers, newMembers): oldMembers ∪ newMembers
  }

  /// §4.3: a joint configuration requires both majorities, for elections and for commitment.
  replace define agrees(servers: Members) = match configuration {
    Simple(all): isQuorum(servers ∩ all, all),
    Joint(oldMembers, newMembers): isQuorum(servers ∩ oldMembers, oldMembers)
    ∧ isQuorum(servers ∩ newMembers, newMembers)
  }

  /// §4.2.2: a server outside its own latest configuration may still need to lead, but does not count its own vote.
  replace action timeout when role ≠ Leader bound currentTerm < MaxTerm ∧ elections < MaxElections {
    elections += 1
    currentTerm += 1
    role := Candidate
    votedFor := Some(self)
    votesGranted := {self}
    if agrees(votesGranted) { becomeLeader() }
  }

  /// §4.1: the same rule as in `raft.spec`. It applies even if the candidate is not in this server's configuration.
  replace on RequestVote from candidate {
    if msg.term > currentTerm { stepDown(msg.term) }
    let upToDate = msg.lastLogTerm > lastLogTerm ∨ (msg.lastLogTerm = lastLogTerm ∧ msg.lastLogIndex ≥ lastLogIndex)
    let grant = msg.term = currentTerm ∧ votedFor ∈ {None, Some(candidate)} ∧ upToDate
    if grant { votedFor := Some(candidate) }
    reply RequestVoteResponse { term: currentTerm, voteGranted: grant }
  }

  /// §4.2.3: a server that has recently heard from a leader ignores vote requests, which may come from a removed server.
  /// The model has no clocks, so it may ignore a request at any time.
  replace on RequestVote when Loyal { disregarded := True }

  define committedInThisTerm = commitIndex > 0 ∧ termAt(commitIndex) = currentTerm

  /// §4.1: a change may start only after the previous one is committed. It adds or removes one server, so old and new
  /// majorities always overlap. The leader must first have committed an entry in its own term (raft-dev, 2015).
  /// §4.3: alternatively, an arbitrary change goes through a joint configuration.
  action changeMembership(wanted in subsets(Server))
      when role = Leader
        ∧ configuration is Simple
        ∧ configurationIndex ≤ commitIndex
        ∧ wanted ≠ {}
        ∧ wanted ≠ members
        ∧ (method = JointConsensus ∨ (committedInThisTerm ∧ len((wanted ∖ members) ∪ (members ∖ wanted)) = 1))
      bound lastLogIndex < MaxLog ∧ changes < MaxChanges {
    changes += 1
    appendToLog(Change(if method = JointConsensus then Joint(members, wanted) else Simple(wanted)))
  }

  /// §4.3: once the joint configuration is committed, the leader appends the new configuration.
  action leaveJointConfiguration
      when method = JointConsensus ∧ role = Leader ∧ configuration is Joint ∧ configurationIndex ≤ commitIndex
      bound lastLogIndex < MaxLog {
    match configuration {
      Joint(_, newMembers) { appendToLog(Change(Simple(newMembers))) }
      Simple(_) { }
    }
  }

  replace action clientRequest(value in Value) when role = Leader bound lastLogIndex < MaxLog ∧ value ∉ asked {
    if AskOnce { insert value into asked }
    appendToLog(Command(value))
  }

  procedure appendToLog(content: Content) {
    append { term: currentTerm, content: content } to log
    insert currentTerm into proposed[lastLogIndex]
    advanceCommitIndex()
  }

  /// §4.1, §4.3: an entry from the current term is committed once a quorum of the latest configuration stores it. A leader
  /// that removes itself does not count itself in the quorum, and steps down when the change is committed (§4.2.2).
  replace procedure advanceCommitIndex() {
    for n in commitIndex+1..lastLogIndex {
      if log[n].term = currentTerm ∧ agrees({ p for p in Server where p = self ∨ matchIndex[p] ≥ n }) {
        recordCommitted(n)
        commitUpTo(n)
      }
    }
    if role = Leader ∧ self ∉ members ∧ configurationIndex ≤ commitIndex { becomeFollower() }
  }

  replace procedure commitUpTo(index: Index) {
    for i in commitIndex+1..index { applied[i] := Some(log[i]) }
    commitIndex := max(commitIndex, index)
    lastApplied := commitIndex
  }
  remove apply because "entries are applied in the step that commits them, which reduces the number of states"
}

replace fault restart { total: 0 }

// ----------------------------------------------------------------------------------------------------------- properties

/// For each index, the terms in which a leader created an entry there.
replace ghost proposed: Map<Slot, Set<Term>> = { i: {} for i in Slot }
/// Whether any server has ignored a vote request.
ghost disregarded: Bool = False

/// §4.1: a leader has at most one uncommitted configuration entry from its own term.
invariant OneChangeAtATime: ∀ s ∈ Server:
  s.role = Leader
    → count(i in 1..len(s.log) where i > s.commitIndex ∧ s.log[i].content is Change ∧ s.log[i].term = s.currentTerm) ≤ 1

/// §4.2.2: a leader steps down once it commits a configuration that excludes it.
step invariant RemovedLeaderLeaves: ∀ s ∈ Server:
  s.role = Leader ∧ s.commitIndex > old(s.commitIndex) ∧ s.configurationIndex ≤ s.commitIndex → s ∈ s.members

/// Each log index is a separate instance of consensus. By LogMatching, the index and the term identify an entry.
replace satisfies Consensus for (i in Slot) with {
  Process = Server,
  Value = Term,
  proposed = proposed[i],
  decided = { s: match s.applied[i] { Some(entry): Some(entry.term), None: None } for s in Server },
  correct = Server
}
  except Termination because "elections can fail indefinitely (Fischer, Lynch & Paterson, 1985), and the model bounds their number"
remove refines ReplicatedLog because "ReplicatedLog holds only commands, whereas this log also holds configurations"

/// §3.9 of the thesis: progress requires a stable leader. Channels may lose messages, but not all of them.
fair weak Server.on RequestVote, Server.on RequestVoteResponse
fair strong Server.appendEntries for each follower
fair strong deliver AppendEntries for each from, to
fair strong deliver AppendEntriesResponse for each from, to
define leadsWithAnEntry(s: Server) = s.role = Leader ∧ len(s.log) > 0 ∧ s.log[len(s.log)].term = s.currentTerm
property StableLeaderCommits: ∀ s ∈ Server: ◇ □ leadsWithAnEntry(s) → □ ◇ s.commitIndex = len(s.log)

reachable ChangeCommitted: ∃ s ∈ Server:
  s.configurationIndex > 0 ∧ s.configurationIndex ≤ s.commitIndex ∧ s.configuration is Simple
/// §3.5: a new leader sets nextIndex just past the end of its log, and matchIndex to 0.
reachable BeginsWithTheEnd:
  MaxElections = 1 ∨ ∃ s, p ∈ Server: s.role = Leader ∧ s.nextIndex[p] = 2 ∧ s.matchIndex[p] = 0
/// §3.6.2: an entry from an earlier term is committed indirectly, along with an entry from the current term.
reachable EarlierTermCommitted:
  MaxElections = 1 ∨ ∃ i ∈ Slot: committed[i] ≠ None ∧ committed[i].value.entry.term < committed[i].value.term
reachable CandidateDisregarded: ¬Loyal ∨ disregarded

/// §4.2: s1 becomes leader, commits an entry in its term, and removes s3, leaving s1 and s2 as the cluster.
run removesAServer {
  s1.timeout
  s1.requestVote(s2)
  deliver RequestVote from s1 to s2
  deliver RequestVoteResponse from s2 to s1
  expect s1.role = Leader
  expect disabled s1.changeMembership({s1, s2})
  s1.clientRequest(v1)
  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  deliver AppendEntriesResponse from s2 to s1
  expect s1.commitIndex = 1
  expect disabled s1.changeMembership({s1})
  s1.changeMembership({s1, s2})
  expect s1.configuration = Simple({s1, s2}) ∧ s2.configuration = Simple({s1, s2, s3})
  expect disabled s1.appendEntries(s3)
  s1.appendEntries(s2)
  deliver AppendEntries from s1 to s2
  deliver AppendEntriesResponse from s2 to s1
  expect s1.commitIndex = 2 ∧ s2.configuration = s1.configuration
}

/// §4.1: single-server changes.
check default { } expect holds
/// §4.1: a fourth server can be added to the initial three.
check grows { Servers = 4, Founders = 3, MaxElections = 1, loss.total = 0 } expect holds
/// §4.2.3: servers may ignore vote requests.
check loyal { Loyal = True, MaxElections = 1, loss.total = 0 } expect holds
/// §4.3: arbitrary changes through joint consensus.
check joint { method = JointConsensus, MaxElections = 1 } expect holds
/// Joint consensus across a change of leader. The new leader may or may not have the configuration entry.
check twoLeaders { method = JointConsensus, loss.total = 0 }
  checks ElectionSafety, LeaderCompleteness, LogMatching, StateMachineSafety, OneChangeAtATime, Agreement, Validity, Integrity, ChangeCommitted
  expect holds
/// §3.5: the leader of term 3 finds followers that lack entries from term 1, and decrements nextIndex until the logs match.
check goesBack { MaxTerm = 3, MaxElections = 3, MaxChanges = 0, loss.total = 0 } checks StableLeaderCommits expect holds
/// §4.1: a second change waits until the first is committed.
check twoChanges { MaxLog = 3, MaxChanges = 2, MaxElections = 1, loss.total = 0 }
  checks ElectionSafety, LeaderCompleteness, LogMatching, StateMachineSafety, OneChangeAtATime, Agreement, Validity, Integrity, ChangeCommitted
  expect holds
/// The raft-dev scenario (2015): four servers and three terms, in which two leaders could each remove a different server.
check rivals { Servers = 4, Founders = 4, MaxTerm = 3, MaxElections = 3, MaxChanges = 2, loss.total = 0 }
  checks ElectionSafety, LeaderCompleteness
  expect holds
/// Joint consensus across a change of leader, with a restart.
check deep { method = JointConsensus, restart.total = 1 }
  checks ElectionSafety, LeaderCompleteness, LogMatching, StateMachineSafety, OneChangeAtATime, Agreement, Validity, Integrity, ChangeCommitted
  expect holds
/// §4.3: with four servers, a majority of the old members can be disjoint from a majority of the new members.
check jointOfFour { Servers = 4, method = JointConsensus, loss.total = 0 }
  checks ElectionSafety, LeaderCompleteness
  expect holds
