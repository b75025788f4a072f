/** What the hooks for HTTP need of the running node. */
import type { Server } from "node:net";
import type { Duplex } from "node:stream";

export interface Network {
  readonly hosts: {
    isServer(node: string): boolean;
    readonly usesPlainCalls: boolean;
    readonly readUrls: Set<string>;
    invalidUrl: string | undefined;
  };
  /** By port, in the order in which they began to listen. */
  readonly servers: Map<number, Server>;
  readonly connections: ReadonlyMap<Duplex, Server>;
  readonly hasListened: boolean;
  add(port: number, server: Server): void;
  /** The store or node that gets a request. If there is none, `what` describes the request in the error. */
  targetOf(address: string, what: string): string;
}
