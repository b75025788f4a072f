/**
 * The temporal part of the typed model: LTL formulas over state predicates and steps, and fairness conditions. All
 * formulas are closed: quantifiers are expanded to conjunctions or disjunctions, and `for each` to one condition per
 * value.
 */
import type { Span } from "../../../base/source/index.ts";
import type { Expr } from "./code.ts";
import type { Action, Citation, Local } from "./declarations.ts";

/**
 * An LTL formula, evaluated at a position in a behaviour. `state`, `taken` and `canReach` hold indices into
 * `Behaviours.atoms`, `Behaviours.events` and `Behaviours.goals`.
 */
export type Formula =
  | { readonly kind: "constant"; readonly value: boolean }
  | { readonly kind: "state"; readonly atom: number }
  | { readonly kind: "taken"; readonly event: number }
  /** Some path from this state reaches the goal, ignoring fairness. */
  | { readonly kind: "canReach"; readonly goal: number }
  | { readonly kind: "not" | "always" | "eventually"; readonly operand: Formula }
  | { readonly kind: "and" | "or"; readonly operands: readonly Formula[] }
  | { readonly kind: "until"; readonly left: Formula; readonly right: Formula };

/**
 * Matches the steps of an action, optionally restricted to one member and to given values of its parameters or sender.
 */
export interface StepPattern {
  readonly action: Action;
  readonly self?: string;
  /** Excludes the receipt of forged messages, since a Byzantine process is never required to act. */
  readonly honest?: true;
  /** Matches only the receipt of forged messages, and aided steps (see `Action.unaided`). */
  readonly needsForgery?: true;
  readonly where: readonly { readonly local: Local; readonly value: Expr }[];
}

/** The fairness conditions of one target of a `fair` declaration, at any size. There is one for each value of the keys. */
export interface FairnessFamily {
  /** `Client.enter`, `deliver Vote for each from, to`. */
  readonly name: string;
  readonly strength: "weak" | "strong";
  /** All actions have equally many keys. A key is the process that takes the step, a parameter, or the sender. */
  readonly steps: readonly { readonly action: Action; readonly keys: readonly (Local | "self")[] }[];
  readonly span: Span;
}

/** A temporal property as it is written, so that it describes all sizes. */
export interface ProgressProperty {
  readonly name: string;
  readonly formula: Expr;
  /** The expressions after `decreases`. */
  readonly ranks: readonly Expr[];
  readonly span: Span;
}

/** The claims of progress that a proof is asked for. */
export interface Progress {
  readonly properties: readonly ProgressProperty[];
  /** Whether it claims that there is no deadlock. */
  readonly deadlock: boolean;
  readonly fairness: readonly FairnessFamily[];
  /** The conditions of `fair … when`. The proof reads them, so their parameters are fixed. */
  readonly switches: readonly Expr[];
}

export interface Fairness {
  /** `p1.eat`, `System`, `deliver Vote (from = s1)`. */
  readonly name: string;
  readonly strength: "weak" | "strong";
  /** Set for `fair weak model`. Its steps include ticks, but it does not guarantee that time advances. */
  readonly ofModel?: boolean;
  readonly family: FairnessFamily;
  readonly patterns: readonly StepPattern[];
  /** The whole declaration, which may list several families. */
  readonly span: Span;
}

export interface TemporalProperty {
  readonly name: string;
  /**
   * `invariant`: an invariant that uses `canReach`. `possible`: must hold for some fair behaviour. `refinement`: the
   * fairness of the abstract model, which is not expressed by `formula`.
   */
  readonly kind: "property" | "liveness axiom" | "invariant" | "possible" | "refinement";
  readonly formula: Formula;
  /** As for a `Property`. */
  readonly needsGhostField?: true;
  /**
   * The original expression, for display. It is wrapped in a function so that traversals of the model do not visit it
   * twice.
   */
  readonly written?: () => Expr;
  /** The left sides of its implications. */
  readonly antecedents: readonly Antecedent[];
  /** The theory that it was declared in, if any. */
  readonly theory?: string;
  readonly cites: readonly Citation[];
  readonly span: Span;
}

/**
 * A condition on which a part of a property depends. That part is vacuous if some fair behaviour satisfies one of
 * `contexts`, but none satisfies one of `formulas`.
 */
export interface Antecedent {
  /**
   * What `span` covers: the left side of an implication, an operand of `or`, a branch of `if`, a `forall` domain, or the
   * goal of `eventually` or `until`. The condition for a goal is that it is not met yet.
   */
  readonly kind: "condition" | "alternative" | "branch" | "domain" | "goal";
  /** Whether the condition is about later states. */
  readonly isTemporal: boolean;
  /** Whether it is outside all temporal operators. */
  readonly isAtStart: boolean;
  /**
   * Each says that a behaviour meets the condition where it is evaluated. There is one for each value of its bound
   * variables, and for each use of the enclosing definition.
   */
  readonly formulas: readonly Formula[];
  /** The same for only the conditions around it. If they fail, the cause is another antecedent or a parameter. */
  readonly contexts: readonly Formula[];
  /** For each instance, the conditions with which parameters can disable it. */
  readonly switches: readonly (readonly Expr[])[];
  readonly span: Span;
}

export interface Behaviours {
  readonly properties: readonly TemporalProperty[];
  /** Closed state predicates that the formulas mention. */
  readonly atoms: readonly Expr[];
  /** The events that `taken` refers to. A step is an event if it matches one of the event's patterns. */
  readonly events: readonly (readonly StepPattern[])[];
  /** The state predicates that `canReach` refers to. Each may refer to earlier goals. */
  readonly goals: readonly Formula[];
  readonly fairness: readonly Fairness[];
  /**
   * Present if there are urgent actions. `blocked` is the atom for states where they prevent time from advancing, and
   * `except` is the event for the steps that may never happen: faults, and those that need a forged message.
   * `urgent` is the event for the steps of urgent actions.
   */
  readonly timelock?: { readonly blocked: number; readonly except: number; readonly urgent: number };
  /** Present if there are goals and a Byzantine fault: the event for the steps that need a forged message. */
  readonly byzantineHelp?: number;
  /**
   * Present if guards wait for `sent` across a partition, and `heal` is fair only in a group. `waiting` is the event for
   * their steps, and `partitioned` is the atom for the states with a partition.
   */
  readonly crossing?: { readonly waiting: number; readonly partitioned: number };
}
