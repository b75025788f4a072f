// Only the server has code. Its state has another shape than the model's, and it checks more than the model does.
import { rules } from "lockstep";

export const Server = {
  recover: (disk) => ({ owner: disk.owner ?? null }),
  shows: { holder: (state) => state.owner },
  step: rules({
    Request({ state, keep, send }, { from }) {
      if (state.owner) return send({ type: "Refuse", to: from });
      keep({ owner: from });
      send({ type: "Grant", to: from });
    },
    Release({ state, keep }, { from }) {
      if (state.owner === from) keep({ owner: null });
    },
  }),
};
export default {
  model: "lock.spec",
  processes: { Server },
  searches: { small: {}, crowded: { set: { Clients: 3, "crash.total": 0 }, within: (states) => states.get("server")?.owner !== "c3" } },
  sizes: [{ Clients: 4 }],
  contract: { replies: ({ input, steps }) => (input?.type === "Request" && !steps.some(({ send }) => send) ? "no reply" : undefined) },
};
