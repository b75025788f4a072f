/**
 * The PN-counter (Shapiro, Preguiça, Baquero and Zawirski, "A comprehensive study of Convergent and Commutative
 * Replicated Data Types", INRIA RR-7506, 2011): a counter that can be incremented and decremented at any replica.
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import type { Counter } from "./counter.ts";
import { PnCounter } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { replica } from "./replica.ts";
import { workload } from "./workload.ts";

/** A second client's updates, with larger amounts and with invalid ones. */
const largerUpdates = [
  { type: "increment", from: "other", sequence: 1, amount: 2 },
  { type: "decrement", from: "other", sequence: 2, amount: 2 },
  ...[0, -1, 1.5].map((amount) => ({ type: "increment", from: "other", sequence: 3, amount })),
];

/** Lock-step inputs: updates, which may be delayed or duplicated, and a read. */
const inputs = ({ name, peers, parameters }: NodeContext) => [
  { type: "increment", from: "client", sequence: 1, amount: 1 },
  { type: "decrement", from: "client", sequence: 2, amount: 1 },
  ...(parameters.MaxAmount > 1 ? largerUpdates : []),
  { type: "read", from: "client", sequence: 3 },
  ...peers.map((peer) => ({ type: "send", from: name, peer })),
];

/** Allows increments only at n1, and decrements only at n2. */
const hasFixedRoles = (states: ReadonlyMap<string, Counter>): boolean =>
  [...states].every(([name, { P, N }]) => (name === "n1" || P[name] === 0) && (name === "n2" || N[name] === 0));

const pnCounter: Protocol = {
  model: { ...PnCounter, config: "small" },
  grow: ["MaxAmount", "MaxCount", "InFlight"],
  partialDesign: true,
  set: { MaxCount: 2, InFlight: 1 },
  searches: {
    small: {},
    // Two clients, larger and invalid amounts, and refusals that are repeated after a restart.
    amounts: { set: { Replicas: 1, MaxAmount: 2, MaxCount: 6, Guarded: true } },
    // A decrement is allowed only once the replica has an increment, its own or its peer's.
    guarded: { set: { Guarded: true, "restart.total": 0 } },
    // Older states and acknowledgements arrive after newer ones.
    "late-messages": { set: { InFlight: 2, "restart.total": 0 } },
    // Updates are relayed, and two peers acknowledge different versions.
    "three-replicas": { set: { Replicas: 3, "restart.total": 0 }, within: hasFixedRoles },
  },
  runs: { Replicas: 3, "duplication.total": 1, "partition.total": 1 },
  sizes: [{ Replicas: 2 }, { Replicas: 4, Guarded: true }, { Replicas: 5 }],
  processes: { Replica: { ...replica, inputs } },
  contract,
  goal: { missing },
  workload,
  requests: accepted,
  waits: { retry: [200, 300] },
  properties,
};
export default pnCounter;
