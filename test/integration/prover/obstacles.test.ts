/** A proof that stays open keeps what it has proved, and names what is in its way. */
// @module-tag slow
import { describe, expect, it } from "vitest";
import { cached } from "../../../src/base/support/index.ts";
import { findLemmas } from "../../../src/lemmas/index.ts";
import type { LemmaSearch } from "../../../src/prover/index.ts";
import { induce } from "../../../src/prover/induction/index.ts";
import { supervised } from "../../supervised.ts";
import { closeSolverAfterAll, drawn, proofText, proveModel, solve, tickets } from "./support.ts";

closeSolverAfterAll();

const flat = (text: string) => text.replace(/\s+/g, " ");

describe("a stop", () => {
  const answers = new Map<string, Promise<string>>();
  const solver = { solve: (script: string) => cached(answers, script, () => solve(script)) };

  /** Tries these lemmas for `Distinct`, and is then interrupted. */
  function stoppedAfter(model: string, declarations: string, names: readonly string[]) {
    let isStopped = false;
    const search: LemmaSearch = async (_, { prove, pause }) => {
      const lemmas = { declarations, uses: new Map([["Distinct", [names[0]!]]]) };
      await prove({ lemmas, claims: [...names, "Distinct"], isQuick: true, beforeQuery() {}, afterQuery() {} });
      isStopped = true;
      await pause();
      throw new Error("the search was not stopped");
    };
    return proveModel(model, { findLemmas: search, solver, watch: supervised({}, { stopsIf: () => isStopped }) });
  }
  const copying = `${tickets}process Judge as judge {
  durable clash: Bool = False
  action compare(p in Client, q in Client) when p ≠ q ∧ p.ticket > 0 ∧ p.ticket = q.ticket { clash := True }
}
invariant NoClash: ¬judge.clash`.replace("durable ticket", "shared ticket");

  it("keeps the proved part of a failed attempt, and the claims that waited for it", async () => {
    const result = await stoppedAfter(copying, `lemma Few: next < 9\n${drawn}`, ["Drawn", "Few"]);
    expect(result).toMatchObject({
      exit: 130,
      lemmaSearch: { end: "stopped", lemmas: ["Drawn"], declarations: drawn },
    });
    expect(result.statuses).toEqual({ Distinct: "proved", NoClash: "proved", Drawn: "proved", noModelError: "proved" });
  });

  it("shows no state that the proved lemmas may exclude", async () => {
    const model = `${tickets}invariant Early: ∀ p ∈ Client: next = 2 → p.ticket < 2`;
    const { statuses, text } = await stoppedAfter(model, drawn, ["Drawn"]);
    expect(statuses).toMatchObject({ Drawn: "proved", Early: "not inductive" });
    expect(text).toContain("invariant Early is still open");
    expect(text).not.toContain("this state");
  });

  it("by the time limit comes early enough to show a state that satisfies the proved lemmas", async () => {
    let now = 0;
    const search: LemmaSearch = async (_, { prove, pause }) => {
      const lemmas = { declarations: drawn, uses: new Map() };
      await prove({ lemmas, claims: ["Drawn"], isQuick: true, beforeQuery() {}, afterQuery() {} });
      now = 95_000;
      await pause();
      throw new Error("the search was not stopped");
    };
    const model = `${tickets}state x: 0..9 = 0\naction add when x < 6 { x += 2 }\ninvariant NotFive: x ≠ 5`;
    const watch = supervised({ now: () => now }, { maxTime: 100 });
    const { limit, result, text } = await proveModel(model, { findLemmas: search, solver, watch });
    expect([limit, text]).toEqual(["time", expect.stringContaining("x: 3 → 5")]);
    expect(result.induction!.claims).toContainEqual(
      expect.objectContaining({
        counterexample: expect.objectContaining({ assumed: expect.arrayContaining(["Drawn"]) }),
      }),
    );
  });

  it("keeps nothing that rests on a false lemma", async () => {
    const { statuses, lemmaSearch } = await stoppedAfter(copying, "lemma Never: Max = 0", ["Never"]);
    expect(statuses).toEqual({ Distinct: "not inductive", NoClash: "depends", noModelError: "proved" });
    expect(lemmaSearch?.lemmas).toEqual([]);
  });

  it("keeps a claim that needs a lemma, but not the hard claim beside it", async () => {
    let isLate = false;
    const failsOnHard = async (script: string) => {
      isLate ||= script.includes(":rlimit 1500000");
      const output = await solver.solve(script);
      return / 77\b/.test(script) ? output.replace(/^sat/, "unknown") : output;
    };
    const model = `${tickets}${drawn}
state x: 0..100 = 0
action add when x < 99 { x += 2 }
invariant Hard: x ≠ 77`;
    const watch = supervised({}, { stopsIf: () => isLate });
    const { statuses } = await proveModel(model, { watch, solver: { solve: failsOnHard } });
    expect(statuses).toMatchObject({ Distinct: "proved", Hard: "undecided" });
  });
});

