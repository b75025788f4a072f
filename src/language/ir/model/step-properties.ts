/** Tells the properties of steps from those of states. */
import type { Property } from "./model.ts";

/** Whether a property is evaluated on a step. A refinement also constrains the initial states. */
export const isStepProperty = ({ kind, isStepClaim }: Pick<Property, "kind" | "isStepClaim">): boolean =>
  kind === "step invariant" || kind === "refinement" || isStepClaim === true;
