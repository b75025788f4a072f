/**
 * The declarations that expressions and statements refer to: variables, messages, actions, locals and definitions. This
 * file and `code.ts` import each other because the types are mutually recursive: declarations contain expressions, and
 * expressions refer to declarations.
 */
import type { Span } from "../../../base/source/index.ts";
import type { Expr, Stmt } from "./code.ts";
import type { ProcessKind, ProcessType, Type } from "./types.ts";

/** A state variable. If `process` is set, each member of that process type has its own copy. */
export interface Variable {
  readonly id: number;
  readonly name: string;
  readonly process?: ProcessKind;
  readonly type: Type;
  readonly storage: "state" | "ghost" | "shared" | "durable" | "volatile";
  /**
   * The purpose of the variable:
   * - `field`: declared by the user
   * - `timer`: an option of the remaining ticks (None is stopped, Some(0) is expired)
   * - `control`: a task's program counter, a variant whose last case is `done`
   * - `up`, `paused`: per-process flags
   * - `incarnation`: the number that the requests of a process carry since its last crash, for `dropsReplies`
   * - `byzantine`: the set of Byzantine processes
   * - `forged`: the messages of one type that they have sent
   * - `known`: the values of one type that the attacker knows
   * - `drawn`: the values of one type that `fresh` has drawn
   * - `side`: the set of processes on one side of a partition or, with `partial`, the failed links as pairs in both orders
   * - `budget`: how often a fault has occurred
   * - `round`: the next round to run
   * - `over`: whether the last round has run
   * - `pending`: whether a client has a pending operation in a history
   * - `monitor`: a ghost of a history's linearizability monitor
   */
  readonly role:
    | "field"
    | "timer"
    | "control"
    | "up"
    | "paused"
    | "incarnation"
    | "byzantine"
    | "forged"
    | "known"
    | "drawn"
    | "side"
    | "budget"
    | "round"
    | "over"
    | "pending"
    | "monitor";
  /** For a task's program counter: whether other processes may read it. */
  readonly sharedTask?: boolean;
  /** Set for a field that is compared only with code that maps it in `shows`. */
  readonly isOptional?: true;
  /** `= e` or `in S`, evaluated for `self`. It reads only variables that are earlier in the initialization order. */
  readonly initial: { readonly mode: "value" | "choice"; readonly value: Expr };
  readonly doc?: string;
  readonly span: Span;
}

export interface MessageField {
  readonly name: string;
  readonly type: Type;
  readonly isGenerated?: true;
  readonly isGhost?: true;
}

export interface Message {
  readonly id: number;
  readonly name: string;
  /** The fields that `dropsReplies` generates come last. */
  readonly fields: readonly MessageField[];
  /** The ghost fields, if the model was lowered for code. They are then not among `fields`. */
  readonly omittedFields?: readonly MessageField[];
  readonly from: ProcessType;
  readonly to: ProcessType;
  /** Index into `networks`. */
  readonly network: number;
  /** Set for the built-in message `disconnect`, which reports a connection reset. Only that fault sends it. */
  readonly isNotice?: true;
  readonly span: Span;
}

