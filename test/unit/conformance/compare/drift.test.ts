/** Tests clock drift: the code's timers expire when the model's do, each according to its own node's clock. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";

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

it("accepts a tenant whose clock is slow", async () => {
  expect(await lockstep("tenancy.spec", both)).toMatchObject({ pairs: 68, cut: 0, never: [] });
});

it("finds a tenant that starts its timer only when the lease is granted", async () => {
  const late: Process = {
    ...client,
    step(state, input, me) {
      const step = client.step(state, input, me);
      return input.type === "Grant" ? { ...step, later: stay } : step;
    },
  };
  expect(await failureOf("tenancy.spec", { ...both, Client: late })).toMatch(
    /timer client.stay +restarts +keeps running/,
  );
});

it("finds a server whose lease is shorter than the tenant's stay", async () => {
  const hasty: Process = {
    ...server,
    step(state, input, me) {
      const step = server.step(state, input, me);
      return input.type === "Ask" && step ? { ...step, later: { type: "lease", after: 1500 } } : step;
    },
  };
  const report = await failureOf("tenancy.spec", { ...both, Server: hasty });
  expect(report).toContain("the durations of the timers client.stay and server.lease are not in the same ratio");
  expect(report).toContain("server.lease  4 ticks in the model, 1500 ms in the code");
});
