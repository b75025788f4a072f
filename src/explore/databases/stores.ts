/** Connects the objects that `postgres` and `redis` return to their servers. */
import type { Overlap, ServerKind } from "./core/server.ts";
import type { DatabaseThread } from "./thread-client.ts";

export interface Server {
  readonly kind: ServerKind;
  readonly port: number;
  readonly thread: DatabaseThread;
  /** The options `exact`, `now` and `overlap`. */
  readonly isExact: boolean;
  readonly now: number | undefined;
  readonly overlap: Overlap;
}

export const servers = new WeakMap<object, Server>();

/** Undefined for any other store. */
export const serverOf = (store: object): Server | undefined => servers.get(store);

/** One item for each call of `postgres` or `redis`, in order. A node's copy of the calling module gets the same stores. */
export const createdStores: { store?: object }[] = [];
