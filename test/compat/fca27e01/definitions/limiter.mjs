// Reads a clock and a random value.
import { rules } from "lockstep";

const server = {
  readings: { admit: { now: { clock: "now", unit: 1000 }, pause: { oneOf: [1000, 2000] } } },
  recover: () => ({ next: 0 }),
  shows: { next: (state) => state.next / 1000 },
  step: rules({
    admit({ state, update }, { now, pause }) {
      if (now >= state.next) update({ next: now + pause });
    },
  }),
};
export default { model: "limiter.spec", processes: { Server: server } };
