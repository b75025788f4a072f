use "raft.spec"

/// Changes of membership, chapter 4 of Ongaro's thesis ("Consensus: Bridging Theory and Practice", 2014), on top of `raft.spec`: one
/// server at a time (§4.1, §4.2), or any set of servers through a joint configuration (§4.3).
///
/// The rule that a leader commits an entry of its own term before it changes the membership is not in the thesis. Ongaro added
/// it later ("bug in single-server membership changes", raft-dev, 10 July 2015); `known-bugs` shows what happens without it.
model RaftMembership from Raft
  cites "Ongaro, Consensus: Bridging Theory and Practice, 2014", "chapter 4"
  cites "Ongaro, raft-dev, 10 July 2015", "bug in single-server membership changes"
  cites "分布式系统深度分析", "Raft算法"
  cites "分布式架构理论", "§5.2"

type Method = SingleServer | JointConsensus

/// How many of the servers belong to the cluster when it starts.
param Founders = 3
param method: Method = SingleServer
replace param MaxLog = 2
/// How many changes may start. The protocol knows no such number: it bounds what is explored.
param MaxChanges = 1
/// Whether servers may disregard candidates (§4.2.3). To all others that is a lost message, so it saves steps to leave it out.
param Loyal = False

type Members = Set<Server>
/// §4.3: while a joint configuration is in force, agreement needs majorities of the old and of the new members.
type Configuration = Simple(members: Members) | Joint(oldMembers: Members, newMembers: Members)
type Content = Command(value: Value) | Change(configuration: Configuration)
/// §4.1: configurations are in the log, among the commands.
replace type Entry = { term: Term, content: Content }

/// The configuration with which the cluster starts, before anything is in the log.
state founders: Members in { some for some in subsets(Server) where len(some) = Founders }
state changes: 0..MaxChanges = 0

process Server {
  /// §4.1: a server uses the latest configuration in its log, whether it is committed or not.
  define configurationIndex = max({0} ∪ { i for i in 1..lastLogIndex where log[i].content is Change })
  define configuration: Configuration =
    if configurationIndex = 0
      then Simple(founders)
      else match log[configurationIndex].content { Change(latest): latest, Command(_): Simple(founders) }
  replace define members: Members = match configuration {
    Simple(all): all,
    Joint(oldMembers, newMembers): oldMembers ∪ newMembers
  }

  /// §4.3: for elections and for commitment, a joint configuration needs two majorities.
  replace define agrees(servers: Members) = match configuration {
    Simple(all): isQuorum(servers ∩ all, all),
    Joint(oldMembers, newMembers): isQuorum(servers ∩ oldMembers, oldMembers)
    ∧ isQuorum(servers ∩ newMembers, newMembers)
  }

  /// §4.2.2: also a server that is not in its own configuration may have to lead; its own vote does not count then.
  replace action timeout when role ≠ Leader bound currentTerm < MaxTerm ∧ elections < MaxElections {
    elections += 1
    currentTerm += 1
    role := Candidate
    votedFor := Some(self)
    votesGranted := {self}
    if agrees(votesGranted) { becomeLeader() }
  }

  /// §4.1: as in `raft.spec`, also for a candidate that is not in the configuration.
  replace on RequestVote from candidate {
    if msg.term > currentTerm { stepDown(msg.term) }
    let upToDate = msg.lastLogTerm > lastLogTerm ∨ (msg.lastLogTerm = lastLogTerm ∧ msg.lastLogIndex ≥ lastLogIndex)
    let grant = msg.term = currentTerm ∧ votedFor ∈ {None, Some(candidate)} ∧ upToDate
    if grant { votedFor := Some(candidate) }
    reply RequestVoteResponse { term: currentTerm, voteGranted: grant }
  }

  /// §4.2.3: who has heard from a leader lately takes no notice of a candidate, who may have been removed without knowing it.
  /// There are no clocks here: it may always be so.
  replace on RequestVote when Loyal { disregarded := True }

  define committedInThisTerm = commitIndex > 0 ∧ termAt(commitIndex) = currentTerm

  /// §4.1: one change at a time: the next may begin when the one before is committed. One server is added or removed, so that
  /// any two majorities overlap; and (raft-dev, 2015) the leader has committed an entry of its own term before.
  /// §4.3: or the change goes through a joint configuration.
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

  /// §4.3: when the joint configuration is committed, the leader goes on to the new one.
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

  /// §4.1, §4.3: an entry of the current term is committed when the members of the latest configuration agree. A leader that
  /// removes itself does not count itself (§4.2.2), and steps down when that is committed.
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
  remove apply because "what is committed is applied in the same step, which saves states"
}

replace fault restart { total: 0 }

// ------------------------------------------------------------------------------------------------------- what must hold

/// The terms in which leaders have made an entry for each index.
replace ghost proposed: Map<Slot, Set<Term>> = { i: {} for i in Slot }
/// Whether a candidate has ever been disregarded.
ghost disregarded: Bool = False

