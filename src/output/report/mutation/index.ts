/** The reports of `check --mutate`. */
export { checksOfMutation, warningsOfMutation } from "./checks.ts";
export {
  type MutationEdit,
  type MutationFailure,
  type MutationFinding,
  type MutationResult,
  mutationData,
} from "./data.ts";
export { mutationLines } from "./text.ts";
