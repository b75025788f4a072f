/** Postconditions that the model does not cover: the model has no clients or timers, and never has to send. */
import { type Call, effectsOf } from "lockstep";
import type { State } from "./state.ts";

const requestTypes = ["post", "progress", "inbox", "replay"];

export const contract = {
  "every request gets one reply": (call: Call) => {
    if (!requestTypes.includes(call.input?.type)) return undefined;
    const replies = effectsOf(call).sent.filter(({ to, id }) => to === call.input.from && id === call.input.id);
    return replies.length === 1 ? undefined : `${call.input.type} gets ${replies.length} replies`;
  },

  "a request is carried out at most once": ({ input, before, after }: Call) => {
    if (input?.type !== "post") return undefined;
    const isKnown = (state: State) => state.requests.some(({ id }) => id === input.id);
    const added = (after.flows[input.target]?.posted ?? 0) - (before.flows[input.target]?.posted ?? 0);
    return added === Number(isKnown(after) && !isKnown(before)) ? undefined : `${added} messages are posted`;
  },

  "a queued frame is sent at once, or a call is made for it": ({ input, after }: Call) => {
    const { links, connections }: State = after;
    const idle = Object.entries(links).find(([peer, { acked, queue }]) => {
      const { calling, outgoing, written } = connections[peer]!;
      return queue.length > 0 && calling === null && (!outgoing || written === acked);
    });
    return input && idle ? `nothing is under way to ${idle[0]}` : undefined;
  },

  "a recorded frame is rejected, also if it is renumbered": (call: Call) => {
    const accepted = effectsOf(call).sent.find(
      ({ type, sequence, rejected }) => type === "replayed" && sequence && typeof rejected !== "string",
    );
    return accepted && `frame ${accepted.sequence} would be accepted`;
  },
};
