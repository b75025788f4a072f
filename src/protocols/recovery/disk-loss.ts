/** Injects disk loss into lock-step and simulation, if the parameter `Wipes` allows it. A cluster has `wipe` instead. */
import type { Process } from "lockstep";
import { newDisk } from "./replica.ts";

/**
 * Lock-step offers the input `wipe` to every replica, and the model bounds how often it has an effect. Simulation
 * has no such bound, so there only r1 loses its disk, at half of its restarts.
 */
export const withDiskLoss = (replica: Process): Process => ({
  ...replica,
  readings: ({ name, parameters }) => ({
    start: newDisk,
    wipe: newDisk,
    restart: { ...newDisk, isDiskLost: { oneOf: name === "r1" && parameters.Wipes > 0 ? [false, true] : [false] } },
  }),
  step(state, input, me) {
    const isDiskLost = input.isDiskLost || (input.type === "wipe" && me.parameters.Wipes > 0);
    return isDiskLost
      ? replica.step(replica.recover({}, me), { type: "start", id: input.id }, me)
      : replica.step(state, input, me);
  },
});
