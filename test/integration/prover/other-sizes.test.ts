/** Short searches at other sizes withdraw a false proof. The induction is faked, and proves every claim. */

import { expect, it } from "vitest";
import { checksOfProof, summaryOf } from "../../../src/output/report/prover/index.ts";
import { type Induction, type InductionRequest, provableClaimsOf } from "../../../src/prover/induction/index.ts";
import { proofText, proveModel } from "./support.ts";

/** Leaves only a claim named `Open` unproved. */
const induce = async ({ model, claims }: InductionRequest): Promise<Induction> => ({
  claims: provableClaimsOf(model)
    .filter(({ name }) => claims.includes(name))
    .map((claim) => (claim.name === "Open" ? { ...claim, status: "depends", on: [] } : { ...claim, status: "proved" })),
  obligations: 1,
});

const prove = (text: string, options = {}) => proveModel(`model M\nparam N = 2\n${text}`, { induce, ...options });

const counter = "state x: 0..N = 0\naction up when x < N { x += 1 }\n";
const pings = (body: string): string => `message Ping from Boss to Node
network unordered capacity 2
process Node as n[1..N] { shared ready: Bool in Bool  on Ping { } }
process Boss as boss { durable isDone: Bool = False  action ping when ¬isDone { isDone := True; ${body} } }\n`;

it.each([
  ["an invariant", `${counter}invariant Claim: x ≤ 2`, 12],
  ["the least size", `${counter}invariant Claim: N > 0`, 12],
  ["a size beyond a constant", `${counter}invariant Claim: x ≤ 9`, 12],
  ["parameters that differ", `param K = 2\n${counter}invariant Claim: x ≤ K`, 12],
  ["a step invariant", `${counter}action reset { x := 0 }\nstep invariant Claim: x ≥ old(x) - 2`, 12],
  ["a proof that is partly open", `${counter}invariant Claim: x ≤ 2\ninvariant Open: N = 2`, 12],
  ["a claim without a value", `${counter}invariant Claim: [True, True][N]\nproof default { } proves Claim`, 75],
  ["a model error", "state x: 0..6 = 0\naction set { x := N }\ninvariant Claim: True", 75],
  ["an initial value", "state x: 0..2 = N\ninvariant Claim: True", 75],
  ["a constraint", `${counter}constraint [True, True][N]\ninvariant Claim: True`, 75],
  ["a larger network", `${pings("broadcast Ping")}invariant Claim: copies(Ping) ≤ 2`, 12],
  ["countless initial states", "process P as p[1..N] { durable x: 0..9 in 0..9 }\ninvariant Claim: N < 10", 12],
  [
    "a run beside an unclaimed error",
    `${counter}action fail when N > 2 { x := N + 1 }\ninvariant Claim: x ≤ 2\nproof default { } proves Claim`,
    12,
  ],
  [
    "a refinement",
    `state y: 0..99 = 0\naction up when y < 2 { y += 1 }\nmodel Fine\nparam N = 2\n${counter}refines M with { y = x }`,
    12,
  ],
])("withdraws a proof: %s", async (_, text, exit) => {
  const found = await prove(text);
  expect(found).toMatchObject({ exit, isWithdrawn: true, text: expect.stringContaining("withdrawn") });
  expect(Object.values(found.statuses)).not.toContain("proved");
});

it.each([
  ["outside the assumptions", `assume N ≤ 3\n${counter}invariant Claim: x ≤ 3`],
  ["of a fixed parameter", `${counter}invariant Claim: x ≤ 2\nproof default { N = 2 }`],
  ["beyond a constraint", `${counter}constraint x < 2\ninvariant Claim: x ≤ 2`],
  ["to have an initial state", `${counter}initially N = 2\ninvariant Claim: x ≤ 2`],
  ["that is not claimed", `${counter}action set { x := 2 }\ninvariant Claim: True\nproof default { } proves Claim`],
  ["of a full network", `${pings("for p in Node { require p.ready; send Ping to p }")}invariant Claim: True`],
  ["to enumerate a set", `${counter}invariant Claim: ∀ s ∈ subsets(1..N * N): len(s) ≠ 12 ∨ N > 3`],
])("ignores a failure %s", async (_, text) => {
  expect(await prove(text)).toMatchObject({ exit: 0, verdict: "proved" });
});

it("names the sizes, and gives no pass if a limit ends their searches", async () => {
  const { otherSizes, text, result } = await prove(`${counter}invariant Claim: x ≤ N`);
  expect(otherSizes).toEqual([0, 3, 4].map((N) => ({ values: { N }, states: N + 1, isComplete: true })));
  expect(text).not.toContain("short searches");
  const summary = summaryOf(result);
  const options = { isVerbose: true };
  expect(proofText(result, summary, checksOfProof(result, summary), options)).toContain(
    "short searches for N=0; N=3; N=4",
  );
  const stopped = { ...result, limit: "time" } as const;
  expect(checksOfProof(stopped, summaryOf(stopped)).map(({ verdict }) => verdict)).toContain("undecided");
});

it("has nothing to save if a proof with found lemmas is withdrawn", async () => {
  const lemmas = { declarations: "lemma Helper: x ≥ 0", uses: new Map() };
  const found = await prove(`${counter}invariant Claim: x ≤ 9`, {
    findLemmas: async () => ({ end: "found", states: 1, suspects: [], lemmas }),
    induce: async (request: InductionRequest) =>
      request.claims.includes("Helper")
        ? induce(request)
        : { claims: [{ name: "Claim", kind: "invariant", status: "unknown" }], obligations: 1 },
  });
  expect([found.exit, found.isWithdrawn, found.result.lemmaSearch]).toEqual([12, true, undefined]);
});

it("does not take an assertion for the loop invariant that its message names", async () => {
  const { statuses } = await prove(`state x: 0..1 = 0
action go { for i in 1..N { x := 0 }; assert x = 1, "the loop invariant Zero is not enough" }
loop invariant Zero in go for i: x = 0
invariant Claim: True`);
  expect(Object.keys(statuses).filter((name) => statuses[name] === "violated")).toEqual(["noModelError"]);
});
