/** The result of exploring async code, as plain data. Reports, `--json` and the HTML view all derive from it. */
import type { WrittenPart } from "../../base/support/index.ts";
import type { ExploredModel } from "../model/results.ts";

/** A line of the user's code. `file` is relative to the working directory if it is inside it. */
export interface SourceLine {
  readonly file: string;
  readonly line: number;
}

/** A call of a store's or a node's method. Values in a trace are text on one line, in JavaScript notation. */
export interface TraceCall {
  /** Numbers the calls of one trace from 1, so that the events of a call can be connected. */
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly method: string;
  readonly args: readonly string[];
  readonly source?: SourceLine;
  /** Set if it goes to a server. Its `arrive` event then stands for the whole round trip, and has the caller's effects. */
  readonly statement?: TraceStatement;
}

/** An SQL statement or a Redis command. */
export interface TraceStatement {
  readonly text: string;
  readonly parameters: readonly string[];
  /** The node, with the number of the connection if it has several, as in `shop/2`. */
  readonly session: string;
  /** Set if it seems to be part of a package's own work, such as polling. Its line is then the one that started that work. */
  readonly isInPackage?: boolean;
  /** Numbers the connections of one trace from 1. Unlike `session`, it differs between servers and after a restart. */
  readonly connection: number;
  /** The `id` of the call that the node was serving, such as an HTTP request. Only a counterexample has it, if it is known. */
  readonly request?: number;
}

/** What a server has done with a statement. */
interface StatementResult {
  /** The rows, the reply or the error. It may be empty. */
  readonly text: string;
  readonly isError: boolean;
  /** Whether the statement waits after this step, and whether it has waited before it. */
  readonly isBlocked: boolean;
  readonly isResumed: boolean;
  /** Set if it waits for no lock, but is overtaken by the steps that follow. `text` then says how far it has got. */
  readonly isPaused?: boolean;
  /** Set if the session has an open transaction after this step, which includes that of a paused statement. */
  readonly inTransaction?: boolean;
  /** The sessions that hold the locks for which it waits. */
  readonly waitsFor: readonly string[];
}

/** How a call ended. `value` is absent if it returned `undefined`. If `isPartial`, more of an HTTP response follows. */
export type TraceAnswer = { readonly value?: string; readonly isPartial?: boolean } | { readonly error: string };

/** What the search decided in one step. */
export type TraceEvent =
  | { readonly kind: "start"; readonly isRestart: boolean }
  /** A call reaches its store or node. It is abandoned if its caller has crashed or was told that it failed. */
  | {
      readonly kind: "arrive";
      readonly call: TraceCall;
      readonly isAbandoned: boolean;
      /** Set if this HTTP request has arrived earlier, and the server now notices that its client has gone. */
      readonly isDisconnect?: boolean;
      readonly result?: StatementResult;
    }
  /** The caller receives the answer. */
  | { readonly kind: "answer"; readonly call: TraceCall; readonly answer: TraceAnswer }
  /** The caller receives an injected error. A call that has not arrived yet may still do so. */
  | {
      readonly kind: "fail";
      readonly call: TraceCall;
      readonly hasArrived: boolean;
      readonly error: string;
      /** Set if the caller gets the beginning of an HTTP response, or of a database's answer, before the error. */
      readonly isTruncated?: boolean;
      /** Set if the peer closes the connection normally, and does not reset it. */
      readonly isClosed?: boolean;
      /** Set if the call opens a connection, which is accepted and ends in a later step, before its handshake is answered. */
      readonly isInHandshake?: boolean;
    }
  /** An abandoned call is lost before it arrives. If `isDisconnect`, only the end of its HTTP connection is lost. */
  | { readonly kind: "lose"; readonly call: TraceCall; readonly isDisconnect?: boolean }
  /** `task` is `immediate`, or names a function that finishes in the thread pool. A timeout or an interval has none. */
  | { readonly kind: "timer"; readonly ms: number; readonly task?: string; readonly source?: SourceLine }
  /** Time passes. It is late if other steps were possible, and a stall if it does not end at a timer or an expiry. */
  | { readonly kind: "time"; readonly ms: number; readonly isLate: boolean; readonly isStall: boolean }
  /** A server ends all of its sessions, and begins to refuse connections. */
  | { readonly kind: "outage" }
  /**
   * With `outage` or `fail`, a node learns what has become of a connection. `recovered` is the first one that is accepted
   * after an outage, and `cut` is one that has ended with an answer still on its way. `number` counts from 1.
   */
  | {
      readonly kind: "connection";
      readonly store: string;
      readonly number: number;
      readonly status: "accepted" | "recovered" | "refused" | "ended" | "cut";
      /** Set if a `refused` connection is accepted, and ends in a later step: `closed`, or with 57P03 while `stopping` or `starting`. */
      readonly handshake?: string;
      readonly source?: SourceLine;
    }
  /** A node freezes, or continues after `ms` milliseconds. */
  | { readonly kind: "pause" }
  | { readonly kind: "resume"; readonly ms: number }
  /** A node's idle polls are left out for `ms` milliseconds. */
  | { readonly kind: "skip"; readonly ms: number }
  | { readonly kind: "crash" };

