/** The definition of a real system, which Lockstep drives through one handler for each action of the model. */
// biome-ignore-all lint/suspicious/noExplicitAny: without generated types, users must be able to access any field of their data
import { type NodeContext, type Process, programControlKey } from "./process.ts";
import type { Protocol, Search } from "./protocol.ts";

/**
 * How to start, call and observe a real system. Every function may be async, and may do I/O.
 *
 * After a call, the system must show the result of that action, taken once with those arguments. If the action is
 * disabled, it must show no change.
 *
 * @example
 * const system: System<Account> = {
 *   start: () => new Account(),
 *   actions: { login: (account, { correct }) => account.login(correct ? "secret" : "guess") },
 *   shows: (account) => ({ locked: account.isLocked }),
 *   uncompared: ["misses"],
 * };
 */
export interface System<Instance = any> {
  /**
   * Creates a new system in its initial state, for one run. It gets the values of the model's parameters. With `events`,
   * it also gets a function `emit(event)`.
   */
  start(parameters: NodeContext["parameters"], emit?: any): Instance | PromiseLike<Instance>;
  /**
   * A handler for each action and fault, which gets the action's arguments by name. An `urgent` action without a handler
   * is one that the system takes by itself. An exception fails the check, so catch those that mean a refusal.
   */
  readonly actions: { readonly [action: string]: (instance: Instance, args: any) => unknown };
  /** Returns the value of each variable of the model, except for ghosts and those in `uncompared` and `answers`. */
  shows?(instance: Instance): object | PromiseLike<object>;
  /** Releases the system at the end of each run, also after a failure or an interrupt. */
  stop?(instance: Instance): unknown;
  /** The variables that the system does not show. */
  readonly uncompared?: readonly string[];
  /**
   * The variables that hold answers. The handler of an action that assigns one must return the assigned value, or the
   * variable's initial value if the action is disabled or skips the assignment. It is required if an action assigns a
   * ghost that could be an answer. `[]` says that there is none.
   */
  readonly answers?: readonly string[];
  /**
   * A top-level ghost whose type is a sequence or a set. During a call, the system must `emit` what the model's steps assign
   * to it: the call's own step, and then the urgent actions. The order counts for a sequence, and repetitions always count.
   */
  readonly events?: string;
  /**
   * Whether to leave out `shows` after half of the random calls and of their starts, because reading may repair or warm
   * the system (default `true`). Write `false` if `shows` waits for the effect of a call.
   */
  readonly skipShows?: boolean;
  /** Whether `compare` follows each call by the sequences of calls that identify hidden state (default `true`). */
  readonly identify?: boolean;
  /**
   * Whether `compare` starts the system again for each sequence that identifies hidden state. A deterministic system
   * with no more states than its model then cannot differ unnoticed.
   */
  readonly complete?: boolean;
  /** The actions to call only when they are enabled. */
  readonly assumeValid?: readonly string[];
  /** The time limit of each call of these functions, in milliseconds (default 10,000). */
  readonly timeout?: number;
  /** How long after a call the system may need to show its effect, in milliseconds (default 0). */
  readonly settle?: number;
  /** The number of random calls that `compare` makes after its tours (default 2,000). Overlaps add 1.5 times as many. */
  readonly randomCalls?: number;
  /**
   * The actions and faults whose calls may overlap, or `false` for none. Some order of their model steps that respects real
   * time must explain the answers and the state. By default all may, once a handler has returned a pending promise. With
   * a list, the check is undecided if no calls overlapped.
   */
  readonly overlap?: false | readonly string[];
  /**
   * Whether an error of an action's handler, such as a timeout, means that the call may take effect later, or never. If it
   * repeats without any fault, or lasts after all faults are over, the check fails, unless the definition has
   * `accept: ["unknown-outcome"]`.
   */
  unknown?(error: any): boolean;
  /**
   * Files that `--test-out` has saved, for bugs that are not fixed yet. They are found as the model is. Each test must still
   * fail, and its last step is then avoided, with those arguments at that position. For the races and killed starts of a
   * file, `everywhere` avoids that overlap or kill with all arguments at all positions, and so can hide another such bug.
   */
  readonly knownFailures?: readonly (string | URL | { readonly file: string | URL; readonly everywhere?: boolean })[];
}

