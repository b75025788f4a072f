/**
 * A replica. It keeps the newest copy that it has received, and is independent of the other replicas and of the quorum
 * sizes.
 */
import { type Process, rules } from "lockstep";
import type { Replica } from "./model.ts";

export type Copy = Replica["state"]["copy"];

export const blank: Copy = { version: 0, writer: 0, round: 0, value: null };

/** Returns a positive number if the first copy is newer. */
export const compare = (one: Copy, other: Copy): number =>
  one.version - other.version || one.writer - other.writer || one.round - other.round;

export const replica: Process<Replica> = {
  recover: ({ copy = blank }) => ({ copy }),

  step: rules<Replica>({
    Query({ state, send }, { from, round }) {
      send({ type: "Holds", to: from, round, copy: state.copy });
    },

    Store(turn, { from, round, copy }) {
      if (compare(copy, turn.state.copy) > 0) {
        turn.update({ copy });
        turn.store({ copy });
      }
      turn.send({ type: "Stored", to: from, round });
    },
  }),
};
