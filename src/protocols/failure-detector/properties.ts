/** Completeness and accuracy (§2.3), to the extent that a finite run can check them. */
import type { Call } from "lockstep";
import { type State, suspectsOf } from "./monitor.ts";

/** Milliseconds between heartbeats. */
export const period = 300;

/** The liveness goal: once faults stop, a node is suspected if and only if it is down. */
export function missing(states: ReadonlyMap<string, State>): string | undefined {
  for (const [name, state] of states)
    for (const peer of Object.keys(state.peers))
      if (suspectsOf(state).includes(peer) === states.has(peer))
        return states.has(peer) ? `${name} suspects ${peer}, which is up` : `${name} trusts ${peer}, which is down`;
  return undefined;
}

export function timing(now: () => number) {
  /**
   * For each node and peer: the last accepted heartbeat, the periods elapsed since then, and the number of false
   * suspicions.
   */
  const links = new Map<string, { epoch: number; at: number; beats: number; falseSuspicions: number }>();
  return {
    "a peer is suspected after its timeout, which grows with each false suspicion": ({
      me,
      before,
      input,
      after,
    }: Call) => {
      const { Timeout, Longest } = me.parameters;
      for (const peer of me.peers) {
        const key = `${me.name} ${peer}`;
        if (!input) links.set(key, { epoch: 0, at: now(), beats: 0, falseSuspicions: 0 });
        const link = links.get(key)!;
        if (input?.type === "beat") link.beats++;
        if (input?.from === peer && input.epoch >= link.epoch) {
          if (input.epoch === link.epoch && suspectsOf(before).includes(peer)) link.falseSuspicions++;
          Object.assign(link, { epoch: input.epoch, at: now(), beats: 0 });
        }
        const timeout = Math.min(Timeout + link.falseSuspicions, Longest);
        const isSuspected = suspectsOf(after).includes(peer);
        if (isSuspected ? now() - link.at < timeout * period : link.beats > timeout)
          return `${me.name} ${isSuspected ? "suspects" : "trusts"} ${peer} after ${now() - link.at} ms of silence`;
      }
      return undefined;
    },
  };
}
