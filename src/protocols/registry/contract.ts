/** Postconditions for each step. Raft's contract applies to all that a server does as a member of Raft. */
import { type Call, effectsOf, isSame, type Protocol } from "lockstep";
import { contractOf } from "../raft/contract.ts";
import { entriesAfter, entryAt, lastIndexOf } from "../raft/log.ts";
import { obligations as raftObligations } from "../raft/obligations.ts";
import { withSnapshotObligations } from "../raft-compaction/contract.ts";
import { compactedOf, eventsAfter, isLive, memberOf, membersOf, receiptOf, revisionOf } from "./machine.ts";
import type { Entry, ServerState } from "./types.ts";

type Contract = NonNullable<Protocol["contract"]>;

const raft = withSnapshotObligations(raftObligations);

const isRequest = ({ input }: Call): boolean =>
  ["put", "cas", "permit", "assign", "entitle", "read"].includes(input?.type);

const startsProbe = ({ me, before, input }: Call): boolean =>
  input?.type === "probe" &&
  me.peers.includes(input.peer) &&
  !["Probing", "Overdue"].includes(before.links[input.peer]);

/** The answers to clients and watchers that a step of a server must send. */
function answersOf(call: Call) {
  const { me, before, input, after } = call;
  const answers: { type: string; to: string; [field: string]: unknown }[] = [];
  if (!before) return answers;
  if (input.type === "ping")
    answers.push({
      type: "pong",
      to: input.from,
      links: after.links,
      leadsIn: after.role === "Leader" ? after.currentTerm : null,
    });
  if (input.type === "Probe") answers.push({ type: "Echo", to: input.from });
  if (input.type === "probe") answers.push({ type: "probing", to: input.from });
  if (startsProbe(call)) answers.push({ type: "Probe", to: input.peer });
  if (isRequest(call)) {
    const result = receiptOf(before.store, input);
    const { from: to, client, sequence } = input;
    if (result) answers.push({ type: "done", to, client, sequence, result });
    else if (before.role !== "Leader") answers.push({ type: "notLeader", to, client, sequence, leader: before.leader });
  }
  if (input.type === "apply" && after.role === "Leader" && after.lastApplied > before.lastApplied) {
    const { command, from }: Entry = entryAt(after, after.lastApplied)!;
    if (command && command.type !== "update") {
      const done = { type: "done", to: from!, client: command.client, sequence: command.sequence };
      const [event] = eventsAfter(after.store, revisionOf(before.store));
      if (event) answers.push({ ...done, result: { revision: event.revision, outcome: event.outcome } });
      else if (command.type === "read" || receiptOf(before.store, command)) answers.push(done);
    }
  }
  for (const to of me.nodes.Watcher!) {
    const seen = input.type === "Watch" && input.from === to ? input.after : before.waiting[to];
    if (seen === null || seen >= revisionOf(after.store)) continue;
    answers.push({ type: after.store.values.has(`event/${seen + 1}`) ? "Changes" : "Reset", to });
  }
  return answers;
}

export const obligations: typeof raft = {
  messages: (call) => raft.messages(call).concat(answersOf(call)),
  timers(call) {
    const { before, input, after } = call;
    if (startsProbe(call)) return [{ type: "probeTimeout", peer: input.peer, after: "slowLink" } as never];
    if (input?.type === "probeTimeout" && (before as Call["before"]).links[input.peer] === "Probing")
      return [{ type: "probeTimeout", peer: input.peer, after: "brokenLink" } as never];
    const sweeps = after.role === "Leader" && (before?.role !== "Leader" || input.type === "sweep");
    return sweeps ? [...raft.timers(call), { type: "sweep", after: "lease" as never }] : raft.timers(call);
  },
};

const isChanging = (state: ServerState, agent: string): boolean =>
  entriesAfter(state, state.lastApplied).some(
    ({ command }: Entry) => command?.type === "update" && command.agent === agent,
  );

/** The model specifies the state machine, so Raft's rule for its key–value store is not needed. */
const { "§5.3, §8: the store is the result of the applied entries, with each command executed once": _, ...consensus } =
  contractOf(obligations);

