/**
 * What expressions and statements mention by reference: variables, messages, actions, names and definitions. This file and
 * `code.ts` import each other because that is how a model is: a variable has an initial value, an action has a body, a
 * define is an expression, and expressions read variables, apply defines and ask whether an action is enabled.
 */
import type { Span } from "../../../base/source/index.ts";
import type { Expr, Stmt } from "./code.ts";
import type { ProcessKind, ProcessType, Type } from "./types.ts";

/** A state variable. With a `process`, every member of that kind has its own. */
export interface Variable {
  readonly id: number;
  readonly name: string;
  readonly process?: ProcessKind;
  readonly type: Type;
  readonly storage: "state" | "ghost" | "shared" | "durable" | "volatile";
  /**
   * What it is for: written by the user ("field"), or hidden. Timers hold an option of the remaining ticks (None:
   * stopped, Some(0): expired); controls hold the step of a task, a variant with a last case `done`. `up` and `paused`
   * are booleans of a process; `byzantine` and `side` (one side of a partition) are sets of processes; a `budget` counts
   * what a fault has used; `round` is the next round to run, `over` that the last one has run; `pending` says that a
   * client has an operation of a history open, and the ghosts of its `monitor` whether that is linearizable.
   */
  readonly role:
    | "field"
    | "timer"
    | "control"
    | "up"
    | "paused"
    | "byzantine"
    | "side"
    | "budget"
    | "round"
    | "over"
    | "pending"
    | "monitor";
  /** Of a control: code of other processes may read it. */
  readonly sharedTask?: boolean;
  /** `= e` or `in S`, about `self`; reads variables earlier in the initialisation order only. */
  readonly initial: { readonly mode: "value" | "choice"; readonly value: Expr };
  readonly doc?: string;
  readonly span: Span;
}

export interface Message {
  readonly id: number;
  readonly name: string;
  readonly fields: readonly { readonly name: string; readonly type: Type }[];
  readonly from: ProcessType;
  readonly to: ProcessType;
  /** Index into `networks`. */
  readonly network: number;
  readonly span: Span;
}

export interface Action {
  readonly id: number;
  /** As people write it: `timeout`, `loop`, `on Vote`, `crash`, `tick`. Unique together with the process kind and overloads by guard. */
  readonly name: string;
  readonly kind:
    | "action"
    | "step" // of a task
    | "handler" // delivers an envelope of `message`
    | "round" // every process that is up runs its handler of this round
    | "tick"
    | "drift" // a tick that some processes miss
    | "crash"
    | "restart"
    | "loss"
    | "duplication"
    | "partition"
    | "heal"
    | "pause"
    | "resume"; // prettier-ignore
  /** Whose step it is: `self` ranges over its members; also for crash, restart, pause and resume, one action per kind. */
  readonly process?: ProcessKind;
  readonly parameters: readonly Binder[];
  /** Handlers: the message, and the locals that hold sender and fields. */
  readonly receives?: { readonly message: Message; readonly sender: Local; readonly content: Local };
  /** loss and duplication: which messages; there is an instance per distinct envelope of them in flight. */
  readonly befalls?: readonly Message[];
  /** kind "round": what each process runs, before `body`; `reads` are the messages whose inbox it looks into. */
  readonly rounds?: readonly RoundHandler[];
  readonly urgent: boolean;
  readonly fair: boolean;
  /** Kind "restart": it brings back who has crashed. Otherwise it is a fault, of which the crash is a part. */
  readonly repairs?: boolean;
  /** Hidden conditions (up, not paused, control stands here, budget left), each with words for a deadlock's card. */
  readonly conditions: readonly { readonly condition: Expr; readonly blocked: string }[];
  readonly guard?: Expr;
  /** False: the step is cut (counted; neither a deadlock nor an error). */
  readonly bound?: Expr;
  readonly body: readonly Stmt[];
  readonly span: Span;
}

export interface RoundHandler {
  readonly process: ProcessKind;
  /** Members that do not run it: down, paused or byzantine. */
  readonly conditions: readonly Expr[];
  readonly guard?: Expr;
  /** The round in which it runs; every round without. */
  readonly index?: Expr;
  readonly reads: readonly Message[];
  readonly body: readonly Stmt[];
  readonly span: Span;
}

/** A name that ranges over a set: `i in S`. */
export interface Binder {
  readonly local: Local;
  readonly domain: Expr;
}

/** A name bound in an expression or a block: binder, `let`, parameter, pattern. Unique by id within a model. */
export interface Local {
  readonly id: number;
  readonly name: string;
  readonly type: Type;
  /** Of a `let` whose set is too large to build: lowering puts this in place of the name, which is never bound. */
  readonly standsFor?: Expr;
}

/** A pure function; `self` is set when it is about a process. No recursion. */
export interface Define {
  readonly id: number;
  readonly name: string;
  readonly process?: ProcessKind;
  readonly parameters: readonly Local[];
  readonly body: Expr;
  readonly span: Span;
}

/** Statements with parameters, called from actions of the same process. No recursion. */
export interface Procedure {
  readonly id: number;
  readonly name: string;
  readonly process?: ProcessKind;
  readonly parameters: readonly Local[];
  readonly body: readonly Stmt[];
  readonly span: Span;
}

/** One `cites` line: the title, then places in it. */
export interface Citation {
  readonly texts: readonly string[];
}

export const endsFault = ({ kind, repairs }: Action): boolean => repairs || kind === "heal" || kind === "resume";
