/**
 * Vector clocks (Mattern, "Virtual Time and Global States of Distributed Systems", 1989) and version vectors (Parker et al.,
 * IEEE TSE 1983): sites that share a file, order their events, and detect conflicting updates.
 */
import type { NodeContext, Protocol } from "lockstep";
import { contract } from "./contract.ts";
import { VectorClocks } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { type Copy, type State, site } from "./site.ts";
import { workload } from "./workload.ts";

/** The inputs for the lock-step check, including clients that have read one of the first versions. */
const inputs = ({ name, peers }: NodeContext) => [
  ...[{}, { n1: 1 }].map((base) => ({ type: "update", from: "client", base, content: name })),
  { type: "reconcile", from: "client", base: { n1: 1, n2: 1 }, content: "both" },
  { type: "read", from: "client" },
  ...[1, 2].map((event) => ({ type: "order", from: "client", event, clock: { n1: 2 } })),
  ...peers.map((peer) => ({ type: "send", from: name, peer })),
];

const shows = { version: ({ file }: State) => file.version, rival: ({ rival }: State) => rival?.version ?? null };

const vectorClocks: Protocol = {
  model: VectorClocks,
  set: { Sites: 2, Events: 5, InFlight: 1 },
  searches: {
    small: {},
  },
  runs: { Sites: 3, "restart.total": 1, "duplication.total": 1 },
  sizes: [{ Sites: 2 }, { Sites: 4 }, { Sites: 5 }],
  processes: { Site: { ...site, inputs, shows } },
  messages: { Copy: ({ content: _, ...seen }: Copy) => seen },
  contract,
  goal: { missing },
  workload,
  waits: { gossip: [200, 300] },
  properties,
};
export default vectorClocks;
