/**
 * The interface between the search and a state machine, such as the interpreter or a compiled engine. States, steps and
 * failures are opaque to the search.
 */

/** A step to a state. */
export interface Edge<State> {
  readonly target: State;
}

/** A failure, with the label of the step in which it occurred. */
interface FailedStep<Label, Failure> {
  readonly label: Label;
  readonly failure: Failure;
}

export interface PropertyOutline {
  readonly name: string;
  readonly kind: "invariant" | "step invariant" | "reachable" | "refinement";
  readonly isStepClaim?: true;
}

export const isStepProperty = ({ kind, isStepClaim }: PropertyOutline): boolean =>
  kind === "step invariant" || kind === "refinement" || isStepClaim === true;

/** The value of a formula, or the failure that evaluating it caused. */
export type Evaluation<Failure> = { readonly value: boolean } | { readonly failure: Failure };

export interface Searchable<State, Step extends Edge<State>, Label, Failure> {
  /** The properties in declaration order. Other methods refer to them by index. */
  readonly properties: readonly PropertyOutline[];
  /** Computes the initial states. `onProgress` is called periodically with the number found so far. */
  initial(onProgress?: (count: number) => void): {
    readonly states: readonly State[];
    readonly failures: readonly Failure[];
  };
  /** Must be deterministic, because traces are reconstructed from step indices. Only random walks pass `randoms`. */
  expand(
    state: State,
    randoms?: readonly number[],
  ): {
    readonly steps: readonly Step[];
    readonly failures: readonly FailedStep<Label, Failure>[];
    /** The number of branches that bounds cut off. */
    readonly cut: number;
    /** If cut steps are counted by bound: the index of the bound for each of those branches. */
    readonly cutBy?: readonly number[];
    readonly deadlocked: boolean;
  };
  /** With symmetry reduction: returns the state that is expanded on behalf of the whole orbit of `state`. */
  readonly representative?: (state: State) => State;
  /** Returns a string that identifies the state uniquely. */
  key(state: State): string;
  /** Evaluates a property. `old` is the previous state, for step invariants. */
  property(position: number, state: State, old?: State): Evaluation<Failure>;
  /** Whether the state is terminal, so that having no step is not a deadlock. */
  terminal(state: State): Evaluation<Failure>;
  /** Whether the state satisfies the constraints. */
  inside(state: State): Evaluation<Failure>;
  /** If cut steps are counted by bound: returns the index of the constraint that excludes a state. */
  readonly excludedBy?: (state: State) => number;
  /**
   * Classifies a failure as a model error or a failed assertion, and returns a key that identifies its source location.
   */
  classify(failure: Failure): { readonly kind: "error" | "assertion"; readonly location: string };
}
