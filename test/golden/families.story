# `check NAME for p in S`: a check for each value, and one verdict for all.

-- walk.spec --
model Walk
param Places = 3
type Place = 1..Places
type Table = Map<Place, Place>
param next: Table = { p: 1 for p in Place }
param Start = 1
assume Start ≤ Places
state here: Place = Start
action go { here := next[here] }
fair weak go
invariant Away: here ≠ Places
property Arrives: ◇ here = Places
define climbs = ∀ p ∈ Place: next[p] > p ∨ p = Places
check neither for next in Table { } expect violates Away or Arrives
check climbing for Places in 0..2, Start in 1..Places, next in Table where climbs { } checks Arrives expect holds
check wrong for next in Table { Places = 2 } expect violates Away
--

$ check walk.spec --all
| ✓ Walk (neither) violates Away or Arrives for all 27 members, with Places=3,
|   Start=1
|   ✓ violates Arrives: 15 members, such as
|       next={ [1]: 1, [2]: 1, [3]: 1 }
|   ✓ violates Away: 12 members, such as
|       next={ [1]: 2, [2]: 3, [3]: 1 }
|   8 states in all · 23 refuted by the run of another member · 0.0 s
| ✓ Walk (climbing) holds for all 5 members
|   ✓ holds  Places=1, Start=1, next={ [1]: 1 }
|   ✓ holds  Places=2, Start=1, next={ [1]: 2, [2]: 1 }
|   ✓ holds  Places=2, Start=1, next={ [1]: 2, [2]: 2 }
|   ✓ holds  Places=2, Start=2, next={ [1]: 2, [2]: 1 }
|   ✓ holds  Places=2, Start=2, next={ [1]: 2, [2]: 2 }
|   8 states in all · 0.0 s · P(missed) < 1e-9
|   looked at only: Arrives (not at deadlock)
| ✗ Walk (wrong) holds for Places=2, next={ [1]: 1, [2]: 1 }, Start=1, but 1 other
|   check is violated
|   1 state · 2 transitions · depth 1 · 0.0 s
|   looked at only: Away (not at deadlock)
|   mismatch  expected violates Away; found holds    walk.spec:16
| ✗ Walk (wrong): `violates Away` is false for 2 of 4 members, with Places=2,
|   Start=1
|   ✗ holds          next={ [1]: 1, [2]: 1 }
|   ✗ holds          next={ [1]: 1, [2]: 2 }
|   ✓ violates Away  next={ [1]: 2, [2]: 1 }
|   ✓ violates Away  next={ [1]: 2, [2]: 2 }
|   6 states in all · 0.0 s · P(missed) < 1e-9
|   looked at only: Away (not at deadlock)
|
| 3 configurations checked, 1 not as they should be
exit 1

$ check walk.spec --config climbing --set Places=2 --set Start=2
| ✓ Walk (climbing) holds for all 2 members, with Places=2, Start=2
|   ✓ holds  next={ [1]: 2, [2]: 1 }
|   ✓ holds  next={ [1]: 2, [2]: 2 }
|   3 states in all · 0.0 s · P(missed) < 1e-9
|   looked at only: Arrives (not at deadlock)
exit 0

$ check walk.spec --config wrong --only Arrives --trace-out first.itf.json
| ✗ property Arrives violated
|   0 steps, as few as can be, then nothing more    walk.spec:12
|   the initial state
|   end    model  here = 1
|   loop   nothing happens any more: it may stop here
|   fair   weak go: not enabled here
|   why    from the start on, forever: here ≠ Places   (line 12)
|          here = 1
|   again  check --replay first.itf.json
|
| ✗ Walk (wrong) fails for Places=2, next={ [1]: 1, [2]: 1 }, Start=1
|   1 state · 2 transitions · depth 1 · 0.0 s
|   looked at only: Arrives (not at deadlock)
|   trace saved in first.itf.json
| ✗ Walk (wrong): `holds` is false for 2 of 4 members, with Places=2, Start=1
|   ✗ violates Arrives  next={ [1]: 1, [2]: 1 }
|   ✗ violates Arrives  next={ [1]: 1, [2]: 2 }
|   ✓ holds             next={ [1]: 2, [2]: 1 }
|   ✓ holds             next={ [1]: 2, [2]: 2 }
|   6 states in all · 0.0 s · P(missed) < 1e-9
|   looked at only: Arrives (not at deadlock)
exit 13

$ check --replay first.itf.json --quiet
exit 0

$ check walk.spec --config climbing --max-depth 1 --quiet
| ? Walk (climbing) is inconclusive: the limit on depth was reached; nothing bad
|   found so far for Places=1, next={ [1]: 1 }, Start=1
|   1 state · 1 transition · depth 1 · 0.0 s
|   looked at only: Arrives (not at deadlock)
|   undecided  expected holds; found inconclusive    walk.spec:15
| ? Walk (climbing) is inconclusive for 5 of 5 members
|   ? inconclusive  Places=1, Start=1, next={ [1]: 1 }
|   ? inconclusive  Places=2, Start=1, next={ [1]: 2, [2]: 1 }
|   ? inconclusive  Places=2, Start=1, next={ [1]: 2, [2]: 2 }
|   ? inconclusive  Places=2, Start=2, next={ [1]: 2, [2]: 1 }
|   ? inconclusive  Places=2, Start=2, next={ [1]: 2, [2]: 2 }
|   5 states in all · 0.0 s
|   looked at only: Arrives (not at deadlock)
exit 3

