/** Computes the exact set of messages that a server must send in a step, and of timers that it must start. */
import { type Call, effectsOf, type Step } from "lockstep";
import { entryAt, lastIndexOf } from "./log.ts";
import { resultOf } from "./replay.ts";
import { limitsOf } from "./replication.ts";
import type { Command, Result } from "./store.ts";
import type { ServerInput, ServerMe, ServerState } from "./types.ts";

/** One call into a server. For a recovery, `before` and `input` are absent. */
export interface ServerCall<I = ServerInput> {
  readonly me: ServerMe;
  readonly before?: ServerState;
  readonly input?: I;
  readonly steps: readonly Step[];
  readonly after: ServerState;
}

interface ExpectedMessage {
  readonly type: string;
  readonly to: string;
  /** For a reply to a client: the sequence number of the command. */
  readonly sequence?: number;
  readonly result?: Result;
  readonly leader?: string | null;
}

interface ExpectedTimer {
  readonly type: string;
  readonly follower?: string;
  readonly after: 0 | "election" | "retry" | "silence";
}

export interface Obligations {
  messages(call: Call): ExpectedMessage[];
  timers(call: Call): readonly ExpectedTimer[];
}

export const obligations: Obligations = { messages: expectedMessages, timers: onceForEachCall(expectedTimers) };

/** Caches the result for the latest call, because several rules ask for it in a row. */
function onceForEachCall(find: Obligations["timers"]): Obligations["timers"] {
  let last: { readonly call: Call; readonly expected: readonly ExpectedTimer[] } | undefined;
  return (call) => {
    if (last?.call !== call) last = { call, expected: find(call) };
    return last.expected;
  };
}

export const isInConfiguration = (server: string, { configuration }: ServerState): boolean =>
  configuration?.some((members) => members.some((member) => member === server)) ?? true;

function expectedMessages({ me, before, input, after }: ServerCall): ExpectedMessage[] {
  if (!before || !input) return [];
  const done = ({ client: to, sequence }: Command, result: Result) => ({ type: "done", to, sequence, result });
  switch (input.type) {
    /** §5.1: every request from another server gets a response, whether positive or negative. */
    case "RequestVote":
    case "AppendEntries":
      return [{ type: `${input.type}Response`, to: input.from }];
    /** §5.2: a candidate requests votes from the members that have not granted one. */
    case "requestVote": {
      const { peer: to } = input;
      return before.role === "Candidate" && !before.votesGranted.includes(to) && isInConfiguration(to, before)
        ? [{ type: "RequestVote", to }]
        : [];
    }
    /** §5.2, §5.3: a leader sends AppendEntries to each member, as a heartbeat and to replicate missing entries. */
    case "appendEntries": {
      const { follower: to } = input;
      return before.role === "Leader" && to !== me.name && isInConfiguration(to, before)
        ? [{ type: "AppendEntries", to }]
        : [];
    }
    /**
     * §8: a server that has already executed the command replies with its result. Otherwise a non-leader replies
     * `notLeader`, and names the leader if it knows it.
     */
    case "clientRequest": {
      const { client: to, sequence } = input.value;
      const result = resultOf(before, input.value);
      if (result) return [done(input.value, result)];
      return before.role === "Leader" ? [] : [{ type: "notLeader", to, sequence, leader: before.leader }];
    }
    /** §5.3: a leader replies to the client whose command it applies, unless that client has issued a later command. */
    case "apply": {
      const value = entryAt(before, after.lastApplied)?.value;
      if (before.role !== "Leader" || !value || after.lastApplied === before.lastApplied) return [];
      const result = resultOf(after, value);
      return result ? [done(value, result)] : [];
    }
    default:
      return [];
  }
}

function expectedTimers(call: ServerCall): readonly ExpectedTimer[] {
  const { me, before, input, after } = call;
  if (!before || !input) return [];
  const { sent } = effectsOf(call);
  const expected: ExpectedTimer[] = [];
  const toAll = (wait: ExpectedTimer["after"], only?: string) => {
    const others = only ? [only] : me.peers.filter((peer) => isInConfiguration(peer, after));
    if (after.role === "Candidate")
      expected.push(...others.map((peer) => ({ type: "requestVote", peer, after: wait })));
    if (after.role === "Leader")
      expected.push(...others.map((follower) => ({ type: "appendEntries", follower, after: wait })));
  };

  // Figure 2, followers: the election timer restarts when a server starts, hears from the leader, grants a vote or
  // times out.
  const hearsLeader = input.type === "AppendEntries" && input.term === after.currentTerm;
  const votes = sent.some(({ voteGranted }) => voteGranted);
  if (["start", "restart", "timeout"].includes(input.type) || hearsLeader || votes)
    expected.push({ type: "timeout", after: "election" });

  // §5.2, §5.3: a new candidate, a new leader, and a leader with a new entry all send immediately.
  const isNew = after.role !== before.role || after.currentTerm !== before.currentTerm;
  if (isNew || lastIndexOf(after) > lastIndexOf(before)) toAll(0);
  // §5.3: after a rejection, a leader decrements nextIndex and retries immediately.
  if (input.type === "AppendEntriesResponse" && input.term === after.currentTerm && !input.success)
    if (after.role === "Leader") toAll(0, input.from);
  // After a full batch, a leader sends the next one immediately.
  if (input.type === "AppendEntriesResponse" && input.term === after.currentTerm && before.role === "Leader")
    if (input.matchIndex >= before.nextIndex[input.from]! - 1 + limitsOf(me).BatchSize)
      expected.push({ type: "appendEntries", follower: input.from, after: 0 });
  // §5.1, §5.3: messages may be lost, so they are retransmitted after a timeout.
  if (input.type === "requestVote" || input.type === "appendEntries")
    for (const { to } of expectedMessages(call)) toAll("retry", to);

  // Figure 2, all servers: committed entries are applied.
  const mustApply = input.type === "apply" || after.commitIndex > before.commitIndex;
  if (mustApply && after.lastApplied < after.commitIndex) expected.push({ type: "apply", after: 0 });
  return expected;
}
