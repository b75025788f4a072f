/**
 * The interpreter's interface. A `Machine` computes a model's initial states, the steps from a state, and the values of
 * formulas. The search, traces and scenarios use only this interface, and never look inside values.
 */

import type { Span } from "../../base/source/index.ts";
import type { Expr, Model, Property, StepPattern, Type } from "../../language/ir/index.ts";
import type { Observer } from "./expressions/observer.ts";
import type { Changes } from "./states/changes.ts";
import type {
  Attempt,
  Blocked,
  ClosestAction,
  Expansion,
  ExpansionOptions,
  Failure,
  Label,
  Parcel,
  State,
  Step,
  StepFilter,
  StoredEnvelope,
} from "./states/steps.ts";
import type { Value } from "./values/values.ts";

/** Maps the states of a model to those of the abstract model that it refines. */
export interface Image {
  /** The machine of the abstract model. */
  readonly machine: Machine;
  /** Applies the refinement mapping, giving a state of the abstract machine. */
  of(state: State): { readonly value: State } | { readonly failure: Failure };
  /**
   * Finds the abstract action that comes closest to leading from `before` to `after`. Undefined if there is no
   * candidate.
   */
  nearest(before: State, after: State): ClosestAction | undefined;
}

export type Evaluation = { readonly value: boolean } | { readonly failure: Failure };

/** The values of the locals in scope when a subexpression is evaluated, by id. */
export type Bindings = ReadonlyMap<number, Value>;

export interface Machine {
  readonly model: Model;
  /**
   * Returns every initial state. Duplicates are kept, because each counts as a transition. `onProgress` is called
   * periodically with the number found so far. With `choose`, which selects one of `count` values, it tries only one
   * candidate, and reports no failure if `initially` rejects that.
   */
  initialStates(
    onProgress?: (count: number) => void,
    choose?: (count: number) => number,
  ): {
    readonly states: readonly State[];
    readonly failures: readonly Failure[];
  };
  /** Computes the steps from a state, using all actions or only those given. */
  expand(state: State, actions?: Model["actions"], options?: ExpansionOptions): Expansion;
  /** Computes only the steps that match a partial description. */
  take(state: State, wanted: StepFilter): Attempt;
  /** Records what a sequence of steps changed in a state, so that it can be applied to other states. */
  changes(before: State, steps: readonly Step[]): Changes;
  /**
   * Applies recorded changes to a state. Everything that the steps depend on must be the same as in the original state.
   */
  changed(state: State, changes: Changes): State;
  /** Returns a string that is equal for two states exactly if they are equal. */
  key(state: State): string;
  /** Whether a step changes no variable and no message in flight. The states may differ in their marks of duplicates. */
  isStuttering(before: State, after: State): boolean;
  /**
   * Builds a state. `values` is indexed by variable, then by member. `envelopes` is indexed by network, has one
   * item for each copy (see `storedEnvelopes`), and lists each FIFO channel in send order.
   */
  stateWith(values: readonly (readonly Value[])[], envelopes: readonly (readonly StoredEnvelope[])[]): State;
  /**
   * Builds a state from parts of other states, which is faster than `stateWith`. `values` is its argument, flattened.
   * Each list in `parcels` must be in the order of `State.envelopes`.
   */
  assemble(values: readonly Value[], parcels: readonly (readonly Parcel[])[]): State;
  /** Orders two values of one type. */
  compare(left: Value, right: Value): number;
  /** Whether a value is within the ranges and capacities of its type. */
  isOfType(type: Type, value: Value): boolean;
  /** Returns the error that storing the value in `target` would give, if any. */
  rangeError(type: Type, value: Value, target: string, span: Span): Failure | undefined;
  /** Whether a state formula holds in `state`, or a step formula of `old` → `state`. */
  evaluate(formula: Expr, state: State, old?: State): Evaluation;
  /** Evaluates any expression, for explanations. Undefined if the evaluation fails. */
  value(expression: Expr, state: State, old?: State, bindings?: Bindings, self?: string): Value | undefined;
  /** Lists the values of a binder's domain in the order of their type, for explanations. */
  items(domain: Expr, state: State, old?: State, bindings?: Bindings, self?: string): readonly Value[] | undefined;
  /** Returns the reason why `items` has no result, if it has none. */
  itemsFailure(domain: Expr, state: State, bindings?: Bindings, self?: string): Failure | undefined;
  /**
   * Evaluates a property. A refinement holds if the step from `old` maps to a step or a stutter of the abstract model,
   * or without `old`, if `state` maps to an initial state.
   */
  property(property: Property, state: State, old?: State): Evaluation;
  /** Returns the mapping to the abstract model of a refinement. */
  image(refinement: Property): Image;
  /** Sets or removes the observer that is notified of evaluations, executed statements and choices. */
  watch(observer: Observer | undefined): void;
  /** Whether a step with this label matches the pattern. */
  fits(pattern: StepPattern, label: Label): boolean;
  /** Explains why actions are disabled in `state`, with one entry per disabled instance, up to `maxEntries`. */
  blocked(state: State, maxEntries: number): readonly Blocked[];
  /** Formats a value: `s1`, `{s1, s2}`, `Some(v1)`, `[{term: 1, value: v1}]`. */
  show(value: Value): string;
}
