/** Tests the variants that `withLemmas` builds from untrusted text, and the files that they become. It needs no solver. */
import { describe, expect, it } from "vitest";
import type { ProofJob } from "../../../src/prover/index.ts";
import { proofJob } from "./support.ts";

const base = `model Base
param N = 2
param Max = 3
param Fast = False
param Half = Max div 2
type Phase = Idle | Busy
process Node as n[1..N] {
  durable count: 0..Max = 0
  durable phase: Phase = Idle
  ghost seen: Bool = False
  action add when count < max(Max, Half) { for i in 1..1 { count += 1 } }
}
fault crash { total: 1 }
invariant Small: ∀ p ∈ Node: p.count ≤ Max
invariant Calm: ∀ p ∈ Node: p.phase = Idle
reachable Full: ∃ p ∈ Node: p.count = Max
`;
const lemma = "lemma Found: ∀ p ∈ Node: p.count ≥ 0";

const extend = (job: ProofJob, declarations = lemma, uses: Record<string, string[]> = {}) =>
  job.withLemmas({ declarations, uses: new Map(Object.entries(uses)) });
const names = (job: ProofJob) => job.requested.map(({ name }) => name);
const parameters = ({ model }: ProofJob) => model.sizes!.parameters.map(({ span, ...rest }) => rest);
const textToSave = (job: ProofJob, proved = names(job)) => job.variant!.textToSave(proved);

describe("a variant", () => {
  it("is a formatted file with a proof and a finite check", () => {
    const job = proofJob(
      `${base}proof default { Max = 2, crash.total = any }\ncheck default { N = 1, Fast = True } expect holds`,
    );
    const variant = extend(job, "lemma   Found:∀ p ∈ Node:p.count≥0", { Small: ["Found"] }).value!;
    expect(variant.variant!.text).toMatchInlineSnapshot(`
      "use "./model.spec"

      /// A proof of Base, with lemmas that \`lockstep prove\` found.
      model BaseProof from Base

      lemma Found: ∀ p ∈ Node: p.count ≥ 0

      proof default { Max = 2, crash.total = any }
        proves Small using Found
        proves Calm, noModelError

      check default { N = 1, Max = 2, crash.total = 1 } checks Small, Calm, Found expect holds
      "
    `);
    expect(textToSave(variant).value).toBe(variant.variant!.text);
  });

  it.each([
    ["a check", "check default { N = 3, Fast = True, crash.total = 2 } checks Calm expect holds", {}],
    ["a check that sets a computed parameter", "check default { Half = 2 } expect holds", {}],
    ["a named proof", "proof other { N = 3 } proves Small using Calm", { config: "other" }],
    ["the user's settings", "", { set: { Max: 5, "crash.total": "any" } }],
    ["a variant whose name is taken", "model BaseProof from Base", { model: "Base" }],
  ])("has the sizes and claims of %s, also as a file", (_, more, options) => {
    const job = proofJob(base + more, options);
    const variant = extend(job).value!;
    expect([parameters(variant), variant.available, variant.uses]).toEqual([parameters(job), job.available, job.uses]);
    expect(names(variant).toSorted()).toEqual([...names(job), "Found"].toSorted());
    const saved = proofJob("saved.spec", {
      texts: { "model.spec": base + more, "saved.spec": textToSave(variant).value! },
    });
    const kinds = (one: ProofJob) => parameters(one).map(({ name, kind }) => [name, kind]);
    expect([kinds(saved), names(saved)]).toEqual([kinds(job), names(variant)]);
  });

  it("claims only what was selected, and saves only what is proved", () => {
    const variant = extend(proofJob(base, { only: ["Small"] }), lemma, { Calm: ["Found"] }).value!;
    expect([names(variant), variant.available]).toEqual([
      ["Small", "Found"],
      ["Small", "Calm", "noModelError"],
    ]);
    expect(textToSave(variant).value).toContain("proof default { } proves Small\n");
    expect(textToSave(variant, ["Small", "Calm", "Found"]).value).toContain("proves Calm using Found");
    const partial = extend(proofJob(`${base}lemma Own: True`, { only: ["Small"] })).value!;
    expect(textToSave(partial).diagnostics[0]!.message).toContain("it would also claim Own");
  });

  it("leaves out each `using` that a proof cannot state", () => {
    const own = `${base}lemma Plain: True\nlemma Listed using Plain: True
      model More from Base process Node { loop invariant Loop in add for i: True }
      proof default { } proves Small using Plain proves Calm, noModelError`;
    const all = ["Found", "Loop", "noModelError"];
    const uses = { Small: [], Calm: all, Plain: all, Listed: all, Loop: all, noModelError: ["Calm"] };
    expect(Object.fromEntries(extend(proofJob(own), lemma, uses).value!.uses)).toEqual({
      Calm: ["Found"],
      Plain: ["Found"],
      Listed: ["Found"],
      noModelError: ["Calm"],
    });
  });

  it("can have only ghosts, and be extended again", () => {
    const variant = extend(proofJob(base), "process Node { ghost last: 0..Max = 0 after add { last := count } }")
      .value!;
    expect(variant.instantiate(new Map([["N", 3]]), false)!.variables.map(({ name }) => name)).toContain("last");
    expect(names(extend(variant, "lemma Same: ∀ p ∈ Node: p.last = p.count").value!)).toContain("Same");
  });

  it("of a bundled model can use the axioms of its theories", () => {
    const job = proofJob("models/paxos.spec", { only: ["Agreement"] });
    const variant = extend(job, "lemma Found: True", { Agreement: ["Validity", "Found"] }).value!;
    expect(textToSave(variant).value).toContain("proves Agreement using Validity, Found");
  });
});

