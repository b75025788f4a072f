/**
 * States and what happens in them, as they are told to everybody: steps with their labels, what fails, what is refused and
 * why. Nobody outside of this room looks inside of a state.
 */
import type { List } from "immutable";
import type { Span } from "../../../base/source/index.ts";
import type { Action, Expr, Message, Network, Type, Variable } from "../../../language/ir/index.ts";
import type { Value } from "../values/values.ts";

/** A message on its way. `fields` in the message's order. */
export interface Envelope {
  readonly message: Message;
  readonly from: string;
  readonly to: string;
  readonly fields: List<Value>;
}

/** One state of the model: variables and networks. Immutable. */
export interface State {
  /** The value of `variable`, of `owner` when it belongs to a process. */
  get(variable: Variable, owner?: string): Value;
  /** What is in flight in network number `network`, in a deterministic order; on a fifo, per channel in sending order. */
  envelopes(network: number): readonly { readonly envelope: Envelope; readonly count: number }[];
}

/** What identifies a step among the steps of one state: shown on cards, saved in traces, matched by scenarios. */
export interface Label {
  readonly action: Action;
  readonly self?: string;
  /** Parameters of the action, by name, in order. */
  readonly parameters: readonly Named[];
  /** What `pick` chose, in order of execution (initial choices of a restart too). */
  readonly picks: readonly Named[];
  /** Handlers, loss, duplication. */
  readonly envelope?: Envelope;
  /** What it has sent on a network of `capacity 0`, and the handler with which it ends. */
  readonly handshake?: { readonly handler: Action; readonly envelope: Envelope };
  /** The envelope was forged by a byzantine sender. */
  readonly forged: boolean;
}

export interface Named {
  readonly name: string;
  readonly value: Value;
  /** Where it is declared: it tells tuples from sequences. */
  readonly type?: Type;
}

export interface Step {
  readonly label: Label;
  readonly target: State;
  /** What the step sent, in order (also what an overflowing network dropped: `dropped`). */
  readonly sent: readonly { readonly envelope: Envelope; readonly dropped: boolean }[];
}

/** A model error or a failed assertion: a branch that ran into something that must not happen. */
export interface Failure {
  readonly kind: "error" | "assertion";
  readonly rule:
    | "range"
    | "capacity"
    | "missing"
    | "division"
    | "choose"
    | "order"
    | "overflow"
    | "partial-map"
    | "timelock"
    | "no-initial-state"
    | "assertion";
  /** One sentence: "term becomes 3, outside 0..2". */
  readonly message: string;
  /** The expression or statement at fault. */
  readonly span: Span;
  /** The values that went into it: sub-expressions' source text and value. */
  readonly values: readonly { readonly text: string; readonly value: Value; readonly type?: Type }[];
  /** A message was sent to a full network; `held` are the envelopes that use up its capacity. */
  readonly overflow?: {
    readonly network: Network;
    readonly refused: Envelope;
    readonly held: readonly { readonly envelope: Envelope; readonly count: number }[];
  };
}

/** Everything that can happen in a state. */
export interface Expansion {
  readonly steps: readonly Step[];
  /** Branches that failed; `sent` and the state before are the explored state's. */
  readonly failures: readonly { readonly label: Label; readonly failure: Failure }[];
  /** The steps that were not taken because a bound cut them, as far as they had come. */
  readonly cuts: readonly Label[];
  /** How many branches a bound or a capacity with `overflow bound` has cut. */
  readonly cut: number;
  /** Nothing that counts against a deadlock is enabled or cut (see semantics.md, Deadlock and time). */
  readonly deadlocked: boolean;
}

/** A step that is known in part. */
export interface Wanted {
  readonly action: Action;
  /** Whose step it is; anybody's without it. */
  readonly self?: string;
  /** Values of parameters by name; the others range over their domains. */
  readonly parameters?: ReadonlyMap<string, Value>;
  /** Whether this may be the envelope. */
  readonly envelope?: (envelope: Envelope) => boolean;
  /** Byzantine senders make up the contents of these only: all that fits into a message may be too much to try. */
  readonly forgeries?: readonly Envelope[] | undefined;
  /** Whether refusals come with the values that went into them. */
  readonly explained?: boolean;
}

/** The steps that fit, and why other instances that fit have none. */
export interface Attempt {
  readonly steps: readonly Step[];
  readonly refusals: readonly Refusal[];
  /** Branches that a bound cut. */
  readonly cut: number;
}

export interface Refusal {
  readonly label: Label;
  readonly reason: string;
  readonly span: Span;
  readonly values: readonly { readonly text: string; readonly value: Value; readonly type?: Type }[];
  /** The model error or failed assertion that ended it. */
  readonly failure?: Failure;
}

/** Why an action instance has no step here, for a deadlock's card and `expect disabled`. */
export interface Blocked {
  readonly action: Action;
  readonly self?: string;
  readonly parameters: readonly Named[];
  readonly envelope?: Envelope;
  /** Words for the hidden condition that fails, or the guard (or `require`) that is false, with its place. */
  readonly reason: string;
  readonly span: Span;
  /** The guard, or the part of it that is false. */
  readonly formula?: Expr;
}

/** An abstract action that does not lead to a state, and what is in its way. */
export interface Approach {
  readonly label: Label;
  /** Where it would lead: to the state that is wanted unless only part of it agrees. */
  readonly target: State;
  /** Why it can't be taken; it can without one, and leads to another state. */
  readonly refusal?: Omit<Refusal, "label">;
}
