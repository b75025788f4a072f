/** Tests what `prove` does with the result of a search for lemmas. The search is faked, and the induction is real. */
import { describe, expect, it, vi } from "vitest";
import { type LemmaSearch, type LemmaSearchResult, SolverError } from "../../../src/prover/index.ts";
import { closeSolverAfterAll, drawn, proveModel, tickets } from "./support.ts";

closeSolverAfterAll();

const ending =
  (result: Partial<LemmaSearchResult>): LemmaSearch =>
  async () => ({ end: "found", suspects: [], states: 100, ...result });
const finding = (declarations: string, uses: Record<string, string[]> = {}, more: Partial<LemmaSearchResult> = {}) =>
  ending({ lemmas: { declarations, uses: new Map(Object.entries(uses)) }, ...more });
const withoutTime = (text: string) => text.replace(/[\d.]+ s$/m, "0 s");
const unproved = { Distinct: "not inductive", noModelError: "proved" };

describe("lemmas", () => {
  it("complete the proof, whose obligations replace those of the first", { tags: "slow" }, async () => {
    const queries: { claim: string; isProved: boolean }[] = [];
    const result = await proveModel(tickets, { findLemmas: finding(drawn), onQuery: (one) => queries.push(one) });
    expect(result).toMatchObject({ exit: 0, model: "Tickets", lemmaSearch: { end: "found", lemmas: ["Drawn"] } });
    expect(withoutTime(result.text)).toMatchInlineSnapshot(`
      "Found and proved 1 lemma:
        lemma Drawn: ∀ p ∈ Client: p.ticket < next

      ✓ Tickets is proved for all sizes  0 s
        checked   proved Distinct, with 1 lemma · no model error in a step or claim
        within    any Clients, Max where Clients ≥ 1, Max ≥ 0 · at most 1 crash
        left out  deadlock: not claimed by the proof
        next      \`--save\` writes this proof to a file, which needs no search"
    `);
    expect(queries.filter(({ isProved }) => !isProved)).toEqual([]);
    expect(queries.map(({ claim }) => claim)).toContain("Drawn");
  });

  const rareGhost = "process Client { ghost g: 0..Max = if Max = 7 then 8 else 0 }";
  const ghost = "process Client { ghost left: 0..Max = 0 after draw { left -= 1 } }";
  it.each([
    ["are false", finding("lemma Wrong: False"), "could not be proved"],
    ["hold only at the default size", finding(`${drawn}\nlemma Few: Clients < 3`), "could not be proved"],
    ["have an `after` that fails", finding(`${ghost}\n${drawn}`), "could not be proved"],
    [
      "have a ghost without a value",
      finding(`process Client { ghost g: 0..Max = Max + 1 }\n${drawn}`),
      "no initial state",
    ],
    ["have a ghost without a value at one size", finding(`${rareGhost}\n${drawn}`), "could not be proved"],
    ["narrow the model", finding(`constraint False\n${drawn}`), "were refused"],
    ["meet a solver error", () => Promise.reject(new SolverError("bad")), "the solver failed: bad"],
  ])("that %s prove nothing", { tags: "slow" }, async (_, findLemmas, reason) => {
    const { statuses, exit, lemmaSearch } = await proveModel(tickets, { findLemmas });
    expect([statuses, exit]).toEqual([unproved, 3]);
    expect(lemmaSearch).toMatchObject({ lemmas: [], declarations: "", reason: expect.stringContaining(reason) });
  });

  it("are not used if they lose a claim", async () => {
    const model = `${tickets}invariant Low: ∀ p ∈ Client: p.ticket < next
      invariant Open: ∀ p ∈ Client: p.ticket = 2 → ∃ q ∈ Client: q.ticket = 1`;
    const findLemmas = finding("lemma Idle: True", { Distinct: ["Idle"] });
    const { lemmaSearch } = await proveModel(model, { findLemmas });
    expect(lemmaSearch?.reason).toContain("Distinct could not be proved");
  });

  it("that are proved leave an earlier guess", { tags: "slow" }, async () => {
    const declarations = "lemma MaybePositive: next  > 0\nlemma MaybeLow using MaybePositive: next ≤ 4";
    const guessAfter = async (claim: string) => {
      const guess = { declarations, sizes: [], claim, step: "Client.draw" };
      const findLemmas = finding("lemma Positive: next > 0", {}, { end: "budget", guess });
      return (await proveModel(tickets, { findLemmas })).lemmaSearch!.guess?.declarations;
    };
    expect(await guessAfter("MaybeLow")).toBe("lemma MaybeLow using Positive: next ≤ 4");
    expect(await guessAfter("MaybePositive")).toBeUndefined();
  });

  it("that are not enough are reported apart from a guess", { tags: "slow" }, async () => {
    const sizes = [new Map([["Clients", 2]]), new Map([["Clients", 3]])];
    const guess = { declarations: "lemma Maybe: next ≤ 4", sizes, claim: "Maybe", step: "Client.draw" };
    const result = await proveModel(tickets, {
      findLemmas: finding("lemma Positive: next > 0", {}, { end: "budget", guess }),
    });
    expect([result.statuses, result.lemmaSearch!.variant]).toEqual([{ ...unproved, Positive: "proved" }, undefined]);
    expect(withoutTime(result.text)).toMatchInlineSnapshot(`
      "✗ invariant Distinct is not inductive    model.spec:10
        why    c1.ticket > 0 ∧ c1.ticket = c2.ticket   (line 10: p = c1, q = c2)
               c1.ticket = 1 · c2.ticket = 1
               step 1 wrote c1.ticket
        state  model  next = 1
               c1     ticket = 0
               c2     ticket = 1
        #  process  action  what changed
        1  c1       draw    ticket: 0 → 1 · next: 1 → 2
        sizes  Clients=2, Max=1
        hint   this state may be unreachable; if so, add a lemma that excludes it

      Found and proved 1 lemma, but not enough:
        lemma Positive: next > 0

      ? a guess, inductive only for Clients=2 and for Clients=3; not proved, and may
        be false
        lemma Maybe: next ≤ 4
        open   Maybe: its proof for all sizes fails at Client.draw

      ? Tickets is not proved  0 s
        checked   proved 1 lemma: Positive · no model error in a step or claim
        within    any Clients, Max where Clients ≥ 1, Max ≥ 0 · at most 1 crash
        sampled   searches found no violation for the default size (all states);
                    Clients=2, Max=1 (all states)
        left out  Distinct: not inductive for Client.draw
                  the search ended without a proof: it has used up its budget
                  deadlock: not claimed by the proof
        next      try \`effort: 4\` or another \`seed\`, or write a lemma, which the
                    search then builds on"
    `);
  });
});

