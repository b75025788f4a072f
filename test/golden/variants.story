# A variant says what it changes of another model. What went wrong is told with the places of both files.

-- spec/counting.spec --
theory Counting
state counted: 0..9
axiom Known: counted < 9
--
-- models/counter.spec --
use "../spec/counting.spec"

/// Two nodes count, and tell each other.
model Counter

param Most = 2
message Told { value: 0..Most } from Node to Node
network unordered capacity 2 overflow drop

// ------------------------------------------------------------ the nodes

process Node as n[1..2] {
  /// What it has counted.
  durable value: 0..Most = 0  // on disk
  volatile heard: 0..Most = 0

  action count when value < Most {
    value += 1
    broadcast Told { value }
  }
  on Told from peer { heard := max(heard, msg.value) }
}
fault crash { total: 1 }
fair weak restart

invariant NotAhead: ∀ p, q ∈ Node: p ≠ q → p.heard ≤ q.value
reachable BothKnow: ∀ p ∈ Node: p.heard = Most
satisfies Counting with { counted = max({ n.value for n in Node }) }
terminal when True

check default { } expect holds
--
-- models/forgetful.spec --
use "counter.spec"

/// What was counted is gone after a crash.
model Forgetful from Counter

process Node {
  /// The bug: it is in memory only.
  replace volatile value: 0..Most = 0
}
remove BothKnow because "it is about those that remember"

check default { } expect violates NotAhead
--

$ check models/forgetful.spec
| ✗ invariant NotAhead violated    3 steps, shortest    models/counter.spec:26
|   #  process  action   what changed, messages
|   1  n1       count    value: 0 → 1
|                        n1 ─Told{value: 1}→ n2
|   2  n1       crash    value: 1 → 0 · goes down
|   3  n2       on Told  heard: 0 → 1
|                        received Told{value: 1} from n1
|   end    n1  value = 0 · heard = 0 · down
|          n2  value = 0 · heard = 1
|   why    n2.heard > n1.value   (models/counter.spec:26: p = n2, q = n1)
|          n2.heard = 1 · n1.value = 0
|   again  check models/forgetful.spec
|
| ✗ Forgetful fails for Most=2, crash ≤ 1, network ≤ 2
|   39 states · 55 transitions · depth 4 · 0.0 s
|   without BothKnow of Counter: it is about those that remember
exit 12

$ check models/forgetful.spec --all
| ✓ Forgetful violates NotAhead, as expected  39 states · 55 transitions · depth 4 · 0.0 s
|   without BothKnow of Counter: it is about those that remember
exit 0

# In full: each changed declaration below what it replaces. That is a model by itself.

$ check show models/forgetful.spec
| use "counter.spec"
|
| /// What was counted is gone after a crash.
| model Forgetful  // Counter, with changes
|
| param Most = 2
| message Told { value: 0..Most } from Node to Node
| network unordered capacity 2 overflow drop
|
| // ------------------------------------------------------------ the nodes
|
| process Node as n[1..2] {
|   // Counter: durable value: 0..Most = 0
|   /// The bug: it is in memory only.
|   volatile value: 0..Most = 0
|   volatile heard: 0..Most = 0
|
|   action count when value < Most {
|     value += 1
|     broadcast Told { value }
|   }
|   on Told from peer { heard := max(heard, msg.value) }
| }
| fault crash { total: 1 }
| fair weak restart
|
| invariant NotAhead: ∀ p, q ∈ Node: p ≠ q → p.heard ≤ q.value
| // Counter: reachable BothKnow: ∀ p ∈ Node: p.heard = Most
| // … removed, because it is about those that remember
| satisfies Counting with { counted = max({ n.value for n in Node }) }
| terminal when True
|
| check default { } expect violates NotAhead
exit 0

# A bug inherits what its base satisfies, and is no model of the theory.

$ check spec
| Counting    spec/counting.spec:1
|   satisfied by no model yet
|   violated by no model yet
|   Known  – Counter can't fail: as its symbols are mapped, no state makes it
|            false
exit 0

# A replacement that changes nothing is worth a word.

-- models/same.spec --
use "counter.spec"
model Same from Counter
process Node { replace durable value: 0..Most = 0 }
check default { } expect holds
--

$ check models/same.spec --strict
| ✗ Same holds for Most=2, crash ≤ 1, network ≤ 2, but 1 other check is violated
|   348 states · 801 transitions · depth 10 · 0.0 s · P(missed) < 1e-9
| models/same.spec:3:16 warning[unchanged] this is what Counter says too; nothing is changed
|   3 │ process Node { replace durable value: 0..Most = 0 }
|     │                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
exit 15

# The base is right by itself; what it no longer fits is the change.

-- models/wrong.spec --
use "counter.spec"
model Wrong from Counter
process Node { remove heard because "nobody listens" }
--

$ check models/wrong.spec
! models/counter.spec:21:23 error[unknown-name] `heard` is not declared
!   21 │   on Told from peer { heard := max(heard, msg.value) }
!      │                       ^^^^^
!   models/wrong.spec:3:23: `heard` is removed here
!   3 │ process Node { remove heard because "nobody listens" }
!     │                       ^^^^^
! models/counter.spec:26:46 error[unknown-field] Node has no field `heard`
!   26 │ invariant NotAhead: ∀ p, q ∈ Node: p ≠ q → p.heard ≤ q.value
!      │                                              ^^^^^
!   expected value
!   models/wrong.spec:3:23: `heard` is removed here
!   3 │ process Node { remove heard because "nobody listens" }
!     │                       ^^^^^
! models/counter.spec:27:35 error[unknown-field] Node has no field `heard`
!   27 │ reachable BothKnow: ∀ p ∈ Node: p.heard = Most
!      │                                   ^^^^^
!   expected value
!   models/wrong.spec:3:23: `heard` is removed here
!   3 │ process Node { remove heard because "nobody listens" }
!     │                       ^^^^^
exit 150

$ check show models/nowhere.spec
! error[missing-file] there is no file or folder `models/nowhere.spec`
!   hint     did you mean `models/counter.spec`?
exit 151
