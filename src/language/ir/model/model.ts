/**
 * The typed model: what `lower` makes of a syntax tree and parameter values, and the only thing that the rooms behind
 * `ir/` know. Every name is resolved, every expression has its type, every size is a number. Faults, timers, tasks and
 * messages are lowered to hidden variables and environment actions, so that the rooms behind need few concepts:
 * **variables** (state), **actions** (steps), **networks** (messages in flight), **properties**.
 *
 * How a state steps: an action instance is an action with a member for `self` (if it has a process kind), values for its
 * parameters and, for a handler, an envelope. It is enabled when `conditions` and `guard` hold and at least one branch of
 * `body` completes; each completed branch is one step. Statements run in order on the branch's own copy of the state.
 */

import type { Diagnostic, Phase, Span } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import type { Behaviours } from "./behaviours.ts";
import type { Expr } from "./code.ts";
import type { Action, Citation, Message, Variable } from "./declarations.ts";
import type { ModelHistory } from "./histories.ts";
import type { ProcessKind } from "./types.ts";

export type * from "./behaviours.ts";
export type * from "./code.ts";
export type * from "./declarations.ts";
export type * from "./histories.ts";

export interface Model {
  readonly name: string;
  /** Path of the file, as it was given. */
  readonly path: string;
  readonly doc?: string;
  readonly cites: readonly Citation[];
  /** Parameters in declaration order with the values of this instance. */
  readonly parameters: readonly Parameter[];
  readonly processes: readonly ProcessKind[];
  readonly messages: readonly Message[];
  readonly networks: readonly Network[];
  /** In declaration order, hidden ones after the user's. */
  readonly variables: readonly Variable[];
  /** The same variables in the order in which their initialisers are evaluated: each reads earlier ones only. */
  readonly initializationOrder: readonly Variable[];
  readonly actions: readonly Action[];
  /** With a byzantine fault: the variable that holds the set of byzantine processes, and what they may forge. */
  readonly byzantine?: { readonly variable: Variable; readonly forges: readonly Message[] };
  /** Faults that are declared, with their budgets as set, for the verdict's "within". */
  readonly faults: readonly Fault[];
  readonly properties: readonly Property[];
  /** What it says about behaviours, and what is fair. */
  readonly behaviours: Behaviours;
  /** States in which nothing needs to happen: any one of them holds. */
  readonly terminal: readonly Expr[];
  /** States outside are checked, but neither stored nor expanded. */
  readonly constraints: readonly Expr[];
  /** What initial states must satisfy beyond their initialisers. */
  readonly initially: readonly Expr[];
  /** Axioms that the model says it does not satisfy, with its reason: shown with every verdict. */
  readonly exceptions: readonly Exception[];
  /** What a variant leaves out of its base, with its reason: shown with every verdict, too. */
  readonly removed: readonly Removed[];
  readonly histories: readonly ModelHistory[];
  readonly runs: readonly Run[];
  /** Warnings about the deprecated forms in it, and in the files that it uses. */
  readonly deprecations: readonly Deprecation[];
  /** Types an expression that is not in the text: what somebody wants to know of a state or a step. */
  readonly query?: (expression: Expression) => Phase<Expr>;
}

export interface Deprecation extends Diagnostic {
  /** Present if the remedy is to rename what is declared at `span`: to this, with a number if it is taken. */
  readonly rename?: string;
}

export interface Parameter {
  readonly name: string;
  /** As it is shown: `3`, `True`, or the source text of a structured value. */
  readonly shown: string;
  readonly span: Span;
}

export interface Exception {
  readonly theory: string;
  readonly axiom: string;
  readonly because: string;
  readonly span: Span;
}

export interface Removed {
  /** `apply`, `Server.apply`, `Server.on Vote`, `satisfies Consensus`. */
  readonly name: string;
  /** The model that has it. */
  readonly model: string;
  readonly because: string;
  readonly span: Span;
}

/** A network holds envelopes {message, from, to, fields}. There is one without a declaration only if no message is declared. */
export interface Network {
  readonly id: number;
  /**
   * unordered: a bag; set: a set, receiving removes nothing; fifo: a queue per (sender, receiver);
   * synchronous: what was sent in this round is received in the next, at most one of a message per (sender, receiver).
   */
  readonly discipline: "unordered" | "fifo" | "set" | "synchronous";
  /** Most envelopes in flight; with `each`, per (message, sender, receiver), on fifo per (sender, receiver). */
  readonly capacity?: number;
  readonly each: boolean;
  readonly overflow: "error" | "drop" | "block" | "bound";
  /**
   * `capacity 0`. It is empty in every state, and has room for one envelope within a step: from the `send` to the end of the
   * sender's code, where a handler of the receiver has to take it (`handshakes.ts`).
   */
  readonly handshake?: boolean;
  /** By how many envelopes duplication may exceed the capacity: the duplication fault's total. */
  readonly slack: number;
  /** synchronous: rounds 0..rounds are run. */
  readonly rounds?: number;
  readonly span: Span;
}

export interface Fault {
  readonly kind: "crash" | "restart" | "loss" | "duplication" | "partition" | "pause" | "drift" | "byzantine";
  /** Whom it may befall. */
  readonly of: readonly string[];
  readonly atOnce?: number;
  readonly total?: number;
  readonly span: Span;
}

export interface Property {
  readonly name: string;
  readonly kind: "invariant" | "step invariant" | "reachable" | "refinement";
  /** True or false; of a refinement a tuple, the abstract state that the mapping makes of a state (see `Abstraction`). */
  readonly formula: Expr;
  /** Of a refinement: what is refined. */
  readonly abstraction?: Abstraction;
  /** The theory that it was declared in, if any. */
  readonly theory?: string;
  readonly cites: readonly Citation[];
  readonly span: Span;
}

/**
 * A model that another one refines: every step of the other one, seen through the mapping, changes nothing or is one of
 * its steps. The mapping is the property's formula: a tuple with the value of each variable in the order of `model`'s
 * variables, one for each member where a variable belongs to a process. It has neither messages nor hidden variables.
 */
export interface Abstraction {
  readonly model: Model;
}

// --------------------------------------------------------------------------------------------------------- scenarios

/** `run name { … }`: a set of candidate states is followed from the initial states; every `expect` must hold in each. */
export interface Run {
  readonly name: string;
  readonly steps: readonly RunStep[];
  readonly span: Span;
}

export type RunStep =
  | { readonly kind: "step" | "disabled"; readonly target: RunTarget; readonly span: Span }
  | { readonly kind: "expect"; readonly condition: Expr; readonly span: Span };

/** Which step of a state is meant: every part that is given must match the step's label. */
export interface RunTarget {
  /** Candidates by name: several handlers of one message, say. */
  readonly actions: readonly Action[];
  readonly self?: Expr;
  /** Values of the first parameters, in order. */
  readonly arguments: readonly Expr[];
  readonly picks: readonly { readonly name: string; readonly value: Expr }[];
  /** Fields and ends of the envelope that is delivered, lost or duplicated. */
  readonly envelope?: {
    readonly message: Message;
    readonly fields: readonly { readonly index: number; readonly value: Expr }[];
    readonly from?: Expr;
    readonly to?: Expr;
  };
  readonly forged: boolean;
  readonly span: Span;
}
