/** The bounds that cut steps from a search. `bounds/` finds and names them. */
import type { Attempt } from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";

/** Something that cuts steps from the search. Within one search, bounds with the same text are the same object. */
export interface Bound {
  readonly text: string;
  /** The parameters or fault budgets that set it, with their values: `MaxTerm`, `loss.total`. */
  readonly settings: readonly { readonly name: string; readonly value: string }[];
}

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
