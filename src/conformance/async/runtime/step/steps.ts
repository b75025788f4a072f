/** The inputs that a node takes, the effects that it has, and what is known about it in between. */
import type { CallSite } from "../../../lockstep/index.ts";
import type { Encoded } from "../values/encode.ts";

export type NodeInput = (
  | { readonly kind: "start" }
  /** If `ok` is false, the call rejects with the value. */
  | { readonly kind: "answer"; readonly call: number; readonly ok: boolean; readonly value: Encoded }
  /** An incoming call of a method of what the node's function returned. */
  | { readonly kind: "request"; readonly method: string; readonly args: Encoded }
  | { readonly kind: "timer"; readonly timer: number }
) & {
  /** What the first calls of `Math.random` return in this step. Later calls use the node's seeded stream. */
  readonly random?: readonly number[];
};

export interface PendingCall {
  readonly call: number;
  readonly target: string;
  readonly method: string;
  readonly args: Encoded;
  readonly site: CallSite;
}

/** Where an exception came from: the node's function, a timer or tick callback, or a promise without a handler. */
export type ThrowOrigin = "main" | "callback" | "rejection";

/** Calls, timers and requests each get the smallest number that the node is not using for that kind. */
export type NodeEffect =
  | ({ readonly kind: "call" } & PendingCall)
  /** The first effect of a `request` input. */
  | { readonly kind: "accept"; readonly request: number }
  | {
      readonly kind: "reply";
      readonly request: number;
      readonly ok: boolean;
      readonly value: Encoded;
      readonly error?: unknown;
    }
  /** Replaces a running timer with that number. A timer fires once; an interval sets itself again. */
  | { readonly kind: "setTimer"; readonly timer: number; readonly delay: number; readonly site: CallSite }
  | { readonly kind: "clearTimer"; readonly timer: number }
  | { readonly kind: "return" }
  | {
      readonly kind: "throw";
      readonly origin: ThrowOrigin;
      readonly error: unknown;
      readonly message: string;
      readonly site: CallSite;
    };

export interface StepResult {
  /** In program order. */
  readonly effects: readonly NodeEffect[];
  readonly readsClock: boolean;
  /** The number of calls of `Math.random`. */
  readonly draws: number;
  /** Whether the step has used any random source. */
  readonly usesRandom: boolean;
}

export interface NodeState {
  /** A `new` node takes only `start`, and only one that has `returned` takes requests. */
  readonly status: "new" | "running" | "returned" | "failed";
  /** Whether the node's function returned an object with methods. */
  readonly hasMethods: boolean;
  /** The calls that have no answer yet. */
  readonly calls: readonly PendingCall[];
  /** The running timers. One without `hasRef` would not keep a real process alive. */
  readonly timers: readonly { readonly timer: number; readonly hasRef: boolean; readonly site: CallSite }[];
  /** The requests that have no reply yet. */
  readonly requests: readonly number[];
  /** Whether the function has returned, and no call, timer or request is open. */
  readonly isIdle: boolean;
  /** The result of `show`, once the function has returned. */
  readonly shown: Encoded | undefined;
}

export interface NodeOptions {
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
  /** Varies the random values (default 0). */
  readonly seed?: number | undefined;
}