it.each(["", " using Left"])("proves claims that need each other beside an open one (lemma%s)", async (using) => {
  const { statuses } = await proveModel(`model Swap
state a: 0..1 = 0
state b: 0..1 = 0
state x: 0..9 = 0
action left { a := b }
action right { b := a }
action add when x < 6 { x += 2 }
invariant Left: a = 0
invariant NotFive: x ≠ 5
lemma Right${using}: b = 0`);
  expect(statuses).toMatchObject({ Left: "proved", Right: "proved", NotFive: "not inductive" });
});

describe("the long attempts at a model error", () => {
  const model = `${tickets}state x: 0..100 = 0
action add when x < 50 { x += 2; assert x * 2 ≠ 154, "odd" }`;
  const isLong = (script: string) => script.includes(":rlimit 1500000");
  /** Only a long attempt proves the assertion. */
  const slowly = async (script: string) => (/ 154\b/.test(script) && !isLong(script) ? "unknown" : solve(script));

  it("wait for the search for the user's claims", async () => {
    let isLate = false;
    const watched = (script: string) => {
      isLate ||= isLong(script);
      return isLate ? Promise.resolve("unknown") : slowly(script);
    };
    const watch = supervised({}, { stopsIf: () => isLate });
    const { statuses, result } = await proveModel(model, { findLemmas, watch, solver: { solve: watched } });
    expect(statuses).toMatchObject({ Distinct: "proved", noModelError: "undecided" });
    expect(result.lemmaSearch!.file).toBeUndefined();
  });

  it.each<[string, LemmaSearch]>([
    ["proved", findLemmas],
    ["not inductive", async () => ({ end: "unsupported", suspects: [], states: 0 })],
  ])("follow a search that leaves the claim %s", async (status, search) => {
    const { statuses } = await proveModel(model, { findLemmas: search, solver: { solve: slowly } });
    expect(statuses).toMatchObject({ Distinct: status, noModelError: "proved" });
  });
});

describe("a capacity", () => {
  const journal = (type: string, add: string) => `model Journal
param Max = 2
state count: 0..Max = 0
state step: 1..2 = 1
state items: ${type}
action write when count < Max { count += 1; ${add} }
invariant Counted: count ≥ 0`;
  const [sequence, append] = ["Seq<Bool, Max> = []", "append True to items"];

  it.each([
    [sequence, append],
    ["Set<0..Max, Max> = {}", "insert count into items"],
    ["Set<0..Max, Max> = {}", "for n in 1..count { insert n into items }"],
    ["{ log: Seq<Bool, Max> } = { log: [] }", "append True to items.log"],
  ])("of %s is named if only that is open", async (type, add) => {
    const { exit, obstacles, text } = await proveModel(journal(type, add));
    expect([exit, obstacles]).toEqual([
      3,
      [{ kind: "capacity", claim: "noModelError", step: "write", places: ["model.spec:6"] }],
    ]);
    expect(flat(text)).toContain("hold as long as it is not exceeded");
  });

  it.each([
    ["an assertion", journal(sequence, `${append}; assert step = 1, "slow"`)],
    ["the range of an item", journal("Seq<0..1, Max> = []", "append step to items")],
    ["an index", `${journal(sequence, append)}\naction read when count > 0 ∧ items[count] { step := 1 }`],
    ["a claim", `${journal(sequence, append)}\ninvariant Slow: count > 0 → step = 1`],
  ])("is not named if %s is open too", async (_, model) => {
    const { exit, obstacles } = await proveModel(model);
    expect([exit, obstacles]).toEqual([3, undefined]);
  });

  it("has a step and a command if a stop comes before any counterexample", async () => {
    let isStopped = false;
    const proof = await proveModel(journal(sequence, append), {
      watch: supervised({}, { stopsIf: () => isStopped }),
      induce: (request, environment) => induce(request, { ...environment, instantiate: () => undefined }),
      onOnlyCapacity() {
        isStopped = true;
      },
    });
    expect(proof.obstacles).toEqual([{ kind: "capacity", claim: "noModelError", step: "write" }]);
    const text = proofText(proof.result, proof, [], {
      proveCommand: ({ only, action }) => `${only} ${action}`,
    });
    expect(flat(text)).toMatch(/exceeded \(in write\).* repeat noModelError for write: noModelError write$/);
  });

  it("is searched after the claims and the other errors, which a stop then keeps", async () => {
    const model = `${journal(sequence, append)}
state spare: 0..1 = 0
action test { assert spare = 0, "unused" }
invariant Slow: count > 0 → step = 1`;
    let isStopped = false;
    const onOnlyCapacity = () => {
      isStopped = true;
    };
    const watch = supervised({}, { stopsIf: () => isStopped });
    expect(await proveModel(model, { findLemmas, watch, onOnlyCapacity })).toMatchObject({
      exit: 130,
      statuses: { Slow: "proved" },
      obstacles: [{ kind: "capacity" }],
    });
    expect(await proveModel(model, { findLemmas })).toMatchObject({ exit: 0 });
  });
});

