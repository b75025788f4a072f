/**
 * Postconditions for a server under membership changes, in addition to those of plain Raft. The model checks which
 * changes are safe.
 */

import { discarded, lastIndexOf, termAt } from "../raft/log.ts";
import { isInConfiguration, type Obligations, type ServerCall } from "../raft/obligations.ts";
import type { ServerInput, ServerState } from "../raft/types.ts";
import type { Status } from "./changes.ts";
import type { Membership } from "./server.ts";

type Call = ServerCall<ServerInput<Membership> | { readonly type: "InstallSnapshot"; readonly term: number }>;

const isChanging = (state: ServerState): boolean =>
  discarded(state) + state.log.findLastIndex((entry) => entry.configuration) >= state.commitIndex;

const hearsLeader = ({ input, after }: Call): boolean =>
  (input?.type === "AppendEntries" || input?.type === "InstallSnapshot") && input.term === after.currentTerm;

/** Whether the server must ignore the input (§4.2.2, §4.2.3). */
const isIgnored = ({ me, before, input }: Call): boolean =>
  (input?.type === "timeout" && !isInConfiguration(me.name, before!) && !isChanging(before!)) ||
  (input?.type === "RequestVote" && (before!.role === "Leader" || before!.hearsLeader === true));

/** The members that the input asks for, or undefined if it is not a request for a change. */
function requestedMembers({ before, input }: Call): readonly string[] | undefined {
  if (input?.type === "reconfigure") return input.members;
  if (input?.type !== "addServer" && input?.type !== "removeServer") return undefined;
  const members = new Set<string>(before!.configuration!.at(-1));
  members[input.type === "addServer" ? "add" : "delete"](input.server);
  return [...members];
}

function expectedStatus({ me, before }: Call, members: readonly string[]): Status {
  const unnamed = new Set<string>(me.nodes.Server);
  if (before!.role !== "Leader") return "notLeader";
  if (members.length === 0 || !members.every((member) => unnamed.delete(member))) return "invalid";
  const isSame = `${before!.configuration!.flat().sort()}` === `${members.toSorted()}`;
  return isSame && !isChanging(before!) ? "done" : "changing";
}

export const withMembershipObligations = (raft: Obligations): Obligations => ({
  messages(call: Call) {
    const members = requestedMembers(call);
    if (!members) return isIgnored(call) ? [] : raft.messages(call);
    const status = expectedStatus(call, members);
    const { from } = call.input as ServerInput;
    return [{ type: "membership", to: from, status, leader: status === "notLeader" ? call.before!.leader : undefined }];
  },
  timers(call: Call) {
    if (isIgnored(call)) return [];
    return hearsLeader(call) ? [...raft.timers(call), { type: "silence", after: "silence" }] : raft.timers(call);
  },
});

export const contract = {
  "§4.1: a server uses the latest configuration in its log": ({ me, before, after }: Call) => {
    if (before?.log === after.log && before.snapshot === after.snapshot && before.configuration === after.configuration)
      return undefined;
    const latest = after.log.findLast((entry) => entry.configuration) ?? after.snapshot;
    const expected = latest?.configuration ?? [me.nodes.Server.slice(0, me.parameters.Founders)];
    const [wanted, found] = [expected, after.configuration].map((sets) => sets?.join(" and "));
    return found === wanted ? undefined : `${me.name} uses the configuration ${found} instead of ${wanted}`;
  },

  "§4.1: a leader that is asked for a change appends an entry, unless it is waiting for one of its own to commit": (
    call: Call,
  ) => {
    const { me, before, after } = call;
    const members = requestedMembers(call);
    if (!members || !before || expectedStatus(call, members) !== "changing") return undefined;
    const isOwn = (index: number) => termAt(before, index) === before.currentTerm;
    const waits = isChanging(before) || (me.parameters.method !== "JointConsensus" && !isOwn(before.commitIndex));
    const expected = !waits ? "a configuration" : isOwn(lastIndexOf(before)) ? "nothing" : "a blank entry";
    const entry = after.log[before.log.length];
    const found = !entry ? "nothing" : entry.configuration ? "a configuration" : "a blank entry";
    return found === expected ? undefined : `${me.name} appends ${found} instead of ${expected}`;
  },

  "§4.3: a leader leaves the joint configuration once it is committed": ({ me, after }: Call) =>
    after.role === "Leader" && after.configuration!.length > 1 && !isChanging(after)
      ? `${me.name} stays in the joint configuration`
      : undefined,

  "§4.2.3: a server considers its leader alive until the minimum election timeout has passed": (call: Call) => {
    const { me, before, input, after } = call;
    const expected = hearsLeader(call) || (input?.type !== "silence" && before?.hearsLeader === true);
    return after.hearsLeader === expected
      ? undefined
      : `${me.name} wrongly believes that it has ${expected ? "no" : "a"} current leader`;
  },
};
