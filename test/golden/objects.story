# Histories in models: what the card says of an answer that no order explains.

-- locks.spec --
use "lockstep/objects/lock"
model Locks
history ops: Lock by Client
state taken: Bool = False
process Client as c[1..2] {
  durable sawFree: Bool = False
  action look when idle(ops, self) { invoke ops.acquire(self); sawFree := ¬taken }
  action take when ¬idle(ops, self) { taken := True; respond ops with sawFree }
}
property OneLock: □ linearizable(ops)
invariant Exclusive: linearizable(ops)
invariant Taken: ∀ c ∈ Client: c.sawFree ∧ idle(ops, c) → taken
--

$ check locks.spec --only Exclusive --trace-out locks.itf.json
| ✗ invariant Exclusive violated    4 steps, shortest    locks.spec:11
|   #  process  action  history               what changed
|   1  c2       look    c2 calls acquire(c2)  sawFree: False → True
|   2  c1       look    c1 calls acquire(c1)  sawFree: False → True
|   3  c1       take    c1 is told True       taken: False → True
|   4  c2       take    c2 is told True       –
|   end    model  taken = True
|          c1     sawFree = True
|          c2     sawFree = True
|   why    no order explains acquire(c2) → True by c2 (steps 1–4): it fits neither
|          before nor after acquire(c1) → True by c1 (steps 2–3)
|   before this order did: acquire(c1) → True by c1 · then Lock has holder =
|          Some(c1)
|   again  check --replay locks.itf.json
|
| ✗ Locks fails  19 states · 25 transitions · depth 5 · 0.0 s
|   looked at only: Exclusive (not at deadlock)
|   trace saved in locks.itf.json
exit 12
$ check --replay locks.itf.json --quiet
exit 0
$ check locks.spec --only OneLock
| ✗ property OneLock violated
|   4 steps, as few as can be, then nothing more    locks.spec:10
|   #  process  action  history               what changed
|   1  c1       look    c1 calls acquire(c1)  sawFree: False → True
|   2  c2       look    c2 calls acquire(c2)  sawFree: False → True
|   3  c1       take    c1 is told True       taken: False → True
|   4  c2       take    c2 is told True       –
|   end    model  taken = True
|          c1     sawFree = True
|          c2     sawFree = True
|   loop   nothing happens any more: it may stop here
|   why    no order explains acquire(c2) → True by c2 (steps 2–4): it fits neither
|          before nor after acquire(c1) → True by c1 (steps 1–3)
|   before this order did: acquire(c1) → True by c1 · then Lock has holder =
|          Some(c1)
|   again  check locks.spec --only OneLock
|
| ✗ Locks fails  31 states · 63 transitions · depth 9 · 0.0 s
|   looked at only: OneLock (not at deadlock)
exit 13

# Where nobody asks, no explanations are kept.

$ check locks.spec --only Taken
| ✓ Locks holds  19 states · 39 transitions · depth 6 · 0.0 s · P(missed) < 1e-9
|   looked at only: Taken (not at deadlock)
exit 0

-- counts.spec --
use "lockstep/objects/counter"
model Counts
param Reads = False
type Count = 0..2
type Request = 1..2
history ops: Counter by Request
action add(r in Request) when idle(ops, r) { invoke ops.add(1) by r }
action read(r in Request) when Reads ∧ idle(ops, r) { invoke ops.read() by r }
action answer { for r in Request where ¬idle(ops, r) { respond ops by r } }
invariant Counted: linearizable(ops)
--

$ check counts.spec
| ✗ invariant Counted violated    5 steps, shortest    counts.spec:10
|   #  process  action  history         what changed
|   1  –        add(1)  1 calls add(1)  –
|   2  –        add(2)  2 calls add(1)  –
|   3  –        answer  1 is answered   –
|                       2 is answered
|   4  –        add(1)  1 calls add(1)  –
|   5  –        answer  1 is answered   –
|   why    no order explains add(1) by 1 (steps 4–5): Counter can't do it in any:
|          a `require` is false, or a range or capacity is too small
|   before this order did: add(1) by 1, add(1) by 2 · then Counter has total = 2
|   again  check counts.spec
|
| ✗ Counts fails for Reads=False  13 states · 24 transitions · depth 6 · 0.0 s
exit 12
$ check counts.spec --set Reads=True
| ✗ assertion failed    2 steps, shortest    counts.spec:9
|   #  process  action   history         what changed
|   1  –        read(1)  1 calls read()  –
|   2  –        answer                   ✗ fails here
|   end    model  not answered: {1}
|   why    `read` is open, and this is no result of it: `respond ops with …`
|          9 │ …swer { for r in Request where ¬idle(ops, r) { respond ops by r } }
|            │                                                ^^^^^^^^^^^^^^^^
|   again  check counts.spec --set Reads=True
|
| ✗ Counts fails for Reads=True  10 states · 16 transitions · depth 3 · 0.0 s
exit 14

