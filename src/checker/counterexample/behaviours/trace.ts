/**
 * A trace is a sequence of steps from an initial state, found by a search or read from a file. The rest of this module
 * converts traces to tables, files, scenarios and explanations.
 */

import type { Model } from "../../../language/ir/index.ts";
import type { State, Step } from "../../interpreter/index.ts";

export interface Trace {
  readonly model: Model;
  readonly initial: State;
  readonly steps: readonly Step[];
  /** The index of the state that a lasso returns to. */
  readonly loop?: number;
}

/** The state after `count` steps. */
export function stateAt(trace: Trace, count: number): State {
  return count === 0 ? trace.initial : (trace.steps[count - 1]?.target ?? trace.initial);
}

export function lastState(trace: Trace): State {
  return stateAt(trace, trace.steps.length);
}

/**
 * The state before the last step, which is the `old` state of a step invariant. Undefined if the trace has no steps.
 */
export function stateBeforeLast(trace: Trace): State | undefined {
  return trace.steps.length === 0 ? undefined : stateAt(trace, trace.steps.length - 1);
}
