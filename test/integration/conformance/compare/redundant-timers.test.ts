/** Tests that a client's request stands for a timer of the same name only if they are alike in every state. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";

/** The server's own timer, unlike a client's request, resets the counter at the value `resetsAt`. */
const ticker = (resetsAt?: number): Process => ({
  matching: "inferred",
  recover: () => ({ count: 0 }),
  step({ count }, { type, from }, me) {
    if (type !== "advance" || count === 220) return undefined;
    if (from === me.name && count === resetsAt) return { state: { count: 0 } };
    return { state: { count: count + 1 }, later: { type: "advance", after: 10 } };
  },
});

it("finds a bug behind a timer whose sender matters only after many steps", async () => {
  await expect(lockstep("ticker.spec", { Server: ticker(210) })).rejects.toThrow("the model does not allow");
  expect((await lockstep("ticker.spec", { Server: ticker() })).pairs).toBe(221);
});
