/**
 * The meaning of one operation: which states of the object it may be applied to, and what it makes of them. An object is
 * nothing but a first state and the effects that its operations are.
 */
import type { Type, TypedObject } from "../../language/ir/index.ts";
import type { Datum } from "./datum.ts";
import type { Operation, Problem } from "./operation.ts";

export interface Effect {
  /** `write 3`, `read → 2`. */
  readonly text: string;
  /** Effects of one object that share it have the same meaning. */
  identity(): string;
  /** It never changes a state that it fits. */
  readonly observes: boolean;
  /** A change after which the state has only more: what an observation saw too much of stays too much. */
  readonly grows?: boolean;
  /** Of an observation: whether it fits `state`, or may fit it after changes that grow it. Absent where nothing is known. */
  readonly ahead?: (state: Datum) => boolean;
  /** What it does, if it is an operation of a FIFO queue. It agrees with `apply`. */
  readonly queueStep?: QueueStep;
  /** The state afterwards; nothing when the operation can't have had its result here. */
  apply(state: Datum): Datum | undefined;
  /** Why it does not fit `state`, for people. */
  refusal(state: Datum): string;
}

export type QueueStep =
  | { readonly kind: "enqueue"; readonly item: Datum }
  | { readonly kind: "dequeue"; accepts(head: Datum): boolean }
  | { readonly kind: "findEmpty" };

/** The earliest and the latest moment at which an item can leave a queue. */
export interface Stay {
  readonly from: number;
  readonly to: number;
}

/** The effect of an operation, or why it is not one of this object's. */
export type Meaning = Effect | Problem;

/** What the user says about the fields and results of a log. */
export interface Conventions {
  /** Arguments that no parameter takes, and fields of results, that have no meaning. */
  readonly ignoredFields?: readonly string[];
  /** The field that holds the result, where a result is a record. */
  readonly resultField?: string;
  /** Operations whose results have no meaning. */
  readonly ignoredResults?: readonly string[];
}

/** The objects of a file. */
export interface Specification {
  readonly name: string;
  readonly operations: readonly string[];
  /** The first object, with the types that its theory does not define. */
  readonly first: { readonly object: TypedObject; readonly open: ReadonlySet<Type> };
  /** For these operations, and no others. `initial`: what it holds at first instead; a text says why it can't. */
  objectFor(operations: readonly Operation[], initial?: Datum, conventions?: Conventions): SequentialObject | string;
}

export interface SequentialObject extends ObjectBehaviour {
  /** Operations with different keys are on different objects. */
  readonly isOnePerKey: boolean;
  /** Why the meaning of an operation is only a guess: it has an unused argument, or a result of an unexpected shape. */
  ambiguity(operation: Operation): Problem | undefined;
  /** Whether the operation's `value` was taken for the name of the caller, and is not that name. */
  takesValueAsClient(operation: Operation): boolean;
}

export interface ObjectBehaviour {
  readonly initial: Datum;
  meaning(operation: Operation): Meaning;
  /** What more is known once all operations are. It may only leave out what no explanation needs. */
  narrow?(operations: readonly Operation[]): Narrowing | undefined;
  /** Set once the object has computed an integer that it cannot hold exactly. A violation then proves nothing. */
  overflow?(): string | undefined;
  /** The state as a sentence: `it holds 3`. */
  describe(state: Datum): string;
}

export interface Narrowing {
  /** What an operation that is pending, or was answered, does: nothing where it need not have happened. */
  effect(operation: Operation, plain: Effect): Effect | undefined;
  /** A moment before which such an operation has happened, if any explanation exists. */
  deadline(operation: Operation): number;
  /**
   * The one operation that makes the states which this one fits: once anything else has happened after it, this one never
   * fits again. `start`: only the first state is such.
   */
  source?(operation: Operation): Operation | "start" | undefined;
  /** False for states from which the operations can't be explained. It may be true for such states as well. */
  outlook?(state: Datum): boolean;
  /** In a queue: when this item leaves, if that is known. */
  stayOf?(item: Datum): Stay | undefined;
}

export const isEffect = (meaning: Meaning): meaning is Effect => !("problem" in meaning);
