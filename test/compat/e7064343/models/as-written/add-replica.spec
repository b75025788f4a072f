/// Adding and removing quorum replicas, as written in Systems Theory §5.2 (see docs/sources.md). `add_replica` inserts an
/// empty replica, which raises the quorum at once. A replica that lacks a key returns an error, which does not count as a
/// response. So a read of an acknowledged write fails although no replica has failed. `remove_replica` copies nothing
/// either, so replacing the replicas one by one loses the write.
///
/// An empty replica alone does not cause a stale read, because it never responds. A removal does, if a write has left
/// the older value on enough of the other replicas.
///
/// Line numbers refer to that article, and each call is one step. There is one key. Calls to replicas never fail, and a
/// read returns its newest response, which excludes the bugs of data-replication.spec. The iteration order of the hash
/// map is arbitrary, and may change when a replica is added or removed.
model AddReplicaAsWritten
  cites "06-软件架构理论体系-分布式系统理论", "DataReplication::add_replica, remove_replica"

param Nodes = 5
param ReplicationFactor = 3
param Writes = 2
param Removes = True
/// False: the code as written. True: the fixed version, which copies the newest value before a change takes effect.
param Fills = False

type Node = symmetric n[1..Nodes]
type Version = 0..Writes

state replicas: Set<Node> in { nodes for nodes in subsets(Node) where len(nodes) = ReplicationFactor }
state data: Map<Node, Version> = { n: 0 for n in Node }  // Replica::new, line 1192: 0 if the key is absent
/// The quorum that comes first in iteration order.
state first: Set<Node> in { nodes for nodes in subsets(replicas) where len(nodes) = required }
state written: Version = 0  // model only

// get_required_replica_count, line 1152: (len / 2) + 1.
define required = len(replicas) div 2 + 1
define newest = max({ data[n] for n in replicas })

action write when written < Writes {
  written += 1  // model only
  for n in first { data[n] := written }  // write, lines 1119 to 1124: stops at a quorum
}

action addReplica(new in Node ∖ replicas) {
  // add_replica, line 1168: an empty replica. Fix 1 of 2: fill it first.
  data[new] := if Fills then newest else 0
  insert new into replicas  // add_replica, line 1169
  reorder()
}

action removeReplica(removed in replicas) when Removes ∧ len(replicas) > ReplicationFactor {  // remove_replica, line 1173
  let value = newest
  // remove_replica, line 1177: its data is dropped. Fix 2 of 2: copy it to the others first.
  if Fills { for n in replicas { data[n] := value } }
  remove removed from replicas  // remove_replica, line 1177
  data[removed] := 0
  reorder()
}

procedure reorder() {
  pick nodes in subsets(replicas) where len(nodes) = required
  first := nodes
}

// read, lines 1137 to 1141, and Replica::read, line 1206: only replicas that have the key respond.
define responding = { n for n in replicas where data[n] > 0 }

/// A read of a written key gets enough responses (read, line 1146).
invariant Readable cites "06-软件架构理论体系-分布式系统理论", "§5.2": written > 0 → len(responding) ≥ required
/// Any quorum of responses includes the last write.
invariant Fresh cites "06-软件架构理论体系-分布式系统理论", "§5.2": count(n in responding where data[n] < written) < required
/// Some replica still has the last write.
invariant Kept cites "06-软件架构理论体系-分布式系统理论", "§5.2": newest = written
terminal when True

check default { } expect violates Readable
check stale { } expect violates Fresh
check lost { } expect violates Kept
/// Adding empty replicas makes reads fail, but never makes them stale and loses nothing.
check onlyAdds { Removes = False } checks Fresh, Kept expect holds
check twin { Fills = True } expect holds