-- mistakes.spec --
model Mistakes
param N = 2
param M = 1
assume N < 3
type Small = 0..N
type Large = Map<1..20, Bool>
state x: Small = 0
terminal when True
check early for M in Small, N in 1..2 { } expect holds
check none for N, M in 1..2 where N > 2 { } expect holds
check empty for N in 2..1 { } expect holds
check stateful for N in 1..2 where x = 0 { } expect holds
check large for N in Large { } expect holds
check truth for N in Bool { } expect holds
check zero for N in 0..1 where 1 div N = 1 { } expect holds
check late for N in 2..4 { } expect holds

model Names
param policy = 1
check misspelt for polcy in 1..2 { } expect holds
check twice for policy in 1..2 { policy = 3 } expect holds
check default for policy in 1..2 { } expect holds
--

$ check mistakes.spec --all
! mistakes.spec:9:22 error[family] this set depends on `N`, which has no value yet
!   9 │ check early for M in Small, N in 1..2 { } expect holds
!     │                      ^^^^^
!   hint     put `N` before `M`
! mistakes.spec:10:35 error[family] no value is left: `where` is false for all 4
!   10 │ check none for N, M in 1..2 where N > 2 { } expect holds
!      │                                   ^^^^^
! mistakes.spec:11:1 error[family] no value is left: a set is empty
!   11 │ check empty for N in 2..1 { } expect holds
!      │ ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
! mistakes.spec:12:36 error[family] members are chosen before there is a state: `x` is no parameter
!   12 │ check stateful for N in 1..2 where x = 0 { } expect holds
!      │                                    ^^^^^
! mistakes.spec:13:22 error[family] a family has 100,000 choices at most, and these are more
!   13 │ check large for N in Large { } expect holds
!      │                      ^^^^^
!   hint     take smaller sets
! mistakes.spec:14:1 error[parameter-range] the parameter `N` needs an integer (for N=False)
!   14 │ check truth for N in Bool { } expect holds
!      │ ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
!   expected a value like its default, 2
! mistakes.spec:15:32 error[family] N is 0: nothing can be divided by it (for N=0)
!   15 │ check zero for N in 0..1 where 1 div N = 1 { } expect holds
!      │                                ^^^^^^^
! mistakes.spec:20:20 error[unknown-parameter] `polcy` is no parameter of Names
!   20 │ check misspelt for polcy in 1..2 { } expect holds
!      │                    ^^^^^
!   hint     did you mean `policy`?
! mistakes.spec:21:17 error[family] this check sets `policy` twice
!   21 │ check twice for policy in 1..2 { policy = 3 } expect holds
!      │                 ^^^^^^
!   hint     leave out one of them
! mistakes.spec:22:7 error[family] `default` is a single configuration
!   22 │ check default for policy in 1..2 { } expect holds
!      │       ^^^^^^^
!   hint     give the family another name
exit 150

$ check mistakes.spec --config late
| ? Mistakes (late) is inconclusive for 2 of 3 members
|   ✓ holds  N=2
|   ? 2 members not checked
|   1 state in all · 0.0 s
! warning[unknown-configuration] Names has no configuration `late`: Names is left out
! mistakes.spec:4:1 error[assumption] the assumption `N < 3` is false for these parameters (for N=3)
!   4 │ assume N < 3
!     │ ^^^^^^^^^^^^
!   found    N = 3, M = 1
exit 10

-- former.spec --
model Former
param p = 1
family All = Former(p) for p in 1..2
invariant A: True
theorem Each: ∀ s ∈ All: s ⊨ A
invariant B: (p under { p = 2 })
--

$ check former.spec
! former.spec:3:1 error[syntax] `family` can't stand here
!   3 │ family All = Former(p) for p in 1..2
!     │ ^^^^^^
!   expected a declaration
!   found    `family`
!   hint     a check goes through the values: `check NAME for p in S { } expect
!            holds`
! former.spec:5:1 error[syntax] `theorem` can't stand here
!   5 │ theorem Each: ∀ s ∈ All: s ⊨ A
!     │ ^^^^^^^
!   expected a declaration
!   found    `theorem`
!   hint     that no system has both A and B is `check NAME for p in S { } expect
!            violates A or B`; of one model, write `invariant` or `property`
! former.spec:5:28 error[foreign-sign] `⊨` is not a sign of this language
!   5 │ theorem Each: ∀ s ∈ All: s ⊨ A
!     │                            ^
!   found    `⊨`
!   hint     a check says what holds of a system: `check NAME for p in S { }
!            checks P expect holds`
! former.spec:6:17 error[syntax] `under` can't stand here
!   6 │ invariant B: (p under { p = 2 })
!     │                 ^^^^^
!   expected `)`
!   found    `under`
!   hint     settings stand in a check: `check NAME { partition.total = 1 } expect
!            …`
exit 150

-- order.spec --
model Order
param Step = 1
state x: 0..9 = 0
action up when x < 4 { x += Step }
invariant First: x < 1
invariant Second: x < 3
check second { } expect violates Second
check both { } expect violates First, violates Second
check steps for Step in 1..3 { } expect violates Second
--

$ check order.spec --all
| ✓ Order (second) violates Second, as expected  4 states · 4 transitions · depth 4 · 0.0 s
| ✓ Order (both) violates First, as expected  5 states · 5 transitions · depth 5 · 0.0 s
| ✓ Order (steps) violates Second for all 3 members
|   ✓ violates Second  Step=1
|   ✓ violates Second  Step=2
|   ✓ violates Second  Step=3
|   9 states in all · 0.0 s
|
| 3 configurations checked, all as they should be
exit 0

$ check order.spec --config steps --set Step=3
| ✗ invariant Second violated    1 step, shortest    order.spec:6
|   #  process  action  what changed
|   1  –        up      x: 0 → 3
|   end    model  x = 3
|   why    x ≥ 3   (line 6)
|          x = 3
|   again  check order.spec --config steps --set Step=3
|
| ✗ Order (steps) fails for Step=3  2 states · 2 transitions · depth 2 · 0.0 s
exit 12
