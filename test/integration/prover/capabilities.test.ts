/** Proves a small model for each thing that the manual says a proof can handle, by the induction alone. */
// @module-tag slow
import { expect, it } from "vitest";
import { closeSolverAfterAll, induceAlone, proofJob } from "./support.ts";

closeSolverAfterAll();

const nodes = (body = "") => `process Node as n[1..N] {\n${body}\n}`;

const votes = `${nodes()}
  state yes: Set<Node> = {}
  state no: Set<Node> = {}
  action vote(p in Node, agrees in Bool) when p ∉ yes ∪ no { if agrees { insert p into yes } else { insert p into no } }
  lemma Disjoint: yes ∩ no = {}`;

const versions = (network: string) => `message Update { version: 1..N } from Db to Cache
  network ${network}
  process Db as db {
    durable version: 0..N = 0
    action write when version < N { version += 1; broadcast Update { version } }
  }
  process Cache as c[1..N] {
    volatile version: 0..N = 0
    on Update { version := msg.version }
  }
  lemma Written: ∀ v ∈ 1..N: inFlight(Update { version: v }) → v ≤ db.version
  invariant Claim: ∀ c ∈ Cache: c.version ≤ db.version`;

const lease = `${nodes(`volatile timer lease: 0..N
    volatile held: Bool = False
    action take when ¬held { held := True; start lease }
    urgent action release when expired(lease) { held := False; stop lease }`)}
  invariant Claim: ∀ p ∈ Node: p.held → running(p.lease) ∨ expired(p.lease)`;

const echo = (handlers: string) => `message Ask { n: 1..N } from Client to Server
  message Tell { n: 1..N } from Server to Client
  network set
  process Client as c[1..N] { action ask(n in 1..N) { send Ask { n } to server } }
  process Server as server { ${handlers} }`;