/** What a node or store did in response to an event. */
export type TraceEffect =
  | { readonly kind: "call"; readonly call: TraceCall }
  /** It has closed the connection of an HTTP request before the end of the response. */
  | { readonly kind: "abort"; readonly call: TraceCall }
  /** It has answered a call. The caller receives the answer in a later step. */
  | { readonly kind: "reply"; readonly call: TraceCall; readonly answer: TraceAnswer }
  | { readonly kind: "setTimer"; readonly ms: number; readonly task?: string; readonly source?: SourceLine }
  | { readonly kind: "clearTimer"; readonly ms: number; readonly task?: string; readonly source?: SourceLine }
  /** `Math.random` returned these values, chosen from the `random` option. */
  | { readonly kind: "random"; readonly values: readonly number[] }
  /** The node's function has returned. */
  | { readonly kind: "return"; readonly value?: string };

/** A changed part of a store or of a node's value. `before` is absent if it was added, and `after` if it was removed. */
export interface TraceChange {
  /** Starts with the name of the store or node, such as `bank.charges.k1` or `db.get("o1")`. */
  readonly path: string;
  readonly before?: string;
  readonly after?: string;
}

export interface TraceStep {
  /** The node or store that takes the step. Absent if time passes. */
  readonly actor?: string;
  /** The virtual time after the step, in milliseconds since the start. */
  readonly time: number;
  readonly event: TraceEvent;
  readonly effects: readonly TraceEffect[];
  readonly changes: readonly TraceChange[];
  /** With `operations`: set if the services are starting or `prepare` is running, and an operation follows. */
  readonly isStartUp?: boolean;
}

export type ViolationKind =
  | "always"
  | "atEnd"
  | "atUntil"
  | "exception"
  | "unhandledRejection"
  | "deadlock"
  | "model"
  | "invariant";

export interface Violation {
  readonly kind: ViolationKind;
  /** Set if the check at the end of the run is not the user's `atEnd`, but the comparison of `operations`. */
  readonly title?: string;
  /** What went wrong, such as the message of a failed assertion. It may have several lines. */
  readonly message: string;
  /** The node that threw, or that waits forever. */
  readonly node?: string;
  /** The key whose instance of the model failed, in JavaScript notation: `"a1"` with its quotes, or `7`. */
  readonly key?: string;
  /** The line that threw, or the line of the model's false guard or violated invariant. */
  readonly source?: SourceLine;
}

/** A failure that the `replay` option runs again. It is JSON. */
export interface SavedFailure {
  readonly format: string;
  /** Selects the values of `Math.random` and its relatives. Only a failure of a random run has it. */
  readonly seed?: number;
  /** What `Date.now()` returned at the start, unless it was the default. */
  readonly now?: number;
  /** The time in the initial data because of which the run started at the real time. */
  readonly dataTime?: number;
  /** The Redis stores that had `scans: "whole"`. */
  readonly wholeScans?: readonly string[];
  /** With `operations`: where it has happened. */
  readonly case?: SavedCase;
  readonly steps: readonly string[];
}

