/**
 * Raft with membership changes (Ongaro, "Consensus: Bridging Theory and Practice", 2014, chapter 4). The model's
 * `method` parameter selects single-server changes or joint consensus.
 */
import type { Protocol } from "lockstep";
import { contractOf } from "../raft/contract.ts";
import raft from "../raft/index.ts";
import { usualInputs } from "../raft/inputs.ts";
import { obligations as raftDues } from "../raft/obligations.ts";
import { baseServer, serverOf } from "../raft/server.ts";
import { waits as raftWaits, timingOf } from "../raft/timing.ts";
import type { ServerMe } from "../raft/types.ts";
import { accepted } from "./accepted.ts";
import { goal, membership, workload } from "./clients.ts";
import { contract, withMembershipObligations } from "./contract.ts";
import { searches } from "./searches.ts";
import { withMembership } from "./server.ts";
import { messages, shows } from "./shown.ts";

const obligations = withMembershipObligations(raftDues);
/** §4.2.3: the minimum election timeout. */
const [silence] = raftWaits.election;
const waits = { ...raftWaits, silence: [silence, silence] } as const;

/** The requested memberships are: all servers, each server alone, all but each server, two invalid lists, and each addition and removal. */
function inputs(me: ServerMe) {
  const all = me.nodes.Server;
  const memberships = [all, ...all.flatMap((one, at) => [[one], all.toSpliced(at, 1)]), [], [me.name, "nobody"]];
  const distinct = new Map(
    memberships.map((members) => [`${members}`, { type: "reconfigure", from: "client", members }]),
  );
  const single = all.flatMap((server) =>
    ["addServer", "removeServer"].map((type) => ({ type, from: "client", server })),
  );
  return [...usualInputs(me), ...distinct.values(), ...single];
}

const raftMembership: Protocol = {
  ...raft,
  model: "models/raft-membership.spec",
  grow: ["MaxTerm", "MaxLog", "Values", "MaxElections", "InFlight", "MaxChanges"],
  partialDesign: true,
  set: { Heartbeats: true, Loyal: true, Servers: 2, Founders: 2, MaxElections: 1 },
  searches,
  runs: { Servers: 4, Founders: 3, "restart.total": 1, "duplication.total": 1 },
  sizes: [
    { Servers: 5, Founders: 4 },
    { Servers: 5, method: "JointConsensus" },
  ],
  processes: { Server: { ...serverOf(withMembership(baseServer)), shows, inputs } },
  messages,
  contract: { ...contractOf(obligations), ...contract },
  goal,
  workload,
  requests: accepted,
  membership,
  waits,
  timing: timingOf(obligations, waits),
  properties(parameters) {
    // This property counts a majority of all servers, which is meaningless when the membership changes.
    const { CommittedEntriesStay: _, ...figure3 } = raft.properties!(parameters);
    return figure3;
  },
};
export default raftMembership;
