/**
 * The PN-counter (Shapiro, Preguiça, Baquero and Zawirski, "A comprehensive study of Convergent and Commutative
 * Replicated Data Types", INRIA RR-7506, 2011): a counter that can be incremented and decremented at any replica.
 */
import type { NodeContext, Protocol } from "lockstep";
import { contract } from "./contract.ts";
import { PnCounter } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { replica } from "./replica.ts";
import { workload } from "./workload.ts";

/** Lock-step inputs: two updates, which may be delayed or duplicated, and a read. */
const inputs = ({ name, peers }: NodeContext) => [
  { type: "increment", from: "client", sequence: 1, amount: 1 },
  { type: "decrement", from: "client", sequence: 2, amount: 1 },
  { type: "read", from: "client", sequence: 3 },
  ...peers.map((peer) => ({ type: "send", from: name, peer })),
];

const pnCounter: Protocol = {
  model: { ...PnCounter, config: "small" },
  set: { MaxCount: 2, InFlight: 1 },
  searches: {
    small: {},
  },
  runs: { Replicas: 3, "duplication.total": 1, "partition.total": 1 },
  sizes: [{ Replicas: 2 }, { Replicas: 4, Guarded: true }, { Replicas: 5 }],
  processes: { Replica: { ...replica, inputs } },
  contract,
  goal: { missing },
  workload,
  waits: { retry: [200, 300] },
  properties,
};
export default pnCounter;
