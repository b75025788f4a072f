/**
 * A Byzantine general. It runs the correct algorithm to compute the expected messages, then alters them. The seed
 * selects the tactic.
 */
import { effectsOf, type Process } from "lockstep";
import type { Order } from "./calls.ts";
import { recover, step } from "./general.ts";

const opposite = (order: Order): Order => (order === "Attack" ? "Retreat" : "Attack");

/**
 * Each tactic maps the correct order to the orders actually sent. `lot` is a new pseudorandom number for each message.
 */
const tactics: readonly ((truth: Order, lot: number) => readonly Order[])[] = [
  (truth) => [opposite(truth)],
  // Equivocate: send different orders to different lieutenants.
  (truth, lot) => [lot % 2 ? truth : opposite(truth)],
  (truth) => [opposite(truth), truth],
  // Reply only after many retransmission requests, so that the value is on time for some lieutenants and late for
  // others.
  (_, lot) => (lot % 5 ? [] : ["Attack"]),
  () => [],
];

export const traitor: Process = {
  recover: (disk, me) => ({ loyal: recover(disk, me), tactic: 0, lot: 1 }),
  step(state, input, me) {
    let { loyal, tactic, lot } = state;
    if (input.seed !== undefined) [tactic, lot] = [input.seed % tactics.length, input.seed || 1];
    const steps = [step(loyal, input, me) ?? []].flat();
    const { sent, timers } = effectsOf({ steps });
    const send = sent.flatMap((message): readonly object[] => {
      // The Park–Miller generator. Steps must be deterministic, so the generator state is part of the node state.
      lot = (lot * 48_271) % (2 ** 31 - 1);
      if (message.type === "report") return [{ ...message, decision: opposite(message.decision) }];
      if (message.type !== "Oral") return [message];
      const lies = tactics[tactic]!(message.order, lot).map((order) => ({ ...message, order }));
      // Sometimes also impersonate the general that sent the value.
      return lot % 3 ? lies : [...lies, ...lies.map((lie) => ({ ...lie, call: message.call.slice(0, -1) }))];
    });
    loyal = steps[0]?.state ?? loyal;
    return { state: { loyal, tactic, lot }, send, later: timers };
  },
};
