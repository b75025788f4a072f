/** A Redis store. */
import { type Machine, type MachineOptions, ServerError } from "../core/server.ts";

export function createRedisMachine(_options: MachineOptions): Promise<Machine> {
  throw new ServerError("Redis is not supported");
}
