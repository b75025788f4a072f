/// Membership changes and consensus as written in Architecture Theory §4.1 (see docs/sources.md). Two functions hold a
/// `std::sync::Mutex` while calling a function that locks it again. The mutex is not reentrant, so the very first call
/// deadlocks. Reentrant locks would expose a second bug, a lock-order inversion: one function locks the nodes and then
/// the consensus engine, and another locks them in the opposite order.
///
/// Line numbers refer to that article. As in Rust, a lock guard is held until its function returns. Calls that take no
/// lock are omitted. A task that needs a held lock blocks at its current step.
model AddNode
  cites "分布式架构理论", "DistributedSystem::add_node, remove_node, start_consensus"

/// False: the code as written. True: the fixed version, which releases the lock before each nested call.
param LetsGo = False
/// Makes the locks reentrant, which leaves only the lock-order inversion.
param MayRelock = False

type Lock = Nodes | Connections | Consensus
type Caller = Adding | Leaving | Agreeing

/// The current holder of each lock.
state holder: Map<Lock, Option<Caller>> = { l: None for l in Lock }
define mayTake(caller: Caller, lock: Lock) = holder[lock] = None ∨ (MayRelock ∧ holder[lock] = Some(caller))

process Add as add {
  task addNode {
    step lockNodes when mayTake(Adding, Nodes) { holder[Nodes] := Some(Adding) }  // add_node, line 270
    step call {
      // add_node, line 274: calls with the guard of line 270 still held. Fix 1 of 3: release it first.
      if LetsGo { holder[Nodes] := None }
    }
    step relockNodes when mayTake(Adding, Nodes) { holder[Nodes] := Some(Adding) }  // establish_connections, line 407
    step lockConnections when mayTake(Adding, Connections) {
      holder[Connections] := Some(Adding)  // establish_connections, line 408
    }
    step return_ {
      holder[Connections] := None  // establish_connections, line 425
      holder[Nodes] := None  // establish_connections, line 425; add_node, line 279
      goto done  // add_node, line 279
    }
  }
}

process Leave as leave {
  task removeNode {
    step lockNodes when mayTake(Leaving, Nodes) { holder[Nodes] := Some(Leaving) }  // remove_node, line 284
    step lockConnections when mayTake(Leaving, Connections) {
      holder[Connections] := Some(Leaving)  // remove_node, line 290
    }
    step lockConsensus when mayTake(Leaving, Consensus) { holder[Consensus] := Some(Leaving) }  // remove_node, line 294
    step return_ {
      for l in Lock { holder[l] := None }  // remove_node, line 303
      goto done  // remove_node, line 303
    }
  }
}

process Agree as agree {
  task startConsensus {
    step lockConsensus when mayTake(Agreeing, Consensus) { holder[Consensus] := Some(Agreeing) }  // start_consensus, line 341
    step call {
      // start_consensus, line 356: calls with the guard of line 341 still held. Fix 2 of 3: release it first.
      if LetsGo { holder[Consensus] := None }
    }
    step relockConsensus when mayTake(Agreeing, Consensus) {
      holder[Consensus] := Some(Agreeing)  // handle_raft_consensus, line 459
    }
    step leader {
      // handle_raft_consensus, line 462: this node may be the leader. Fix 3 of 3: release the lock before taking the next.
      if LetsGo { holder[Consensus] := None }
    }
    step lockNodes when mayTake(Agreeing, Nodes) { holder[Nodes] := Some(Agreeing) }  // handle_raft_consensus, line 464
    step return_ {
      holder[Nodes] := None  // handle_raft_consensus, line 472
      // The fixed version has already released this lock, so another caller may hold it now.
      if holder[Consensus] = Some(Agreeing) { holder[Consensus] := None }  // handle_raft_consensus, line 472
      goto done  // start_consensus, line 366
    }
  }
}

/// Mutual exclusion: the two callers are never in their critical sections at the same time.
invariant Exclusive: ¬(add at return_ ∧ leave at return_)
reachable EverybodyReturns: add at done ∧ leave at done ∧ agree at done
terminal when add at done ∧ leave at done ∧ agree at done

check default { } checks Exclusive, deadlock expect deadlocks
check reentrant { MayRelock = True } expect deadlocks
check twin { LetsGo = True } expect holds
