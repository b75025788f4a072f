// Uses the functions and types that this release added. `proofs/library.mjs` also calls `prove`.
import assert from "node:assert/strict";
import { check, conform, explore, type LogEvent, type Mapping, type ProofClaim, type ProofLemmaSearch, type ProofScope, type ProveOptions, type ProveResult, prove } from "lockstep";

export async function proofOf(signal: AbortSignal) {
  const options: ProveOptions = { model: "M", config: "default", set: { "crash.total": "any", N: 2 }, only: ["A"], action: ["a"], effort: 2, search: false, seed: 1, maxTime: 10, z3: "z3", smt2: "out", signal };
  const result: ProveResult = await prove("m.spec", options);
  const claims: readonly ProofClaim[] = result.claims;
  const scope: ProofScope | undefined = result.scope;
  const search: ProofLemmaSearch | undefined = result.lemmaSearch;
  return [result.verdict === "not proved", result.report, result.trace, result.checks, claims[0].status === "not inductive", scope?.arbitrary, search?.variant];
}
export const cached = () => explore({ stores: { kv: new Map([["price", 1]]) }, nodes: {}, operations: { drop: ({ kv }) => kv.delete("price") }, caches: ["kv.price"] });
export const received: LogEvent = { action: "on Knock", node: "host", from: "g1" };

const checked = await check("session.spec");
assert.deepEqual([checked.cutBy?.map(({ steps }) => steps), checked.otherConfigurations, checked.partialOrder], [[1], ["once"], undefined]);

const mapping: Mapping = { read: ({ id }) => ({ key: id, node: "server", action: "open" }), ordered: "node", complete: false };
const log = { lines: [{ id: "A" }, { id: "A" }] };
const assumed = await conform("session.spec", log, { mapping });
assert.deepEqual([assumed.verdict, assumed.assumedFaults?.length], ["accepted", 1]);
assert.equal((await conform("session.spec", log, { mapping, strict: true })).verdict, "unknown");
assert.equal((await conform("session.spec", log, { mapping: { ...mapping, loggedFaults: ["restart"] } })).verdict, "rejected");
console.log("done");
