/** Connects the objects that `postgres` and `redis` return to their servers. */
import { type Overlap, ServerError, type ServerKind } from "./core/server.ts";
import type { DatabaseThread } from "./thread-client.ts";

export interface Server {
  readonly kind: ServerKind;
  readonly port: number;
  readonly thread: DatabaseThread;
  /** The options `exact`, `now`, `overlap` and `scans`. */
  readonly isExact: boolean;
  readonly now: number | undefined;
  readonly overlap: Overlap;
  readonly hasWholeScans: boolean;
}

export const servers = new WeakMap<object, Server>();

/** Undefined for any other store. */
export const serverOf = (store: object): Server | undefined => servers.get(store);

/** Deletes what the searches of one call of `explore` have shared. The verdict already says why a server has failed. */
export async function releaseServers(stores: Iterable<object>): Promise<void> {
  for (const server of Array.from(stores, serverOf))
    await server?.thread.call("release", server.port).catch((problem: unknown) => {
      if (!(problem instanceof ServerError)) throw problem;
    });
}

/** One item for each call of `postgres` or `redis`, in order. A node's copy of the calling module gets the same stores. */
export const createdStores: { store?: object }[] = [];
