# The verdict says when `within` has restricted the search.

$ check compare raft-membership --search small --set MaxLog=1
| ✓ raft-membership conforms to RaftMembership for Servers=2, MaxTerm=2, MaxLog=1,
|   Values=1, MaxElections=1, InFlight=1, Heartbeats=True, Prompt=False,
|   AskOnce=False, BatchSize=64, SingleSteps=16, Founders=2, method=SingleServer,
|   MaxChanges=1, Loyal=True, loss, network ≤ 1 (within bounds: 527 steps cut)
|   112 product states · 257 steps of the code · 0.0 s
|   steps cut: 338 by MaxLog = 1, 112 by the definition's `within`, 72 by
|     InFlight = 1, 5 by MaxElections = 1
|   full network: InFlight = 1 (blocked a send)
|   inferred matches: reconfigure: clientRequest · removeServer: clientRequest
|   to require just the requested action, add `matching: "exact"` to the process
|   never taken by the code: changeMembership, leaveJointConfiguration
|   never reached by the code: ChangeCommitted, CandidateDisregarded
|   the design satisfies ElectionSafety, LeaderAppendOnly, LogMatching,
|     LeaderCompleteness, StateMachineSafety, AppliedInOrder, Agreement,
|     Validity, Integrity, CorrectMeansNoFault, MajorityIsCorrect,
|     CrashedIsSilent, CrashKeepsMemory, ByzantineForEver, ServedByTheLiving,
|     BackBeforeServing, OneChangeAtATime, RemovedLeaderLeaves
|   not checked: StableLeaderCommits: temporal, so check the model itself
|   not checked: some states: excluded by the definition's `within`
|   not checked: Termination of Consensus: elections can fail indefinitely
|     (Fischer, Lynch & Paterson, 1985), and the model bounds their number
|   not checked: Server.apply of Raft (removed): entries are applied in the step
|     that commits them, which reduces the number of states
|   not checked: refines ReplicatedLog of Raft (removed): ReplicatedLog holds
|     only commands, whereas this log also holds configurations
exit 0
