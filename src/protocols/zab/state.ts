/** Helpers shared by the phases, for quorums and the leader's state. */
import type { Leadership, Name, State, Turn } from "./types.ts";

/** Updates the leader's state, and returns the new value. */
export function updateLeadership({ state, update }: Turn, changes: Partial<Leadership>): Leadership {
  const leadership = { ...state.leadership!, ...changes };
  update({ leadership });
  return leadership;
}

/**
 * Returns the leader's state if this server proposed `epoch` in its current term of leadership. Having promised the
 * epoch is not enough, because that may predate a restart.
 */
export const leadershipOf = ({ leadership, acceptedEpoch }: State, epoch: number): Leadership | null =>
  leadership?.best && epoch === acceptedEpoch ? leadership : null;

export const isQuorum = ({ state }: Turn, servers: readonly unknown[]): boolean =>
  2 * servers.length > state.ensemble.length;

export const including = (servers: readonly Name[], server: Name): Name[] => [...new Set([...servers, server])].sort();

export const othersOf = ({ me }: Turn, servers: readonly string[]): Name[] =>
  me.peers.filter((peer) => servers.includes(peer));
