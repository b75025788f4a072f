/** Maps the implementation's key space, log entries and messages to the model's records. */
import { type Protocol, persistentMap } from "lockstep";
import type { Snapshot } from "../raft/types.ts";
import { type AuditEvent, compactedOf, eventsAfter, initialMachine, type Machine, revisionOf, type Request } from "./machine.ts";
import type { Entry, ServerState } from "./types.ts";

/** Tracing maps the whole state at every step, and most of it is unchanged. No object is mapped in two ways. */
const mapped = new WeakMap<object, unknown>();

const cached =
  <From extends object, To>(map: (from: From) => To) =>
  (from: From) =>
    (mapped.get(from) ?? mapped.set(from, map(from)).get(from)) as To;

function operationOf(request: Request): object {
  if (request.type === "permit") return { Permit: [request.subject, request.allowed] };
  const { key, value } = request;
  return request.type === "cas" ? { Cas: [key, request.expected, value] } : { Put: [key, value] };
}

function commandOf(command: Entry["command"]): object | string {
  if (!command || command.type === "read") return "Noop";
  if (command.type === "update") return { Update: [command.agent, command.member] };
  const { client, sequence, user } = command;
  return { Execute: [{ client, sequence, user, operation: operationOf(command) }] };
}

const entryOf = cached(({ term, command }: Entry) => ({ term, command: commandOf(command) }));
const entriesOf = cached((entries: readonly Entry[]) => entries.map(entryOf));
const eventOf = cached(({ change, outcome }: AuditEvent) => ({ command: commandOf(change), outcome }));
const eventsOf = cached((machine: Machine) => eventsAfter(machine, compactedOf(machine)).map(eventOf));

const valuesOf = cached((values: Machine["values"]) => {
  const keys = [...values.keys()].filter((key) => !key.startsWith("event/")).sort();
  const below = (prefix: string) =>
    keys.filter((key) => key.startsWith(prefix)).map((key) => [key.slice(prefix.length), values.get(key)] as const);
  return {
    members: Object.fromEntries(below("member/")),
    settings: below("setting/").map(([key, value]) => ({ key, value })),
    writers: below("writer/").map(([user]) => user),
  };
});

const contentsOf = (machine: Machine) => ({
  revision: revisionOf(machine),
  ...valuesOf(machine.values),
  sessions: [...machine.sessions.keys()]
    .sort()
    .map((client) => ({ client, sequence: machine.sessions.get(client)!.sequence })),
});

const snapshotOf = cached(({ lastIndex, lastTerm, values, sessions }: Snapshot) => {
  const machine = { values: persistentMap(Object.entries(values)), sessions: persistentMap(Object.entries(sessions)) };
  const state = { index: lastIndex, ...contentsOf(machine as never) };
  return { lastIndex, lastTerm, state, events: eventsOf(machine as never) };
});

function emptySnapshot(store: Machine): object {
  const state = { index: 0, ...contentsOf(initialMachine(Object.keys(contentsOf(store).members))) };
  return { lastIndex: 0, lastTerm: 0, state, events: [] };
}

export const shows = {
  log: ({ log }: ServerState) => entriesOf(log),
  snapshot: ({ snapshot, store }: ServerState) => (snapshot ? snapshotOf(snapshot) : emptySnapshot(store)),
  machine: ({ lastApplied, store }: ServerState) => ({ index: lastApplied, ...contentsOf(store) }),
  events: ({ store }: ServerState) => eventsOf(store),
};

export const messages: Protocol["messages"] = {
  AppendEntries: (fields) => ({ ...fields, entries: entriesOf(fields.entries) }),
  InstallSnapshot: (fields) => ({ ...fields, snapshot: snapshotOf(fields.snapshot) }),
  Changes: (fields) => ({ ...fields, events: fields.events.map(eventOf) }),
};
