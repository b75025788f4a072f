/**
 * Three-phase commit (Skeen, "Nonblocking Commit Protocols", 1981): a single transaction, which is decided as long as
 * one site survives.
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { workload } from "./application.ts";
import { contract } from "./contract.ts";
import { ThreePhase } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { site } from "./site.ts";

/**
 * The inputs for lock-step. Only the last site can get a write that makes it vote no. With two sites, the state space
 * is small enough to add a write that commits.
 */
const inputs = ({ name, nodes }: NodeContext) =>
  [
    { type: "begin" },
    { type: "outcome" },
    { type: "repeat" },
    ...(nodes.Site.length === 2 ? [{ type: "write", account: "y", balance: 0 }] : []),
    ...(name === nodes.Site.at(-1) ? [{ type: "write", account: "x", balance: -1 }] : []),
  ].map((request) => ({ ...request, from: "application" }));

const threePhaseCommit: Protocol = {
  model: ThreePhase,
  // A site may abort because of a failure before it records that failure.
  sequences: [["notice:", "abort", "notice"]],
  grow: [],
  partialDesign: true,
  searches: {
    small: {},
    // Writes that commit, two writes of which one overdraws, and total failure.
    "two-sites": { set: { Sites: 2, "crash.total": 3 } },
    // A backup that waits for two sites, and a second backup that still has a follower.
    "four-sites": { set: { Sites: 4, "crash.restart": false } },
  },
  sizes: [{ Sites: 2 }, { Sites: 4, "crash.restart": false }, { Sites: 5 }],
  processes: { Site: { ...site, inputs } },
  contract,
  goal: { requests: [{ type: "begin", to: "s1", once: true }], missing },
  workload,
  requests: accepted,
  waits: { repeat: [100, 300] },
  properties,
};
export default threePhaseCommit;
