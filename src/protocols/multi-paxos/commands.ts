/** The client commands that lock-step uses for the model's abstract commands. */
import type { Command } from "./store.ts";

/** A compare-and-set that would fail if it were executed twice. */
export const commandOf = (client: string): Command => ({
  client,
  sequence: 1,
  operation: { kind: "cas", key: client, expected: null, value: "taken" },
});
