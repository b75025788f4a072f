/** The inputs that a node takes, the effects that it has, and what is known about it in between. */

import type { CallSite } from "../../../instrumentation/interception/index.ts";
import type { Encoded } from "../values/encode.ts";
import type { Route } from "./connections.ts";
import type { NodeProcess, ProcessOptions } from "./node-process.ts";
import type { StartCounts } from "./start-counts.ts";

export type NodeInput = (
  | { readonly kind: "start" }
  /** If `ok` is false, the call rejects with the value. */
  | {
      readonly kind: "answer";
      readonly call: number;
      readonly ok: boolean;
      readonly value: Encoded;
      /** Set if the value is a part of an HTTP response, after which the call stays open. */
      readonly isPartial?: boolean | undefined;
      /** For a failure, the part of an HTTP response of which only the beginning has arrived. */
      readonly truncated?: Encoded | undefined;
    }
  /** The client of an open HTTP request has closed its connection. */
  | { readonly kind: "hangUp"; readonly request: number }
  /** An incoming call of a method of what the node's function returned. */
  | { readonly kind: "request"; readonly method: string; readonly args: Encoded }
  | { readonly kind: "timer"; readonly timer: number }
  /** An outage has ended a connection. If `isAbrupt`, the last output of the server is lost. */
  | { readonly kind: "disconnect"; readonly connection: string; readonly isAbrupt: boolean }
  /**
   * A store runs a method to which the node has passed functions. `prepare` returns that method of a new copy of the
   * store, and `key` identifies that method and state.
   */
  | { readonly kind: "callback"; readonly call: number; readonly key: string; prepare(): (args: unknown[]) => unknown }
) & {
  /** What the first calls of `Math.random` return in this step. Later calls use the node's seeded stream. */
  readonly random?: readonly number[];
  /** The short wait of this step that becomes a task, counted from 1 (see `short-waits.ts`). */
  readonly slowWait?: number;
};

/** Receives each part of an answer but the last. If `isTruncated`, only its beginning has arrived, and the call then fails. */
export type PartListener = (value: unknown, isTruncated: boolean) => void;

export const immediate = "immediate";

/** The number of a call that its caller does not await, because it has crashed or given up. The call may still arrive. */
export const abandoned = -1;

export interface PendingCall {
  readonly call: number;
  readonly target: string;
  readonly method: string;
  readonly args: Encoded;
  readonly site: CallSite;
  /** Set if it goes to a server (see `connections.ts`). An `abandoned` call ends its connection. */
  readonly connection?: string;
  /** Set for an HTTP request, which has a connection of its own, unless `HttpHosts.usesPlainCalls`. */
  readonly isHttp?: boolean;
}

/** Where an exception came from: the node's function, a timer or tick callback, or a promise without a handler. */
export type ThrowOrigin = "main" | "callback" | "rejection";

/** Calls, timers and requests each get the smallest number that the node is not using for that kind. */
export type NodeEffect =
  | ({ readonly kind: "call" } & PendingCall)
  /** The node has aborted an HTTP request. */
  | { readonly kind: "cancel"; readonly call: number }
  /** The first effect of a `request` input. */
  | { readonly kind: "accept"; readonly request: number }
  | {
      readonly kind: "reply";
      readonly request: number;
      readonly ok: boolean;
      readonly value: Encoded;
      readonly error?: unknown;
      /** Set if more of an HTTP response follows, so that the request stays open. */
      readonly isPartial?: boolean;
    }
  /** Replaces a running timer with that number. A timer fires once; an interval sets itself again. */
  | {
      readonly kind: "setTimer";
      readonly timer: number;
      readonly delay: number;
      /** Set if it waits for no time: `immediate`, or the name of a function that finishes in the thread pool. */
      readonly task?: string | undefined;
      /** Set if the task is a short wait. */
      readonly isShort?: boolean;
      readonly site: CallSite;
    }
  | { readonly kind: "clearTimer"; readonly timer: number }
  | { readonly kind: "return" }
  | {
      readonly kind: "throw";
      readonly origin: ThrowOrigin;
      readonly error: unknown;
      readonly message: string;
      readonly site: CallSite;
    };

/** The ways in which a node could get another input during a short wait. */
export interface Openings {
  /** Whether it has a call, a task, an immediate, a timeout of 0 or another wait pending, or has just answered a request. */
  readonly hasWork: boolean;
  readonly takesCalls: boolean;
  /** Whether a timer of the user's own code is running, or a package's timeout, which the rest of the step clears. */
  readonly hasTimer: boolean;
  /** Set if this wait has ended while the slow wait of its step was running. */
  readonly overtakes?: boolean;
}

