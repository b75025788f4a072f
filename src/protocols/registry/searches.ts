/** The inputs and the named searches of lock-step. Each search adjusts `small`: two servers, one agent and one watcher. */
import type { NodeContext, Protocol } from "lockstep";
import { discarded, lastIndexOf } from "../raft/log.ts";
import {
  allOf,
  anything,
  appliesNothing,
  type Constraint,
  hasLog,
  inTurn,
  isFollower,
  neverVotes,
  onlyStores,
} from "../raft/scenarios.ts";
import type { Entry, ServerState } from "./types.ts";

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
const read = (query: object) => ({ type: "read", from: "client", client: "c1", sequence: 3, query });

/** The requests of the searches, by their `MaxRequests`. In the model, request n is the n-th entry or a retry. */
const requests = [
  [],
  [request(1, null, cas)],
  [
    request(1, null, put),
    request(2, null, cas),
    read({ of: "setting", key: "k1" }),
    read({ of: "members" }),
    read({ of: "audit", count: 1 }),
    { type: "ping", from: "client" },
  ],
  [
    request(1, null, permit(true)),
    request(2, null, permit(false)),
    request(2, "u1", permit(false)),
    request(3, "u1", put),
  ],
];

const assign = (allowed: boolean, roleName = "r1") => ({ type: "assign", subject: "u1", roleName, allowed });
const entitle = (right: string, roleName = "r1", allowed = true) => ({ type: "entitle", roleName, right, allowed });

const roleRequests = [
  request(1, null, assign(true)),
  ...["Write", "Grant"].map((right) => request(2, null, entitle(right))),
  request(3, null, assign(false)),
  ...[put, permit(true), entitle("Write")].map((operation) => request(3, "u1", operation)),
  request(3, "u2", put),
];

const twoRoleRequests = [
  request(1, null, assign(true)),
  ...[assign(true, "r2"), entitle("Grant")].map((operation) => request(2, null, operation)),
  ...["r1", "r2"].map((roleName) => request(3, null, entitle("Write", roleName))),
  ...[assign(false), entitle("Grant", "r1", false)].map((operation) => request(4, null, operation)),
  ...[put, permit(true)].map((operation) => request(4, "u1", operation)),
];

export const serverInputs = ({
  name,
  peers,
  parameters: { Policies, Roles, MaxProbes, Leases, Snapshots, MaxRequests },
}: NodeContext) => [
  ...["timeout", "apply", ...(Leases ? ["sweep"] : []), ...(Snapshots ? ["takeSnapshot"] : [])].map((type) => ({
    type,
    from: "client",
  })),
  ...peers.flatMap((peer) => [
    { type: "requestVote", from: "client", peer },
    { type: "appendEntries", from: "client", follower: peer },
  ]),
  ...(Policies ? (Roles > 1 ? twoRoleRequests : roleRequests) : (requests[MaxRequests] ?? [])),
  ...(MaxProbes > 0 && name === "s1"
    ? peers.flatMap((peer) => ["probe", "probeTimeout"].map((type) => ({ type, from: "client", peer })))
    : []),
];

export const watcherInputs = ({ nodes, parameters: { Watches, MaxRequests } }: NodeContext) => [
  ...nodes.Server!.map((server: string) => ({ type: "subscribe", from: "client", server })),
  ...(Watches && MaxRequests > 0 ? [{ type: "follow", from: "client" }] : []),
];

/** An entry's name in a script. */
function nameOf({ command }: Entry): string {
  if (!command) return "noop";
  if (command.type === "update") return command.member.failed ? "fail" : command.member.service ? "join" : "leave";
  return command.type === "permit" ? (command.allowed ? "grant" : "revoke") : command.type;
}

/**
 * Gives s1, s2, … one constraint each, as Raft's `perServer` does, and keeps every log on one of the `scripts`. Other
 * steps are not compared, because it is slow to find out which bound of the model excludes an entry.
 */
function limits(scripts: readonly string[], ...roles: readonly Constraint[]): Protocol["within"] {
  const logs = scripts.map((script) => script.split(" "));
  const isScripted: Constraint = (state) =>
    logs.some(
      (log) =>
        lastIndexOf(state) <= log.length &&
        state.log.every((entry, at) => nameOf(entry) === log[discarded(state) + at]),
    );
  return (states, { Snapshots }) => {
    const servers = [...states].filter(([, state]) => "log" in state);
    if (!servers.every(([, state]) => isScripted(state) && (Snapshots || !state.snapshot))) return false;
    return servers.every(([name, state]) => roles[Number(name.slice(1)) - 1]!(state)) || "edge";
  };
}

/** A follower that learns of commits, so that the leader can commit again, but applies nothing. */
const lags = allOf(isFollower, appliesNothing);

