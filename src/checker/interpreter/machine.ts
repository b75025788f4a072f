/**
 * What the interpreter offers: a `Machine` says where a model starts, how a state steps and whether a formula holds.
 * Everything behind (the explorer, traces, scenarios) uses this interface and never looks inside values.
 */
import type { Expr, Model, Property, StepPattern } from "../../language/ir/index.ts";
import type { Observer } from "./expressions/observer.ts";
import type { Changes } from "./states/changes.ts";
import type {
  Approach,
  Attempt,
  Blocked,
  Envelope,
  Expansion,
  Failure,
  Label,
  State,
  Step,
  Wanted,
} from "./states/steps.ts";
import type { Value } from "./values/values.ts";

/** A model's states as those of the model that it refines. */
export interface Image {
  /** The machine of the abstract model. */
  readonly machine: Machine;
  /** What the mapping makes of a state: a state of the abstract machine. */
  of(state: State): { readonly value: State } | { readonly failure: Failure };
  /** The abstract action that comes nearest to leading from one abstract state to another; there is none without actions. */
  nearest(before: State, after: State): Approach | undefined;
}

export type Evaluation = { readonly value: boolean } | { readonly failure: Failure };

/** Values of locals that are in force when a sub-expression is looked at. */
export type Bindings = ReadonlyMap<number, Value>;

export interface Machine {
  readonly model: Model;
  /**
   * Every initial state, without duplicates removed: each counts as a transition. `tell` hears now and then how many there
   * are so far.
   */
  initialStates(tell?: (count: number) => void): {
    readonly states: readonly State[];
    readonly failures: readonly Failure[];
  };
  /** By all actions, or as if there were only these. */
  expand(state: State, actions?: Model["actions"]): Expansion;
  /** The steps that fit what is known of one. */
  take(state: State, wanted: Wanted): Attempt;
  /** What steps, one after the other, have changed of a state: to be done again to others. */
  changes(before: State, steps: readonly Step[]): Changes;
  /** Where they lead from a state in which everything is the same that they depend on. */
  changed(state: State, changes: Changes): State;
  /** Equal for equal states, different for different ones. */
  key(state: State): string;
  /**
   * The state with these values, by position in the model's variables and then by member, and with these envelopes by network:
   * with repeats, those of a fifo's channel in the order of sending.
   */
  stateWith(values: readonly (readonly Value[])[], envelopes: readonly (readonly Envelope[])[]): State;
  /** Whether a state formula holds in `state`, or a step formula of `old` → `state`. */
  evaluate(formula: Expr, state: State, old?: State): Evaluation;
  /** Any expression's value, for explanations; undefined when evaluating it fails. */
  value(expression: Expr, state: State, old?: State, bindings?: Bindings, self?: string): Value | undefined;
  /** The values that a binder's domain has, for explanations; in the order of the type. */
  items(domain: Expr, state: State, old?: State, bindings?: Bindings, self?: string): readonly Value[] | undefined;
  /** Of a refinement: whether the step from `old` is one of the abstract model or changes nothing there; without `old`, its start. */
  property(property: Property, state: State, old?: State): Evaluation;
  /** How the states look to the model that a refinement is about. */
  image(refinement: Property): Image;
  /** From now on, somebody is told what is evaluated, executed and chosen; or nobody is. */
  watch(observer: Observer | undefined): void;
  /** Whether a step with this label is one that the pattern means. */
  fits(pattern: StepPattern, label: Label): boolean;
  /** Why each action has no step in `state`: one entry per instance that has none, capped at `most`. */
  blocked(state: State, most: number): readonly Blocked[];
  /** The text of a value: `s1`, `{s1, s2}`, `Some(v1)`, `[{term: 1, value: v1}]`. */
  show(value: Value): string;
}
