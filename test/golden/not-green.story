# What the file expects to be counted is compared without being asked.

-- lamp.spec --
model Lamp
param Most = 2
state switched: 0..9 = 0
action toggle when switched < Most { switched += 1 }
terminal when True
check default { } expect holds, states 7
--

$ check lamp.spec
| ✗ Lamp holds for Most=2, but 1 other check is violated
|   3 states · 3 transitions · depth 3 · 0.0 s · P(missed) < 1e-9
|   it states nothing: deadlocks, model errors and assertions are looked for
|   mismatch  expected states 7; found holds, states 3    lamp.spec:6
exit 1

# Other values have other counts, and so has a part of the states.

$ check lamp.spec --set Most=3
| ✓ Lamp holds for Most=3
|   4 states · 4 transitions · depth 4 · 0.0 s · P(missed) < 1e-9
|   it states nothing: deadlocks, model errors and assertions are looked for
exit 0

$ check lamp.spec --max-states 2
| ? Lamp is inconclusive: the limit on states was reached; nothing bad found so
|   far for Most=2
|   2 states · 2 transitions · depth 2 · 0.0 s · P(missed) < 1e-9
exit 3

# A model that starts nowhere satisfies everything. That is no verdict.

-- nowhere.spec --
model Nowhere
state x: 0..3 in 0..3
state y: 0..3 = 0
action up when x < 3 { x += 1 }
initially y = 0
initially x > 3
invariant Wrong: 1 = 2
--

$ check nowhere.spec
| ✗ model error (no-initial-state)    nowhere.spec:6
|   why    no state can be the first one: none satisfies `initially x > 3` and the
|          conditions before it
|          6 │ initially x > 3
|            │           ^^^^^
|   again  check nowhere.spec
|
| ✗ Nowhere fails  0 states · 0 transitions · depth 0 · 0.0 s
exit 75

-- empty.spec --
model Empty
state allowed: Set<0..3> = {}
state x: 0..3 in allowed
invariant Wrong: 1 = 2
--

$ check empty.spec
| ✗ model error (no-initial-state)    empty.spec:3
|   why    `x` has nothing to start with: this set is empty
|          3 │ state x: 0..3 in allowed
|            │                  ^^^^^^^
|   again  check empty.spec
|
| ✗ Empty fails  0 states · 0 transitions · depth 0 · 0.0 s
exit 75

-- abstract.spec --
model Abstract
state x: 0..3 in 0..3
action up when x < 3 { x += 1 }
initially x > 3
terminal when True
--

-- concrete.spec --
use "abstract.spec"
model Concrete
state y: 0..3 = 0
action go when y < 3 { y += 1 }
refines Abstract with { x = y }
terminal when True
--

$ check concrete.spec
| ✗ model error (no-initial-state)    0 steps, shortest    abstract.spec:4
|   the initial state
|   end    model  y = 0
|   why    no state can be the first one: none satisfies `initially x > 3`
|          4 │ initially x > 3
|            │           ^^^^^
|   again  check concrete.spec
|
| ✗ Concrete fails  1 state · 1 transition · depth 1 · 0.0 s
exit 75
