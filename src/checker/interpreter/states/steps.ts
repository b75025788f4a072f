/**
 * The interpreter's public types for states, steps, labels, failures and refusals. States are opaque outside the
 * interpreter.
 */
import type { List } from "immutable";
import type { Span } from "../../../base/source/index.ts";
import type { Action, Binder, Expr, Message, Network, Type, Variable } from "../../../language/ir/index.ts";
import type { Value } from "../values/values.ts";

/** An in-flight message. `fields` are in declaration order. */
export interface Envelope {
  readonly message: Message;
  readonly from: string;
  readonly to: string;
  readonly fields: List<Value>;
}

/** An in-flight envelope with its number of copies. `text` is equal exactly for equal envelopes. */
export interface Parcel {
  readonly envelope: Envelope;
  readonly text: string;
  readonly count: number;
  /** How many of the copies are marked as duplicates, and so take no room. No output shows it. */
  readonly duplicates: number;
}

/** One copy of an envelope in a network. */
export interface StoredEnvelope extends Envelope {
  readonly isDuplicate?: boolean | undefined;
}

/** One state of the model: variables and networks. Immutable. */
export interface State {
  /** Returns the value of `variable`. For a process variable, `owner` selects the member. */
  get(variable: Variable, owner?: string): Value;
  /**
   * Returns the in-flight messages of a network in a deterministic order, which for a FIFO network is send order within
   * each channel.
   */
  envelopes(network: number): readonly Parcel[];
}

/**
 * Identifies a step among the steps from one state. Labels are shown in counterexamples, saved in traces and matched by
 * scenarios.
 */
export interface Label {
  readonly action: Action;
  readonly self?: string;
  /** The action's parameters, in order. */
  readonly parameters: readonly Named[];
  /** The values chosen by `pick`, in execution order. This includes the initial values chosen by a restart. */
  readonly picks: readonly Picked[];
  /** Present for handlers, loss and duplication. */
  readonly envelope?: Envelope;
  /** The message that the step sent on a network with `capacity 0`, and the handler that received it. */
  readonly handshake?: { readonly handler: Action; readonly envelope: Envelope };
  /** Whether the envelope was forged by a Byzantine sender or by the attacker. */
  readonly forged: boolean;
  /** Set by `expand` if the step is possible only if a Byzantine process sends something (see `Action.unaided`). */
  readonly isAided?: true;
}

export interface Named {
  readonly name: string;
  readonly value: Value;
}

export interface Picked extends Named {
  /** It distinguishes tuples from sequences. */
  readonly type: Type;
}

export interface Step {
  readonly label: Label;
  readonly target: State;
  /** The messages that the step sent, in order. `dropped` marks those that a full network discarded. */
  readonly sent: readonly { readonly envelope: Envelope; readonly dropped: boolean }[];
  /** The messages that a connection reset removed from the network, with one entry per copy. */
  readonly discarded?: readonly Envelope[];
}

/** A model error or a failed assertion. */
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
    | "recursion-depth"
    | "timelock"
    | "no-initial-state"
    | "assertion";
  /**
   * Narrows `rule`. `enumeration` (capacity): there are too many values to list. `integer-overflow` (range): a result is
   * not a safe integer. `some-orders` (order): the code fails in some orders, and not in others.
   */
  readonly cause?: "enumeration" | "integer-overflow" | "some-orders";
  /** The name of the loop invariant that a failed assertion stands for. */
  readonly loopInvariant?: string;
  /** One sentence: "term becomes 3, outside 0..2". */
  readonly message: string;
  /** The expression or statement at fault. */
  readonly span: Span;
  /** The source text and value of the subexpressions involved. */
  readonly values: readonly { readonly text: string; readonly value: Value; readonly type?: Type }[];
  /** Present if a value does not fit its type: the innermost type whose range or capacity it exceeds. */
  readonly exceeded?: Type;
  /** Set if the value that does not fit is a key of a stored map. */
  readonly isKey?: true;
  /** The integer, or the number of the member, that does not fit. */
  readonly excessiveValue?: number;
  /** The capacity that is exceeded, or the upper end of a range that is not given as `exceeded`. */
  readonly limit?: number;
  /** Present if a message was sent to a full network. `held` lists the envelopes that use up its capacity. */
  readonly overflow?: {
    readonly network: Network;
    readonly refused: Envelope;
    readonly held: readonly { readonly envelope: Envelope; readonly count: number }[];
  };
}

export interface ExpansionOptions {
  /** In a model with sampling: the random numbers of the state. By default they are 0. */
  readonly randoms?: readonly number[];
  /** Restricts the parameters with these names to one value. */
  readonly parameters?: ReadonlyMap<string, Value>;
  /** Restricts the steps to those of this process. */
  readonly self?: Value | undefined;
  /** Restricts the steps that deliver, lose or duplicate a message to these envelopes. */
  readonly envelope?: StepFilter["envelope"];
  /** Whether to return `obstacles` and `stopped`. */
  readonly explainsCuts?: boolean;
  /** The state that stands for `target`, for a search that does not tell all states apart. */
  readonly reduced?: (target: State) => State;
}

export interface StoppedBranch {
  readonly label: Label;
  /** The network that had no room for one of its messages, if any. */
  readonly full: Network | undefined;
}

