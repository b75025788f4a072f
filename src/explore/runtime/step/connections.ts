/**
 * A node's connections to database servers. Each request on one is a call of the server's store:
 *
 *     connect(connection)                 only in a search with `outage` or `fail`; it fails if the server is down
 *     send(connection, settings, bytes)   a request; those of one connection arrive in order
 *     receive(connection)                 waits for pushed messages
 *     close(connection)                   arrives after the requests before it
 *     reset(connection)                   may overtake them, and they are then lost
 */

import type { CallSite } from "../../../instrumentation/interception/index.ts";
import type { Framer } from "../../databases/index.ts";
import type { HandleContext } from "./handle-context.ts";

type ConnectionMethod = "send" | "receive" | "close" | "reset";

/** The answer to each of those calls. */
export type ConnectionAnswer = readonly [bytes: string, listens: boolean];

/**
 * How a connection ends whose handshake does not complete. A `reset` precedes all replies, and the others follow those to the
 * frames with `isNegotiation`. A server that is `stopping` or `starting` says so.
 */
export type HandshakeFailure = "reset" | "closed" | "stopping" | "starting";

/** The store that has a port. */
export interface Route {
  readonly target: string;
  /** What `postgres` or `redis` has returned. It takes the place of a handle. */
  readonly store: object;
  /** The usual port of this kind of server, which applications often have no setting for. */
  readonly defaultPort: number;
  createFramer(): Framer;
}

/** The state of a socket that Node would keep in its native handle. */
export interface SocketHandle {
  /** Where data and the end of the stream arrive. */
  context: HandleContext;
  hasRef: boolean;
}

export interface NodeConnection {
  /** Whether other inputs can overtake the call of `connect`. Otherwise connecting is a short wait. */
  readonly isConnectingSlow: boolean;
  /**
   * Rejects if the server refuses the connection. `onEnd` is called if an outage or a failed handshake ends it later. In a
   * search without `outage` and `fail`, the result is undefined, and connecting takes no call.
   */
  connect(onEnd: (isAbrupt: boolean) => void): Promise<HandshakeFailure | undefined> | undefined;
  call(method: ConnectionMethod, args: readonly string[], site?: CallSite): Promise<ConnectionAnswer>;
  /** Tells the server, and waits for no more answers. */
  end(method: "close" | "reset"): void;
}

export interface NodeConnections {
  /** The stores to which the node has opened a connection. */
  readonly usedStores: readonly string[];
  /** By port. */
  readonly routes: ReadonlyMap<number, Route>;
  open(target: string, handle: SocketHandle): NodeConnection;
  /** The user's line for a request that is being written. */
  site(): CallSite;
}
