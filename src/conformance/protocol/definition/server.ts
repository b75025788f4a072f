/** The types of `server`, with which Lockstep starts, kills and removes the processes of a `system`. */
// biome-ignore-all lint/suspicious/noExplicitAny: the type of `emit` depends on the model
import type { NodeContext } from "./process.ts";

/** A server process that Lockstep owns. Its folder and its ports stay the same when it is restarted. */
export interface RunningServer<Client = undefined> {
  /** Its entry in `members`, or else `server`. */
  readonly name: string;
  /** A free port, on which it must listen at 127.0.0.1. */
  readonly port: number;
  /** A second free port, for example for the other members of a cluster. */
  readonly peerPort: number;
  /** `http://127.0.0.1:PORT`. */
  readonly url: string;
  /** A folder for its data, which is empty at the first start. */
  readonly folder: string;
  /** What `connect` has returned for the current process. */
  readonly client: Client;
  /** Aborted when the current process is killed. Use it to close a client that would reconnect. */
  readonly signal: AbortSignal;
  /** All servers by name, including this one. */
  readonly members: { readonly [name: string]: RunningServer<Client> };
  /** Sends SIGKILL to the process and its descendants, and waits for their end. */
  kill(): Promise<void>;
  /** Kills the process if it runs, starts it again, and waits until it is ready. */
  restart(): Promise<void>;
  /** Sends SIGSTOP. */
  pause(): void;
  /** Sends SIGCONT. */
  resume(): void;
}

/** A command line with variables such as `$PORT`, or a function that returns the program and its arguments. */
export type ServerCommand =
  | string
  | ((server: RunningServer<unknown>, parameters: NodeContext["parameters"]) => readonly string[]);

/** Options of {@link server}. */
export interface OwnedServerOptions<Client = undefined, Instance = RunningServer<Client>> {
  /** Further environment variables, whose values may use the same variables as the command. `undefined` removes one,
   * and `NODE_OPTIONS: undefined` also leaves out the preload that holds the file operations of a Node server. */
  readonly env?: { readonly [name: string]: string | undefined };
  /**
   * Called after each start of the process, once its port accepts connections, and repeated while it throws. The server
   * is ready when it returns, and the result is the server's `client`.
   */
  connect?(server: RunningServer<unknown>): Client | PromiseLike<Client>;
  /**
   * Called at the start of each run, when the server is ready. Its result is what the handlers get (default: the server).
   * With `members`, it gets the first one.
   */
  setup?(
    server: RunningServer<Client>,
    parameters: NodeContext["parameters"],
    emit?: any,
  ): Instance | PromiseLike<Instance>;
  /** Whether all runs share the processes and their folders. `setup` must then empty the data, or choose new keys. */
  readonly shared?: boolean;
  /** For a cluster: the names of the model's processes, such as `["m1", "m2", "m3"]`. Each gets a server of its own. */
  readonly members?: readonly string[];
}

/** What `server` was called with. */
export interface ServerPlan extends OwnedServerOptions<unknown, unknown> {
  readonly command: ServerCommand;
  /** The folder in which the command runs. */
  readonly directory: string;
  /** The `start` that `server` has returned, which the definition must not replace. */
  readonly start: unknown;
}

/** Holds the plan in a `system`. A definition may come from another copy of this package, so the symbol is a global one. */
export const serverPlanKey = Symbol.for("lockstep.server");

export const serverPlanOf = (system: object): ServerPlan | undefined =>
  (system as { readonly [serverPlanKey]?: ServerPlan })[serverPlanKey];
