/** Reference semantics of `capacity 0` networks: a send and its delivery form one atomic step. */
import type { Act, Step } from "./actions.ts";
import { offered } from "./networks.ts";
import type { World } from "./world.ts";

export const withHandshakes = (world: World, acts: readonly Act[]): readonly Act[] =>
  acts.map((act) => ({
    ...act,
    get on() {
      return act.on;
    },
    steps: (state, notes) =>
      act.steps(state, notes).flatMap((step): readonly Step[] => {
        const envelope = step.kind === "to" && offered(world, step.to);
        if (!envelope) return [step];
        if (envelope.from === envelope.to) return [];
        return acts
          .flatMap(({ on, takes }) => (on && takes ? takes(step.to, notes, state) : []))
          .map((delivery) => ({ ...delivery, label: step.label }));
      }),
  }));
