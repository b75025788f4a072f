/** The lock service (Gray and Cheriton, §2). It writes to disk when the holder changes, but not on a renewal. */
import { type Process, rules, type Turn } from "lockstep";
import type { Service } from "./model.ts";
import { leaseOf } from "./terms.ts";

interface Own {
  readonly inputs: { readonly type: "lease" };
}

type Turning = Turn<Service, Own>;

export const service: Process<Service, Own> = {
  recover: (disk) => ({ holder: null, token: 0, ...disk }),

  step: rules<Service, Own>({
    /** A holder that acquires the lock again gets a new token, which invalidates anything it sent with the old one. */
    Acquire(turn, { from, request }) {
      const { holder, token } = turn.state;
      if (holder && (holder.client !== from || request <= holder.request)) return;
      turn.keep({ holder: { client: from, request }, token: token + 1 });
      grant(turn, request);
    },

    Renew(turn, { request, token }) {
      if (isCurrent(turn, token)) grant(turn, request);
    },

    Release(turn, { token }) {
      if (isCurrent(turn, token)) free(turn);
    },

    lease: free,

    /** Restart a full term, because the lease may have been renewed just before the crash. */
    restart(turn) {
      if (turn.state.holder) extend(turn);
    },
  }),
};

const isCurrent = ({ state }: Turning, token: number): boolean => state.holder !== null && token === state.token;

function grant(turn: Turning, request: number): void {
  const { holder, token } = turn.state;
  turn.send({ type: "Grant", to: holder!.client, request, token });
  extend(turn);
}

function extend({ me, later }: Turning): void {
  later({ type: "lease", after: leaseOf(me) });
}

function free(turn: Turning): void {
  turn.keep({ holder: null });
  turn.later({ type: "lease", after: null });
}
