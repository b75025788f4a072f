/**
 * A node's connections to database servers. Each request on one is a call of the server's store:
 *
 *     connect(connection)                 only in a search with outages; it fails if the server is down
 *     send(connection, settings, bytes)   a request; those of one connection arrive in order
 *     receive(connection)                 waits for pushed messages
 *     close(connection)                   arrives after the requests before it
 *     reset(connection)                   may overtake them, and they are then lost
 */

import type { CallSite } from "../../../instrumentation/interception/index.ts";
import type { Framer } from "../../databases/index.ts";

type ConnectionMethod = "send" | "receive" | "close" | "reset";

/** The answer to each of those calls. */
export type ConnectionAnswer = readonly [bytes: string, listens: boolean];

/** The store that has a port. */
export interface Route {
  readonly target: string;
  /** What `postgres` or `redis` has returned. It takes the place of a handle. */
  readonly store: object;
  /** The usual port of this kind of server, which applications often have no setting for. */
  readonly defaultPort: number;
  createFramer(): Framer;
}

export interface NodeConnection {
  /**
   * Rejects if the server refuses the connection. `onEnd` is called if an outage ends it later. In a search without outages,
   * the result is undefined, and the connection is open at once.
   */
  connect(onEnd: (isAbrupt: boolean) => void): Promise<void> | undefined;
  call(method: ConnectionMethod, args: readonly string[], site?: CallSite): Promise<ConnectionAnswer>;
  /** Tells the server, and waits for no more answers. */
  end(method: "close" | "reset"): void;
}

export interface NodeConnections {
  /** By port. */
  readonly routes: ReadonlyMap<number, Route>;
  open(target: string): NodeConnection;
  /** The user's line for a request that is being written. */
  site(): CallSite;
}
