/** The `Protocol` type and the types of its properties. */
// biome-ignore-all lint/suspicious/noExplicitAny: without generated types, users must be able to access any field of their data
import type { Workload } from "./client.ts";
import type { Command, Membership } from "./commands.ts";
import type { NodeContext, Options, Step } from "./process.ts";
import type { Requests } from "./requests.ts";
import type { Model, ProcessesOf, UntypedKinds } from "./typed-model.ts";

/**
 * The definition of a protocol, which is the default export of its folder. The same definition drives lock-step
 * checking, simulation and real clusters. Only `model` and `processes` are required; most other properties enable
 * additional checks.
 *
 * @example
 * export default { model: "lock.spec", processes: { Server: server } } satisfies Protocol;
 */
export interface Protocol<Kinds = UntypedKinds>
  extends Omit<
    Options,
    "replay" | "replayFormat" | "maxTime" | "signal" | "search" | "engine" | "maxMemory" | "seed" | "continue"
  > {
  /**
   * The model file, resolved against the definition's folder and the folders above it, or the typed model that
   * `check types` generates. Of several models in a file, the first is used. `{ ...Raft, config: "small" }` also selects
   * a configuration, unless the definition has its own `config`.
   */
  readonly model: string | URL | Model<Kinds>;
  /** The implementation of each process type. */
  readonly processes: ProcessesOf<NoInfer<Kinds>>;
  /**
   * The implementations that Byzantine nodes run in simulations and clusters. Their `start` and `restart` inputs carry
   * a `seed` for choosing how to misbehave.
   */
  readonly byzantine?: ProcessesOf<NoInfer<Kinds>>;
  /**
   * For each message type that carries more data than in the model: a function that returns the fields that the model
   * sees. The recipient still gets the whole message.
   */
  readonly messages?: { readonly [type: string]: (fields: any) => object };
  /**
   * Completes a message listed in `messages` when the model forges it in lock-step, and returns its fields. `overheard`
   * returns the in-flight messages of a type.
   */
  readonly forgery?: (message: any, overheard: (type: string) => readonly any[], sender: NodeContext) => object;
  /**
   * Bounds the lock-step search by the states of the running, non-Byzantine nodes. Return `true` to continue, `false`
   * to cut the step, or `"edge"` to check the step but not its successors.
   */
  readonly within?: (states: ReadonlyMap<string, any>, parameters: NodeContext["parameters"]) => boolean | "edge";
  /**
   * The model's properties that are not meant to hold with these settings, so that `compare` and `simulate` do not
   * evaluate them. `"all"` skips the check of the design, including its assertions.
   */
  readonly unchecked?: readonly string[] | "all";
  /**
   * Accepts a short, unfinished check of the design if `within`, `partial` or `replay` narrows the comparison. The code
   * may then reach a state that violates an invariant, and pass.
   */
  readonly partialDesign?: boolean;
  /**
   * Named lock-step searches, each of which adjusts the definition's own `config`, `set`, `within`, `maxStates` and
   * `partial`. `check compare` and `lockstep` run them all, in this order.
   */
  readonly searches?: { readonly [name: string]: Search };
  /** The model's parameters for simulations and clusters, which can be larger than in a search: `{ Servers: 3 }`. */
  readonly runs?: Options["set"];
  /**
   * The other cluster sizes that simulation tries, each as overrides of `runs`: `[{ Servers: 4 }, { Servers: 5 }]`. By
   * default, a few larger sizes are derived from the model. With `[]`, no other size is tried.
   */
  readonly sizes?: readonly NonNullable<Options["set"]>[];
  /**
   * Named postconditions, checked after every step. Each returns an error message, or `undefined` if it holds. They
   * catch bugs that a model permits, such as a missing response, a timer that is never set, or a needless write.
   */
  readonly contract?: { readonly [rule: string]: (call: Call) => string | undefined };
  /** The progress that the protocol must make once faults stop. It catches code that waits forever. */
  readonly goal?: Goal;
  /**
   * Named checks of a finished run's output, such as "equals the sequential answer". Each returns an error message, or
   * `undefined` if it holds. A run has finished when faults have stopped, the `goal` is reached, and every client of the
   * `workload` has returned. At least one of those two properties is required, and lock-step needs the `goal`.
   */
  readonly output?: { readonly [name: string]: (run: FinishedRun) => string | undefined };
  /** The behaviour of clients in simulations and clusters. It catches bugs that appear only in long runs. */
  readonly workload?: Workload;
  /**
   * The sequential specification against which client histories are checked for linearizability, as for
   * `check history --object`: a name such as `kv`, or a file such as `stack.spec`.
   */
  readonly object?: string | URL;
  /**
   * Whether the protocol promises linearizability for these model parameters (default: always). If not, clients still
   * run, but simulation does not check their history.
   */
  readonly linearizable?: (parameters: NodeContext["parameters"]) => boolean;
  /** Named timer delays, as ranges in milliseconds. A timer refers to one by name in `after`. */
  readonly waits?: { readonly [name: string]: readonly [from: number, to: number] };
  /**
   * For a protocol that assumes synchrony: the longest time, in milliseconds, for which a simulated fault may delay
   * anything.
   */
  readonly longestDelay?: number;
  /**
   * For a model with `fault drift`: the largest fraction by which a slow clock lengthens timers in simulation, such as
   * 0.1.
   */
  readonly clockDrift?: number;
  /**
   * Like `contract`, but with access to the simulated time. It catches bugs such as elections that start too early or
   * retries that are too frequent. Called once per run, so the rules may keep state.
   */
  readonly timing?: (now: () => number) => { readonly [rule: string]: (call: Call) => string | undefined };
  /**
   * Named invariants over the states of all nodes, for simulations that exceed the model's bounds. Each returns an
   * error message, or `undefined` if it holds. Called once per run, so the invariants may keep state.
   */
  readonly properties?: (parameters: NodeContext["parameters"]) => {
    readonly [name: string]: (states: ReadonlyMap<string, any>) => string | undefined;
  };
  /**
   * The requests that a cluster accepts from clients (default: any that the model allows). A definition that spreads a
   * bundled protocol inherits them only along with its `processes`, `workload` and `commands`.
   */
  readonly requests?: Requests;
  /** Additional commands for the shell of `check cluster`, by name. One may replace an operation of the `object`. */
  readonly commands?: { readonly [name: string]: Command };
  /** How `join NODE` and `leave NODE` change the members of a cluster. By default, the membership is fixed. */
  readonly membership?: Membership;
  /** The model's parameters that may change while a cluster keeps its data folders, such as timeouts (default: none). */
  readonly tunable?: readonly string[];
  /** The version of the stored fields' layout (default: 1). A node refuses data that a later version has written to. */
  readonly dataVersion?: number;
  /** The data that must fit in one message. A cluster refuses requests that would grow it beyond `--max-data`. */
  readonly capacity?: Capacity;
  /** The serialization of messages and disk records in a cluster (default: JSON). */
  readonly encoding?: { encode(value: unknown): Uint8Array; decode(bytes: Uint8Array): unknown };
}

