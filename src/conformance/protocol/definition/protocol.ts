/**
 * One definition of a protocol, the default export of its folder, which every use takes: lock-step with its model, simulated
 * runs, processes, and the traces of both. The model and the processes are needed; each of the others finds more.
 */
import type { Anything, Me, Options, Step } from "./process.ts";
import type { Loose, Model, ProcessesOf } from "./typed-model.ts";

/** One definition of a protocol: the default export of its folder, which every use takes. */
export interface Protocol<Kinds = Loose> extends Omit<Options, "replay" | "replayFormat" | "maxTime" | "signal"> {
  /** The file of the model, beside the definition or in a folder above it; or what `check types` has written of it. */
  readonly model: string | URL | Model<Kinds>;
  readonly processes: ProcessesOf<NoInfer<Kinds>>;
  /** What byzantine nodes run in simulated runs and clusters. Their `start` and `restart` have a `seed`, to choose lies by. */
  readonly liars?: ProcessesOf<NoInfer<Kinds>>;
  /** Of messages between nodes that hold more than the model's, by type: the fields that the model sees. They arrive whole. */
  readonly messages?: { readonly [type: string]: (fields: Anything) => object };
  /** The fields of such a message when the model forges it in lock-step, with the help of those of a type that are in flight. */
  readonly forgery?: (message: Anything, overheard: (type: string) => readonly Anything[], liar: Me) => object;
  /** Bounds lock-step by the states of the honest nodes that are up. A step to the `"edge"` is the last that the model follows. */
  readonly within?: (states: ReadonlyMap<string, Anything>, parameters: Me["parameters"]) => boolean | "edge";
  /** Parameters of the model as simulated runs and clusters have them, which need not be small: `{ Servers: 3 }`. */
  readonly runs?: Options["set"];
  /**
   * What every step owes, by rule: why this one does not keep it. Finds what no model misses: an answer that nobody gets, a
   * timer that nobody starts, a needless write.
   */
  readonly contract?: { readonly [rule: string]: (call: Call) => string | undefined };
  /** What it comes to when nothing fails any more. Finds code that waits for ever. */
  readonly goal?: Goal;
  /** What clients do in simulated runs and clusters. Finds what only long runs show. */
  readonly workload?: Workload;
  /** What clients see of it, as `check history --object` has it: `kv`, `stack.spec`. Finds histories that are not linearizable. */
  readonly object?: string | URL;
  /** Whether that is promised with these parameters of the model. If not, clients do the same, and simulated runs do not judge it. */
  readonly linearizable?: (parameters: Me["parameters"]) => boolean;
  /** Milliseconds, for timers whose `after` is a name. */
  readonly waits?: { readonly [name: string]: readonly [from: number, to: number] };
  /** Of a protocol that assumes synchrony: after so many milliseconds, no fault of a simulated run holds anything up. */
  readonly longestDelay?: number;
  /** Where the model has `fault drift`: in simulated runs, timers of a slow clock take longer by at most this part, as 0.1. */
  readonly clockDrift?: number;
  /** What steps owe in time. Finds elections that begin too early, retries that come too often. One for each run: it may remember. */
  readonly timing?: (now: () => number) => { readonly [rule: string]: (call: Call) => string | undefined };
  /** What holds of all nodes together, and why not, in runs that are longer than the model's bounds. One for each run: it may remember. */
  readonly properties?: (parameters: Me["parameters"]) => {
    readonly [name: string]: (states: ReadonlyMap<string, Anything>) => string | undefined;
  };
  /** On the wire and on the disk; JSON without. */
  readonly encoding?: { encode(value: unknown): Uint8Array; decode(bytes: Uint8Array): unknown };
}

/** One call of `step`, or of `recover`, which has no input, with what came of it. */
export interface Call {
  readonly me: Me;
  readonly before?: Anything;
  readonly input?: Anything;
  readonly steps: readonly Step[];
  readonly after: Anything;
}

export interface Goal {
  /**
   * What clients ask for meanwhile, one after the other, each again and again until it is answered; of everybody in turn, unless it
   * says whom: a node or a kind of process, `to`. With `once`, each of them is asked once, and nobody need answer.
   */
  readonly requests?: readonly { readonly type: string; readonly to?: string; readonly once?: boolean }[];
  /** Whether a message is what the client waits for: `notLeader` may not be. Without this, all that is sent to no process is. */
  isAnswer?(message: Anything, request: Anything): boolean;
  /** Maximum number of steps in one fault-free run of the lock-step goal check (default 3,000). If it is reached, the goal is undecided. */
  readonly maxSteps?: number;
  /** What the nodes still lack. `shared`: the memory that they share, if there is any. */
  missing(states: ReadonlyMap<string, Anything>, shared?: Anything): string | undefined;
}

/**
 * How a client has one operation of the `object` done: it yields what it asks, and is given the answer, or nothing when none has
 * come in time. What it returns is the result; nothing: whether it has happened is unknown. Without an `object` there is one
 * operation, which is all that a client does. Who returns before it has asked anything passes the operation over.
 */
export type Workload = (operation: Anything, client: Client) => Generator<Ask, unknown, Anything>;

export interface Client {
  /** Another one after an operation whose result is unknown. */
  readonly name: string;
  /** Counts its operations under this name, from 1. */
  readonly operation: number;
  /** By kind. */
  readonly nodes: { readonly [kind: string]: readonly string[] };
  /** From 0 to 1. */
  readonly random: () => number;
}

/** Without a request it only waits, or goes on listening. */
export interface Ask {
  readonly to?: string;
  readonly request?: { readonly type: string };
  /** Milliseconds. */
  readonly within: number;
}
