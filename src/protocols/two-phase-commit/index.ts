/** Two-phase commit for a single transaction (Gray and Lamport, "Consensus on Transaction Commit", 2006, §3). */
import type { Protocol } from "lockstep";
import { workload } from "./application.ts";
import { contract } from "./contract.ts";
import { coordinator } from "./coordinator.ts";
import { TwoPhase } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { manager } from "./resource-manager.ts";
import { timing, waits } from "./timing.ts";

const twoPhaseCommit: Protocol = {
  model: TwoPhase,
  grow: [],
  partialDesign: true,
  config: "recovers",
  searches: {
    small: {},
  },
  sizes: [{ Managers: 2 }, { Managers: 4 }, { Managers: 5 }],
  processes: { Coordinator: coordinator, ResourceManager: manager },
  contract,
  goal: {
    requests: [
      { type: "prepare", to: "ResourceManager", once: true },
      { type: "outcome", to: "coordinator" },
    ],
    isAnswer: ({ outcome }) => outcome !== "Open",
    missing,
  },
  workload,
  // No request has fields.
  requests: () => ({}),
  waits,
  timing,
  properties,
};
export default twoPhaseCommit;
