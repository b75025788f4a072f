/** Further false claims of progress, each with a true neighbour: collections, sums, ghosts, faults and large sizes. */
import { expect, it } from "vitest";
import { type TrapOptions, trap as trapWith } from "../../integration/prover/progress-trap.ts";
import { closeSolverAfterAll, proofJob, sideOf } from "../../integration/prover/support.ts";

closeSolverAfterAll();

const trap = (name: string, model: string, options?: TrapOptions): void =>
  trapWith(name, model, { effort: 0.2, ...options });

trap(
  "a set that is refilled",
  `param N = 2
type Id = id[1..N]
state todo: Set<Id> = Id
action finish(i in todo) { remove i from todo «; if len(todo) = 1 { todo := Id }|» }
fair weak finish
property Live: ◇ todo = {}`,
);
trap(
  "a sequence that rotates",
  `param N = 2
assume N ≥ 2
state q: Seq<Bool, N> = [True, False]
action work when len(q) > 0 { q := tail(q) «+ [head(q)]|» }
fair weak work
property Live: ◇ len(q) = 0`,
);
trap(
  "a step that leaves a sequence unchanged",
  `param N = 2
assume N ≥ 2
state q: Seq<Bool, N> = [True, True]
action work when len(q) > 0 { q := «q[1..len(q)]|tail(q)» }
fair strong work
property Live: ◇ len(q) = 0`,
);
trap(
  "a bag whose items are replaced",
  `param N = 2
state b: Bag<0..N, 2> = {0}
action work(i in 0..N) when i ∈ b { remove i from b «; insert N - i into b|» }
fair weak work
property Live: ◇ len(b) = 0`,
);
trap(
  "the value inside an option",
  `param N = 2
state o: Option<0..N> = Some(N)
action down when o ≠ None { if o.value > 0 { o := Some(o.value - 1) } else { o := None } }
«action again when o = None { o := Some(N) }|»
fair weak down
property Live: ◇ □ o = None`,
);
trap(
  "fairness for each integer",
  `param N = 2
state t: 0..N = 0
state done: Bool = False
action move { t := N - t }
action take(i in 0..N) when i = t { done := True }
fair «weak|strong» take for each i
property Live: ◇ done`,
);
trap(
  "the last of eight members",
  `process Node as n[1..8] ordered { durable done: Bool = False  action go when ¬done «∧ index(self) < 8|» { done := True } }
fair weak go
property Live: ∀ p ∈ Node: ◇ p.done`,
);
trap(
  "senders of two types",
  `param N = 2
message Hi from A | B to Hub
network set
process A as a[1..N] { action hi { send Hi to hub } }
process B as b { action ho { send Hi to hub } }
process Hub as hub { durable got: Bool = False  durable f: Bool = False
  on Hi from p { f := ¬f; if p = b { got := True } } }
fair weak ho
fair weak deliver Hi «|for each from»
property Live: ◇ hub.got`,
);
trap(
  "a set inside a message",
  `param N = 2
message M { s: Set<Node> } from Node to Node
network unordered capacity 4
process Node as n[1..N] { durable said: Bool = False
  action say when ¬said { said := True; send M { s: {self} } to self }
  on M { «send M { s: msg.s } to self|» } }
fair strong deliver M
property Live: ◇ □ ¬inFlight(M)`,
);
trap(
  "a step that changes only a ghost",
  `param N = 2
process Node as n[1..N] { ghost g: Bool = False  durable done: Bool = False
  action poll { «g := ¬g|g := True» }
  action go { done := True } }
fair weak Node
property Live: ∀ p ∈ Node: ◇ p.done`,
);
trap(
  "the liveness axiom of a theory",
  `param N = 2
process Node as n[1..N] { durable d: Option<Bool> = None  «volatile|durable» ready: Bool = False
  action prepare { ready := True }
  action go when ready { d := Some(True) } }
fault restart { }
fair weak prepare, go
satisfies Consensus with { Process = Node, Value = Bool, proposed = Bool, decided = { p: p.d for p in Node }, correct = Node }`,
  { claim: "Termination", header: 'use "lockstep/consensus"\n' },
);
trap(
  "fresh values",
  `param N = 2
type Id = 1..N
state last: 0..N = 0
state busy: Bool = False
action draw when ¬busy { pick i in fresh(Id); last := i; busy := True }
action free when busy «∧ last < 2|» { busy := False }`,
);
trap(
  "exactly half is no quorum",
  `param N = 2
process Node as n[1..N] { shared yes: Bool in Bool }
state done: Bool = False
action commit when isQuorum({ p for p in Node where p.yes }) { done := True }
action abort when «isQuorum({ p for p in Node where ¬p.yes })|¬isQuorum({ p for p in Node where p.yes })» { done := True }
fair weak commit, abort
property Live: ◇ done`,
);
trap(
  "a count at different moments",
  `param N = 2
process Node as n[1..N] { shared lit: Bool = False  action flip { lit := «¬lit|True» } }
fair weak flip
property Live: ∀ k ∈ 0..N: (□ ◇ count(p in Node where p.lit) = k) → ◇ □ count(p in Node where p.lit) = k`,
);
trap(
  "a maximum at different moments",
  `param N = 2
state s: Set<0..N> = {0}
action add { insert N into s }
«action del when N > 0 { remove N from s }|»
lemma Z: 0 ∈ s
fair weak add
property Live: ◇ □ max(s) = N`,
);
trap(
  "ranks of several types",
  `param N = 2
state x: 0..N = N
action move when N > 0 ∧ x > 0 { x := «if x = 1 then N else|» x - 1 }
fair weak move
property Live: ◇ x = 0
proof default { } proves Live decreases { i: 0 for i in 0..N }, x - 1, -x, 2..x, (x, N - x)`,
);
trap(
  "a sum as a rank",
  `param N = 2
process Node as n[1..N] { shared load: 0..2 = 1
  action give(p in Node) when load > 0 «∧ p.load < 2|» { load -= 1 «; p.load += 1|» } }
fair weak give
property Live: ◇ ∀ p ∈ Node: p.load = 0
proof default { } proves Live decreases sum(p.load for p in Node)`,
);
trap(
  "a timer with drift",
  `param T = 2
process Node as n[1..2] { durable timer t: 0..T = Some(T)
  «action reset when expired(t) { start t }|» }
fault drift { }
property Live: ◇ □ ∀ p ∈ Node: ¬running(p.t)`,
);
trap(
  "a crash of one named member",
  `param N = 2
process Node as n[1..N] ordered { durable done: Bool = False  action go { done := True } }
fault crash { who: {n2}, total: 1 }
fair weak go «|, restart»
property Live: ∀ p ∈ Node: ◇ p.done`,
);
trap(
  "a fair restart of another process type",
  `param N = 2
process A as a { action idle { } }
process B as b[1..N] { durable x: Bool = False }
fault crash { }
fair weak «B|A».restart`,
);
trap(
  "a Byzantine vote in a `let`",
  `param N = 2
message V from Voter to Hub
network set
process Voter as v[1..N] { action vote { send V to hub } }
process Hub as hub { durable done: Bool = False
  action go { let s = { p for p in Voter where sent(V from p) }; require «Voter|correct(Voter)» ⊆ s; done := True } }
fault byzantine { of: Voter }
fair weak vote, go
property Live: ◇ hub.done`,
);
trap(
  "a Byzantine vote in a parameter's domain",
  `param N = 1
message V from Voter to Hub
network set
process Voter as v[1..N] { action vote { send V to hub } }
process Hub as hub { durable done: Bool = False
  action go(q in { p for p in Voter where sent(V from p) }) { done := True } }
«fault byzantine { of: Voter }|»
fair weak vote
fair weak go for each q
property Live: ◇ hub.done`,
);
trap(
  "an empty `pick` in a procedure",
  `param N = 2
state x: 0..N = 0
procedure next() { pick i in «x + 1|x»..N; x := i }
action go { next() }`,
);
trap(
  "`require` in a loop",
  `param N = 2
process Node as n[1..N] { shared ok: Bool in Bool  shared seen: Bool = False }
action go { for p in Node { «require p.ok;|» p.seen := True } }`,
);
trap(
  "an early `return`",
  `param N = 2
state x: 0..N = 0
state done: Bool = False
action go { if x = N { «return|» }; done := True }
action up when x < N { x += 1 }
fair strong go
property Live: ◇ done`,
);
trap(
  "a false step lemma",
  `param N = 2
state x: 0..N = 0
action up when x < N { x += 1 }
«action wrap when x = N { x := 0 }|»
step lemma Up: x ≥ old(x)
fair weak up
property Live: ◇ □ x = N`,
  { outcome: { status: "depends", on: ["Up"] } },
);
trap(
  "names that the encoding also uses",
  `param N = 1
type Moment = m[1..N]
state first: Moment in Moment
state next: Bool = False
state mentioned: Bool = False
action flip { next := ¬next }
action go(end in Moment) when next { mentioned := True }
fair weak flip
fair «weak|strong» go
property Live: ◇ mentioned`,
);
trap(
  "`exists` outside the temporal operators",
  `param N = 2
process Node as n[1..N] { durable z: Bool = False }
state leader: Node in Node
«action elect(p in Node) { leader := p }|action nop { }»
property Live: ∃ p ∈ Node: ◇ □ leader = p`,
);
trap(
  "a message that others crowd out",
  `param N = 2
message T from Node to Node
network unordered capacity 1 overflow drop
state begun: Bool = False
process Node as n[1..N] { durable f: Bool = False
  action begin when ¬begun { begun := True; send T to self }
  on T { f := ¬f; «for p in Node where p ≠ self { send U to p };|» send T to self }
  on U { } }
message U from Node to Node
property Live: inFlight(T) ⇝ □ inFlight(T)`,
);
trap(
  "a volatile field with a choice of values",
  `param N = 2
process Node as n[1..N] { «volatile|durable» mode: Bool in Bool  durable z: Bool = False  action nop { } }
fault restart { }
property Live: ∀ p ∈ Node: p.mode ⇝ □ p.mode`,
);
trap(
  "false only at large sizes: a `let`",
  `param N = 2
state x: 0..N in 0..N
action down when x > 0 «∧ x ≠ 40|» { x -= 1 }
fair weak down
property Live: let v = x in (x = v ∧ v > 0) ⇝ x < v`,
  { set: { N: 41 } },
);
trap(
  "false only at large sizes: a temporal definition",
  `param N = 2
state x: 0..N = 0
action up when x < N «∧ x < 40|» { x += 1 }
fair weak up
define reaches(k: 0..N) = ◇ x ≥ k
property Live: ∀ k ∈ 0..N: reaches(k)`,
  { set: { N: 41 } },
);
trap(
  "false only at large sizes: a tuple pattern",
  `param N = 2
state x: 0..N = 0
action up when x < N «∧ x < 40|» { x += 1 }
fair weak up
property Live: ∀ (k, b) ∈ { (i, True) for i in 0..N }: ◇ (b ∧ x ≥ k)`,
  { set: { N: 41 } },
);
trap(
  "false only at large sizes: `terminal`",
  `param N = 2
type Id = 1..N
state s: Set<Id> = {}
define all = s = Id «∧ len(Id) < 40|»
action add when s ≠ Id { s := Id }
terminal when all`,
  { set: { N: 41 } },
);
trap(
  "false only at large sizes: a timer",
  `param N = 2
process Node as n { durable timer t: 0..N = Some(N)
  «action again when t = Some(40) { start t }|» }
property Live: ◇ ¬running(n.t)`,
  { set: { N: 41 } },
);
trap(
  "false only at large sizes: a fault budget",
  `param N = 2
process Node as n { durable k: 0..40 = 0  durable done: Bool = False
  on restart { k := min(k + 1, 40) }
  action go «when k < 40|» { done := True } }
fault crash { total: N }
fair weak go, restart
property Live: ◇ n.done`,
  { set: { N: 41 } },
);
it("a parameter that decides whether a restart is fair is fixed", () => {
  const text = `model Trap
param N = 2
process Node as n { durable k: 0..N = 0  action idle { } }
fault crash { }
fair weak restart «when N < 40|»`;
  const kindOfN = (side: boolean) =>
    proofJob(sideOf(text, side), { only: ["deadlock"] }).model.sizes!.parameters.find(({ name }) => name === "N")!.kind;
  expect([kindOfN(false), kindOfN(true)]).toEqual(["fixed", "arbitrary"]);
});
