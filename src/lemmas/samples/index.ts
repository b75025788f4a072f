/** Reachable states, against which the search tests its guesses. */

export { Block, joinPlanOf, lowestBit } from "./block.ts";
export { forWalks, SampledViolation, type SampleRequest, type Samples, sample } from "./sample.ts";
export { Sizes } from "./sizes.ts";
export { changesOf } from "./stability.ts";
