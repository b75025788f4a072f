/**
 * Quorum replication (Gifford, SOSP 1979; Attiya, Bar-Noy and Dolev, JACM 1995): a leaderless register. The model
 * parameters `reads` and `writes` set the quorum sizes.
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { membership } from "./commands.ts";
import { contract } from "./contract.ts";
import { coordinator, currentOf, newestOf, type State } from "./coordinator.ts";
import { QuorumReplication } from "./model.ts";
import { blank, replica } from "./replica.ts";
import { isJoint } from "./view.ts";
import { workload } from "./workload.ts";

const found = ({ operation, replies }: State) => (operation?.chosen ? {} : replies);

const shows = {
  view: ({ view }: State) => view,
  used: ({ used }: State) => used,
  transfers: ({ transfers }: State) => transfers,
  informed: ({ informed }: State) => informed,
  phase: ({ operation }: State) => (!operation ? "Idle" : operation.chosen ? "Storing" : "Querying"),
  writing: ({ operation }: State) => (operation?.type === "write" ? operation.value : null),
  chosen: ({ operation }: State) => operation?.chosen ?? blank,
  heard: (state: State) => Object.keys(found(state)),
  newest: (state: State) => newestOf(Object.values(found(state))),
  holders: ({ replies }: State) => Object.keys(currentOf(replies)),
};

/** Lock-step inputs: a client writes, and then reads or writes. Each request may be delayed, duplicated or lost. */
const inputs = ({ name, nodes, parameters }: NodeContext) => [
  { type: "write", from: "client", sequence: 1, value: "v1" },
  { type: "write", from: "client", sequence: 2, value: "v1" },
  { type: "read", from: "client", sequence: 2 },
  { type: "retry", from: name },
  ...(parameters.Changes > 0 ? ["join", "leave"] : []).map((type) => ({
    type,
    from: "client",
    replica: nodes.Replica.at(-1),
  })),
];

function missing(states: ReadonlyMap<string, Partial<State>>): string | undefined {
  const [busy] = [...states].find(([, { operation }]) => operation) ?? [];
  if (busy) return `${busy} has not finished its operation`;
  const views = [...states.values()].flatMap(({ view }) => view ?? []);
  return views.some((view) => isJoint(view) || view.epoch !== views[0]!.epoch) ? "a change is unfinished" : undefined;
}

const onlySecondHasClients = (states: ReadonlyMap<string, Partial<State>>) =>
  states.get("c1")?.operation?.from !== "client" && (states.get("c2")?.round ?? 0) <= 1;

const noClients = (states: ReadonlyMap<string, Partial<State>>) =>
  [...states.values()].every(({ operation }) => operation?.from !== "client");

/** The first coordinator relies on this to end a change. */
function confirmationsAreCurrent(states: ReadonlyMap<string, Partial<State>>): string | undefined {
  const { informed = [], view } = states.get("c1") ?? {};
  const stale = informed.find((name) => (states.get(name)?.used?.epoch ?? view!.epoch) < view!.epoch);
  return stale && `c1 counts ${stale} as informed, although it still uses an earlier view`;
}

const quorumReplication: Protocol = {
  model: { ...QuorumReplication, config: "small" },
  grow: ["Values", "Operations", "InFlight", "Changes"],
  partialDesign: true,
  dataVersion: 2,
  set: { Coordinators: 1, Operations: 2, MinReplicas: 1 },
  // Once no node needs the announcement, its timer transfers the value with a read.
  sequences: [["announce:", "read"]],
  searches: {
    small: {},
    // A read returns before its repair is complete.
    "background-repair": { set: { Replicas: 2, reads: "One", writes: "All", AwaitsRepair: false } },
    // With R + W ≤ N, two writes of one coordinator get the same version.
    "disjoint-quorums": {
      set: { Replicas: 2, reads: "One", writes: "One" },
      unchecked: ["MoreThanAll", "Overlap", "NoStaleRead", "Linearizable"],
    },
    // Two coordinators write, so that version, writer and round order the copies differently.
    "tie-breaks": { set: { Replicas: 1, Coordinators: 2, Operations: 3 } },
    // One coordinator reads from both replicas while the other writes to one.
    "two-coordinators": { set: { Replicas: 2, Coordinators: 2, reads: "All", writes: "One" } },
    // A replica or the coordinator restarts in either phase.
    restarts: { set: { Replicas: 2, "restart.total": 1 } },
    // Replies are repeated or reordered, or belong to an earlier phase or operation.
    "late-messages": { set: { InFlight: 2 } },
    // A quorum is three of four.
    "four-replicas": { set: { Replicas: 4 } },
    // A replica leaves, misses a write and joins again, and any node restarts.
    "leave-and-join": { set: { Replicas: 2, Changes: 2, "restart.total": 1 } },
    // A replica leaves while another coordinator reads or writes.
    "change-during-operation": { set: { Replicas: 2, Coordinators: 2, Changes: 1 }, within: onlySecondHasClients },
    // One of three replicas leaves, and the read that completes the change waits for its repair although others do not.
    "change-with-repair": { set: { Changes: 1, AwaitsRepair: false } },
    // Two changes follow each other, and views and their confirmations are repeated or arrive during a later one.
    "late-confirmations": { set: { Replicas: 2, Coordinators: 2, Changes: 2, InFlight: 2 }, within: noClients },
    // Two changes each wait for two other coordinators.
    "two-confirmations": { set: { Replicas: 2, Coordinators: 3, Changes: 2 }, within: noClients },
  },
  membership,
  runs: { Coordinators: 3, "restart.total": 1, "duplication.total": 1 },
  sizes: [
    { Replicas: 4 },
    { Replicas: 5 },
    { Replicas: 4, reads: "One", writes: "All" },
    { Replicas: 2, reads: "All", writes: "One" },
  ],
  processes: { Replica: replica, Coordinator: { ...coordinator, inputs, shows } },
  contract,
  properties: () => ({ ConfirmationsAreCurrent: confirmationsAreCurrent }),
  goal: { missing },
  workload,
  requests: accepted,
  object: "register",
  waits: { retry: [150, 300] },
};
export default quorumReplication;
