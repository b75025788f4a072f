/** Runs proofs: turns a file and a request into verdicts, with searches before and after the induction. */

export type { Claim } from "./claims.ts";
export type * from "./lemma-search.ts";
export { type ProofRequest, type ProofResult, type ProverEnvironment, proveJob } from "./prove-job.ts";
export type { Search, Violation } from "./searches.ts";
export { type ProofJob, selectProofs, type Values } from "./selection.ts";
