/** Sagas (Garcia-Molina and Salem, 1987): a trip books a seat at each of several services, or at none. */
import type { Protocol } from "lockstep";
import { contract } from "./contract.ts";
import { coordinator } from "./coordinator.ts";
import { Saga } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { service } from "./service.ts";
import { workload } from "./traveller.ts";

const from = "traveller";

const saga: Protocol = {
  model: { ...Saga, config: "small" },
  searches: {
    small: {},
  },
  runs: { Steps: 3, Sagas: 3, Places: 2, "duplication.total": 1 },
  sizes: [{ Steps: 2 }, { Steps: 4 }, { Steps: 5, Sagas: 4 }],
  processes: {
    Coordinator: {
      ...coordinator,
      // Timers are listed as inputs because they are harmless at any time. Lock-step then does not need to track which
      // are running.
      inputs: () => ["beginSaga", "abortSaga", "status", "retry", "deadline"].map((type) => ({ type, from })),
    },
    Service: { ...service, inputs: () => [{ type: "seat", from, saga: "saga1" }] },
  },
  contract,
  goal: { requests: [{ type: "beginSaga", to: "Coordinator", once: true }], missing },
  workload,
  waits: { retry: [40, 120], deadline: [600, 900] },
  properties,
};
export default saga;