describe("the search names", () => {
  it("a loop that breaks the lemma which a claim needs", async () => {
    const { obstacles, text } = await proveModel(
      `model Peak
param Max = 3
state peak: 0..3 = 1
state shown: 0..3 = 1
action scan(upTo in 1..Max) { for i in 1..upTo { peak := max(peak, min(i, 3)) } }
action show { shown := peak }
invariant Positive: shown > 0`,
      { findLemmas },
    );
    expect(obstacles).toEqual([{ kind: "loop", claim: "Positive", step: "scan", places: ["model.spec:5"] }]);
    expect(text).toContain("`loop invariant`");
    expect(text).not.toContain("effort");
  });

  it("the order of messages", async () => {
    const { obstacles, text } = await proveModel(
      `model Greeting
message Open from Client to Server
message Data from Client to Server
network fifo
process Client as client {
  durable started: Bool = False
  action start when ¬started { started := True; send Open to server; send Data to server }
}
process Server as server {
  durable isOpen: Bool = False
  durable hasData: Bool = False
  on Open { isOpen := True }
  on Data { hasData := True }
}
invariant Opened: server.hasData → server.isOpen`,
      { findLemmas },
    );
    expect(obstacles).toMatchObject([{ kind: "message order", claim: "Opened", step: "Server.on Data" }]);
    expect(flat(text)).toContain("inFlight(A before B)");
  });
});

describe("a counterexample to induction", () => {
  const reader = (rest: string) => `model Reader
param Max = 2
state log: Seq<1..Max, Max> = [1]
state cursor: 1..Max = 1
state seen: 0..Max = 1
${rest}`;

  it.each([
    ["may fail", "action read { seen := log[cursor] }\ninvariant Claim: seen = last(log)"],
    ["must fail", "action read { seen := log[cursor] }\ninvariant Claim: seen ∈ log"],
  ])("is shown if its step %s", async (_, rest) => {
    expect((await proveModel(reader(rest), { only: ["Claim"] })).statuses.Claim).toBe("not inductive");
  });

  it("is confirmed at a size that only the solver names", { tags: "slow" }, async () => {
    const { verdict } = await proveModel(`model Larger
param Max = 2
state marks: Set<1..Max> = {}
action mark { for i in 1..Max { insert i into marks } }
invariant Claim: ∀ i ∈ marks: i < 13`);
    expect(verdict).toBe("violated");
  });

  it("is not put down to effort if it is too large to show", async () => {
    const { text, exit } = await proveModel(
      `model Huge
param Max = 2
state marks: Set<1..Max> = {}
action mark(i in 1..Max) { insert i into marks }
invariant Claim: 5000000 ∉ marks`,
      { action: ["mark"] },
    );
    expect([exit, text]).toEqual([3, expect.stringContaining("unconfirmed counterexample")]);
    expect(text).not.toContain("effort");
  });
});
