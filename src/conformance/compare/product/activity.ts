/**
 * Distinguishes steps in which the code does something from steps in which it is only called. A check with no active
 * step proves nothing.
 */
import type { Action } from "../../../language/ir/index.ts";
import { isSame } from "../../protocol/runtime/index.ts";
import type { CodeNode } from "../code/node.ts";
import type { Successor } from "./outcome.ts";

/** Whether a process declares the action, as opposed to a fault or the clock. */
export const isDeclared = ({ kind }: Action): boolean => kind === "action" || kind === "step" || kind === "handler";

/**
 * Whether the code does more in this step than start, restart or set a timer. `nodes` must be in the order of the
 * product state's nodes.
 */
export function isActiveStep(
  { event, ways, pair }: Successor & { readonly kind: "pair" },
  nodes: readonly CodeNode[],
): boolean {
  if (event.kind !== "code") return event.kind === "round";
  if (ways.some(({ steps }) => steps.some(({ label }) => isDeclared(label.action)))) return true;
  const { effects, node } = event;
  if (!effects) return false;
  if (effects.sent.length + effects.answers.length + effects.writes.size > 0) return true;
  const before = pair.from?.pair.nodes[nodes.indexOf(node)];
  return before?.up === true && effects.after.up && !isSame(before.memory, effects.after.memory);
}
