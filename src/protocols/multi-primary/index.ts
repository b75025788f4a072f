/**
 * Multi-primary replication (Terry et al., "Managing Update Conflicts in Bayou", SOSP 1995): a key–value store that
 * accepts writes at any primary. The model parameter `Waits` selects whether clients get tentative results or wait for
 * stable ones.
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import { MultiPrimary } from "./model.ts";
import { type News, primary, type State } from "./primary.ts";
import { missing, properties } from "./properties.ts";
import { workload } from "./workload.ts";
import { type Write, writesOf } from "./write-log.ts";

const stamps = (writes: readonly Write[]) => writes.map(({ time, origin }) => ({ time, origin }));

const booking = (from: string) => ({ from, sequence: 1, kind: "cas", key: "seat", expected: null, value: from });

/**
 * Lock-step inputs. A client at each primary tries to book the same seat, and one more client moves between primaries.
 * If `Writes` allows, that client also overwrites the booking, and writes another key.
 */
const inputs = ({ name, peers, parameters }: NodeContext) => [
  ...[
    booking(`near ${name}`),
    booking("roamer"),
    { from: "roamer", sequence: 2, kind: "put", key: "seat", value: "guest" },
    { from: "roamer", sequence: 3, kind: "put", key: "meal", value: "fish" },
  ]
    .slice(0, parameters.Writes)
    .map((request) => ({ type: "request", ...request })),
  { type: "request", from: "reader", sequence: 1, kind: "get", key: "seat" },
  ...peers.map((peer) => ({ type: "pull", from: name, peer })),
];

const multiPrimary: Protocol = {
  model: { ...MultiPrimary, config: "small" },
  grow: ["Writes", "InFlight"],
  partialDesign: true,
  dataVersion: 2,
  set: { "partition.total": 0, "restart.total": 0 },
  searches: {
    small: {},
    // Puts, a second key and several requests of one client, which a restart recovers.
    operations: { set: { Primaries: 1, Writes: 4, "restart.total": 1 } },
    // Clients wait for stable results, reads are ordered in the log, and a primary restarts.
    "stable-results": { set: { Writes: 1, Waits: true, "restart.total": 1 } },
    // Pulls and their replies are reordered and overlap, also across a restart.
    "late-messages": { set: { Writes: 1, InFlight: 2, "restart.total": 1 } },
    // Writes are relayed, and stability depends on the slower of two peers.
    "three-primaries": { set: { Primaries: 3, Writes: 1 } },
  },
  runs: { Primaries: 3, "duplication.total": 1, "partition.total": 1, "restart.total": 1 },
  sizes: [{ Primaries: 2, Waits: true }, { Primaries: 4, Waits: true }, { Primaries: 5 }],
  processes: { Primary: { ...primary, inputs, shows: { log: ({ log }: State) => stamps(writesOf(log)) } } },
  messages: { News: ({ writes, vector }: News) => ({ writes: stamps(writes), vector }) },
  contract,
  goal: { missing },
  workload,
  requests: accepted,
  object: "kv",
  linearizable: ({ Waits }) => Waits,
  waits: { antiEntropy: [150, 250] },
  properties,
  capacity: {
    data: ({ log }: State) => ({ "the write log": [log.stable, log.tentative] }),
    mayUseReserve: ({ kind }) => kind === "get",
  },
};
export default multiPrimary;