/** All steps, failures and cut steps from one state. */
export interface Expansion {
  readonly steps: readonly Step[];
  /** The branches that failed. They have no target state. */
  readonly failures: readonly { readonly label: Label; readonly failure: Failure }[];
  /** The labels of the steps that a bound cut, with the choices made up to that point. */
  readonly cuts: readonly Label[];
  /** The number of branches cut by a bound, or by a capacity with `overflow bound`. */
  readonly cut: number;
  /** With `explainsCuts`: what cut each of those branches. */
  readonly obstacles?: readonly Obstacle[];
  /** With `explainsCuts`: the branches that were blocked or cut in the body of their action. */
  readonly stopped?: readonly StoppedBranch[];
  /** Whether no step that counts as progress is enabled or cut (see docs/language/properties.md). */
  readonly deadlocked: boolean;
  /** Set if a range was sampled, so that there may be further steps. */
  readonly isSampled?: true;
}

/** A global variable, or the variable of one process. */
export interface Slot {
  readonly variable: Variable;
  readonly owner: string | undefined;
}

/** What running code was seen to do in a step. */
export interface Observation {
  /**
   * How the model's step relates to what was observed:
   * - `whole`: it reaches every target, and sends only observed messages;
   * - `part`: it gives each variable its target or leaves it unchanged;
   * - `intermediate`: later steps may overwrite what it does, so the observed values are only suggestions.
   */
  readonly extent: "whole" | "part" | "intermediate";
  /** A target `isRelative` if it was derived from the state before the step, as for a variable that is unchanged. */
  readonly targets: readonly (Slot & { readonly value: Value; readonly isRelative?: boolean })[];
  /** The values that were observed before the step. */
  readonly before?: Observation["targets"];
  /** For `whole`: whether a step agrees with everything that was observed. By default, only the targets count. */
  readonly accepts?: (step: Step) => boolean;
  /** For `intermediate`: whether several steps have already been taken, in a search that may take any number. */
  readonly isLate?: boolean;
  /** For `part`: a target that the step must reach. */
  readonly reached?: Slot;
  /** The sent messages, if they are known. An undefined field matches any value. */
  readonly messages?:
    | readonly { readonly message: Message; readonly to: string; readonly fields: readonly (Value | undefined)[] }[]
    | undefined;
  /** The fields of the received message. */
  readonly received?: readonly (Value | undefined)[] | undefined;
}

/** The domain of a choice in the current state. */
export interface ChoiceDomain {
  has(value: Value): boolean;
  /** Like `has`, but ignores the given ends of a range, and accepts any value of a type. */
  hasBeyond(value: Value, isOpen: (end: "low" | "high") => boolean): boolean;
  items(): readonly Value[];
}

/** A partial description of a step. */
export interface StepFilter {
  readonly action: Action;
  /** The process that takes the step. If absent, any process may. */
  readonly self?: string;
  /** Parameter values by name. The other parameters range over their domains. */
  readonly parameters?: ReadonlyMap<string, Value>;
  /** If `envelope` accepts only copies of one envelope: that one. It saves a scan of the network. */
  readonly sought?: Envelope | undefined;
  /** A filter on the envelope. */
  readonly envelope?: (envelope: Envelope) => boolean;
  /**
   * If given, only these contents are forged, because enumerating all possible ones may be too expensive.
   */
  readonly forgeries?: readonly Envelope[] | undefined;
  /** Whether refusals should include the values involved. */
  readonly explained?: boolean;
  /** Returns the values to try for a parameter or a `pick`, or undefined for its whole domain. */
  readonly candidates?: ((binder: Binder, domain: ChoiceDomain) => readonly Value[] | undefined) | undefined;
  /** Returns what the step has to explain. A machine may use that to omit other steps; the plain one does not. */
  readonly observe?: (() => Observation) | undefined;
}

/** The matching steps, and the reasons why other matching instances have no step. */
export interface Attempt {
  readonly steps: readonly Step[];
  readonly refusals: readonly Refusal[];
  /**
   * The number of branches that a bound cut. Unlike in `expand`, their bodies are not tried: one may block only because
   * the model is too small for what code or a log has done.
   */
  readonly cut: number;
  /** What cut each of those branches. It may be absent if there are none. */
  readonly cuts?: readonly Obstacle[];
}

/** What stops a branch: a false condition (or conjunct of a guard or `bound`), or a full network. */
export interface Obstacle {
  readonly formula?: Expr;
  readonly network?: Network;
}

export interface Refusal extends Obstacle {
  readonly label: Label;
  readonly reason: string;
  readonly span: Span;
  readonly values: readonly { readonly text: string; readonly value: Value; readonly type?: Type }[];
  /** Present if the branch ended in a model error or a failed assertion. */
  readonly failure?: Failure;
}

/** Why an action instance is disabled, for deadlock reports and `expect disabled`. */
export interface Blocked {
  readonly action: Action;
  readonly self?: string;
  readonly parameters: readonly Named[];
  readonly envelope?: Envelope;
  /** Describes the hidden condition, guard or `require` that is false. `span` is its location. */
  readonly reason: string;
  readonly span: Span;
  /** The guard, or the part of it that is false. */
  readonly formula?: Expr;
}

/** The abstract action that comes closest to producing a wanted state, and what blocks it. */
export interface ClosestAction {
  readonly label: Label;
  /** The state that the action would lead to, which may match the wanted state only in part. */
  readonly target: State;
  /** Why the action is disabled. If absent, it is enabled but leads to a different state. */
  readonly refusal?: Omit<Refusal, "label">;
  /** Set if the action is blocked before its effect is known. It was chosen because it sends this wanted message. */
  readonly sends?: Message;
}
