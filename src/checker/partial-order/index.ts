/**
 * Partial-order reduction: a search in the interpreter that leaves out equivalent orders of independent steps.
 * Each file imports only from those listed above it:
 * - `budget`: counts work
 * - `constants`: evaluates what does not depend on the state
 * - `cells`: the parts of a state that steps can conflict on
 * - `footprints`: what code may read, write and send
 * - `groups`: divides the steps of a model into groups, each with a footprint
 * - `formula-parts`: divides properties and constraints into parts
 * - `trends`: whether a formula rises or falls with a variable
 * - `test-changes`: whether a write can make a formula true, or false
 * - `dependencies`: the relations between groups that hold in every state
 * - `read-tracker`: what one evaluation of a formula reads
 * - `stubborn-sets`: chooses the steps to take in one state
 * - `overflow-risks`: the capacities whose overflow a search may have missed
 * - `reduced-search`: the searches, and their combined result
 */

export { unsupportedConstruct } from "./groups.ts";
export { type ReducedOptions, type ReducedResult, searchReduced } from "./reduced-search.ts";
