/**
 * Lists the calls of the implementation that explored steps made, so that coverage can be measured by repeating them.
 * The search itself also calls the code for other reasons, such as the purity pre-check and the goal.
 */
import type { NodeCall } from "../code/node.ts";
import { firstStartsOf, type Sides, type Successor } from "./outcome.ts";
import type { ProductState } from "./product-state.ts";
import type { Successors } from "./successors.ts";

/** Each function repeats one distinct call of the implementation. */
export interface ExploredCalls {
  /** The calls of the steps that were compared with the model. */
  readonly compared: readonly (() => void)[];
  /** The calls that were made only by steps that a bound cut before the model could follow them. */
  readonly cut: readonly (() => void)[];
}

/** The calls that one successor made. */
export interface StepCalls {
  readonly calls: readonly NodeCall[];
  readonly isCompared: boolean;
}

/** A step that a crash interrupts has no call of its own: the complete step is a successor too. */
export function callsOf(successor: Exclude<Successor, { readonly kind: "divergence" }>): StepCalls {
  const { event } = successor;
  const parts = event?.kind === "round" ? event.shares : event?.kind === "code" ? [event] : [];
  return {
    calls: parts.flatMap(({ effects }) => effects?.call ?? []),
    isCompared: successor.kind === "cut" ? successor.ways !== undefined : successor.kind !== "unsent",
  };
}

/** `steps` are the calls of all successors that were counted, starting from `initial`. */
export function exploredCalls(
  steps: readonly StepCalls[],
  sides: Sides,
  successors: Successors,
  initial: ProductState,
): ExploredCalls {
  const { nodes } = sides;
  // A start without any effect is not a successor, but every node takes it.
  const idleStarts = nodes
    .filter((node, at) => !successors.isStarting(at) && !node.startsLater)
    .flatMap((node) => firstStartsOf(sides, node, initial.states[0]!).flatMap(({ whole }) => whole.call ?? []));
  const callsIf = (wanted: boolean) => steps.flatMap((step) => (step.isCompared === wanted ? step.calls : []));
  const compared = new Set([...idleStarts, ...callsIf(true)]);
  const cut = new Set(callsIf(false).filter((call) => !compared.has(call)));
  const repeat = (call: NodeCall) => () => call.node.repeatCall(call);
  return {
    compared: [...nodes.map((node) => () => node.repeatRecovery({})), ...[...compared].map(repeat)],
    cut: [...cut].map(repeat),
  };
}
