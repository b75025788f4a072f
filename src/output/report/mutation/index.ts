/** The reports of `check --mutate`. */
export { checksOfMutation, warningsOfMutation } from "./checks.ts";
export { type MutationResult, mutationData } from "./data.ts";
export { mutationLines } from "./text.ts";