/** Also requires that request n is the n-th entry of each log. Other steps are not compared. */
const withoutRetries =
  (within: Protocol["within"]): Protocol["within"] =>
  (states, parameters) => {
    const isInPlace = ({ command }: Entry, at: number) => command?.type !== "update" && command?.sequence === at + 1;
    return [...states.values()].every(({ log = [] }) => log.every(isInPlace)) && within!(states, parameters);
  };

const probesFirst: Constraint = (state) => {
  const { s2, s3 } = (state as unknown as ServerState).links;
  return state.currentTerm === 0 || (s2 === "Healthy" && s3 === "Healthy");
};

export const searches: Protocol["searches"] = {
  /** An agent registers and fails. */
  small: { within: limits(["join fail"], anything, lags) },
  /** An agent returns after a failure, changes its service or leaves, while its earlier heartbeats are on the way. */
  registrations: {
    set: { MaxLog: 3, MaxGeneration: 2, Services: 2, HeartbeatsInFlight: 2 },
    within: limits(["join fail join", "join leave"], anything, allOf(lags, hasLog("1", "1 1"))),
  },
  /** One agent registers while the registration of another is in the log. */
  "two-agents": {
    set: { Agents: 2 },
    within: limits(["join join"], anything, allOf(onlyStores, hasLog("1 1"))),
  },
  /** The leader changes while a lease runs, and its successor does not know that the registration is committed. */
  "new-leader": {
    set: { MaxElections: 2, MaxLog: 3 },
    within: limits(
      ["join noop fail"],
      (s1) => inTurn(s1) && s1.commitIndex <= 1 && s1.log.length <= 2,
      (s2) => inTurn(s2) && (s2.role === "Leader" || s2.lastApplied === 0),
    ),
  },
  /** A conflict, a retry, and every kind of read. */
  settings: {
    set: { Leases: false, MaxRequests: 2 },
    within: limits(["put cas", "put put", "put read"], anything, onlyStores),
  },
  /** A right is revoked while its user's request waits in the log. */
  rights: {
    set: { Leases: false, MaxRequests: 3, MaxLog: 3 },
    within: limits(["grant revoke put", "grant revoke grant"], anything, allOf(lags, hasLog("1", "1 1 1"))),
  },
  /** A user has a role with either right, uses it, exceeds it or loses it. Snapshots hold the roles. */
  roles: {
    set: { Users: 2, Leases: false, Policies: true, MaxRequests: 3, MaxLog: 3, Snapshots: true },
    within: limits(
      ["put", "grant", "assign", "entitle"].map((last) => `assign entitle ${last}`),
      anything,
      allOf(onlyStores, hasLog("1 1 1")),
    ),
  },
  /** A user has two roles, or a role with two rights, and uses either or loses one. */
  "two-roles": {
    set: { Roles: 2, MaxRules: 3, Leases: false, Policies: true, MaxRequests: 4, MaxSequence: 4, MaxLog: 4 },
    within: withoutRetries(
      limits(
        [
          ...["put", "assign"].map((last) => `assign assign entitle ${last}`),
          ...["put", "grant", "entitle"].map((last) => `assign entitle entitle ${last}`),
        ],
        anything,
        allOf(onlyStores, hasLog("1 1 1 1")),
      ),
    ),
  },
  /** A link is healthy, slow or broken, and an echo arrives during the next probe. */
  links: {
    set: { Leases: false, MaxElections: 0, MaxProbes: 2, HeartbeatsInFlight: 2 },
    within: limits([""], anything, anything),
  },
  /** A server probes two links at the same time. If both are healthy, it goes on to commit a write. */
  "two-links": {
    set: { Servers: 3, Leases: false, MaxProbes: 1, HeartbeatsInFlight: 2, MaxRequests: 1, MaxLog: 1 },
    within: limits(["cas"], probesFirst, onlyStores, (s3) => s3.currentTerm === 0),
  },
  /** A watcher falls behind a compaction, and gets a notification twice. */
  watches: { set: { Watches: true, "duplication.total": 1 }, within: limits(["join fail"], anything, lags) },
  /** A server, the agent or the watcher restarts. The watcher has a client. */
  restart: {
    set: { MaxLog: 1, MaxRequests: 1, Watches: true, "restart.total": 1 },
    within: limits(["join", "cas"], anything, onlyStores),
  },
  /** A server gets its settings and events from a snapshot, its own or the leader's. */
  snapshots: {
    set: { Leases: false, MaxRequests: 1, Servers: 3, MaxLog: 1, Snapshots: true, "restart.total": 1 },
    within: limits(["cas"], anything, onlyStores, allOf(neverVotes, hasLog())),
  },
};
