/** The invariants of simulated runs, and the goal once faults have stopped. */
import { isSame, type Protocol } from "lockstep";
import { missing as raftMissing } from "../raft/goal.ts";
import { properties as raftProperties } from "../raft/properties.ts";
import { properties as snapshotProperties } from "../raft-compaction/contract.ts";
import type { AgentState } from "./agent.ts";
import { type AuditEvent, eventsAfter, type Members, memberOf, membersOf, revisionOf } from "./machine.ts";
import type { ServerState } from "./types.ts";
import type { View } from "./watcher.ts";

type States = ReadonlyMap<string, object>;

const having = <State>(field: keyof State & string, states: States) =>
  new Map([...states].filter(([, state]) => field in state)) as Map<string, State>;

/**
 * Follows the audit log with its own record of the rights, which shares no code with the state machine. The function
 * takes each event once, and describes a request that is judged wrongly.
 */
function accessAuditor(): (event: AuditEvent) => string | undefined {
  const facts = new Map<string, boolean>();
  const roles = new Set<string>();
  const hasRight = (user: string, right: string) =>
    [...roles].some((role) => facts.get(`${user} is ${role}`) && facts.get(`${role} may ${right}`));
  return ({ revision, change, outcome }) => {
    if (change.type === "update") return undefined;
    const { user, type } = change;
    const isAllowed =
      user === null ||
      (type === "put" || type === "cas"
        ? facts.get(`${user} writes`) || hasRight(user, "Write")
        : type === "permit" && hasRight(user, "Grant"));
    if (isAllowed === (outcome === "Denied"))
      return `the ${type} of ${user} at revision ${revision} is wrongly ${isAllowed ? "denied" : "allowed"}`;
    if (!isAllowed) return undefined;
    if ("roleName" in change) roles.add(change.roleName);
    if (type === "permit") facts.set(`${change.subject} writes`, change.allowed);
    if (type === "assign") facts.set(`${change.subject} is ${change.roleName}`, change.allowed);
    if (type === "entitle") facts.set(`${change.roleName} may ${change.right}`, change.allowed);
    return undefined;
  };
}

export const properties: Protocol["properties"] = ({ Agents }) => {
  const agents = Array.from({ length: Agents }, (_, at) => `a${at + 1}`);
  const ofRaft = Object.entries({ ...raftProperties(), ...snapshotProperties() });
  /** The membership at each revision, as on the first server to reach it. */
  const memberships = new Map<number, Members>();
  const checked = new WeakSet<Members>();
  let known: readonly object[] = [];
  const audit = accessAuditor();
  let audited = 0;
  return {
    /** All of Raft's properties in one, which skips the many steps that change no server. */
    Raft(states) {
      const current = [...states.values()].filter((state) => "log" in state);
      if (current.length === known.length && current.every((state, at) => state === known[at])) return undefined;
      known = current;
      const servers = having<ServerState>("log", states);
      for (const [name, property] of ofRaft) {
        const why = property(servers as never);
        if (why) return `${name}: ${why}`;
      }
      return undefined;
    },

    /** The first server to reach a revision has just recorded its event, so it still has it. */
    JudgedAtApply(states) {
      for (const { store } of states.values())
        if (store && revisionOf(store) > audited)
          for (const event of eventsAfter(store, audited)) {
            audited++;
            const why = audit(event);
            if (why) return why;
          }
      return undefined;
    },

    NoSilentGap(states) {
      for (const [name, { store, revision, view }] of states) {
        if (store && !memberships.has(revisionOf(store))) memberships.set(revisionOf(store), membersOf(store, agents));
        if (!view || checked.has(view) || !memberships.has(revision)) continue;
        if (!isSame(view, memberships.get(revision))) return `${name} has the wrong members for revision ${revision}`;
        checked.add(view);
      }
      return undefined;
    },
  };
};

const operator = { to: "Server", client: "operator" };

/** A registration, and a user who gets a right, uses it and loses it. */
const requests = [
  { type: "offer", to: "a1", service: "web" },
  { ...operator, type: "permit", sequence: 1, user: null, subject: "ann", allowed: true },
  { ...operator, type: "put", sequence: 2, user: "ann", key: "goal", value: 1 },
  { ...operator, type: "permit", sequence: 3, user: null, subject: "ann", allowed: false },
  { ...operator, type: "put", sequence: 4, user: "ann", key: "goal", value: 2 },
  { ...operator, type: "read", sequence: 5, query: { of: "setting", key: "goal" } },
];

export const goal: Protocol["goal"] = {
  requests,
  isAnswer: ({ type, client, sequence, result }, request) =>
    request.type === "offer"
      ? type === "offering"
      : type === "done" &&
        client === operator.client &&
        sequence === request.sequence &&
        (request.type !== "read" || result.value === 1),
  missing(states) {
    const servers = having<ServerState>("log", states);
    const why = raftMissing(servers as never);
    if (why) return why;
    const { store } = [...servers.values()].find(({ role }) => role === "Leader")!;
    for (const [name, { generation, offered }] of having<AgentState>("offered", states))
      if (!isSame(memberOf(store, name), { generation, service: offered, failed: false }))
        return `the registry does not have the latest registration of ${name}`;
    for (const [name, { revision }] of having<View>("view", states))
      if (revision < revisionOf(store)) return `${name} has seen ${revision} of ${revisionOf(store)} events`;
    return undefined;
  },
};
