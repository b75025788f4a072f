/// Leader election on a unidirectional ring (Chang and Roberts): only the smallest identifier travels all the way
/// round. Translated from the PlusCal algorithm in ChangRoberts.tla, with the identifiers of MCChangRoberts.tla. Each
/// label becomes one step, and the transitions are the same.
model MCChangRoberts
  cites "MCChangRoberts.tla", "tlaplus/Examples, specifications/chang_roberts"
  cites "Chang & Roberts, CACM 22(5), 1979"

// CONSTANT N
param N = 3

// Id == [i \in 1..N |-> i]: a node's identifier is its index. These types replace TypeOK.
type Id = 1..N
type Status = Candidate | Lost | Won

// msgs[n]: the set of messages waiting for node n
state messages: Map<Node, Set<Id>> = { n: {} for n in Node }

// fair process node \in Node. It is `ordered` because the algorithm uses ring positions and compares identifiers.
process Node as n[1..N] ordered {
  shared initiator: Bool in {False, True}
  shared status: Status = if initiator then Candidate else Lost  // `state` in the module

  define next = if index(self) = N then Node[1] else Node[index(self) + 1]  // succ

  // The process never reaches Done, so the module's Terminating action is never enabled.
  task body {
    // n0: an initiator sends its own identifier
    step start {
      if initiator { insert index(self) into messages[next] }
    }
    // n1: handles one message. `with (id \in msgs[self])` becomes `pick`, which blocks while the set is empty.
    step receive {
      pick id in messages[self]
      remove id from messages[self]
      if status = Lost {
        insert id into messages[next]
      } else if id < index(self) {
        status := Lost
        insert id into messages[next]
      } else if id = index(self) {
        status := Won
      }
      goto receive
    }
  }
}

// \A self \in Node : WF_vars(node(self))
fair weak Node

// Correctness: the winner is the initiator with the smallest identifier, and all other nodes have lost
invariant Correctness: ∀ n ∈ Node:
  n.status = Won → n.initiator ∧ ∀ m ∈ Node ∖ {n}: m.status = Lost ∧ (m.initiator → index(m) > index(n))

// Liveness
property Liveness: (∃ n ∈ Node: n.status = Candidate) → ◇ ∃ n ∈ Node: n.status = Won

// CHECK_DEADLOCK FALSE: the ring is idle after the election
terminal when True

check default { } expect holds, states 137, transitions 227
check five { N = 5 } expect holds, states 5455
