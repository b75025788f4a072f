/// A strongly consistent get as the document sketches it: it asks all nodes, and fails if their values differ. They do whenever a put
/// is half way through replacing a value. And since preparing locks nothing (line 346), one put can overtake another: then every
/// get fails until the key is written again.
///
/// The comments name the line of the document that a statement stands for. `commit_node` is empty (line 349), so that to the letter
/// no get finds anything; here it stores the value. There is one key, which each client puts once. Each visit of a node by a put is a
/// step; nothing comes between the visits of a get.
model StrongGetAsWritten
  cites "Rust分布式系统深度分析 2025版", "DistributedKVStore::strong_get, strong_put"

param Nodes = 2
/// False: as it is written. True: the twin, in which a prepared key is locked until the put is through.
param Locks = False

state failed: Bool = False  // what the last get has said

process Node as n[1..Nodes] ordered {
  shared data: Option<Client> = None  // add_node, line 115: a value is known by who has put it
}

define underWay = ∃ c ∈ Client: c at commit
// prepare_node, line 346: Ok(true). The twin differs here, and nowhere else.
define isFree = ¬(Locks ∧ underWay)
// strong_get, lines 163 to 172: a node without the key is passed over.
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

/// Where no node fails, no get does.
invariant GetSucceeds cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵": ¬failed
/// At least none would while nobody writes.
invariant AlikeAtRest cites "Rust分布式系统深度分析 2025版", "一致性协议 · 定义与内涵": ¬underWay → ¬differ
reachable BothPut: ∀ c ∈ Client: c at done

check default { } checks GetSucceeds expect violates GetSucceeds
check overtaken { } expect violates AlikeAtRest
check twin { Locks = True } expect holds
