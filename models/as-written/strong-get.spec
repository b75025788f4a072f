/// A strongly consistent get as written in Rust Analysis, "Consistency protocols" (see docs/sources.md). It queries all
/// nodes and fails if their values differ, which happens whenever a put is partway through replacing a value. Preparing
/// takes no lock (line 346), so one put can also overtake another. Every get then fails until the key is written again.
///
/// Line numbers refer to that article. `commit_node` is an empty stub (line 349), so taken literally no get would find
/// anything; the model makes it store the value. There is one key, which each client writes once. A put takes one step
/// per node, and a get queries all nodes in one atomic step.
model StrongGetAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedKVStore::strong_get, strong_put"

param Nodes = 2
/// False: the code as written. True: the fixed version, which locks a prepared key until the put completes.
param Locks = False

state failed: Bool = False  // whether the last get failed

process Node as n[1..Nodes] ordered {
  shared data: Option<Client> = None  // add_node, line 115: a value is identified by the client that wrote it
}

define underWay = ∃ c ∈ Client: c at commit
// prepare_node, line 346: always Ok(true). Fix: wait while another put holds the key.
define isFree = ¬(Locks ∧ underWay)
// strong_get, lines 163 to 172: nodes without the key are skipped.
define differ = len({ p.data for p in Node where p.data ≠ None }) > 1

process Client as c[1..2] {
  volatile visited: 0..Nodes = 0

  shared task put {
    step prepare when isFree { }  // strong_put, lines 145 and 147
    step commit {
      visited += 1  // commit_phase, line 275
      Node[visited].data := Some(self)  // commit_phase, line 276
      if visited < Nodes { goto commit }  // commit_phase, line 275
    }
  }
}

action get when isFree { failed := differ }  // strong_get, lines 170 to 175

/// A get never fails unless a node fails.
invariant GetSucceeds cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵": ¬failed
/// A weaker requirement: the nodes agree whenever no put is in progress.
invariant AlikeAtRest cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵": ¬underWay → ¬differ
reachable BothPut: ∀ c ∈ Client: c at done

check default { } checks GetSucceeds expect violates GetSucceeds
check overtaken { } expect violates AlikeAtRest
check twin { Locks = True } expect holds
