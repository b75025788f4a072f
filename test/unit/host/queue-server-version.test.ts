/** Tests the minimum version of the queue's server. */
import { expect, it } from "vitest";
import { requireSupportedServer } from "../../../src/queue/connection.ts";

it("refuses a server older than Redis 5", () => {
  expect(() => requireSupportedServer("# Server\r\nredis_version:4.0.14\r\n")).toThrow("Redis 4.0.14 is too old");
  for (const info of ["redis_version:5.0.0", "redis_version:10.0.1", ""])
    expect(() => requireSupportedServer(info)).not.toThrow();
});
