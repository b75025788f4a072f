/** The bounds that cut steps from a search. `bounds/` finds them. */
import type { Attempt } from "../../../checker/interpreter/index.ts";
import type { Action, Bound } from "../../../language/ir/index.ts";

export type { Bound };

export const withinBound: Bound = { text: "the definition's `within`", settings: [] };

/**
 * The key of a function with which a process bounds its own states. It returns the bound that a state exceeds. The
 * process may come from another copy of this package, so the symbol is a global one.
 */
export const stateBound: unique symbol = Symbol.for("lockstep.stateBound");

export interface BoundedCode {
  [stateBound]?(state: unknown): Bound | undefined;
}

export interface AttemptCauses {
  /** Returns the cause of each branch that a bound cut, or that left the range of a type, in an attempt at `action`. */
  ofAttempt(attempt: Attempt, action: Action): readonly Bound[];
}
