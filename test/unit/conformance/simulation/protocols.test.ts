/** Protocols that keep their rules in all simulated runs, and the same with a mistake, which few seeds need to show. */
import { describe, expect, it } from "vitest";
import type { Process, Protocol } from "../../../../src/index.ts";
import { server as lockServer } from "../lockstep/lock.ts";
import { lease, server as leaseServer } from "./lease.ts";
import { register, replica } from "./register.ts";
import { broken, runs } from "./simulators.ts";

/** The same code, whose steps are changed by somebody who makes a mistake. */
const changed = (code: Process, change: (step: object, input: { readonly type: string }) => object): Process => ({
  ...code,
  step(state, input, me) {
    const step = code.step(state, input, me);
    return step && change(step, input);
  },
});

describe("a lock server, whose clients are the model's", () => {
  const lock: Protocol = { model: "../lockstep/lock.spec", processes: { Server: lockServer } };

  it("does what the model can", async () => {
    const { failure, steps } = await runs(lock, 5);
    expect(failure).toBeUndefined();
    expect(steps).toBeGreaterThan(300);
  });

  it("is found to forget who has the lock", () => {
    const processes = {
      Server: changed(lockServer, (step, { type }) => (type === "Request" ? { ...step, store: undefined } : step)),
    };
    expect(broken({ ...lock, processes }, 3)).toContain("the code takes a step that the model does not allow");
  });
});

describe("a lease with timers", () => {
  it("lasts as long as it was promised", async () => {
    expect(await runs(lease, 50)).not.toHaveProperty("failure");
  });

  it("is found to end early, when somebody else may give it back", () => {
    const obliging: Process = {
      ...leaseServer,
      step: (state, input, me) =>
        leaseServer.step(state, input.type === "Release" ? { ...input, from: state.holder } : input, me),
    };
    const processes = { Server: obliging };
    expect(broken({ ...lease, processes }, 10)).toMatch(
      /^a lease lasts as long as it was promised: client-\d loses it/,
    );
  });
});

describe("a replicated register", () => {
  it("is linearizable, whatever crashes and is lost", async () => {
    const { failure, operations } = await runs(register, 30);
    expect(failure).toBeUndefined();
    expect(operations).toBeGreaterThan(500);
  });

  it("is found to answer with what only one replica knows", () => {
    const hasty = changed(replica, (step, { type }) =>
      type === "read" && "state" in step
        ? {
            send: {
              type: "done",
              ...(step.state as { client: object }).client,
              value: (step.state as { value: unknown }).value,
            },
          }
        : step,
    );
    expect(broken({ ...register, processes: { Replica: hasty } }, 20)).toContain(
      "no order of the operations explains read",
    );
  });
});
