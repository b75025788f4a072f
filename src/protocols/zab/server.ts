/** A Zab server: its recovery, its phases, and the mapping from the leader's state to the model's variables. */
import { rules } from "lockstep";
import { broadcast } from "./broadcast.ts";
import { discovery } from "./discovery.ts";
import { election } from "./election.ts";
import { heartbeats } from "./heartbeats.ts";
import { emptyStore } from "./store.ts";
import { synchronization } from "./synchronization.ts";
import type { Process } from "./types.ts";

export const server: Process = {
  /**
   * The history may end in proposals that are never committed, so a restarted server delivers nothing until a leader
   * commits it.
   */
  recover: ({ acceptedEpoch = 0, currentEpoch = 0, history = [] }, { nodes }) => ({
    acceptedEpoch,
    currentEpoch,
    history,
    ensemble: nodes.Server,
    phase: "Election",
    leader: null,
    delivered: 0,
    store: emptyStore,
    leadership: null,
  }),
  step: rules({ ...election, ...heartbeats, ...discovery, ...synchronization, ...broadcast }),
  shows: {
    heard: ({ leadership }) => Object.keys(leadership?.promises ?? {}),
    highestEpoch: ({ leadership }) => (leadership ? Math.max(...Object.values(leadership.promises)) : 0),
    promised: ({ leadership }) => leadership?.followers ?? [],
    bestEpoch: ({ leadership }) => leadership?.best?.currentEpoch ?? 0,
    bestHistory: ({ leadership }) => leadership?.best?.history ?? [],
    synced: ({ leadership }) => Object.keys(leadership?.accepted ?? {}),
    acked: ({ leadership, ensemble }) =>
      Object.fromEntries(ensemble.map((name) => [name, leadership?.accepted[name] ?? 0])),
    committed: ({ leadership, phase, delivered }) => (leadership && phase === "Broadcast" ? delivered : 0),
  },
};
