/** What the phases share: quorums, and whose messages count. */
import type { Leadership, Name, State, Turn } from "./types.ts";

/** Changes what a leader knows. */
export function note({ state, update }: Turn, changes: Partial<Leadership>): Leadership {
  const leadership = { ...state.leadership!, ...changes };
  update({ leadership });
  return leadership;
}

/** What it knows as the leader who has proposed this epoch. Its own promise does not tell: that may be from an earlier life. */
export const leadershipOf = ({ leadership, acceptedEpoch }: State, epoch: number): Leadership | null =>
  leadership?.best && epoch === acceptedEpoch ? leadership : null;

export const isQuorum = ({ state }: Turn, servers: readonly unknown[]): boolean =>
  2 * servers.length > state.ensemble.length;

export const including = (servers: readonly Name[], server: Name): Name[] => [...new Set([...servers, server])].sort();

export const othersOf = ({ me }: Turn, servers: readonly string[]): Name[] =>
  me.peers.filter((peer) => servers.includes(peer));
