/**
 * Checks the theorem of `spec/paxos-safety.spec`: if proposers and acceptors are valid, at most one value is chosen.
 * Also checks that unsafe Paxos mutants violate one of its hypotheses.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createSession } from "../docs/session.ts";
import type { Edit } from "./model.ts";
import { modelOf, root } from "./model.ts";
import { judge } from "./verdicts.ts";

/** A model that reaches every combination of proposals for three numbers and acceptances by three acceptors. */
const anything = `model Anything
process Acceptor as a[1..3] {
  shared accepted: Set<1..3> = {}
  action accept(n in 1..3) { insert n into accepted }
}
state value: Map<1..3, Option<Bool>> = { n: None for n in 1..3 }
action propose(n in 1..3, v in Bool) when value[n] = None { value[n] := Some(v) }
define proposals(numbers: Set<1..3>) = { { number: n, value: v } for n in numbers, v in Bool where value[n] = Some(v) }
terminal when True
satisfies PaxosSafety only { AXIOM } with {
  Acceptor = Acceptor, Number = 1..3, Value = Bool,
  lower = { n: 1..n-1 for n in 1..3 },
  proposed = proposals(1..3),
  answered = { a: {} for a in Acceptor },
  accepted = { a: proposals(a.accepted) for a in Acceptor }
}
`;

async function verdictWith(axiom: string): Promise<string> {
  const session = createSession();
  const theory = readFileSync(join(root, "spec/paxos-safety.spec"), "utf8");
  const theorem = "axiom Theorem: (NumbersAreUnique ∧ ∀ p ∈ proposed: P2c(p)) → ∀ p, q ∈ Chosen: p.value = q.value";
  session.files.set("theorem.spec", `${theory}\n${theorem}\n${anything.replace("AXIOM", axiom)}`);
  return (await session.run(["theorem.spec"])).output;
}

describe("theorem 49.1", () => {
  it("is true in all states with three acceptors, three numbers and two values", async () => {
    expect(await verdictWith("Theorem")).toMatch(/^✓ Anything holds/m);
  });

  it("needs its hypotheses", async () => {
    expect(await verdictWith("Safety")).toMatch(/^✗ invariant Safety of PaxosSafety violated/m);
  });
});

describe("an unsafe Paxos mutant violates a hypothesis", () => {
  it.each<[string, string, readonly Edit[]]>([
    [
      "proposers that ignore the values in their promises",
      "ValidProposer",
      [["Some(proposal): proposal.value, None: wanted", "Some(proposal): wanted, None: wanted"]],
    ],
    [
      "acceptors that do not keep their promises",
      "ValidAcceptor",
      [["  on Accept when msg.number ≥ promised {\n    promised :=", "  on Accept {\n    promised :="]],
    ],
  ])("%s", async (_, hypothesis, edits) => {
    const model = modelOf("models/paxos.spec", { edits });
    expect(await judge(model, { only: [hypothesis] })).toBe(`violates ${hypothesis}`);
    expect(await judge(model, { only: ["Safety"] })).toBe("violates Safety");
  });
});