/// §4.1: in each log there is at most one configuration that is not committed.
invariant OneChangeAtATime: ∀ s ∈ Server:
  s.role = Leader
    → count(i in 1..len(s.log) where i > s.commitIndex ∧ s.log[i].content is Change ∧ s.log[i].term = s.currentTerm) ≤ 1

/// §4.2.2: a leader outside of the configuration steps down when it has committed that.
step invariant RemovedLeaderLeaves: ∀ s ∈ Server:
  s.role = Leader ∧ s.commitIndex > old(s.commitIndex) ∧ s.configurationIndex ≤ s.commitIndex → s ∈ s.members

/// Each index is a consensus of its own. An entry is known by its index and term: LogMatching says so.
replace satisfies Consensus for (i in Slot) with {
  Process = Server,
  Value = Term,
  proposed = proposed[i],
  decided = { s: match s.applied[i] { Some(entry): Some(entry.term), None: None } for s in Server },
  correct = Server
}
  except Termination because "elections may fail for ever (Fischer, Lynch & Paterson, 1985), and here their number is bounded"
remove refines ReplicatedLog because "that log holds commands only, and this one configurations, too"

/// §3.9 of the thesis: progress needs a leader that stays. The channels lose messages, but not all of them.
fair weak Server.on RequestVote, Server.on RequestVoteResponse
fair strong Server.appendEntries for each follower
fair strong deliver AppendEntries for each from, to
fair strong deliver AppendEntriesResponse for each from, to
define leadsWithAnEntry(s: Server) = s.role = Leader ∧ len(s.log) > 0 ∧ s.log[len(s.log)].term = s.currentTerm
property StableLeaderCommits: ∀ s ∈ Server: ◇ □ leadsWithAnEntry(s) → □ ◇ s.commitIndex = len(s.log)

reachable ChangeCommitted: ∃ s ∈ Server:
  s.configurationIndex > 0 ∧ s.configurationIndex ≤ s.commitIndex ∧ s.configuration is Simple
/// §3.5: a new leader begins with the end of its log, and does not know yet what the others have.
reachable BeginsWithTheEnd:
  MaxElections = 1 ∨ ∃ s, p ∈ Server: s.role = Leader ∧ s.nextIndex[p] = 2 ∧ s.matchIndex[p] = 0
/// §3.6.2: an entry of an earlier term is committed together with one of the current term.
reachable EarlierTermCommitted:
  MaxElections = 1 ∨ ∃ i ∈ Slot: committed[i] ≠ None ∧ committed[i].value.entry.term < committed[i].value.term
reachable CandidateDisregarded: ¬Loyal ∨ disregarded
replace reachable SecondLeader: MaxElections = 1 ∨ (leaders[1] ≠ {} ∧ leaders[2] ≠ {})

/// §4.2: s1 leads, commits an entry of its term, and removes s3. From then on s1 and s2 are the cluster.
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

/// §4.1: one server at a time.
check default { } expect holds
/// §4.1: a server is added to the three that founded the cluster.
check grows { Servers = 4, Founders = 3, MaxElections = 1, loss.total = 0 } expect holds
/// §4.2.3: candidates are disregarded.
check loyal { Loyal = True, MaxElections = 1, loss.total = 0 } expect holds
/// §4.3: any change, through a joint configuration.
check joint { method = JointConsensus, MaxElections = 1 } expect holds
/// The same across two leaders: the second one may have heard of the change, or not.
check twoLeaders { method = JointConsensus, loss.total = 0 }
  checks ElectionSafety, LeaderCompleteness, LogMatching, StateMachineSafety, OneChangeAtATime, Agreement, Validity, Integrity, ChangeCommitted
  expect holds
/// §3.5: a leader of the third term finds followers that lack entries of the first, and goes back until they agree.
check goesBack { MaxTerm = 3, MaxElections = 3, MaxChanges = 0, loss.total = 0 } checks StableLeaderCommits expect holds
/// §4.1: a second change waits for the first one.
check twoChanges { MaxLog = 3, MaxChanges = 2, MaxElections = 1, loss.total = 0 }
  checks ElectionSafety, LeaderCompleteness, LogMatching, StateMachineSafety, OneChangeAtATime, Agreement, Validity, Integrity, ChangeCommitted
  expect holds
/// raft-dev, 2015: four servers and three terms, in which two leaders might each remove another server.
check rivals { Servers = 4, Founders = 4, MaxTerm = 3, MaxElections = 3, MaxChanges = 2, loss.total = 0 }
  checks ElectionSafety, LeaderCompleteness
  expect holds
/// Joint consensus across two leaders, with servers that fail and come back.
check deep { method = JointConsensus, restart.total = 1 }
  checks ElectionSafety, LeaderCompleteness, LogMatching, StateMachineSafety, OneChangeAtATime, Agreement, Validity, Integrity, ChangeCommitted
  expect holds
