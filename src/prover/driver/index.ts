/** Runs proofs: turns a file and a request into verdicts, with searches before and after the induction. */

export { takenNamesOf } from "./additions.ts";
export { boundsOnProgress } from "./bounds.ts";
export type { Claim } from "./claims.ts";
export { type DefaultCheck, runDefaultCheck } from "./default-check.ts";
export type { ProofJob, Values } from "./job.ts";
export type * from "./lemma-search.ts";
export { PartialProof } from "./partial-proof.ts";
export type { ProofRequest, ProverEnvironment } from "./proof.ts";
export type { ProofResult } from "./proof-result.ts";
export { proveJob } from "./prove-job.ts";
export { isFullNetwork, type Search, type Violation } from "./searches.ts";
export { selectProofs } from "./selection.ts";
export { freeName } from "./variant.ts";
export { formatDeclarations } from "./variant-text.ts";
export { variantToSave } from "./variant-to-save.ts";