/** The pair or the retry of a saved failure. */
export interface SavedCase {
  readonly operations: readonly string[];
  /** Set if the failure is in a serial run: its nodes, in their order. */
  readonly serialOrder?: readonly string[];
  /** The bound of the serial runs with which outcomes were compared. */
  readonly delays: number | "all";
}

export interface Counterexample {
  readonly violation: Violation;
  readonly steps: readonly TraceStep[];
  /** With `prepare`, the steps before the first operation. `steps` follows them. */
  readonly startUp?: readonly TraceStep[];
  /** Whether no failure has fewer steps. */
  readonly isShortest: boolean;
  /** The seed of the random run that failed. */
  readonly seed?: number;
  /** Every store, and the value of every node that has returned one, after the last step. */
  readonly finalState: { readonly [name: string]: string };
  readonly replay: SavedFailure;
}

export interface ExploreStatistics {
  /** The number of distinct states. Random runs and replays count every state that they pass. */
  readonly states: number;
  readonly transitions: number;
  /** The number of steps on the longest path that was followed. */
  readonly depth: number;
  /** The number of states in which nothing is left to do. `atEnd` is checked in these. */
  readonly ends: number;
  /** The number of states that have nothing left to do but timers after `until`. `atUntil` is checked in these too. */
  readonly cut: number;
  /** The number of distinct states of single nodes. Each of them ran the code. */
  readonly nodeStates: number;
  /**
   * How often a service was started: a node that listens for HTTP requests or, with `operations`, any of `nodes`. For a
   * case, it includes the serial runs that no earlier case has made. Absent without a service.
   */
  readonly starts?: number;
  /** The number of distinct requests that real servers have run. Absent without servers. */
  readonly serverRequests?: number;
  /** The number of random runs. Absent without `seeds`. */
  readonly runs?: number;
  /** The number of schedules that were run. One that reaches a known state ends there. Absent without `delays`. */
  readonly schedules?: number;
  /** The number of random runs that were added because the exhaustive search was running out of budget. */
  readonly priorityRuns?: number;
}

/** The bounds within which a verdict holds. */
export interface ExploreBounds {
  readonly faults: {
    readonly crash: number;
    readonly fail: number;
    readonly late: number;
    readonly outage?: number;
    readonly pause?: number;
  };
  /** The length of the longest pause in milliseconds. Absent without the fault `pause`. */
  readonly maxPause?: number;
  /** The maximum number of delays in a schedule. Absent without `delays`. */
  readonly delays?: number;
  readonly stalls: readonly number[];
  readonly until?: number;
  /** The time after which no fault begins. Absent without that option. */
  readonly faultsUntil?: number;
  readonly ordered: boolean;
  /** What `Date.now()` returns at the start, unless it is the default. */
  readonly now?: number;
}

/** The part of an unfinished search that has passed: all `schedules` with at most this many `delays`, with all faults. */
export interface CoveredBound {
  readonly delays: number;
  readonly schedules: number;
}

export type InconclusiveCause =
  | "maxStates"
  | "maxDepth"
  | "maxTime"
  | "maxMemory"
  | "interrupted"
  /** The search has found no failure, but there is a warning. */
  | "warning"
  /** No node made a call, set a timer or returned a value. */
  | "nothingHappened"
  /** No run came to an end, so `atEnd` was never evaluated. */
  | "noEnd"
  /** `atEnd` is false in a run that `until` has cut. */
  | "unfinishedRun"
  /** A condition or `as` never read its argument, so it cannot have seen the explored states. */
  | "checkReadsNothing"
  /** Every HTTP request was rejected before it reached a store. */
  | "allRejected"
  /** `http` got the requests for a node that never listened. */
  | "neverListened"
  | "invalidUrl"
  /** Data that an operation has changed was not compared, because an endless timer changes it too. */
  | "timerData"
  /** The saved failure does not fit the code any more. */
  | "staleReplay"
  /** `mergeIdle` merged states that behave differently. */
  | "unsoundMerge"
  /** The nodes write and read a variable that they share, and that a crash does not reset. */
  | "sharedState"
  /** The values that `as` returns never changed, so the model took no step. */
  | "projectionNeverChanges"
  /** Fitting the model to the values of the code may have hidden a violation. */
  | "weakenedModel"
  /** The values of the code exceed a size of the model that may not grow. */
  | "exceededSize"
  /** The model was not searched far enough to accept or reject a step. */
  | "modelBudget";

