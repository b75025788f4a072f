/** The wire protocol of each kind of server. */
import type { ServerKind, WireProtocol } from "./core/server.ts";
import { postgresProtocol } from "./postgres/protocol.ts";
import { redisProtocol } from "./redis/protocol.ts";

export const wireProtocols: Readonly<Record<ServerKind, WireProtocol>> = {
  postgres: postgresProtocol,
  redis: redisProtocol,
};
