/// Joining, leaving and agreeing as the document sketches them. Two of the functions take a lock (`std::sync::Mutex`) and, while
/// they hold it, call a function that takes the same lock. Such a lock can't be taken twice by one thread: the very first
/// call never returns. With locks that may be taken twice there is a second flaw: one function takes the nodes and then the
/// consensus, another the consensus and then the nodes, and each waits for what the other holds.
///
/// The comments name the line of the document that a statement stands for. A guard is held until its function returns, as Rust
/// has it. What is called and takes no lock is left out. A task that waits for a lock waits where it stands.
model AddNode
  cites "分布式架构理论", "DistributedSystem::add_node, remove_node, start_consensus"

/// False: as it is written. True: the twin, in which the named lines let go of the lock before they call.
param LetsGo = False
/// Locks that the thread which holds them may take again: the second flaw is left.
param MayRelock = False

type Lock = Nodes | Connections | Consensus
type Caller = Adding | Leaving | Agreeing

/// Who holds each lock.
state holder: Map<Lock, Option<Caller>> = { l: None for l in Lock }
define mayTake(caller: Caller, lock: Lock) = holder[lock] = None ∨ (MayRelock ∧ holder[lock] = Some(caller))

process Add as add {
  task addNode {
    step lockNodes when mayTake(Adding, Nodes) { holder[Nodes] := Some(Adding) }  // add_node, line 270
    step call {
      // add_node, line 274: the call; the guard of line 270 lives on. The twin differs here …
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
      // start_consensus, line 356: the call; the guard of line 341 lives on. … and here …
      if LetsGo { holder[Consensus] := None }
    }
    step relockConsensus when mayTake(Agreeing, Consensus) {
      holder[Consensus] := Some(Agreeing)  // handle_raft_consensus, line 459
    }
    step leader {
      // handle_raft_consensus, line 462: it may be the leader. … and here: three lines, and nowhere else.
      if LetsGo { holder[Consensus] := None }
    }
    step lockNodes when mayTake(Agreeing, Nodes) { holder[Nodes] := Some(Agreeing) }  // handle_raft_consensus, line 464
    step return_ {
      holder[Nodes] := None  // handle_raft_consensus, line 472
      // What the twin has let go by now may be somebody else's.
      if holder[Consensus] = Some(Agreeing) { holder[Consensus] := None }  // handle_raft_consensus, line 472
      goto done  // start_consensus, line 366
    }
  }
}

/// A lock keeps others out while its holder is behind it.
invariant Exclusive: ¬(add at return_ ∧ leave at return_)
reachable EverybodyReturns: add at done ∧ leave at done ∧ agree at done
terminal when add at done ∧ leave at done ∧ agree at done

check default { } checks Exclusive, deadlock expect deadlocks
check reentrant { MayRelock = True } expect deadlocks
check twin { LetsGo = True } expect holds
