/** The members' failure timers, and the configurations that they propose when one expires. */
import {
  isMember,
  isPrimary,
  type Members,
  type Name,
  namesOf,
  type ReplicaRules,
  type ReplicaTurn,
  standbysOf,
} from "./state.ts";

/** The peers that this replica monitors. One that is not a member may lack committed records, and never takes over. */
export function watchedBy(turn: ReplicaTurn): readonly Name[] {
  if (isPrimary(turn)) return standbysOf(turn.state.config);
  return isMember(turn) ? [turn.state.config.primary] : [];
}

export function watch(turn: ReplicaTurn, peers: readonly Name[]): void {
  for (const peer of peers) turn.later({ type: "suspect", peer, after: "silence" });
}

/** Returns whether a message from a primary has the current epoch. If so, also restarts the failure timer. */
export function hearsPrimary(turn: ReplicaTurn, { epoch }: { readonly epoch: number }): boolean {
  if (epoch !== turn.state.config.epoch) return false;
  watch(turn, watchedBy(turn));
  return true;
}

export function propose(turn: ReplicaTurn, members: Members): void {
  const proposal = { epoch: turn.state.config.epoch + 1, primary: turn.me.name, members };
  turn.keep({ proposal });
  turn.send({ type: "Propose", to: "manager", config: proposal });
}

export const failureRules: ReplicaRules = {
  /** A suspected member is removed only if enough others remain, because its disk may hold the only other copy. */
  suspect(turn, { peer }) {
    const { config, proposal } = turn.state;
    if (proposal || !watchedBy(turn).includes(peer)) return;
    if (namesOf(config.members).length > turn.me.parameters.Copies) propose(turn, { ...config.members, [peer]: null });
    else if (!isPrimary(turn)) propose(turn, config.members);
  },
};