const serverContract: Contract = {
  ...(consensus as Contract),

  "a leader appends each new request to its log": (call) => {
    const { me, before, input, after } = call;
    if (!isRequest(call) || before.role !== "Leader" || receiptOf(before.store, input)) return undefined;
    const { from, ...command } = input;
    return isSame(entriesAfter(after, lastIndexOf(before)), [{ term: after.currentTerm, command, from }])
      ? undefined
      : `${me.name} is the leader but does not append the request from ${from}`;
  },

  /** The model sees a read as an entry without effect. */
  "a read returns the state at its place in the log": (call) => {
    const { me, input, after } = call;
    const result = input?.type === "apply" && effectsOf(call).sent.find(({ type }) => type === "done")?.result;
    const command = result && (entryAt(after, after.lastApplied) as Entry).command;
    if (command?.type !== "read") return undefined;
    const { store } = after;
    const { of, key, count, upTo = revisionOf(store) } = command.query;
    const [revision, compacted] = [revisionOf(store), compactedOf(store)];
    const expected =
      of === "setting"
        ? { value: store.values.get(`setting/${key}`, null) }
        : of === "members"
          ? { revision, members: membersOf(store, me.nodes.Agent!) }
          : {
              compacted,
              events: eventsAfter(store, compacted)
                .filter((event) => event.revision <= upTo)
                .slice(-Math.min(count, result.events.length || 1)),
            };
    return isSame(result, expected) ? undefined : `${me.name} gives a wrong answer to a read`;
  },

  /** The model cannot tell a timely echo from a timeout that comes with it. */
  "only a timeout makes a link slow or broken": ({ me, before, input, after }) => {
    if (!["probe", "probeTimeout", "Echo"].includes(input?.type)) return undefined;
    const peer = input.peer ?? input.from;
    const was: string = before.links[peer];
    const next: { readonly [status: string]: string } =
      input.type === "probeTimeout"
        ? { Probing: "Overdue", Overdue: "Broken" }
        : input.type === "Echo" && input.round === before.rounds[peer]
          ? { Probing: "Healthy", Overdue: "Slow" }
          : {};
    const expected = after.rounds[peer] > before.rounds[peer] ? "Probing" : (next[was] ?? was);
    return after.links[peer] === expected ? undefined : `${me.name} rates its link to ${peer} as ${after.links[peer]}`;
  },

  "a new leader can commit the entries of earlier terms": ({ me, before, after }) =>
    after.role === "Leader" &&
    before?.role !== "Leader" &&
    after.commitIndex < lastIndexOf(after) &&
    after.log.at(-1).term < after.currentTerm
      ? `${me.name} has uncommitted entries but appends none of its own term`
      : undefined,

  /** The model cannot tell a lost renewal from a renewal followed by a sweep. */
  "a current heartbeat renews its lease, and a late one does not": ({ me, before, input, after }) => {
    if (input?.type !== "Heartbeat" || !before.silent.includes(input.from)) return undefined;
    const isCurrent = input.generation >= memberOf(before.store, input.from).generation;
    return isCurrent === after.silent.includes(input.from)
      ? `${me.name} ${isCurrent ? "does not renew" : "renews"} the lease of ${input.from}`
      : undefined;
  },

  "a sweep ends the lease of each silent member": ({ me, before, input, after }) => {
    if (input?.type !== "sweep" || after.role !== "Leader") return undefined;
    const live = me.nodes.Agent!.filter((agent: string) => isLive(memberOf(after.store, agent)));
    const spared = live.find(
      (agent: string) => !after.silent.includes(agent) || (before.silent.includes(agent) && !isChanging(after, agent)),
    );
    return spared && `${me.name} overlooks ${spared}`;
  },
};

/** Requires a timer after the inputs for which `applies` holds. */
const restarts =
  (type: string, applies: (call: Call) => boolean): Contract[string] =>
  (call) =>
    call.input && applies(call) && !effectsOf(call).timers.some((timer) => timer.type === type)
      ? `${call.me.name} does not start the timer \`${type}\``
      : undefined;

const agentContract: Contract = {
  "an agent that has registered keeps sending heartbeats": restarts(
    "heartbeat",
    ({ before, input, after }) =>
      after.generation > before.generation || (after.generation > 0 && ["heartbeat", "restart"].includes(input.type)),
  ),
};

const watcherContract: Contract = {
  "a watcher keeps subscribing": restarts(
    "subscribe",
    ({ before, input, after }) =>
      after.revision > before.revision || ["start", "restart", "subscribe"].includes(input.type),
  ),
  "a watcher notifies its clients of each change": (call) => {
    const { me, before, input, after } = call;
    if (!before || before.revision === after.revision) return undefined;
    const contentOf = ({ events, members }: Call["input"]) => events ?? [members];
    const receivedBy = (client: string) =>
      effectsOf(call).sent.flatMap(({ to, notification }) => (to === client ? contentOf(notification) : []));
    const missed = before.clients.find((client: string) => !isSame(receivedBy(client), contentOf(input)));
    return missed && `${me.name} does not notify ${missed}`;
  },
};

/** Limits rules to the nodes of one process type. */
export const onlyFor = (kind: string, contract: Contract): Contract =>
  Object.fromEntries(
    Object.entries(contract).map(([name, rule]) => [name, (call) => (kind in call.me.names ? rule(call) : undefined)]),
  );

export const contract: Contract = {
  ...onlyFor("Server", serverContract),
  ...onlyFor("Agent", agentContract),
  ...onlyFor("Watcher", watcherContract),
};
