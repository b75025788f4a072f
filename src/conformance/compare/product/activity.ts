/** Identifies the steps in which the code takes an action of the model. A check without such a step proves nothing. */
import type { Action } from "../../../language/ir/index.ts";
import type { Successor } from "./outcome.ts";

/** Whether a process declares the action, as opposed to a fault or the clock. */
export const isDeclared = ({ kind }: Action): boolean => kind === "action" || kind === "step" || kind === "handler";

/** Whether this is a step of the code that matches a round, or an action that a process declares. */
export const isActiveStep = ({ event, ways }: Successor & { readonly kind: "pair" }): boolean =>
  event.kind === "round" ||
  (event.kind === "code" && ways.some(({ steps }) => steps.some(({ label }) => isDeclared(label.action))));