/**
 * The data that a protocol transfers in one message, such as a history or a snapshot. A cluster measures it after each
 * step, and discards the step of a client's request if that would make it too large.
 *
 * @example
 * const capacity: Capacity = { data: ({ history }) => ({ "the history": history }), timeouts: ["election"] };
 */
export interface Capacity {
  /**
   * The contents of each such message, under the name that warnings use, or `undefined` if this node has none. Return
   * parts of the state rather than copies, because only what has changed is measured again.
   */
  data(state: any, me: NodeContext): { readonly [name: string]: unknown } | undefined;
  /**
   * For a node that accepts requests whose data other nodes hold: what it has accepted, but they may not have yet. A
   * node with a large backlog may ignore a request, so its clients must retry.
   */
  backlog?(state: any, me: NodeContext): unknown;
  /** Whether a request may grow the data to 1.5 times the limit, such as a read that goes through the log. */
  mayUseReserve?(request: any, state: any): boolean;
  /** The `waits` that must outlast a transfer. Each gets 250 ms longer for every MiB of data after the first. */
  readonly timeouts?: readonly string[];
  /** How to shrink the data, for the warning and the refusal: "delete keys". */
  readonly remedy?: string;
}

/**
 * A named lock-step search, as an entry of a definition's `searches`. Its `set` is merged into the definition's. Every
 * other property replaces the definition's, and an absent one is inherited.
 */
export interface Search extends Pick<Options, "config" | "set" | "maxStates" | "partial"> {
  /** Replaces the definition's `unchecked`. */
  readonly unchecked?: Protocol["unchecked"];
  /** Bounds this search like the definition's `within`. `null` removes the definition's bound. */
  readonly within?: Protocol["within"] | null;
}

/**
 * One call of `step` or `recover`, with its result, as passed to the rules of a `contract`. A call of `recover` has no
 * `input`.
 */
export interface Call {
  readonly me: NodeContext;
  readonly before?: any;
  readonly input?: any;
  readonly steps: readonly Step[];
  readonly after: any;
}

/** A progress requirement: what the nodes must achieve during a fault-free phase. */
export interface Goal {
  /**
   * The requests that clients send during the fault-free phase, in order. Each is retried until it is answered, at
   * every node in turn, or only at `to` (a node or a process type). With `once`, each recipient gets the request once
   * and no answer is required.
   */
  readonly requests?: readonly { readonly type: string; readonly to?: string; readonly once?: boolean }[];
  /**
   * Whether `message` answers `request`; a redirect such as `notLeader` might not. By default, any message to a client
   * does.
   */
  isAnswer?(message: any, request: any): boolean;
  /** Maximum number of steps in one fault-free run of the lock-step goal check (default 3,000). If it is reached, the goal is undecided. */
  readonly maxSteps?: number;
  /**
   * Describes what the nodes have not achieved yet, or returns `undefined` if the goal is reached. `shared` is the
   * shared memory, if any.
   */
  missing(states: ReadonlyMap<string, any>, shared?: any): string | undefined;
}

/** The end of a finished run, as passed to the checks in a definition's `output`. */
export interface FinishedRun {
  /** The final states of the running, non-Byzantine nodes, by name. */
  readonly states: ReadonlyMap<string, any>;
  /** The shared memory, if the model has any. */
  readonly shared?: any;
  readonly parameters: NodeContext["parameters"];
  /** The messages that clients sent, in order and including retries, each as `{ type, from, to, ...fields }`. */
  readonly requests: readonly any[];
  /** The messages that clients received, in order and including duplicates, in the same form. */
  readonly responses: readonly any[];
  /**
   * Whether `requests` and `responses` cover the whole run. In lock-step they do not, because a product state has no
   * history: they hold only the goal's `requests`, and the answer to each that needs one.
   */
  readonly hasAllMessages: boolean;
}
