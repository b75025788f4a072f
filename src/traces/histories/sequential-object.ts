/**
 * The meaning of one operation: the states in which it is valid, and the state that it produces. A sequential object is
 * just an initial state and the effects of its operations.
 */
import type { Type, TypedObject } from "../../language/ir/index.ts";
import type { Datum } from "./datum.ts";
import type { InvalidOperation, Operation, Problem } from "./operation.ts";

export interface Effect {
  /** A description, such as `write 3` or `read → 2`. */
  readonly text: string;
  /** A key that is equal for effects of one object that have the same meaning. */
  identity(): string;
  /** True for a read-only effect. */
  readonly isReadOnly: boolean;
  /** True for a monotonic update: a state that contains more than a read returned still does afterwards. */
  readonly grows?: boolean;
  /** For a read: whether it is valid in `state` or may become valid after monotonic updates. Undefined if unknown. */
  readonly canBecomeValid?: (state: Datum) => boolean;
  /** Set if the effect is known to return the whole state, or to replace it. */
  readonly registerStep?: "read" | "write";
  /** The same effect as a FIFO queue step, if it is one. It must agree with `apply`. */
  readonly queueStep?: QueueStep;
  /** Returns the next state, or undefined if the operation cannot have had its result in this state. */
  apply(state: Datum): Datum | undefined;
  /** Explains why the effect is not valid in `state`. */
  refusal(state: Datum): string;
}

export type QueueStep =
  | { readonly kind: "enqueue"; readonly item: Datum }
  | { readonly kind: "dequeue"; accepts(head: Datum): boolean }
  | { readonly kind: "findEmpty" };

/** The earliest and latest positions at which an item can leave a queue. */
export interface DequeueInterval {
  readonly from: number;
  readonly to: number;
}

/** The effect of an operation, or the reason why the object does not support it. */
export type Meaning = Effect | Problem;

/** User options for interpreting the fields and results in a log. */
export interface Conventions {
  /** Result fields, and arguments that match no parameter, to ignore. */
  readonly ignoredFields?: readonly string[];
  /** The field that holds the result when a result is a record. */
  readonly resultField?: string;
  /** The names of operations whose results are ignored. */
  readonly ignoredResults?: readonly string[];
  /** Called wherever each operation takes more memory. It may throw to end the check. */
  readonly checkpoint?: (() => void) | undefined;
}

/** The objects defined in a `.spec` file. */
export interface Specification {
  readonly name: string;
  readonly operations: readonly string[];
  /** Set for the bundled objects whose histories can be checked by their dependency graph. */
  readonly transactionsOn?: "lists" | "registers";
  /** The first object, and the types that its theory leaves undefined. */
  readonly first: { readonly object: TypedObject; readonly open: ReadonlySet<Type> };
  /**
   * Creates a sequential object that is valid for these operations only. `initial` overrides its initial value; if that
   * is invalid, returns an error message.
   */
  objectFor(operations: readonly Operation[], initial?: Datum, conventions?: Conventions): SequentialObject | string;
}

export interface SequentialObject extends ObjectBehaviour {
  /** Whether each key is an independent object. */
  readonly isOnePerKey: boolean;
  /** The fields of results that are not checked, other than those in `ignoredFields`. */
  readonly uncheckedFields?: readonly string[];
  /** For each name, the first operation whose result or arguments may say more than was read from them. */
  readonly unclearResults?: readonly InvalidOperation[];
  /**
   * Reports an operation whose meaning is only a guess, because it has an unused argument or a result of an unexpected
   * shape.
   */
  ambiguity(operation: Operation): Problem | undefined;
  /** Whether the operation's `value` was interpreted as the client's name although it differs from that name. */
  takesValueAsClient(operation: Operation): boolean;
}

export interface ObjectBehaviour {
  readonly initial: Datum;
  meaning(operation: Operation): Meaning;
  /**
   * Derives pruning information from the complete set of operations. It may exclude only choices that no linearization
   * needs.
   */
  narrow?(operations: readonly Operation[]): Narrowing | undefined;
  /** Set once the object has computed an integer that it cannot hold exactly. A violation then proves nothing. */
  overflow?(): string | undefined;
  /** Describes the state in a sentence, such as `it holds 3`. */
  describe(state: Datum): string;
}

export interface Narrowing {
  /** Refines the effect of a pending or completed operation. Returns undefined if the operation can be omitted. */
  effect(operation: Operation, plain: Effect): Effect | undefined;
  /** A position before which a pending operation must take effect, if the history is linearizable at all. */
  deadline(operation: Operation): number;
  /**
   * The only operation that produces a state in which this one is valid, so that any later update rules this one out.
   * `start` means that only the initial state qualifies.
   */
  source?(operation: Operation): Operation | "start" | undefined;
  /** Returns false only for states from which no linearization exists. True is inconclusive. */
  isViable?(state: Datum): boolean;
  /** For a queue: the interval in which this item is dequeued, if known. */
  dequeueIntervalOf?(item: Datum): DequeueInterval | undefined;
}

export const isEffect = (meaning: Meaning): meaning is Effect => !("problem" in meaning);