const models: Record<string, string> = {
  "two majorities intersect": `${votes}
    invariant Claim: ¬(isQuorum(yes) ∧ isQuorum(no))`,
  "the size of a majority": `${votes}
    assume N ≥ 2
    invariant Claim: isQuorum(yes) → len(yes) ≥ 2`,
  "the sizes of two disjoint sets": `${votes}
    invariant Claim: len(yes) + len(no) ≤ N`,
  "the size of a subset": `${nodes()}
    state asked: Set<Node> = {}
    state answered: Set<Node> = {}
    action ask(p in Node) { insert p into asked }
    action answer(p in asked) { insert p into answered }
    lemma Asked: answered ⊆ asked
    invariant Claim: len(answered) ≤ len(asked)`,
  "two large sets share a correct process": `param F = 1
    message Vote { yes: Bool } from Node to Node
    network set
    ${nodes(`durable choice: Option<Bool> = None
      action vote(yes in Bool) when choice = None { choice := Some(yes); broadcast Vote { yes } }`)}
    fault byzantine { atOnce: F }
    define wins(yes: Bool) = 2 * count(p in Node where sent(Vote { yes } from p)) > N + F
    lemma Few: len(byzantine(Node)) ≤ F
    lemma Chosen: ∀ p ∈ correct(Node), yes ∈ Bool: sent(Vote { yes } from p) → p.choice = Some(yes)
    invariant Claim: ¬(wins(True) ∧ wins(False))`,
  "a count of processes": `state free: 0..N = N
    ${nodes(`durable busy: Bool = False
      action enter when ¬busy ∧ free > 0 { busy := True; free -= 1 }
      action leave when busy { busy := False; free += 1 }`)}
    invariant Claim: free + count(p in Node where p.busy) = N`,
  "a sum in which one summand changes": `param Stock = 2
    state left: 0..Stock = Stock
    ${nodes(`durable held: 0..Stock = 0
      action take(k in 1..left) { held += k; left -= k }`)}
    invariant Claim: left + sum(p.held for p in Node) = Stock`,
  "a sum through a transfer": `param Start = 2
    type Account = symmetric a[1..N]
    state balance: Map<Account, 0..N * Start> = { a: Start for a in Account }
    action transfer(a in Account, b in Account, k in 1..balance[a]) { balance[a] -= k; balance[b] += k }
    invariant Claim: sum(balance[a] for a in Account) = N * Start`,
  "a sum of equal literals": `${nodes("durable balance: 0..10 = 10")}
    invariant Claim: sum(p.balance for p in Node) = len(Node) * 10`,
  "a transfer between balances that start at a literal": `${nodes()}
    state balance: Map<Node, 0..10 * N> = { p: 10 for p in Node }
    action transfer(a in Node, b in Node) when balance[a] > 0 { balance[a] -= 1; balance[b] += 1 }
    invariant Claim: sum(balance[p] for p in Node) = 10 * N`,
  "a count of messages": `message Job from Client to Server
    process Client as client { durable asked: 0..N = 0  action ask when asked < N { asked += 1; send Job to server } }
    process Server as server { durable served: 0..N = 0  on Job { served += 1 } }
    invariant Claim: client.asked = server.served + copies(Job)`,
  "a prefix of a sequence": `state log: Seq<1..N, N> = []
    state copy: Seq<1..N, N> = []
    action write(v in 1..N) when len(log) < N { append v to log }
    action ship when len(copy) < len(log) { append log[len(copy) + 1] to copy }
    invariant Claim: len(copy) ≤ len(log) ∧ copy = log[..len(copy)]`,
  "the head, last item and positions of a queue": `state queue: Seq<1..N, N> = []
    state issued: 0..N = 0
    state served: 0..N = 0
    action join when issued < N { issued += 1; append issued to queue }
    action serve when queue ≠ [] { served := head(queue); queue := tail(queue) }
    lemma Numbered: len(queue) = issued - served ∧ (∀ i ∈ 1..len(queue): queue[i] = served + i)
    invariant Claim: queue ≠ [] → last(queue) = issued`,
  "the size of a bag": `state stock: Bag<1..N, N> = {}
    state room: 0..N = N
    action put(i in 1..N) when room > 0 { insert i into stock; room -= 1 }
    action take(i in stock) { remove i from stock; room += 1 }
    invariant Claim: len(stock) + room = N`,
  "the neighbours in a ring": `state front: 0..N - 1 = 0
    state back: 0..N - 1 = N - 1
    action turn { back := front; front := (front + 1) mod N }
    invariant Claim: back = (front - 1) mod N`,
  "a product with a parameter": `param Price = 2
    assume Price ≥ 0
    state sold: 0..N = 0
    state income: 0..N * Price = 0
    action sell when sold < N { sold += 1; income += Price }
    invariant Claim: income = sold * Price`,
  "a message that is consumed": `message Grant from Server to Node
    process Server as server {
      durable granted: Set<Node> = {}
      action grant(p in Node ∖ granted) { insert p into granted; send Grant to p }
    }
    ${nodes("durable grants: 0..2 = 0  on Grant { grants += 1 }")}
    lemma Once: ∀ p ∈ Node: copies(Grant to p) ≤ 1 ∧ (inFlight(Grant to p) → p.grants = 0)
    lemma Granted: ∀ p ∈ Node: inFlight(Grant to p) ∨ p.grants > 0 → p ∈ server.granted
    invariant Claim: ∀ p ∈ Node: p.grants ≤ 1`,
  "the order of a FIFO network": `${versions("fifo")}
    lemma Ordered: ∀ v, w ∈ 1..N: inFlight(Update { version: v } before Update { version: w }) → v < w
    lemma Newer: ∀ c ∈ Cache, v ∈ 1..N: inFlight(Update { version: v } to c) → c.version < v
    step invariant Grows: ∀ c ∈ Cache: c.version ≥ old(c.version)`,
  "a set network": versions("set"),
  ...Object.fromEntries(
    ["drop", "block", "bound"].map((rule) => [`overflow ${rule}`, versions(`unordered capacity 2 overflow ${rule}`)]),
  ),
  ...Object.fromEntries(
    ["crash", "restart", "loss", "duplication", "partition", "pause"].map((fault) => [
      `fault ${fault} without a limit`,
      `${versions("unordered")}\nfault ${fault} { total: any }`,
    ]),
  ),
  "timers and urgent actions": lease,
  "clock drift": `${lease}\nfault drift`,
  "a loop of a fixed length": `state x: 0..6 = 0
    action add when x = 0 { for i in 1..3 { x += i } }
    invariant Claim: x ∈ {0, 6}`,
  "a loop with independent iterations": `${nodes()}
    state next: Map<Node, 0..N> = { p: 0 for p in Node }
    state leads: Bool = False
    action lead { leads := True; for p in Node { next[p] := 1 } }
    invariant Claim: leads → ∀ p ∈ Node: next[p] = 1`,
  "a loop invariant, a ghost and a step lemma": `${nodes(`durable total: 0..N = 0
      ghost added: 0..N = 0
      action add(k in 1..N) when total + k ≤ N { for i in 1..k { total += 1 } }
      after add { added += k }
      loop invariant Counts in add for i: total = old(total) + i - 1`)}
    invariant Claim: ∀ p ∈ Node: p.added = p.total
    step lemma Grows: ∀ p ∈ Node: p.added ≥ old(p.added)`,
  "a task and a procedure": `${nodes(`volatile items: 0..N = 0
      procedure consume(k: 1..N) { items -= k }
      task work {
        step fetch { items := N }
        step handle { consume(1); if items > 0 { goto handle } }
      }`)}
    invariant Claim: ∀ p ∈ Node: (p at handle → p.items > 0) ∧ (p at done → p.items = 0)`,
  "a bound and a constraint": `state x: 0..N + 2 = 0
    state y: 0..N + 2 = 0
    assume N ≥ 0
    action right bound x < N { x += 1 }
    action climb { y += 1 }
    constraint y ≤ N
    invariant Claim: x ≤ N ∧ y ≤ N + 1`,
  "a refinement": `state total: 0..N = 0
    action add when total < N { total += 1 }
    model Halves
    param N = 3
    state halves: 0..2 * N = 0
    action add when halves < 2 * N { halves += 1 }
    refines Example with { N = N, total = halves div 2 }`,
  "a refinement with messages": `${echo("on Ask { broadcast Tell { n: msg.n } }")}
    model Relay
    param N = 3
    message Note { n: 1..N } from Server to Server
    ${echo("on Ask { send Note { n: msg.n } to self }\n on Note { broadcast Tell { n: msg.n } }")}
    lemma Asked: ∀ n ∈ 1..N: sent(Note { n }) → sent(Ask { n })
    refines Example with { N = N }`,
};

it.each(Object.entries(models))("proves %s", async (_, body) => {
  const job = proofJob(`model Example\nparam N = 3\n${body}`);
  expect(job.model.sizes!.parameters.filter(({ kind }) => kind !== "arbitrary")).toEqual([]);
  expect(await induceAlone(job)).toEqual(Object.fromEntries(job.requested.map(({ name }) => [name, "proved"])));
});
