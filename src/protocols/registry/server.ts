/** A registry server: Raft with snapshots, with the registry's state machine, leases and watches on top. */
import { type NodeContext, type Process, rules } from "lockstep";
import { baseServer } from "../raft/server.ts";
import { statusOf } from "../raft/status.ts";
import type { ServerParts } from "../raft/types.ts";
import { withSnapshots } from "../raft-compaction/snapshots.ts";
import { leaseRules, takeOverLeases } from "./leases.ts";
import { linkRules } from "./links.ts";
import { initialMachine, revisionOf } from "./machine.ts";
import { requestRules } from "./requests.ts";
import type { Input, Turn } from "./types.ts";
import { notifyWatchers, watchRules } from "./watches.ts";

/** Raft's key–value commands are not accepted, because they would bypass access control. */
const { clientRequest: _, ...consensus } = baseServer.rules;

const agentsOf = ({ nodes }: { readonly nodes: NodeContext["nodes"] }) => nodes.Agent!;

const ping = ({ state, send }: Turn, { from }: Input<"ping">) =>
  send({ type: "pong", to: from, links: state.links, leadsIn: state.role === "Leader" ? state.currentTerm : null });

const parts = withSnapshots({
  recover: (disk, me) => ({ ...baseServer.recover(disk, me), store: initialMachine(agentsOf(me)) as never }),
  rules: { ...consensus, ...requestRules(consensus), ...leaseRules, ...watchRules, ...linkRules, ping },
});

/** Raft's rules may change the server's role, and may advance the state machine by an entry or by a snapshot. */
const withReactions = (rule: ServerParts["rules"][string]) => (turn: Turn, input: object) => {
  const wasLeader = turn.state.role === "Leader";
  rule!(turn, input);
  const isLeader = turn.state.role === "Leader";
  if (isLeader && !wasLeader) takeOverLeases(turn);
  if (wasLeader && !isLeader) turn.update({ silent: [] });
  notifyWatchers(turn);
};

export const server: Process = {
  recover: (disk, me: NodeContext) => ({
    ...parts.recover(disk, me as never),
    silent: [],
    submitted: 0,
    rounds: Object.fromEntries(me.nodes.Server!.map((peer: string) => [peer, 0])),
    links: Object.fromEntries(me.nodes.Server!.map((peer: string) => [peer, "Untested"])),
    waiting: Object.fromEntries(me.nodes.Watcher!.map((watcher: string) => [watcher, null])),
  }),
  step: rules(Object.fromEntries(Object.entries(parts.rules).map(([type, rule]) => [type, withReactions(rule)]))),
  status: (state, me) => ({
    ...statusOf(state, me as never),
    revision: revisionOf(state.store),
    requests: state.submitted,
  }),
};
