/** Small models with constructs that the generators produce rarely. Each has verdicts that depend on those constructs. */
export const examples = {
  fairness: `model Jobs
state isDone: Bool = False
state bit: Bool = False
define first = 1
action finish(job in { { id: i, big: True } for i in first..1 }) when not isDone { isDone := True }
action retry(job in { { id: i, big: True } for i in first..1 }) { bit := not bit }
fair weak (finish | retry) as Work for each job
fair weak retry for each job
property Ends: eventually isDone
property Works: always eventually (bit or isDone)
`,
  quorum: `model Regions
type Id = 1..5
state alive: Set<Id> = Id
state failures: 0..3 = 0
define east: Set<Id> = {1, 2}
action fail(i in 3..5) when i in alive { remove i from alive; failures += 1 }
invariant EastSuffices: isQuorum(east intersect alive)
invariant Few: failures + len(alive) = 5
terminal when True
`,
  messages: `model Leases
type Term = 0..1
type Entry = { term: Term, isFinal: Bool }
message Ask { term: Term, isUrgent: Bool } from Client | Admin to Server
message Grant { entry: Entry } from Server to Client
network unordered capacity 1 overflow drop
define isNewer(one: Entry, other: Entry): Bool = one.term > other.term
process Client as client {
  volatile held: Entry = { term: 0, isFinal: False }
  action ask(n in 1..2) when n < 2 { send Ask { term: n, isUrgent: False } to server }
  on Grant { if isNewer(msg.entry, held) { held := msg.entry } }
}
process Admin as admin {
  durable asked: 0..1 = 0
  action ask when asked = 0 { asked += 1; send Ask { term: 0, isUrgent: True } to server }
}
process Server as server {
  ghost wasBusy: Bool = False
  on Ask from asker {
    wasBusy := enabled(asker.ask)
    if not msg.isUrgent { reply Grant { entry: { term: msg.term, isFinal: True } } }
  }
}
fault loss { total: 1 }
fault restart { of: Client, total: 1 }
fair weak Client.ask, deliver Ask, deliver Grant
invariant Idle: not server.wasBusy
step invariant Keeps: not isNewer(old(client.held), client.held)
property Served: eventually always client.held.isFinal
run grants { client.ask(1); deliver Ask { term: 1 } from client to server; expect inFlight(Grant) }
`,
  traitor: `model Orders
message Order { attack: Bool } from General to General
network synchronous rounds 1
state suspect: General in General
process General as g[1..2] ordered {
  durable heard: Option<Bool> = None
  define commands = self = g1
  on round 0 when commands { broadcast Order { attack: True } }
  on round 1 { heard := match inbox(Order)[g1] { Some(order): Some(order.attack), None: None } }
}
fault byzantine { who: {suspect} }
invariant Obeys: forall p in correct(General): p.heard != Some(False)
invariant Suspected: suspect notin correct(General)
terminal when True
`,
  mappings: `model Tally
state votes: Map<1..2, 0..1> = { i: 0 for i in 1..2 }
state log: Seq<1..2, 2> = []
state spare: 0..1 in { i for i in 0..2 where i < 2 }
define cast = sum(votes[i] for i in 1..2)
procedure note(entries: Seq<1..2, 2>) { log := entries }
process Voter as v[1..2] ordered {
  durable timer delay: 0..1
  task vote {
    step wait { start delay at spare * 2 - spare }
    step mark when expired(delay) {
      let next: 0..1 = votes[index(self)] + 1
      votes[index(self)] := next
      note(log + [index(self)])
    }
  }
}
fair weak Voter
satisfies Growth with { size = cast }
refines Counter with { size = cast + spare - spare }
invariant InOrder: log != [2, 1]
terminal when cast = 2

theory Growth
state size: 0..2
step axiom Grows: size >= old(size)
axiom Fills: eventually size = 2

model Counter
state size: 0..2 = 0
action add when size < 2 { size += 1 }
`,
} as const;
