/** Formats the result of a proof: its checks, its text and its data. */

export { checksOfProof } from "./checks.ts";
export { checksOfDefaultCheck, counterexampleOf, leavesUsesOpen } from "./default-check.ts";
export { onlyCapacityText, type ProofObstacle } from "./obstacles.ts";
export { type ProofFile, savingSteps } from "./saving.ts";
export type { ProofScope } from "./scope.ts";
export { type ProofCheck, type ProofClaim, type ProofLemmaSearch, type ProofSummary, summaryOf } from "./summary.ts";
export { type ProofTextOptions, proofEvidence, summarizeProof } from "./text.ts";