describe("the text is refused if it has", () => {
  const more = "more than lemmas";
  it.each([
    ["assume N < 3", more],
    ["initially False", more],
    ["constraint False", more],
    ["invariant Other: True", more],
    ["param Other = 1", more],
    ["fault loss", more],
    ["action other { }", more],
    ["replace invariant Small: True", more],
    ['remove Small because "it is false"', more],
    ["proof other { N = 1 }", more],
    ["check other { N = 1 } expect holds", more],
    ["process Other as other { }", more],
    ["process Node { replace action add { } }", more],
    ["process Node { durable other: Bool = False }", more],
    ["process Node { action other { } }", more],
    ["process Node { ghost other: Bool in {} }", more],
    ["process Node { loop invariant Loop in add for i: False }", more],
    ["model Other from Base", "another model"],
    ["theory Other", "another model"],
    ["lemma Open: True ∧", "expected"],
    ["process Node { define max(a: Int, b: Int) = 0 }", "already uses the name `max`"],
    ["process Node { define Idle = Busy }", "already uses the name `Idle`"],
    ["process Node { ghost Half: 0..1 = 0 }", "already uses the name `Half`"],
    ["lemma noModelError: True", "already uses the name `noModelError`"],
    ["process Node { ghost other: Idle | Other = Other }", "declare a type"],
    ["process Node { ghost other: 3..Max = 3 }", "change the scope of the proof: Max ≥ 3"],
    ["process Node { after add { require False } }", "cannot contain `require`"],
    ["process Node { after add { count := 0 } }", "not a ghost"],
    ["process Node { after add { seen := True } }", "a ghost of Base"],
  ])("%s", (declarations, message) => {
    const { value, diagnostics } = extend(proofJob(base), declarations);
    expect([value?.name, diagnostics[0]?.message]).toEqual([undefined, expect.stringContaining(message)]);
  });

  it("a definition of a theory that brings an assumption", () => {
    const theory = "theory Limits param Limit = 2 assume Limit < 3 define isLow(x: Int) = x < Limit\n";
    const { diagnostics } = extend(proofJob(theory + base), "lemma Found: isLow(0)");
    expect(diagnostics[0]!.message).toContain("change the scope");
  });

  it("declarations in place of a name after `using`", () => {
    const { diagnostics } = extend(proofJob(base), lemma, { Small: ["Found\nassume N < 3"] });
    expect(diagnostics[0]!.message).toContain("there is no claim");
  });
});