/** A definition with a real system in place of `processes`. */
export interface SystemDefinition<Instance = any> extends Pick<Protocol<any>, (typeof sharedProperties)[number]> {
  readonly system: System<Instance>;
  /** Named searches, each of which adjusts these settings. */
  readonly searches?: { readonly [name: string]: Pick<Search, "config" | "set" | "maxStates" | "unchecked"> };
}

/**
 * A system that is an external program. It gets each call as one input, and shows its answers among its variables.
 *
 * @example
 * const system: ProgramSystem = { ...program("python3 driver.py"), answers: ["found"] };
 */
export interface ProgramSystem
  extends Pick<Process, "recover" | "step">,
    Omit<System, "start" | "actions" | "shows" | "stop" | "settle" | "skipShows" | "overlap" | "unknown"> {}

/** A definition whose `system` is an external program. */
export interface ProgramSystemDefinition extends Omit<SystemDefinition, "system"> {
  readonly system: ProgramSystem;
}

/** The properties that mean the same with `system` as with `processes`. */
export const sharedProperties = [
  "model",
  "config",
  "set",
  "runs",
  "sizes",
  "values",
  "unchecked",
  "maxStates",
  "maxMatchStates",
  "strict",
  "accept",
] as const;

/** The part of a definition that selects the model and the searches, with `system` as with `processes`. */
export type SharedSettings = Pick<Protocol, (typeof sharedProperties)[number] | "searches">;

/** What a check of a real system has covered. */
export interface SystemCoverage {
  readonly method: "tours" | "walks" | "replay";
  /** The seed of the tours, of the failing walk, or else of the first walk. */
  readonly seed: number;
  /** How often the system was started, and how often a handler was called. Shrinking does not count. */
  readonly runs: number;
  readonly calls: number;
  /** The actions whose answers were compared. */
  readonly answered: readonly string[];
  /** With `events`, how many were compared. */
  readonly events?: number;
  readonly tours?: {
    /** The positions that the system reached. A position is the set of model states that explain a run so far. */
    readonly positions: number;
    /** The calls that are possible at these positions, by whether the model enables them. */
    readonly enabled: number;
    readonly disabled: number;
    /** The pairs of a call and an action before it that the tours must try, and how many of these are left. */
    readonly pairs: number;
    readonly untried: number;
    /** The outcomes that the model allows, but that the system never chose. */
    readonly unseenOutcomes: number;
  };
  /** Set if there is hidden state to identify, or with `complete`. */
  readonly identification?: {
    /** How many sequences of calls identify the state that a call leads to, and how many of them were made. */
    readonly sequences: number;
    readonly made: number;
    /** False if a limit has ended the search for such sequences. */
    readonly isPlanned: boolean;
    /** The uncompared variables that no calls reveal. */
    readonly unrevealed: readonly string[];
    /** With `complete`: once all are made, a deterministic system with at most this many states cannot differ unnoticed. */
    readonly states?: number;
    /** Why there is no such guarantee. */
    readonly obstacle?: "choices" | "unshown" | "bounds" | "sampled";
  };
  /** Set if a handler that may overlap has waited, or if `overlap` is a list. */
  readonly overlaps?: {
    /** How often calls really ran at the same time, and how often one of them was a fault. */
    readonly total: number;
    readonly withFault: number;
    /** How often it showed which of two calls took effect first, and how often that was the one that started later. */
    readonly ordered: number;
    readonly reversed: number;
    /** The actions that `overlap` does not list, and those that it lists but that never overlapped. */
    readonly omitted: readonly string[];
    readonly never: readonly string[];
  };
  /** Set if `server` handles a restart of the model, or has made file operations under the preload. */
  readonly server?: {
    /** How often a file operation waited for another call, and how often a fault struck before a write of a call. */
    readonly stalls: number;
    readonly faultsAtWrites: number;
    /** How often a restart was killed and repeated. Absent if `server` handles no restart. */
    readonly killedStarts?: number;
  };
  /** Set for a definition with `unknown` or `server`. */
  readonly unknown?: {
    /** The calls with an unknown outcome, and the pairs that the tours gave up because of them. */
    readonly calls: number;
    readonly pairs: number;
    /** The actions of which no enabled call had a known outcome. */
    readonly always: readonly string[];
  };
}

export const isProgramSystem = (system: object): system is ProgramSystem => programControlKey in system;
