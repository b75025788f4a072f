/**
 * The leader's logic, for the coordinator of Skeen's central site protocol and for a backup in his termination
 * protocol. Both work in rounds. The state determines the request to the other sites, and the leader advances when all
 * operational sites have responded.
 */
import type { Site } from "./model.ts";
import { isDecided, leads, rankOf, type Self, type State } from "./state.ts";

/** The messages that a site in this state must send to the sites that have not responded. */
export function roundOf(state: State, me: Self): readonly Site["sends"][] {
  const { phase, answers } = state;
  const to = me.peers.filter((peer) => !answers.includes(peer));
  if (state.announces) return [{ type: "Decision", to, commit: phase === "Committed" }];
  if (!leads(state, me)) return [];
  // Termination, phase 1: all sites adopt the backup's state, so that any later backup would decide the same way.
  if (rankOf(me.name, me) > 0) return [{ type: "Align", to, phase }];
  return phase === "Initial" ? [] : [{ type: phase === "Waiting" ? "Transaction" : "Prepare", to }];
}

/** The state of the next round, if the responses and failures so far allow one to start. */
export function nextRound(state: State, me: Self): State | undefined {
  const { phase, operational, answers } = state;
  if (state.announces) return undefined;
  // Election: the first operational site becomes the backup. If it already knows the decision, it skips phase 1.
  if (!leads(state, me))
    return operational[0] === me.name && rankOf(state.coordinator, me) < rankOf(me.name, me)
      ? { ...state, coordinator: me.name, announces: isDecided(state) }
      : undefined;

  const silent = me.peers.filter((peer) => !answers.includes(peer));
  const awaited = silent.filter((peer) => operational.includes(peer));
  // Termination, phase 2, by the decision rule: if the backup is in p, another site may have committed; if it is in q
  // or w, none can have.
  if (rankOf(me.name, me) > 0) return awaited.length === 0 ? decide(state, phase === "Prepared") : undefined;
  // p1 → c1: a site that failed after voting learns of the commit when it recovers.
  if (phase === "Prepared") return awaited.length === 0 ? decide(state, true) : undefined;
  if (phase === "Initial") return undefined;
  // w1 → a1: a site failed without voting.
  if (awaited.length < silent.length) return decide(state, false);
  // w1 → p1: the buffer state, which two-phase commit lacks.
  return silent.length === 0 ? { ...state, phase: "Prepared", answers: [] } : undefined;
}

export const decide = (state: State, commit: boolean): State => ({
  ...state,
  phase: commit ? "Committed" : "Aborted",
  answers: [],
  announces: true,
});
