/** The types of a protocol's clients: the workload, and the requests that it yields. */
// biome-ignore-all lint/suspicious/noExplicitAny: without generated types, users must be able to access any field of their data
import type { NodeContext } from "./process.ts";

/**
 * A generator that performs one client operation on the protocol's `object`. It yields requests, and each `yield`
 * evaluates to the response, or to `undefined` after a timeout.
 *
 * The return value is the operation's result; `undefined` means that the outcome is unknown. Returning before the first
 * request skips the operation. If the protocol has no `object`, each client runs the generator once.
 *
 * @example
 * function* workload(operation, client) {
 *   const response = yield { to: client.nodes.Server[0], request: { type: "Call", operation }, within: 500 };
 *   return response?.result;
 * }
 */
export type Workload = (operation: any, client: Client) => Generator<Ask, unknown, any>;

/** The client that runs a {@link Workload}. */
export interface Client {
  /** The client's name. It changes after an operation whose outcome is unknown. */
  readonly name: string;
  /** The sequence number of the current operation under this name, starting at 1. */
  readonly operation: number;
  /** The names of all nodes, by process type. */
  readonly nodes: { readonly [kind: string]: readonly string[] };
  /** The values of the model's parameters. */
  readonly parameters: NodeContext["parameters"];
  /** Returns a random number in [0, 1), determined by the seed of a simulated run. */
  readonly random: () => number;
  /** What the client remembers between its operations, such as the leader. It starts empty; assign to its fields. */
  readonly memory: { [name: string]: any };
  /** Whether this is a simulation, in which a workload may add disturbances that a real user would not want. */
  readonly isSimulated?: boolean;
  /**
   * Ends the operation without a result, like returning `undefined`, and gives the shell a reason to print, such as a
   * refusal. Lockstep always provides it; a client that a test builds may omit it.
   */
  fail?(message: string): never;
}

/** What a {@link Workload} yields: a request and a timeout. Without `request`, the client only waits for a message. */
export interface Ask {
  readonly to?: string;
  readonly request?: { readonly type: string };
  /** How long to wait for a response, in milliseconds. */
  readonly within: number;
}
