/** Runs the real search for lemmas on small models. `test/extended/lemmas` has larger ones. */
// @module-tag slow
import { describe, expect, it } from "vitest";
import { findLemmas } from "../../../../src/lemmas/index.ts";
import { edited, textOf } from "../../../extended/prover/support.ts";
import { closeSolverAfterAll, proveModel } from "../support.ts";

closeSolverAfterAll();

const search = (model: string, options: Parameters<typeof proveModel>[1] = {}) =>
  proveModel(model, { findLemmas, ...options });

const consensus = textOf("test/extended/lemmas/models/toy-consensus.spec");
const ticketLock = textOf("test/extended/lemmas/models/ticket-lock.spec");

describe("a proof", () => {
  it("uses majorities, and is the same for the same seed", async () => {
    const [first, second] = [await search(consensus, { seed: 3 }), await search(consensus, { seed: 3 })];
    expect(first).toMatchObject({ exit: 0, lemmaSearch: { declarations: expect.stringContaining("isQuorum(") } });
    expect(second.lemmaSearch).toEqual(first.lemmaSearch);
  });

  it("excludes model errors", async () => {
    expect((await proveModel(ticketLock)).statuses.noModelError).not.toBe("proved");
    const { exit, statuses } = await search(ticketLock);
    expect([exit, statuses]).toMatchObject([0, { Exclusive: "proved", noModelError: "proved" }]);
  });

  it("compares options without tests for None", async () => {
    const { exit, lemmaSearch } = await search(`model Tokens
param Nodes = 3
param Tokens = 2
type Token = symmetric t[1..Tokens]
state free: Set<Token> = Token
process Node as n[1..Nodes] {
  durable token: Option<Token> = None
  durable used: Set<Token> = {}
  action take(one in free) when token = None { remove one from free; token := Some(one) }
  action copy when token ≠ None { used := {token.value} }
  action give when token ≠ None { insert token.value into free; token := None; used := {} }
}
invariant Exclusive: ∀ p, q ∈ Node: p ≠ q → p.used ∩ q.used = {}`);
    expect([exit, lemmaSearch?.declarations]).toEqual([0, expect.stringMatching(/\w\.token [=≠] \w\.token\b(?!\.)/)]);
    expect(lemmaSearch?.declarations).not.toContain(".value");
  });

  it("keeps a handwritten lemma, and uses it", async () => {
    const once = "lemma Once: ∀ n ∈ Node, v, w ∈ Value: (n, v) ∈ votes ∧ (n, w) ∈ votes → v = w";
    const { exit, statuses, lemmaSearch } = await search(`${consensus}${once}`, { only: ["Agreement"] });
    expect([exit, statuses.Once]).toEqual([0, "proved"]);
    expect(lemmaSearch?.variant).toMatch(/proves Agreement using .*\bOnce\b/);
  });

  it("completes a handwritten lemma whose `using` is too short", async () => {
    const once = "∀ n ∈ Node, v, w ∈ Value: (n, v) ∈ votes ∧ (n, w) ∈ votes → v = w";
    const { exit, lemmaSearch } = await search(`${consensus}lemma Trivial: True\nlemma Once using Trivial: ${once}`);
    expect([exit, lemmaSearch?.variant]).toEqual([0, expect.stringMatching(/proves Once using InVotedIfInVotes/)]);
  });

  it("ignores a wide counter, also in a message", async () => {
    const { exit } = await search(`model Counted
param Workers = 2
message Enter { hits: 0..40 } from Worker to Worker
network set
state free: Bool = True
state hits: 0..1000 = 0
process Worker as w[1..Workers] {
  durable busy: Bool = False
  action ask when free ∧ hits < 1000 { free := False; hits += 1; send Enter { hits: min(hits, 40) } to self }
  on Enter { busy := True }
}
invariant Exclusive: ∀ p, q ∈ Worker: p.busy ∧ q.busy → p = q`);
    expect(exit).toBe(0);
  });

  it("adds a ghost for the vote in each term", async () => {
    const { exit, lemmaSearch } = await search(`model Terms
param Nodes = 2
param MaxTerm = 2
type Term = 0..MaxTerm
message Vote { term: Term } from Node to Node
network unordered capacity 4 overflow bound
process Node as n[1..Nodes] {
  durable term: Term = 0
  durable votedFor: Option<Node> = None
  durable votes: Set<(Node, Term)> = {}
  action advance bound term < MaxTerm { term += 1; votedFor := None }
  action vote(peer in Node) when votedFor ∈ {None, Some(peer)} { votedFor := Some(peer); send Vote { term } to peer }
  on Vote from voter { insert (voter, msg.term) into votes }
}
invariant OneVote: ∀ p, q, r ∈ Node, t ∈ Term: (r, t) ∈ p.votes ∧ (r, t) ∈ q.votes → p = q`);
    expect([exit, lemmaSearch?.declarations]).toEqual([0, expect.stringContaining("ghost votedForAt")]);
  });
});

describe("a failure", () => {
  it("still proves the other goal, and names what the search left out", async () => {
    // `NotLast` needs a lemma about remainders.
    const { exit, statuses, lemmaSearch, text } = await search(`model Steps
param Workers = 2
state free: Bool = True
state count: 0..101 = 0
action skip when count < 100 { count += 2 }
process Worker as w[1..Workers] {
  durable busy: Bool = False
  action enter when free { free := False; busy := True }
  action leave when busy { busy := False; free := True }
}
invariant Exclusive: ∀ p, q ∈ Worker: p.busy ∧ q.busy → p = q
invariant NotLast: count ≠ 101`);
    expect([exit, statuses]).toMatchObject([3, { Exclusive: "proved", NotLast: "not inductive" }]);
    expect(lemmaSearch?.leftOut).toEqual(["the exact value of `count`"]);
    expect(text).toContain("it left out the exact value of `count`");
  });

  it("says that the budget is used up", async () => {
    expect(await search(consensus, { effort: 0.001 })).toMatchObject({ exit: 3, lemmaSearch: { end: "budget" } });
  });
});

describe("a bug", () => {
  const withThreshold = (count: number) =>
    edited(consensus, ["when isQuorum(", `when len({ n for n in Node where (n, v) ∈ votes }) ≥ ${count} ∨ isQuorum(`]);

  it("is found if a sampled size shows it, though the default size does not", async () => {
    expect(await search(withThreshold(2))).toMatchObject({ exit: 12, statuses: { Agreement: "violated" } });
  });

  it("is not proved if it needs eight nodes, and lemmas for fewer are only a guess", async () => {
    const { exit, statuses, text, lemmaSearch } = await search(withThreshold(4), { effort: 0.05 });
    expect([3, 12]).toContain(exit);
    expect(statuses.Agreement).not.toBe("proved");
    expect(lemmaSearch?.variant).toBeUndefined();
    if (lemmaSearch?.guess) expect(text.replace(/\s+/g, " ")).toMatch(/a guess, inductive only for .* may be false/);
  });
});
