/** The inputs and the named searches of lock-step. */
import { isSame, type NodeContext, type Protocol } from "lockstep";
import { discarded, lastIndexOf } from "../raft/log.ts";
import { allOf, anything, type Constraint, hasLog, inTurn, isFollower, neverVotes, onlyStores } from "../raft/scenarios.ts";
import type { Entry } from "./types.ts";

const request = (sequence: number, user: string | null, operation: object) => ({
  from: "client",
  client: "c1",
  sequence,
  user,
  ...operation,
});
const permit = (allowed: boolean) => ({ type: "permit", subject: "u1", allowed });
const put = { type: "put", key: "k1", value: "v1" };
const cas = { type: "cas", key: "k1", expected: null, value: "v1" };
const read = (query: object) => ({ type: "read", from: "client", sequence: 4, query });

/** The requests that the searches choose from. In the model, request n is the n-th entry of the log, or a retry. */
const requests = {
  grant: request(1, null, permit(true)),
  put: request(1, null, put),
  revoke: request(2, null, permit(false)),
  "user-revokes": request(2, "u1", permit(false)),
  "user-cas": request(2, "u1", cas),
  cas: request(2, null, cas),
  "user-put": request(3, "u1", put),
  get: read({ of: "setting", key: "k1" }),
  members: read({ of: "members" }),
  audit: read({ of: "audit", count: 1 }),
};

export const serverInputs = ({ peers, parameters }: NodeContext) => [
  ...["timeout", "apply", "takeSnapshot", "sweep", "ping"].map((type) => ({ type, from: "client" })),
  ...peers.flatMap((peer) => [
    { type: "requestVote", from: "client", peer },
    { type: "appendEntries", from: "client", follower: peer },
  ]),
  ...(parameters.MaxRequests > 0 ? Object.values(requests) : []),
];

function nameOf({ command }: Entry): string {
  if (!command) return "noop";
  if (command.type === "update") return command.member.failed ? "fail" : command.member.service ? "join" : "leave";
  return Object.entries(requests).find(([, one]) => isSame(one, { ...command, from: "client" }))![0];
}

/**
 * Gives s1, s2, … one constraint each, as Raft's `perServer` does, and keeps every log on one of the `scripts`. Other
 * steps are not compared, because it is slow to find out which bound of the model excludes an entry.
 */
const limits =
  (scripts: readonly string[], ...roles: readonly Constraint[]): Protocol["within"] =>
  (states, { Snapshots }) => {
    const servers = [...states].filter(([, state]) => "log" in state);
    const follows = (state: Parameters<Constraint>[0]) =>
      scripts.some((script) => {
        const expected = script.split(" ").slice(discarded(state), lastIndexOf(state));
        return expected.join() === state.log.map(nameOf).join();
      });
    if (!servers.every(([, state]) => follows(state) && (Snapshots || !state.snapshot))) return false;
    return servers.every(([name, state]) => (roles[Number(name.slice(1)) - 1] ?? roles.at(-1)!)(state)) || "edge";
  };

const onlyRequests = { MaxRequests: 3, Leases: false };

export const searches: Protocol["searches"] = {
  /** An agent registers and fails. */
  small: { set: { MaxGeneration: 1 }, within: limits(["join fail"], anything, onlyStores) },
  /** An agent returns after a failure or leaves, while its earlier heartbeats are on the way. */
  registrations: {
    set: { MaxLog: 3, HeartbeatsInFlight: 2 },
    within: limits(["join fail join", "join leave", "leave"], anything, onlyStores),
  },
  /** One sweep ends two leases. */
  "two-agents": {
    set: { Agents: 2, MaxGeneration: 1, MaxLog: 4 },
    within: limits(["join join fail fail"], anything, allOf(onlyStores, hasLog("1 1"))),
  },
  /** The leader changes while a lease runs, and its successor commits a registration or an expiry that it left. */
  "new-leader": {
    set: { MaxGeneration: 1, MaxElections: 2, MaxLog: 3 },
    within: limits(["join noop fail", "join fail noop"], inTurn),
  },
  /** A right is revoked while its user's request waits in the log. Also conflicts, retries and reads. */
  requests: {
    set: { ...onlyRequests, MaxLog: 3 },
    within: limits(
      ["grant revoke user-put", "grant user-revokes user-put", "grant revoke grant", "grant user-cas"].concat(
        ["cas", "put", "get", "members", "audit"].map((next) => `put ${next}`),
      ),
      anything,
      onlyStores,
    ),
  },
  /** A watcher follows the leader and a follower, and falls behind a compaction. */
  watches: { set: { MaxGeneration: 1, Watches: true }, within: limits(["join fail"], anything, isFollower) },
  /** Any node crashes and recovers. */
  crash: {
    set: { MaxGeneration: 1, MaxLog: 1, Watches: true, "crash.total": 1 },
    within: limits(["join"], anything, onlyStores),
  },
  /** A server gets settings, rights and events from a snapshot, its own or the leader's. */
  snapshots: {
    set: { ...onlyRequests, Servers: 3, Retain: 2, Snapshots: true, "restart.total": 1 },
    within: limits(["grant user-cas"], anything, onlyStores, allOf(neverVotes, hasLog())),
  },
};
