/// Raft replication as written in Architecture Theory, §4.1 and §4.2 (see docs/sources.md). `handle_raft_consensus` means to ask
/// whether this node is the leader, but compares the leader's name with the entry's command. The Go version does the same. An entry
/// is therefore replicated only if its command happens to be the leader's name, although `start_consensus` reports success.
///
/// Line numbers refer to that article: first the Rust version, then the Go version. The code has no election, so its leader is always
/// absent. The model grants it a leader, and sends the messages that the source only describes in a comment.
model RaftLeaderCommand
  cites "分布式架构理论", "handle_raft_consensus"

param Nodes = 3
/// False: the code as written. True: the fixed version, which compares the leader with this node.
param ComparesSelf = False

/// Names and commands are both strings: 1 to Nodes are the nodes' names, and the last one is any other text.
type Text = 1..Nodes+1
type Name = 1..Nodes

/// The node that runs the code, which is also the leader.
define leader = 1

state entry: Option<Text> = None
/// The nodes that were sent the entry.
state recipients: Set<Name> = {}

action startConsensus(command in Text) when entry = None {
  entry := Some(command)  // start_consensus, line 351
  // handle_raft_consensus, lines 462, 466, 996 and 999: the command stands for this node. Fix: use the node's name.
  let own = if ComparesSelf then leader else command
  if own = leader { recipients := { n for n in Name where n ≠ own } }  // handle_raft_consensus, lines 465 to 467
}

/// The leader sends each entry to all its followers.
invariant EntryIsSent: entry ≠ None → recipients = Name ∖ {leader}
/// Even the code as written replicates the one command that spells the leader's name.
reachable Replicated: recipients ≠ {}
terminal when entry ≠ None

check default { } expect violates EntryIsSent
check twin { ComparesSelf = True } expect holds
