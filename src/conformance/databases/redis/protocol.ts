/** Splits what a Redis client writes into requests. */
import type { WireProtocol } from "../core/server.ts";

export const redisProtocol = {} as WireProtocol;
