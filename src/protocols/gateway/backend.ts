/** A stateless backend. While it runs, it passes operations to the store and their results to the gateway. */
import { type Process, rules } from "lockstep";
import type { Backend } from "./model.ts";

interface Own {
  readonly state: { readonly isRunning: boolean };
}

export const backend: Process<Backend<string>, Own> = {
  recover: (_disk, { parameters }) => ({ isRunning: !parameters.Managed }),

  step: rules<Backend<string>, Own>({
    Check({ update, send }, { from, instance }) {
      update({ isRunning: instance > 0 });
      if (instance > 0) send({ type: "Healthy", to: from, instance });
    },

    Forward({ state, send }, { from, ...request }) {
      if (state.isRunning) send({ ...request, type: "Apply", to: "store" });
      else send({ type: "Reply", to: from, id: request.id, isOk: false });
    },

    Applied({ state, send }, { from: _store, ...outcome }) {
      if (state.isRunning) send({ ...outcome, type: "Reply", to: "gateway", isOk: true });
    },
  }),
};
