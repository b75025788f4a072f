/**
 * The two files through which a check and the preload of its servers communicate. Unlike a socket, they reach every
 * descendant, and work while a synchronous operation blocks the event loop.
 */
import type { FilePoint } from "../../conformance/system/index.ts";

/** The check overwrites this file with one `HoldOrder`, or with `null`, as JSON of a fixed length. */
export const ordersFile = "orders";
export const orderLength = 512;

export interface HoldOrder extends FilePoint {
  readonly id: number;
  /** The names of the servers that must follow it. */
  readonly servers: readonly string[];
}

/** The servers append one `LogEntry` to this file for each event, as a line of JSON. */
export const logFile = "operations";

export type LogEntry =
  | { readonly server: string; readonly isWrite: boolean }
  | { readonly heldFor: number; readonly place: string };
