/** The choices of the search, and what it remembers about where they lead. */

import type { Failure } from "../outcome/violations.ts";
import type { Encoded, HandshakeFailure, NodeEffect, StepResult } from "../runtime/index.ts";
import type { NumberedAnswer, PendingCall, PendingCalls } from "./pending-calls.ts";

export type MoveKind =
  | "start"
  | "arrive"
  | "answer"
  | "fail"
  | "lose"
  | "timer"
  | "immediate"
  | "task"
  | "crash"
  | "outage"
  | "connect"
  | "refuse"
  | "disconnect"
  | "advance"
  | "expire"
  | "outlast"
  | "defer"
  | "elapse"
  | "stall"
  | "freeze"
  | "resume"
  | "skip";

/** Postpones a timer that is due at the time `due`. `node` is an index among the stores and nodes. */
export interface TimerShift {
  readonly node: number;
  readonly timer: number;
  readonly due: number;
  readonly by: number;
}

/** The complete effect of a move that changes only its owner's column and its key column. */
export interface Shortcut {
  readonly ownerColumn: number;
  readonly ownerValue: number;
  readonly keyValue: number;
  /** The id of the time at which it holds, or -1 for any. */
  readonly time: number;
}

/** What a move gives to the caller in place of the call's own answer (see `http-failures.ts` and `socket-failures.ts`). */
export interface Ending {
  /** The end of the move's label, which tells it from the other moves of its call. */
  readonly suffix: string;
  readonly answer: NumberedAnswer;
  /** The part of an HTTP response whose beginning arrives before the error. */
  readonly truncated?: Encoded;
  /** Whether the beginning of a database's answer arrives before the error. */
  readonly isSplit?: boolean;
  /** Whether the peer closes the connection normally, and does not reset it. */
  readonly isClose?: boolean;
  readonly handshake?: HandshakeFailure;
  /** If set, the server must be down, and must have turned away fewer than this many new requests of the caller. */
  readonly refusalLimit?: number;
}

/** A choice of the search. */
export class Move<Owner> {
  readonly kind: MoveKind;
  /** The node whose column enables it: for a call, the caller. Absent if time passes, and for an outage, a pause or a skip. */
  readonly owner: Owner | undefined;
  readonly call: PendingCall | undefined;
  /**
   * The length of a stall, the index of the store that has an outage or of the node that pauses, or the node's number for a
   * timer, an immediate, a task or an ended connection.
   */
  readonly argument: number;
  /** How a move of the kind `answer`, `fail` or `refuse` ends its call. */
  readonly ending: Ending | undefined;
  /** Whether its label needs format 4 of saved failures. Older failures lack such moves. */
  readonly isAdded: boolean;
  /** The timers that a move of the kind `skip` postpones. */
  shifts: readonly TimerShift[] | undefined = undefined;
  /** The owner's value after a move in which the owner does not run, by the id of the answer or else under -1. */
  next: Map<number, number> | undefined = undefined;
  /** The owner's steps, if it runs. */
  steps: StepCache | undefined = undefined;
  /** The one column besides the owner's and the time that the move reads, and its effect for each value of that column. */
  keyColumn = 0;
  shortcuts: Map<number, Shortcut> | undefined = undefined;

  constructor(kind: MoveKind, owner?: Owner, call?: PendingCall, argument = 0, ending?: Ending) {
    this.kind = kind;
    this.owner = owner;
    this.call = call;
    this.argument = argument;
    this.ending = ending;
    this.isAdded = kind === "outlast" || kind === "defer" || Boolean(ending?.isClose || ending?.handshake);
  }
}

export const skipMove = <Owner>(shifts: readonly TimerShift[]): Move<Owner> =>
  Object.assign(new Move<Owner>("skip"), { shifts });

/** A change that a node's step or crash makes to the calls that others have made to it. */
export interface CallerEdit {
  readonly id: number;
  apply(calls: PendingCalls): PendingCalls;
}

/** One outcome of giving a node an input. */
export interface NodeStep {
  /** The node's next value. */
  readonly value: number;
  readonly edits: readonly CallerEdit[];
  readonly effects: readonly NodeEffect[];
  readonly failure: Failure | undefined;
  readonly dependsOnTime: boolean;
  /** The results of `Math.random` that the search chose. */
  readonly random: readonly number[];
  readonly openings: StepResult["openings"];
  /** The number of the short wait that is slow in this outcome. */
  readonly slowWait?: number;
}

/** The variant of `step` in which the short wait with this number is slow. */
export interface SlowOutcome {
  readonly step: NodeStep;
  readonly wait: number;
}

/** The outcomes of one input in one value. They are kept by time only if they depend on it. */
export class StepCache {
  #always: readonly NodeStep[] | undefined;
  #byTime: Map<number, readonly NodeStep[]> | undefined;

  get(now: number): readonly NodeStep[] | undefined {
    return this.#always ?? this.#byTime?.get(now);
  }

  set(now: number | undefined, steps: readonly NodeStep[]): void {
    if (now === undefined) this.#always = steps;
    else this.#byTime = (this.#byTime ?? new Map()).set(now, steps);
  }
}