describe("the search", () => {
  const failing: LemmaSearch = () => Promise.reject(new Error("a bug in the search"));

  it.each([
    ["if it is off", tickets, { search: false }],
    ["for single actions", tickets, { action: ["draw"] }],
    ["after a proof", tickets + drawn, {}],
  ])("does not run %s", async (_, model, options) => {
    expect((await proveModel(model, { findLemmas: failing, ...options })).lemmaSearch).toBeUndefined();
  });

  it("does not hide its own errors", async () => {
    await expect(proveModel(tickets, { findLemmas: failing })).rejects.toThrow("a bug in the search");
  });

  it("leads to a real run at the size that it suspects", async () => {
    const model = `${tickets}invariant Rare: Max ≠ 7 ∨ next < 3`;
    const suspects = [
      new Map([
        ["Max", 7],
        ["Clients", 4],
      ]),
    ];
    const result = await proveModel(model, { findLemmas: ending({ end: "violation", suspects }) });
    expect([result.exit, result.result.violation!.values]).toEqual([12, suspects[0]]);
  });

  it("stops in a session after an interrupt, and keeps the first induction", async () => {
    const controller = new AbortController();
    const cancel = vi.fn();
    const openSession = () => ({ run: () => new Promise<string>(() => controller.abort()), close() {} });
    const findLemmas: LemmaSearch = async (request, environment) => {
      await environment.openSession().run("");
      return finding(drawn)(request, environment);
    };
    const result = await proveModel(tickets, {
      findLemmas,
      solver: { openSession, cancel },
      signal: controller.signal,
    });
    expect([result.exit, result.statuses, cancel.mock.calls.length]).toEqual([130, unproved, 1]);
  });

  it("stops at the time limit, and keeps the first induction", async () => {
    const { now } = performance;
    const findLemmas: LemmaSearch = async (request, environment) => {
      const clock = vi.spyOn(performance, "now").mockImplementation(() => now.call(performance) + 1e6);
      await environment.pause().finally(() => clock.mockRestore());
      return finding(drawn)(request, environment);
    };
    const result = await proveModel(tickets, { findLemmas, maxTime: 900 });
    expect([result.limit, result.statuses, result.lemmaSearch!.end]).toEqual(["time", unproved, "stopped"]);
    expect(result.text).toContain("raise `maxTime`");
  });
});