-- crowded.spec --
use "lockstep/objects/register"
model Crowded
history ops: Register by Client with { Value = Client, ways = 1 }
process Client as c[1..2] {
  action write when idle(ops, self) { invoke ops.write(self) }
  action finish when ¬idle(ops, self) { respond ops }
}
invariant Linear: linearizable(ops)
--

$ check crowded.spec
| ✗ model error (capacity)    3 steps, shortest    crowded.spec:3
|   #  process  action  history             what changed
|   1  c1       write   c1 calls write(c1)  –
|   2  c2       write   c2 calls write(c2)  –
|   3  c1       finish                      ✗ fails here
|   end    c1  waits for an answer
|          c2  waits for an answer
|   why    too many histories of `Register`: fewer clients or values, or more room
|          for explanations, such as `with { ways = 100 }`
|          3 │ history ops: Register by Client with { Value = Client, ways = 1 }
|            │ ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
|   again  check crowded.spec
|
| ✗ Crowded fails  10 states · 11 transitions · depth 4 · 0.0 s
exit 75

# The same files for logs. Write skew: each transaction misses what the other one writes.

-- skew.edn --
{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:w :y 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:w :x 2]]}
{:process 0, :type :ok, :f :txn, :value [[:r :x nil] [:w :y 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :y nil] [:w :x 2]]}
--
-- fenced.jsonl --
{"operation":"invoke","client":"a","id":1,"call":{"kind":"acquire"}}
{"operation":"ok","client":"a","id":1,"result":8}
{"operation":"invoke","client":"a","id":2,"call":{"kind":"write","token":8}}
{"operation":"ok","client":"a","id":2}
{"operation":"invoke","client":"b","id":1,"call":{"kind":"write","token":"seven"}}
--
-- adds.edn --
{:process 0, :type :invoke, :f :add, :value 3}
{:process 0, :type :ok, :f :add, :value 3}
{:process 0, :type :invoke, :f :add, :value 2}
{:process 0, :type :ok, :f :add, :value 2}
--

$ check history skew.edn
| ✗ skew.edn is not linearizable as a set of registers
|   4 events · 2 operations · 3 configurations · 0.0 s
|   fails  txn → [[:r :y null] [:w :x 2]] by client 1, lines 2–4: no order
|          explains it
|   prefix before its answer in line 4, 1 operation can be explained, in this
|          order:
|     #  client  operation                     lines  afterwards
|     1  0       txn → [[:r :x null] [:w :y    1–3    value = {:x: None, :y:
|                  1]]                                  Some(1)}
|   open   then none of these goes on:
|     client  operation                      lines  why not
|     1       txn → [[:r :y null] [:w :x     2–4    value = {:x: None, :y:
|               2]]                                   Some(1)}
exit 12
$ check history fenced.jsonl --initial {"newest":7}
| ? fenced.jsonl is undecided as a lock with leases: only the part before line 5
|   was checked, and it has no violation
|   4 events · 2 operations · 2 configurations · 0.0 s
! fenced.jsonl:5:1 error[history-operation] `token` of `write` is an integer, and can't be seven
!   5 │ {"operation":"invoke","client":"b","id":1,"call":{"kind":"write","token":…
!     │ ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
!   hint     the object is `leased-lock`; `--object` chooses another
exit 151
$ check history fenced.jsonl --initial 7
! error[usage] LeasedLock can't begin like this: its fields are given by name: newest, fence
exit 151
$ check history adds.edn
| ✓ adds.edn is linearizable as a counter
|   4 events · 2 operations · 2 configurations · 0.0 s
exit 0
$ check history adds.edn --object locks.spec
! error[usage] `locks.spec` declares no object
!   hint     `object Stack { state … op … }` says what operations mean:
!            docs/histories.md
exit 151
