/** Timers: one that is called as in the model has run out when it has there, whatever the code believes. */
import { expect, it, vi } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

vi.setConfig({ testTimeout: 60_000 });

const free = { state: { holder: null }, later: { type: "lease", after: null } };
const server: Process = {
  recover: () => ({ holder: null }),
  step({ holder }, { type, from }) {
    if (type === "Request" && holder === null)
      return { state: { holder: from }, send: { type: "Grant", to: from }, later: { type: "lease", after: 2000 } };
    return type === "lease" || (type === "Release" && holder === from) ? free : undefined;
  },
};

it("follows a lease that ends by itself", async () => {
  // As many pairs as the model has states.
  expect(await lockstep("lease.spec", { Server: server })).toMatchObject({ pairs: 2728, never: [] });
});

/** The server with other timers. */
const timed = (change: (later: object | undefined, type: string) => unknown): Process => ({
  ...server,
  step(state, input, me) {
    const step = server.step(state, { ...input, type: input.type === "patience" ? "lease" : input.type }, me);
    return step && { ...step, later: change((step as { readonly later?: object }).later, input.type) as never };
  },
});

const blink = { type: "blink", after: 100 };
/** Never ends the lease, but always has something to do. */
const busy: Process = {
  ...server,
  step(state, input, me) {
    if (input.type === "lease") return undefined;
    if (input.type === "blink") return { state: { ...state, light: !state.light }, later: blink };
    const step = server.step(state, input, me) as { readonly later?: object } | undefined;
    return step && { ...step, later: [step.later ?? [], blink].flat() as never };
  },
};

const mistakes: { readonly [name: string]: readonly [process: Process, shows: string] } = {
  "ends too early": [
    timed((later, type) => (type === "Request" ? [later, { type: "patience", after: 1000 }] : later)),
    "expired(lease) is false",
  ],
  "never ends": [timed(() => undefined), "server.lease, a timer  does not run  starts"],
  "is ended by nobody": [
    { ...server, step: (state, input, me) => (input.type === "lease" ? undefined : server.step(state, input, me)) },
    "server lets time pass, and in the model it has to act before",
  ],
  "is ended by nobody, who does something else": [busy, "server lets time pass, and in the model it has to act before"],
};

it.each(Object.entries(mistakes))("finds a lease that %s", async (_name, [process, shows]) => {
  expect(await failureOf("lease.spec", { Server: process })).toContain(shows);
});
