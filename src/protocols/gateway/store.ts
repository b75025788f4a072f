/** The store behind the backends: a counter that applies each idempotency key at most once. */
import { type PersistentMap, type Process, persistentMap, rules } from "lockstep";
import type { Store } from "./model.ts";
import type { Operation } from "./state.ts";

/** The last operation of a client, whose result is repeated if the same key arrives again. */
interface Session {
  readonly sequence: number;
  readonly result: number | boolean;
}

interface Totals {
  readonly total: number;
  readonly effects: number;
}

type Names = Omit<Store<string>, "inputs"> & {
  readonly inputs: Store<string>["inputs"] & { readonly operation: Operation };
};

interface Own {
  readonly state: Totals & { readonly sessions: PersistentMap<string, Session> };
  /** Each session has its own field, so that a write does not grow with their number. */
  readonly disk: Totals & { readonly [field: `session ${string}`]: Session };
  readonly sends: {
    readonly type: "Applied";
    readonly to: string;
    readonly id: number;
    readonly result: number | boolean;
  };
}

const prefix = "session ";

export const store: Process<Names, Own> = {
  recover({ total = 0, effects = 0, ...fields }) {
    let sessions = persistentMap<string, Session>();
    for (const [field, last] of Object.entries(fields)) sessions = sessions.set(field.slice(prefix.length), last!);
    return { total, effects, sessions };
  },

  step: rules<Names, Own>({
    /** The effect and its key are one atomic write. A key that its client has moved on from gets no reply. */
    Apply(turn, { from, id, session, sequence, operation }) {
      const { total, effects, sessions } = turn.state;
      let last = sessions.get(session);
      if (!last || last.sequence < sequence) {
        const sum = operation.kind === "add" ? total + operation.value : total;
        const fits = Number.isFinite(sum);
        last = { sequence, result: operation.kind === "add" ? fits : total };
        turn.keep({ total: fits ? sum : total, effects: effects + 1 });
        turn.store({ [`${prefix}${session}`]: last });
        turn.update({ sessions: sessions.set(session, last) });
      }
      if (last.sequence === sequence) turn.send({ type: "Applied", to: from, id, result: last.result });
    },
  }),

  shows: {
    latest: ({ sessions }) => Object.fromEntries([...sessions].map(([name, { sequence }]) => [name, sequence])),
  },

  status: ({ total, effects, sessions }) => ({ total, effects, sessions: sessions.size }),
};
