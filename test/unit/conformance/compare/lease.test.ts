/** Tests timers that have the same name as in the model: such a timer expires exactly when the model's does. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

const free = { state: { holder: null }, later: { type: "lease", after: null } };
const server: Process = {
  recover: () => ({ holder: null }),
  step({ holder }, { type, from }) {
    if (type === "Request" && holder === null)
      return { state: { holder: from }, send: { type: "Grant", to: from }, later: { type: "lease", after: 2000 } };
    return type === "lease" || (type === "Release" && holder === from) ? free : undefined;
  },
};

it("accepts a lease that expires", async () => {
  // There is one product state per state of the model.
  expect(await lockstep("lease.spec", { Server: server })).toMatchObject({ pairs: 2728, never: [] });
});

/** The server with its timers changed by `change`. */
const timed = (change: (later: object | undefined, type: string) => unknown): Process => ({
  ...server,
  step(state, input, me) {
    const step = server.step(state, { ...input, type: input.type === "patience" ? "lease" : input.type }, me);
    return step && { ...step, later: change((step as { readonly later?: object }).later, input.type) as never };
  },
});

const blink = { type: "blink", after: 100 };
/** A server that never ends the lease, but always has another timer running. */
const busy: Process = {
  ...server,
  step(state, input, me) {
    if (input.type === "lease") return undefined;
    if (input.type === "blink") return { state: { ...state, light: !state.light }, later: blink };
    const step = server.step(state, input, me) as { readonly later?: object } | undefined;
    return step && { ...step, later: [step.later ?? [], blink].flat() as never };
  },
};

const plantedBugs: { readonly [name: string]: readonly [process: Process, shows: string] } = {
  "ends too early": [
    timed((later, type) => (type === "Request" ? [later, { type: "patience", after: 1000 }] : later)),
    "expired(lease) is false",
  ],
  "never ends": [timed(() => undefined), "timer server.lease  is not running  starts"],
  "expires without effect": [
    { ...server, step: (state, input, me) => (input.type === "lease" ? undefined : server.step(state, input, me)) },
    "server lets time pass, but the model requires it to act first",
  ],
  "expires without effect while another timer runs": [
    busy,
    "server lets time pass, but the model requires it to act first",
  ],
};

it.each(Object.entries(plantedBugs))("finds a lease that %s", async (_name, [process, shows]) => {
  expect(await failureOf("lease.spec", { Server: process })).toContain(shows);
});
