/**
 * Membership by leases. As in etcd, a renewal touches only the leader's memory, and only changes go through the log. A
 * member fails when the leader has received no heartbeat from it between two sweeps.
 */
import { entriesAfter, lastIndexOf } from "../raft/log.ts";
import { isLive, type Member, memberOf } from "./machine.ts";
import { propose } from "./requests.ts";
import type { Entry, Input, Turn } from "./types.ts";

export const leaseRules = {
  /** A heartbeat renews a lease. It also registers an agent, removes it, or brings it back after a failure. */
  Heartbeat(turn: Turn, { from: agent, generation, service }: Input<"Heartbeat">): void {
    const { role, store, silent } = turn.state;
    const known = memberOf(store, agent);
    if (role !== "Leader" || generation < known.generation) return;
    if (silent.includes(agent)) turn.update({ silent: silent.filter((other) => other !== agent) });
    if (generation > known.generation || known.failed)
      proposeUpdate(turn, agent, { generation, service, failed: false });
  },

  sweep(turn: Turn): void {
    const { role, store, silent } = turn.state;
    if (role !== "Leader") return;
    const live = turn.me.nodes.Agent!.filter((agent: string) => isLive(memberOf(store, agent)));
    for (const agent of live)
      if (silent.includes(agent)) proposeUpdate(turn, agent, { ...memberOf(store, agent), failed: true });
    turn.update({ silent: live });
    turn.later({ type: "sweep", after: "lease" });
  },
};

/** While a change of a member is in the log but not applied, the leader's record is outdated, so it decides nothing. */
function proposeUpdate(turn: Turn, agent: string, member: Member): void {
  const pending: readonly Entry[] = entriesAfter(turn.state, turn.state.lastApplied);
  if (!pending.some(({ command }) => command?.type === "update" && command.agent === agent))
    propose(turn, { command: { type: "update", agent, member } });
}

/**
 * A new leader starts every lease afresh. It also commits the entries of earlier terms, without waiting for a client:
 * one of them may register an agent that has since died.
 */
export function takeOverLeases(turn: Turn): void {
  const { state } = turn;
  if (state.commitIndex < lastIndexOf(state)) propose(turn, {});
  turn.later({ type: "sweep", after: "lease" });
}
