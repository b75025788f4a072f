/**
 * A heartbeat failure detector with adaptive timeouts (Chandra and Toueg, "Unreliable Failure Detectors for Reliable
 * Distributed Systems", JACM 1996, §9.1), extended to nodes that can restart.
 */
import { isSame, type NodeContext, type Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import { FailureDetector } from "./model.ts";
import { monitor, type Peer, type State, suspectsOf } from "./monitor.ts";
import { missing, period, timing } from "./properties.ts";
import { workload } from "./workload.ts";

const perPeer = (show: (peer: Peer) => number) => (state: State) =>
  Object.fromEntries(Object.entries(state.peers).map(([name, peer]) => [name, show(peer)]));

const shows = {
  suspects: suspectsOf,
  timeout: perPeer(({ timeout }) => timeout),
  silence: perPeer(({ timeout, credit }) => timeout - (credit ?? 0)),
  epochs: perPeer(({ epoch }) => epoch),
};

/**
 * Lock-step inputs. One client waits for the first node to trust its peers again. With a longer initial timeout, two
 * more wait for its first suspicion.
 */
const inputs = ({ name, peers, nodes, parameters: { Timeout } }: NodeContext) => [
  { type: "beat", from: name },
  { type: "watch", from: "client", ...(name === nodes.Node[0] && { known: peers }) },
  ...(name === nodes.Node[0] && Timeout > 1 ? ["ann", "bob"] : []).map((from) => ({ type: "watch", from, known: [] })),
];

/** Excludes the states in which a node other than `n1` has different records for its two peers. */
const onlyFirstDistinguishes = (states: ReadonlyMap<string, State>): boolean =>
  [...states].every(([name, { peers }]) => name === "n1" || isSame(peers.n1, name === "n2" ? peers.n3 : peers.n2));

const failureDetector: Protocol = {
  model: { ...FailureDetector, config: "small" },
  grow: ["Crashes", "InFlight"],
  partialDesign: true,
  searches: {
    small: {},
    // Three epochs, and heartbeats from an earlier epoch that arrive late.
    epochs: { set: { Crashes: 2, InFlight: 2 } },
    // A timeout that starts above 1 and grows twice, with several waiting clients.
    "long-timeouts": { set: { Timeout: 2, Longest: 4 } },
    // One of two peers is suspected, and any node may be the leader.
    "three-nodes": { set: { Nodes: 3, Longest: 1, Crashes: 0 } },
    // Two peers with different timeouts.
    "separate-timeouts": { set: { Nodes: 3, Crashes: 0 }, within: onlyFirstDistinguishes },
  },
  tunable: ["Timeout", "Longest"],
  runs: { Nodes: 3, Timeout: 2, Longest: 20, "duplication.total": 1, "partition.total": 1 },
  sizes: [{ Nodes: 2 }, { Nodes: 4, Recovers: false, Crashes: 2 }, { Nodes: 5 }],
  processes: { Node: { ...monitor, inputs, shows } },
  contract,
  goal: { missing },
  workload,
  requests: accepted,
  waits: { period: [period, period] },
  timing,
};
export default failureDetector;
