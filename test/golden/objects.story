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
exit 12
$ check --replay locks.itf.json --quiet
exit 12
$ check locks.spec --only OneLock
exit 13

# Where nobody asks, no explanations are kept.

$ check locks.spec --only Taken
exit 0

-- counts.spec --
use "lockstep/objects/counter"
model Counts
param Ways = 16
param Reads = False
type Count = 0..2
type Request = 1..2
history ops: Counter by Request with { ways = Ways }
action add(r in Request) when idle(ops, r) { invoke ops.add(1) by r }
action read(r in Request) when Reads ∧ idle(ops, r) { invoke ops.read() by r }
action answer { for r in Request where ¬idle(ops, r) { respond ops by r } }
invariant Counted: linearizable(ops)
--

$ check counts.spec
exit 12
$ check counts.spec --set Reads=True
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
exit 12
$ check history fenced.jsonl --initial {"newest":7}
exit 151
$ check history fenced.jsonl --initial 7
exit 151
$ check history adds.edn
exit 0
$ check history adds.edn --object locks.spec
exit 151
