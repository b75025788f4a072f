/** The inputs that the lock-step check gives a server. */
import type { Command } from "./store.ts";
import type { ServerInput, ServerMe } from "./types.ts";

/**
 * The command for the model's n-th value. It is not idempotent, so executing it twice would give a different result.
 */
export const command = (n: number): Command => ({
  client: `c${n}`,
  sequence: 1,
  operation: { kind: "cas", key: "x", expected: null, value: `v${n}` },
});

/** The inputs for the actions of `raft.spec`, for use by servers whose model has different actions. */
export const usualInputs = ({ peers }: ServerMe): readonly ServerInput[] => [
  { type: "timeout", from: "client" },
  { type: "apply", from: "client" },
  { type: "clientRequest", from: "client", value: command(1) },
  ...peers.flatMap((peer): readonly ServerInput[] => [
    { type: "requestVote", from: "client", peer },
    { type: "appendEntries", from: "client", follower: peer },
  ]),
];