export interface StepResult {
  /** In program order. */
  readonly effects: readonly NodeEffect[];
  readonly readsClock: boolean;
  /** The number of calls of `Math.random`. */
  readonly draws: number;
  /** Whether the user's own code made one of them. */
  readonly hasOwnDraw?: boolean;
  /** Whether the step has used any random source. */
  readonly usesRandom: boolean;
  /** One item for each short wait, which is undefined for the slow one. */
  readonly openings: readonly (Openings | undefined)[];
}

export interface NodeState {
  /** A `new` node takes only `start`, and only one that has `returned` takes requests. */
  readonly status: "new" | "running" | "returned" | "failed";
  /** Whether the node's function returned an object with methods, or the node listens. */
  readonly hasMethods: boolean;
  /** Whether an HTTP request can arrive: the node has listened, or has finished starting without doing so. */
  readonly takesHttp: boolean;
  readonly hasListened: boolean;
  /** Whether the node has work: it serves calls, awaits one, or has a timer that was not `unref`ed. */
  readonly isAlive: boolean;
  /** Whether it has timers, and a server or a connection that keeps the `unref`ed ones firing. */
  readonly keepsTimers: boolean;
  /** The calls that have no answer yet. */
  readonly calls: readonly PendingCall[];
  /** The calls with which a crash would end its connections. */
  readonly resets: readonly PendingCall[];
  /** The running timers. One without `hasRef` would not keep a real process alive. */
  readonly timers: readonly {
    readonly timer: number;
    readonly hasRef: boolean;
    readonly repeats: boolean;
    /** Whether an `unref`ed timer from the same line has fired. */
    readonly hasFired: boolean;
    readonly site: CallSite;
  }[];
  /** The requests that have no reply yet. */
  readonly requests: readonly number[];
  /** Those of them whose body is slow. */
  readonly awaitedBodies: readonly number[];
  /** Whether the function has returned, and no call, timer or request is open, nor a connection that an outage could end. */
  readonly isIdle: boolean;
  /** The result of `show`, once the function has returned. */
  readonly shown: Encoded | undefined;
}

/** What a path of properties leads to in a store or a service. */
export type Member =
  | { readonly kind: "method" | "namespace" }
  /** Anything else. `problem` is a sentence that says what to do. */
  | { readonly kind: "invalid"; readonly problem: string };

/** The other stores and nodes, as far as a node's handles need to know them. */
export interface Directory {
  /** Undefined for a node, whose members are not known before it has run. */
  memberOf(target: string, path: string): Member | undefined;
  /** Called when a node reads a member that is not known to exist. `site` is undefined unless the code is the user's. */
  noteRead(target: string, path: string, site: () => CallSite | undefined): void;
}

/** The functions of a node in one instance's copy of the module that defines them. */
export interface NodeCode extends Pick<NodeOptions, "main" | "show"> {
  /** Called after each step that is not a replay. */
  readonly afterStep?: (() => void) | undefined;
}

export interface NodeOptions extends ProcessOptions {
  /** Without it, a handle has every method, and a name that is not among `targets` is `undefined`. */
  readonly directory?: Directory | undefined;
  /** The servers by port, if there are any. */
  readonly routes?: ReadonlyMap<number, Route> | undefined;
  /** Whether the servers may refuse and end connections (default false). */
  readonly hasOutages?: boolean | undefined;
  /** Whether connecting is a call even without outages (default false). */
  readonly connectsForFail?: boolean | undefined;
  /** Whether a step that is taken now finds the user's line for each statement, which is slow. */
  readonly findsLines?: (() => boolean) | undefined;
  /** Evaluates the module that defines the node. Its result replaces `main` and `show`. */
  readonly loadCode?: ((process: NodeProcess) => NodeCode | Promise<NodeCode>) | undefined;
  /** Numbers the lanes of requests from 1. If it is set, a table merges the orders of independent requests. */
  readonly lanes?: Map<string, number> | undefined;
  /** Called by a table after each step that is not a replay. */
  readonly afterStep?: (() => void) | undefined;
  /** A table adds each start of an instance to it, replays included. */
  readonly starts?: StartCounts | undefined;
  readonly name: string;
  /** Names the code in error messages (default: `node NAME`). */
  readonly who?: string;
  /** The user's function. Every method of a handle returns a promise, and has a `call` effect. */
  readonly main: (handles: never, name: string) => unknown;
  /** The names of the handles. `fetch` calls `http`. */
  readonly targets: readonly string[];
  /** Projects the function's result to data, after every step. */
  readonly show?: ((result: never) => unknown) | undefined;
  /** Whether a table merges idle states that hold the same data (default false). */
  readonly mergeIdle?: boolean | undefined;
  /** How many of its first steps a table runs twice, to detect nondeterminism (default 64). */
  readonly repeatedSteps?: number | undefined;
  /** Whether the search now follows each run to its end. A table then repeats fewer steps. */
  readonly makesWholeRuns?: (() => boolean) | undefined;
  /** Varies the random values (default 0). */
  readonly seed?: number | undefined;
}
