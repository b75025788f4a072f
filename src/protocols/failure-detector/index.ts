/**
 * A heartbeat failure detector with adaptive timeouts (Chandra and Toueg, "Unreliable Failure Detectors for Reliable
 * Distributed Systems", JACM 1996, §9.1), extended to nodes that can restart.
 */
import type { NodeContext, Protocol } from "lockstep";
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

/** Lock-step inputs. One client waits for the first node to trust its peers again. */
const inputs = ({ name, peers, nodes }: NodeContext) => [
  { type: "beat", from: name },
  { type: "watch", from: "client", ...(name === nodes.Node[0] && { known: peers }) },
];

const failureDetector: Protocol = {
  model: { ...FailureDetector, config: "small" },
  searches: {
    small: {},
  },
  runs: { Nodes: 3, Timeout: 2, Longest: 20, "duplication.total": 1, "partition.total": 1 },
  sizes: [{ Nodes: 2 }, { Nodes: 4, Recovers: false, Crashes: 2 }, { Nodes: 5 }],
  processes: { Node: { ...monitor, inputs, shows } },
  contract,
  goal: { missing },
  workload,
  waits: { period: [period, period] },
  timing,
};
export default failureDetector;
