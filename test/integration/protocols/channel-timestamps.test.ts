/** Compares the channel's timestamp variant with its model in lock-step, with and without planted bugs. */
// @module-tag slow
import { lockstep } from "lockstep";
import { expect, it } from "vitest";
import { timestamps } from "../../../src/protocols/channel/timestamps.ts";

const oneRequest = { MaxRequests: 1, MaxTime: 2 };

it("conforms to its model", async () => {
  expect(await lockstep(timestamps, {}, { set: oneRequest })).toMatchObject({ pairs: 179, never: [] });
});

it("conforms with two requests, of which the first may be evicted", async () => {
  expect((await lockstep(timestamps, {}, { set: { Servers: 1, MaxTime: 2 } })).pairs).toBe(169);
});

it("finds a server that accepts requests right after a restart", async () => {
  const { Server } = timestamps.processes;
  const step = (state, input, me) => (input.type === "restart" ? undefined : Server.step(state, input, me));
  await expect(lockstep(timestamps, { Server: { ...Server, step } }, { set: oneRequest })).rejects.toThrow(
    /s1.earliest/,
  );
});
