/** Tests that a protocol can implement any object that `check history` supports. */
import { type Process, type Protocol, simulate } from "lockstep";
import { expect, it } from "vitest";

type Data = Parameters<Process["step"]>[0];
/** Applies an operation to a copy of the state, and returns the result. */
type Service = (memory: Data, operation: Data) => unknown;

const served = (object: string, service: Service, isForgetful = false): Protocol => ({
  model: "desk.spec",
  // These tests are about histories, so the model describes nothing of the service.
  accept: ["incomplete-simulation validate"],
  object,
  processes: {
    Server: {
      recover: () => ({}),
      step(before, { operation, from: to }) {
        if (!operation) return undefined;
        const state = { ...before };
        const send = { type: "done", to, result: service(state, operation) };
        return isForgetful ? { send } : { state, send };
      },
    },
  },
  *workload(operation) {
    return (yield { request: { type: "call", operation } as Data, within: 5000 })?.result;
  },
});

const services: { readonly [object: string]: Service } = {
  "desk.spec"(memory, { value }) {
    const { held = null } = memory;
    memory.held = value;
    return held;
  },
  "leased-lock"(memory, { kind, token }) {
    if (kind === "acquire") memory.newest = (memory.newest ?? 0) + 1;
    else memory.fence = Math.max(memory.fence ?? 0, token);
    return kind === "acquire" ? memory.newest : memory.fence === token;
  },
  registers: (memory, { all }) =>
    all.map(([mode, key, value]: Data) => {
      if (mode === "W") memory[key] = value;
      return [mode, key, memory[key] ?? null];
    }),
};

it.each(Object.entries(services))("checks a server against %s", async (object, service) => {
  expect((await simulate(served(object, service), { seeds: 2 })).operations).toBeGreaterThan(20);
  await expect(simulate(served(object, service, true), { seeds: 1 })).rejects.toThrow("no order");
});

it("lists the available objects for an unknown name", async () => {
  await expect(simulate(served("heap", () => 0))).rejects.toThrow(/cannot find the object `heap`.*leased-lock/s);
});
