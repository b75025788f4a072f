/** Mutation of models: whether a check that passes would have noticed a bug (decision 0120). */
export { type Mutant, type Mutation, mutate, type TrialScheduler } from "./mutate.ts";
export { subjectOf, type Trial, type TrialOutcome, TrialRunner } from "./trials.ts";
