/** Clocks that drift: the timers of the code run out when those of the model do, each on its own clock. */
import { expect, it, vi } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

vi.setConfig({ testTimeout: 60_000 });

const server: Process = {
  recover: () => ({ free: true }),
  step({ free }, { type, from }) {
    if (type === "Ask" && free)
      return { state: { free: false }, send: { type: "Grant", to: from }, later: { type: "lease", after: 4000 } };
    return type === "lease" ? { state: { free: true }, later: { type, after: null } } : undefined;
  },
};
const stay = { type: "stay", after: 2000 };
const client: Process = {
  recover: ({ asked = false }) => ({ asked, inside: false, mayEnter: false }),
  step(state, { type }) {
    if (type === "ask" && !state.asked)
      return {
        state: { ...state, asked: true, mayEnter: true },
        store: { asked: true },
        send: { type: "Ask", to: "server" },
        later: stay,
      };
    if (type === "Grant") return { state: { ...state, inside: state.mayEnter } };
    return type === "stay"
      ? { state: { ...state, inside: false, mayEnter: false }, later: { ...stay, after: null } }
      : undefined;
  },
};
const both = { Server: server, Client: client };

it("follows a tenant whose clock is slow", async () => {
  expect(await lockstep("tenancy.spec", both)).toMatchObject({ pairs: 68, cut: 0, never: [] });
});

it("finds a tenant that counts from when it is let in", async () => {
  const late: Process = {
    ...client,
    step(state, input, me) {
      const step = client.step(state, input, me);
      return input.type === "Grant" ? { ...step, later: stay } : step;
    },
  };
  expect(await failureOf("tenancy.spec", { ...both, Client: late })).toMatch(
    /client.stay, a timer +starts anew +runs on/,
  );
});

it("finds a server that waits for a shorter time than its tenant stays", async () => {
  const hasty: Process = {
    ...server,
    step(state, input, me) {
      const step = server.step(state, input, me);
      return input.type === "Ask" && step ? { ...step, later: { type: "lease", after: 1500 } } : step;
    },
  };
  const card = await failureOf("tenancy.spec", { ...both, Server: hasty });
  expect(card).toContain("the timers client.stay and server.lease are not to each other as in the model");
  expect(card).toContain("server.lease  4 ticks, and in the code 1500 ms");
});
