/** The public types with which a user connects an async service to a model, and their validation. */
// biome-ignore-all lint/suspicious/noExplicitAny: users must be able to access any field of their data
import { closest } from "../../base/source/index.ts";
import type { NodeContext } from "../../conformance/protocol/definition/index.ts";
import { isRecord } from "../../conformance/protocol/runtime/index.ts";

/**
 * Connects an unchanged async class or function to a process type of a model. It is exported by the module that
 * {@link asyncProcess} names.
 *
 * @example
 * const server: AsyncService<LockService> = {
 *   start: ({ disk, send }) => LockService.open(disk, send),
 *   receive: (lock, { type, from }) => (type === "Request" ? lock.request(from) : lock.release()),
 *   shows: (lock) => ({ holder: lock.holder }),
 * };
 * export default server;
 */
export interface AsyncService<Service = any> {
  /** Creates the service, at the first start and after each crash. It may use the disk, but cannot wait for a message. */
  start(context: ServiceContext): Service | PromiseLike<Service>;
  /**
   * Passes a message, or an action of the model, to the service. Return a promise that settles when the service has
   * dealt with it. A rejection is reported as a failure of the code.
   */
  receive(service: Service, input: { readonly type: string; readonly from: string; [field: string]: any }): unknown;
  /** Returns the model's variables. `disk` has the values whose writes have completed. */
  shows(service: Service, disk: { readonly [key: string]: any }): object;
  /** The model's timers, each with the delay in milliseconds by which it is recognized: `{ lease: 4000 }`. */
  readonly timers?: { readonly [name: string]: number };
  /** Whether disk calls complete in the order in which they were made (default `false`). */
  readonly orderedDisk?: boolean;
}

/** What an async service is created from. */
export interface ServiceContext {
  readonly disk: ServiceDisk;
  /** Sends a message to one or several nodes or clients. The promise resolves at once, and need not be awaited. */
  send(to: string | readonly string[], message: { readonly type: string; [field: string]: any }): Promise<void>;
  readonly me: NodeContext;
}

/** A node's durable key–value store, for JSON data. Each call completes in a later step of its own. */
export interface ServiceDisk {
  /** Resolves with `undefined` if the key has never been written. */
  get(key: string): Promise<any>;
  getAll(): Promise<{ [key: string]: any }>;
  put(key: string, value: unknown): Promise<void>;
  /** Writes several keys atomically. */
  putAll(values: { readonly [key: string]: unknown }): Promise<void>;
}

const functions = ["start", "receive", "shows"];
const properties = [...functions, "timers", "orderedDisk"];

/** Returns why `value` is not an `AsyncService`, or undefined if it is one. */
export function validateService(value: unknown): string | undefined {
  if (!isRecord(value)) return "expected an object with the functions `start`, `receive` and `shows`";
  const unknown = Object.keys(value).find((name) => !properties.includes(name));
  if (unknown !== undefined) {
    const near = closest(unknown, properties);
    return `unknown property \`${unknown}\`; ${near ? `did you mean \`${near}\`?` : `the properties are ${properties.join(", ")}`}`;
  }
  const missing = functions.find((name) => typeof value[name] !== "function");
  if (missing) return `\`${missing}\` must be a function`;
  const { timers = {}, orderedDisk = false } = value;
  const delays = isRecord(timers) ? Object.values(timers) : [undefined];
  if (!delays.every((delay) => typeof delay === "number") || new Set(delays).size < delays.length)
    return "`timers` must give each timer a different delay in milliseconds, such as `{ lease: 4000 }`";
  return typeof orderedDisk === "boolean" ? undefined : "`orderedDisk` must be true or false";
}
