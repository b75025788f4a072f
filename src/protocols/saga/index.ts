/** Sagas (Garcia-Molina and Salem, 1987): a trip books a seat at each of several services, or at none. */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import { coordinator } from "./coordinator.ts";
import { Saga } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { service } from "./service.ts";
import { workload } from "./traveller.ts";
import { withWalkIn } from "./walk-in.ts";

const from = "traveller";

const saga: Protocol = {
  model: { ...Saga, config: "small" },
  // A compensation is retried by sending it again. An abort with nothing to undo ends at once.
  sequences: [
    ["retry:", "compensate"],
    ["deadline:", "abortSaga", "endCompensation"],
  ],
  grow: ["InFlight"],
  partialDesign: true,
  searches: {
    small: {},
    // Three steps, of which any may be refused, with duplicated and reordered messages.
    "three-steps": { set: { Sagas: 1, Steps: 3, InFlight: 2, "duplication.total": 1, "crash.total": 0 } },
    // Two crashes, so that recovery is itself interrupted.
    "two-crashes": { set: { Sagas: 1, Steps: 3, "crash.total": 2 } },
    // Three sagas that compete for two seats, so that a cancelled seat is sold again.
    "two-seats": { set: { Sagas: 3, Steps: 1, Places: 2, "crash.total": 0 } },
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
    Service: {
      ...withWalkIn(service),
      // A single saga has no competitor, so a long one competes with a walk-in customer.
      inputs: ({ parameters: { Sagas, Steps } }: NodeContext) => [
        { type: "seat", from, saga: "saga1" },
        ...(Sagas === 1 && Steps > 2 ? [{ type: "walkIn", from }] : []),
      ],
    },
  },
  contract,
  goal: { requests: [{ type: "beginSaga", to: "Coordinator", once: true }], missing },
  workload,
  requests: accepted,
  waits: { retry: [40, 120], deadline: [600, 900] },
  properties,
};
export default saga;