/** Something that the code depends on, and that the search has left out. */
export interface Omission {
  /** Such as `signal` or `sessionLock`. Later versions may add kinds. */
  readonly kind: string;
  /** The first statement, signal or node of that kind. */
  readonly subject: string;
  readonly source?: SourceLine;
  /** What was left out, and what to do about it. It is also one of the `assumptions`. */
  readonly message: string;
}

/** Advice about a fault or a stand-in that the search has not reached. */
export interface UnreachedPart {
  readonly kind: "fault" | "standIn";
  /** It is also one of the `warnings`. */
  readonly message: string;
}

/** Something that the search has noticed. A warning fails the check, advice fails a strict one, and a note never does. */
export interface Remark {
  readonly severity: "warning" | "advice" | "note";
  readonly message: string;
  /** The line of the options that accepts a warning, or that turns off the default which the advice is about. */
  readonly accept?: string;
  /** Set if it is about something that the search has not reached. */
  readonly kind?: UnreachedPart["kind"];
}

interface OutcomeBase {
  /** `bounded` covers the schedules within `delays`, `random` is a sample of the schedules, and `replay` is a single one. */
  readonly mode: "exhaustive" | "bounded" | "random" | "replay";
  readonly stores: readonly string[];
  readonly nodes: readonly string[];
  /** What was checked. The last three kinds always are. */
  readonly checked: readonly ViolationKind[];
  /** Present with the option `model`. */
  readonly model?: ExploredModel;
  readonly bounds: ExploreBounds;
  /** The statuses of the HTTP responses that nodes have received from nodes, in ascending order. Absent if there are none. */
  readonly statuses?: readonly number[];
  /** The PostgreSQL and Redis stores to which no node has sent a statement. Absent if there are none. */
  readonly unusedServers?: readonly string[];
  /** Sentences that a pass depends on, such as the assumption of `mergeIdle`. */
  readonly assumptions: readonly string[];
  /** The assumptions that follow from the kind of search or store, whatever the code does. Absent if there are none. */
  readonly standardAssumptions?: readonly string[];
  /** The assumptions that a particular statement or line has caused, one of each kind. Absent if there are none. */
  readonly omissions?: readonly Omission[];
  /** What a search without a failure has done with your timers and signal listeners, and with the model's actions. */
  readonly parts?: readonly WrittenPart[];
  /** The warnings, advice and notes. */
  readonly remarks: readonly Remark[];
  /** The messages of all `remarks`. */
  readonly warnings: readonly string[];
  /** The remarks about what the search has not reached. Absent if there are none. */
  readonly unreached?: readonly UnreachedPart[];
  readonly statistics: ExploreStatistics;
  readonly seconds: number;
}

export type ExploreOutcome = OutcomeBase &
  (
    | { readonly verdict: "holds" }
    | { readonly verdict: "violated"; readonly counterexample: Counterexample }
    | {
        readonly verdict: "inconclusive";
        readonly cause: InconclusiveCause;
        readonly reason: string;
        readonly advice: string;
        /** Set if a limit ended the search after it had covered a delay bound. */
        readonly covered?: CoveredBound;
        /** One round of the steps that the longest run keeps repeating. `first` is the number of its first step, from 1. */
        readonly repeating?: { readonly first: number; readonly steps: readonly TraceStep[] };
      }
    /** The code cannot be explored, as when it does real I/O or is not deterministic, or when `prepare` fails. */
    | {
        readonly verdict: "error";
        readonly message: string;
        readonly source?: SourceLine;
        /** The steps before the one that could not be taken. */
        readonly steps: readonly TraceStep[];
      }
  );
