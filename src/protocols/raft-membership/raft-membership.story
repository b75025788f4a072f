# The verdict says when `within` has restricted the search.

$ check compare raft-membership --search small --set MaxLog=1
| ✓ raft-membership conforms to RaftMembership in every state within these limits
|   0.0 s
|   checked   the state and the messages after each of 257 steps of the code
|             satisfies its contract · reaches its goal
|             18 properties of the model: ElectionSafety and 17 more
|   within    Servers=2, MaxTerm=2, MaxLog=1, Values=1, MaxElections=1,
|             Heartbeats=True, Founders=2, MaxChanges=1, Loyal=True, 5 more
|             any message loss, at most 1 message in flight
|   left out  inferred matches for reconfigure, removeServer
|             steps beyond MaxLog, the definition's `within`, InFlight,
|               MaxElections
|             searches sole-member and 6 more: not selected
|             StableLeaderCommits: temporal, so check the model itself
|             some states: excluded by the definition's `within`
|             Termination: excepted by the model
|             Server.apply, refines ReplicatedLog: removed by the variant
|             never taken: changeMembership, leaveJointConfiguration
|             never reached: ChangeCommitted, CandidateDisregarded
exit 0
