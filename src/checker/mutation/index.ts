/**
 * Mutation of models: whether a check that passes would have noticed a bug.
 *
 * A weak property is a warning, but a surviving edit is only advice, because most correct models have harmless
 * survivors. There is no score, which would reward properties that repeat the rules. Expected counts and warnings do
 * not count as noticing an edit: a lock that is granted twice never sends its rejection, and that warning would hide
 * the missing invariant. Rules are edited in the linked syntax tree, so variants and imports need no special case.
 */
export { type Mutant, type Mutation, mutate, type TrialScheduler } from "./mutate.ts";
export { subjectOf, type Trial, type TrialOutcome, TrialRunner } from "./trials.ts";
