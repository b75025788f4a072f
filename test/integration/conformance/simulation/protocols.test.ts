/** Tests that correct protocols pass all simulated runs, and that a few seeds are enough to find a planted bug. */
import { describe, expect, it } from "vitest";
import type { Process, Protocol } from "../../../../src/index.ts";
import { server as lockServer } from "../../../unit/conformance/compare/lock.ts";
import { lease, server as leaseServer } from "../../../unit/conformance/simulation/lease.ts";
import { register, replica } from "../../../unit/conformance/simulation/register.ts";
import { firstViolationOf, runs } from "../../../unit/conformance/simulation/simulators.ts";

/** Wraps a process so that `change` can plant a bug in each of its steps. */
const changed = (code: Process, change: (step: object, input: { readonly type: string }) => object): Process => ({
  ...code,
  step(state, input, me) {
    const step = code.step(state, input, me);
    return step && change(step, input);
  },
});

describe("a lock server whose clients come from the model", () => {
  const lock: Protocol = { model: "../../../unit/conformance/compare/lock.spec", processes: { Server: lockServer } };

  it("conforms to the model", async () => {
    const { failure, steps } = await runs(lock, 5);
    expect(failure).toBeUndefined();
    expect(steps).toBeGreaterThan(300);
  });

  it("fails if it does not store the lock holder", () => {
    const processes = {
      Server: changed(lockServer, (step, { type }) => (type === "Request" ? { ...step, store: undefined } : step)),
    };
    expect(firstViolationOf({ ...lock, processes }, 3)).toContain(
      "the code takes a step that the model does not allow",
    );
  });
});

describe("a lease with timers", () => {
  it("lasts as long as promised", async () => {
    expect(await runs(lease, 50)).not.toHaveProperty("failure");
  });

  it("fails if another client can release it early", () => {
    const obliging: Process = {
      ...leaseServer,
      step: (state, input, me) =>
        leaseServer.step(state, input.type === "Release" ? { ...input, from: state.holder } : input, me),
    };
    const processes = { Server: obliging };
    expect(firstViolationOf({ ...lease, processes }, 10)).toMatch(
      /^a lease lasts as long as it was promised: client-\d loses it/,
    );
  });
});

describe("a replicated register", () => {
  it("is linearizable despite crashes and message loss", async () => {
    const { failure, operations } = await runs(register, 30);
    expect(failure).toBeUndefined();
    expect(operations).toBeGreaterThan(500);
  });

  it("fails if it answers a read from a single replica", () => {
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
    expect(firstViolationOf({ ...register, processes: { Replica: hasty } }, 20)).toContain(
      "no order of the operations explains read",
    );
  });
});
