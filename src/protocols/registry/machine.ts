/**
 * The replicated state machine. As in etcd, everything is a key: settings, rights, members and audit events. Raft's
 * snapshots therefore cover it as they cover any key–value store.
 */
import { isSame, type PersistentMap, persistentMap } from "lockstep";

export type Value = string | number | boolean;

/** What the registry knows about an agent. A member without a service has not registered yet, or has left. */
export interface Member {
  /** The number of the agent's registration. */
  readonly generation: number;
  readonly service: string | null;
  readonly failed: boolean;
}

export type Members = { readonly [agent: string]: Member };

/** `Write` covers settings, and `Grant` the direct right of other users to write them. */
type Right = "Write" | "Grant";

export type Operation =
  /** A value of null deletes the setting. */
  | { readonly type: "put"; readonly key: string; readonly value: Value | null }
  /** Sets the value if it is `expected`; null stands for no value. */
  | { readonly type: "cas"; readonly key: string; readonly expected: Value | null; readonly value: Value }
  /** Grants or revokes the right to write settings. */
  | { readonly type: "permit"; readonly subject: string; readonly allowed: boolean }
  /** Gives a role to a user, or takes it away. */
  | { readonly type: "assign"; readonly subject: string; readonly roleName: string; readonly allowed: boolean }
  /** Gives a right to a role, or takes it away. */
  | { readonly type: "entitle"; readonly roleName: string; readonly right: Right; readonly allowed: boolean };

/** A client numbers its requests, and waits for each before it sends the next. The user null is the administrator. */
export type Request = Operation & { readonly client: string; readonly sequence: number; readonly user: string | null };

export type Change = Request | { readonly type: "update"; readonly agent: string; readonly member: Member };

type Outcome = "Done" | "Denied" | "Conflict";

export interface AuditEvent {
  readonly revision: number;
  readonly change: Change;
  readonly outcome: Outcome;
}

/** The answer to a request. */
export type Receipt = Omit<AuditEvent, "change">;

export interface Machine {
  readonly values: PersistentMap<string, unknown>;
  /** The last request of each client (Ongaro's thesis, §6.3). */
  readonly sessions: PersistentMap<string, { readonly sequence: number; readonly result: Receipt }>;
}

export const unregistered: Member = { generation: 0, service: null, failed: false };

export const initialMachine = (agents: readonly string[]): Machine => ({
  values: persistentMap(agents.map((agent) => [`member/${agent}`, unregistered])),
  sessions: persistentMap(),
});

export const isLive = ({ service, failed }: Member): boolean => service !== null && !failed;

export const revisionOf = ({ values }: Machine): number => values.get("revision", 0) as number;

/** The revision up to which events have been discarded. */
export const compactedOf = ({ values }: Machine): number => values.get("compacted", 0) as number;

export const settingOf = ({ values }: Machine, key: string): Value | null =>
  values.get(`setting/${key}`, null) as Value | null;

export const memberOf = ({ values }: Machine, agent: string): Member => values.get(`member/${agent}`) as Member;

export const membersOf = (machine: Machine, agents: readonly string[]): Members =>
  Object.fromEntries(agents.map((agent) => [agent, memberOf(machine, agent)]));

/** The events after a revision, which must not precede `compactedOf`. */
export const eventsAfter = (machine: Machine, revision: number): readonly AuditEvent[] =>
  Array.from(
    { length: revisionOf(machine) - revision },
    (_, at) => machine.values.get(`event/${revision + at + 1}`) as AuditEvent,
  );

/** Returns the stored answer, if this is the client's last request. */
export function receiptOf({ sessions }: Machine, { client, sequence }: Request): Receipt | undefined {
  const session = sessions.get(client);
  return session?.sequence === sequence ? session.result : undefined;
}

/** Applies a change and records its event, keeping at most `retain` events. A retried request changes nothing. */
export function applyChange(machine: Machine, change: Change, retain: number): Machine {
  const { values, sessions } = machine;
  if (change.type === "update")
    return record({ values: values.set(`member/${change.agent}`, change.member), sessions }, change, "Done", retain);
  const { client, sequence } = change;
  if (sequence <= (sessions.get(client)?.sequence ?? 0)) return machine;
  const outcome = judge(machine, change);
  const result = { revision: revisionOf(machine) + 1, outcome };
  const changed = outcome === "Done" ? perform(values, change) : values;
  return record({ values: changed, sessions: sessions.set(client, { sequence, result }) }, change, outcome, retain);
}

const listAt = (values: Machine["values"], key: string) => values.get(key, []) as readonly string[];

function isAllowed({ values }: Machine, { user, type }: Request): boolean {
  const hasRight = (right: Right) =>
    listAt(values, `roles/${user}`).some((role) => listAt(values, `rights/${role}`).includes(right));
  if (user === null) return true;
  if (type === "put" || type === "cas") return values.has(`writer/${user}`) || hasRight("Write");
  return type === "permit" && hasRight("Grant");
}

/** Every server judges a request against the same state: the one just before the request's place in the log. */
function judge(machine: Machine, request: Request): Outcome {
  if (!isAllowed(machine, request)) return "Denied";
  return request.type === "cas" && !matches(request, settingOf(machine, request.key)) ? "Conflict" : "Done";
}

function perform(values: Machine["values"], operation: Operation): Machine["values"] {
  if (operation.type === "assign" || operation.type === "entitle") {
    const [key, item] =
      operation.type === "assign"
        ? [`roles/${operation.subject}`, operation.roleName]
        : [`rights/${operation.roleName}`, operation.right];
    const others = listAt(values, key).filter((other) => other !== item);
    const items = operation.allowed ? [...others, item].sort() : others;
    return items.length > 0 ? values.set(key, items) : values.delete(key);
  }
  const [key, value] =
    operation.type === "permit"
      ? [`writer/${operation.subject}`, operation.allowed || null]
      : [`setting/${operation.key}`, operation.value];
  return value === null ? values.delete(key) : values.set(key, value);
}

/** When the audit log is full, its older half is discarded. */
function record(machine: Machine, change: Change, outcome: Outcome, retain: number): Machine {
  const [revision, compacted] = [revisionOf(machine) + 1, compactedOf(machine)];
  let values = machine.values.set("revision", revision).set(`event/${revision}`, { revision, change, outcome });
  if (revision - compacted > retain) {
    const upTo = compacted + Math.ceil(retain / 2);
    for (let old = compacted + 1; old <= upTo; old++) values = values.delete(`event/${old}`);
    values = values.set("compacted", upTo);
  }
  return { values, sessions: machine.sessions };
}

/**
 * Whether a `cas` finds its expected value. One that was logged before data version 3 lacks `structural`. It never
 * matched a list or an object, and must keep that result when it is replayed.
 */
const matches = (cas: { readonly expected?: unknown; readonly structural?: boolean }, current: unknown): boolean =>
  cas.structural ? isSame(cas.expected, current) : cas.expected === current;