export interface Action {
  readonly id: number;
  /**
   * The name as users write it: `timeout`, `loop`, `on Vote`, `crash`, `tick`. It is unique within a process type,
   * except for handlers that differ by guard.
   */
  readonly name: string;
  readonly kind:
    | "action"
    | "step" // a step of a task
    | "handler" // delivers a message
    | "round" // every process that is up runs its handler for this round
    | "tick"
    | "drift" // a tick that some processes miss
    | "crash"
    | "restart"
    | "loss"
    | "duplication"
    | "disconnect" // resets the connection between two processes
    | "partition"
    | "heal"
    | "pause"
    | "resume";
  /**
   * The process type that `self` ranges over. Crash, restart, pause and resume also have one action per process type.
   */
  readonly process?: ProcessKind;
  readonly parameters: readonly Binder[];
  /** For a handler: the message type, and the locals that hold the sender and the fields. */
  readonly receives?: { readonly message: Message; readonly sender: Local; readonly content: Local };
  /** Set for the generated handler that drops the replies to requests from before a crash. */
  readonly dropsReply?: true;
  /** Set for a generated action that adds to a `forged` variable. */
  readonly isForgery?: true;
  /**
   * For loss and duplication: the affected message types. There is one action instance per distinct message in flight.
   */
  readonly affectedMessages?: readonly Message[];
  /** For duplication: while this holds, the step is blocked if a network with extra room exceeds its declared capacity. */
  readonly waitsForRoom?: Expr;
  /** For a round: the handlers that the processes run before `body`. */
  readonly rounds?: readonly RoundHandler[];
  readonly urgent: boolean;
  readonly fair: boolean;
  /**
   * For a restart: true if it recovers a crashed process. Otherwise it is the `restart` fault, which includes the
   * crash.
   */
  readonly repairs?: boolean;
  /**
   * Implicit preconditions (up, not paused, task at this step, budget left). `blocked` is the reason that a deadlock
   * report shows if one is false.
   */
  readonly conditions: readonly { readonly condition: Expr; readonly blocked: string }[];
  readonly guard?: Expr;
  /** If it is false, the step is cut off. That is counted, but is neither a deadlock nor an error. */
  readonly bound?: Expr;
  /**
   * Whether an enabled instance would also be enabled if Byzantine processes stayed silent. If this is false or fails, its
   * steps are *aided*: fairness does not require them, and they do not prevent a deadlock. It does not affect which steps
   * exist, so traversals omit it.
   */
  readonly unaided?: Expr;
  readonly body: readonly Stmt[];
  readonly span: Span;
}

export interface RoundHandler {
  readonly process: ProcessKind;
  /** The conditions for a member to run the handler: it is up, not paused and not Byzantine. */
  readonly conditions: readonly Expr[];
  readonly guard?: Expr;
  /** The round in which it runs. If absent, it runs in every round. */
  readonly index?: Expr;
  readonly reads: readonly Message[];
  /** Set in the copy of a round that `Action.unaided` tries. Its inboxes hold no forged messages. */
  readonly ignoresForgeries?: true;
  readonly body: readonly Stmt[];
  readonly span: Span;
}

/** A variable that ranges over a set: `i in S`. */
export interface Binder {
  readonly local: Local;
  readonly domain: Expr;
}

/** A local variable: a binder, `let`, parameter or pattern variable. Its id is unique within the model. */
export interface Local {
  readonly id: number;
  readonly name: string;
  readonly type: Type;
  /** Set for a `var`, whose value `setLocal` statements change. */
  readonly isMutable?: true;
  /**
   * For a name in a tuple pattern, a `let` whose set is too large to build, or a condition that is passed by name: the
   * expression that replaces every use. The local itself is never bound.
   */
  readonly standsFor?: Expr;
  /** Set for a condition that is passed by name. It keeps its own location, so that reports quote the caller's text. */
  readonly isCondition?: true;
}

/** A pure function. No chain of `apply` leads back to it (see `recurse`). If `process` is set, its body may use `self`. */
export interface Define {
  /** Atoms and memoized functions are keyed by it, so a copy with another body needs another id. */
  readonly id: number;
  readonly name: string;
  readonly process?: ProcessKind;
  readonly parameters: readonly Local[];
  readonly body: Expr;
  readonly span: Span;
}

/** A non-recursive procedure, called from the actions of the same process. */
export interface Procedure {
  readonly id: number;
  readonly name: string;
  readonly process?: ProcessKind;
  readonly parameters: readonly Local[];
  readonly body: readonly Stmt[];
  readonly span: Span;
}

/** One `cites` line: a title, followed by sections of that source. */
export interface Citation {
  readonly texts: readonly string[];
}

export const endsFault = ({ kind, repairs }: Action): boolean => repairs || kind === "heal" || kind === "resume";

/** Fault actions, which are never required to happen. */
export const faultActionKinds: ReadonlySet<Action["kind"]> = new Set<Action["kind"]>([
  "crash",
  "loss",
  "duplication",
  "disconnect",
  "partition",
  "pause",
  "drift",
]);

/**
 * Whether an action can be fair. A restart after a crash can. The `restart` fault cannot, since it includes the crash;
 * naming it is not an error, because the crash fault may be disabled in this configuration.
 */
export const canBeFair = ({ kind, repairs }: Action): boolean =>
  !faultActionKinds.has(kind) && (kind !== "restart" || repairs === true);
